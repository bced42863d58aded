# Tests of the rules that marsd chain collect writes, for promtool test rules in a checkout.
rule_files: [../../packages/marsd/assets/launch/node-alerts.yml]
evaluation_interval: 1m

tests:
  - name: each danger fires its own alert, and no other
    interval: 1m
    input_series:
      - { series: 'up{job="mars-node",instance="down"}', values: 0+0x15 }
      - { series: 'up{job="mars-node",instance="new"}', values: 1+0x15 }
      - { series: 'up{job="mars-node",instance="cut-off"}', values: 1+0x15 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="cut-off"}', values: 9+0x15 }
      - { series: 'cometbft_p2p_peers{job="mars-node",instance="cut-off"}', values: 1+0x15 }
      - { series: 'cometbft_consensus_validator_missed_blocks{job="mars-node",instance="slow"}', values: 0+7x15 }
      - { series: 'cometbft_consensus_missing_validators_power{job="mars-node",instance="any"}', values: 21+0x15 }
      - { series: 'cometbft_consensus_validators_power{job="mars-node",instance="any"}', values: 100+0x15 }
      - { series: 'cometbft_mempool_size{job="mars-node",instance="many"}', values: 1001+0x15 }
      - { series: 'cometbft_mempool_size_bytes{job="mars-node",instance="large"}', values: 14000000+0x15 }
    promql_expr_test:
      - expr: &firing count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[1d]))
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="MarsNodeDown",instance="down"}', value: 1 }
          - { labels: '{alertname="MarsNodeStalled",instance="new"}', value: 1 }
          - { labels: '{alertname="MarsNodeStalled",instance="cut-off"}', value: 1 }
          - { labels: '{alertname="MarsNodeLacksPeers",instance="new"}', value: 1 }
          - { labels: '{alertname="MarsNodeLacksPeers",instance="cut-off"}', value: 1 }
          - { labels: '{alertname="MarsValidatorMissesBlocks",instance="slow"}', value: 1 }
          - { labels: '{alertname="MarsVotingPowerMissing",instance="any"}', value: 1 }
          - { labels: '{alertname="MarsMempoolCrowded",instance="many"}', value: 1 }
          - { labels: '{alertname="MarsMempoolCrowded",instance="large"}', value: 1 }

  - name: a day with a restart, a few missed blocks and a short rush fires nothing
    interval: 1m
    input_series:
      - { series: 'up{job="mars-node",instance="a"}', values: 1+0x99 0 1+0x1340 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="a"}', values: 1+55x1440 }
      - { series: 'cometbft_p2p_peers{job="mars-node",instance="a"}', values: 2+0x99 0 1 2+0x1340 }
      - { series: 'cometbft_consensus_validator_missed_blocks{job="mars-node",instance="a"}', values: 0+2x99 0+2x1340 }
      - { series: 'cometbft_consensus_missing_validators_power{job="mars-node",instance="a"}', values: 10+0x1440 }
      - { series: 'cometbft_consensus_validators_power{job="mars-node",instance="a"}', values: 100+0x1440 }
      - { series: 'cometbft_mempool_size{job="mars-node",instance="a"}', values: 20+0x99 2000 2000 20+0x1340 }
    promql_expr_test:
      - { expr: *firing, eval_time: 1d, exp_samples: [] }
