# Tests of the rules that marsd chain collect writes, for promtool test rules in a checkout.
rule_files: [../../packages/mars-deploy/assets/launch/node-alerts.yml]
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

  - name: a validator that does not sign fires an alert, unless it gets no blocks
    interval: 1m
    input_series:
      - { series: 'up{job="mars-node",instance="wrong-key"}', values: 1+0x20 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="wrong-key"}', values: 1+55x20 }
      - { series: 'cometbft_consensus_validator_last_signed_height{job="mars-node",instance="wrong-key",validator_address="A"}', values: 1+55x3 stale }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="jailed"}', values: 1+55x20 }
      - { series: 'cometbft_consensus_validator_last_signed_height{job="mars-node",instance="jailed",validator_address="B"}', values: 1+0x20 }
      - { series: 'up{job="mars-node",instance="new-machine",role="validator"}', values: 1+0x20 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="new-machine",role="validator"}', values: 1+55x20 }
      - { series: 'up{job="mars-node",instance="halted",role="validator"}', values: 1+0x20 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="halted",role="validator"}', values: 9+0x20 }
      - { series: 'up{job="mars-node",instance="sentry"}', values: 1+0x20 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="sentry"}', values: 1+55x20 }
    promql_expr_test:
      - expr: &critical count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="MarsValidatorNotSigning",instance="wrong-key"}', value: 1 }
          - { labels: '{alertname="MarsValidatorNotSigning",instance="jailed"}', value: 1 }
          - { labels: '{alertname="MarsValidatorNotSigning",instance="new-machine"}', value: 1 }
          - { labels: '{alertname="MarsNodeStalled",instance="halted"}', value: 1 }

  - name: a syncing node is stalled only if its blocks stop, and gets a warning after an hour
    interval: 1m
    input_series:
      - { series: 'up{job="mars-node",instance="blocks"}', values: 1+0x70 }
      - { series: 'cometbft_blocksync_syncing{job="mars-node",instance="blocks"}', values: 1+0x70 }
      - { series: 'cometbft_blocksync_latest_block_height{job="mars-node",instance="blocks"}', values: 1+900x70 }
      - { series: 'up{job="mars-node",instance="snapshot"}', values: 1+0x70 }
      - { series: 'cometbft_statesync_syncing{job="mars-node",instance="snapshot"}', values: 1+0x70 }
      - { series: 'up{job="mars-node",instance="stuck"}', values: 1+0x70 }
      - { series: 'cometbft_statesync_syncing{job="mars-node",instance="stuck"}', values: 0+0x70 }
      - { series: 'cometbft_blocksync_syncing{job="mars-node",instance="stuck"}', values: 0+0x19 1+0x50 }
      - { series: 'cometbft_blocksync_latest_block_height{job="mars-node",instance="stuck"}', values: 9+0x70 }
    promql_expr_test:
      - expr: *critical
        eval_time: 70m
        exp_samples:
          - { labels: '{alertname="MarsNodeStalled",instance="stuck"}', value: 1 }
      - expr: count by (instance) (ALERTS{alertstate="firing",alertname="MarsNodeStillSyncing"})
        eval_time: 70m
        exp_samples:
          - { labels: '{instance="blocks"}', value: 1 }
          - { labels: '{instance="snapshot"}', value: 1 }

  - name: a day with a restart, a few missed blocks and a short rush fires nothing
    interval: 1m
    input_series:
      - { series: 'up{job="mars-node",instance="a"}', values: 1+0x99 0 1+0x1340 }
      - { series: 'cometbft_consensus_latest_block_height{job="mars-node",instance="a"}', values: 1+55x1440 }
      - { series: 'cometbft_consensus_validator_last_signed_height{job="mars-node",instance="a",validator_address="A"}', values: 1+55x99 stale _ 5611+55x1338 }
      - { series: 'cometbft_p2p_peers{job="mars-node",instance="a"}', values: 2+0x99 0 1 2+0x1340 }
      - { series: 'cometbft_consensus_validator_missed_blocks{job="mars-node",instance="a"}', values: 0+2x99 0+2x1340 }
      - { series: 'cometbft_consensus_missing_validators_power{job="mars-node",instance="a"}', values: 10+0x1440 }
      - { series: 'cometbft_consensus_validators_power{job="mars-node",instance="a"}', values: 100+0x1440 }
      - { series: 'cometbft_mempool_size{job="mars-node",instance="a"}', values: 20+0x99 2000 2000 20+0x1340 }
    promql_expr_test:
      - { expr: *firing, eval_time: 1d, exp_samples: [] }
