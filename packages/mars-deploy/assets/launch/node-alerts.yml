# Prometheus alert rules for nodes that are scraped as the job mars-node; see docs/operate/mars-chain.md.
# A node omits a metric until it first sets it, so some rules look for the absence of a healthy value.
groups:
  - name: mars-node
    rules:
      - alert: MarsNodeDown
        expr: up{job="mars-node"} == 0 or absent(up{job="mars-node"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The node {{ $labels.instance }} does not respond.

      - alert: MarsNodeStalled
        expr: >-
          up{job="mars-node"} == 1
          unless on (job, instance) changes(cometbft_consensus_latest_block_height[3m]) > 0
          unless on (job, instance) changes(cometbft_blocksync_latest_block_height[3m]) > 0
          unless on (job, instance) cometbft_statesync_syncing == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The node {{ $labels.instance }} gets no new blocks. Compare its height with other nodes.

      - alert: MarsNodeStillSyncing
        expr: cometbft_blocksync_syncing{job="mars-node"} == 1 or cometbft_statesync_syncing{job="mars-node"} == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.instance }} has been syncing for an hour. Check that it is catching up.

      # A node counts missed blocks only while its key is in the validator set.
      - alert: MarsValidatorNotSigning
        expr: >-
          changes(cometbft_consensus_latest_block_height{job="mars-node"}[3m]) > 0
          and on (job, instance)
          (up{role="validator"} or count_over_time(cometbft_consensus_validator_last_signed_height[1d]))
          unless on (job, instance) changes(cometbft_consensus_validator_last_signed_height[3m]) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The validator {{ $labels.instance }} signs no blocks. Check its consensus key, and whether it is jailed.

      - alert: MarsValidatorMissesBlocks
        expr: increase(cometbft_consensus_validator_missed_blocks{job="mars-node"}[5m]) > 30
        labels: { severity: critical }
        annotations:
          summary: The validator {{ $labels.instance }} missed over 30 blocks in five minutes. Check its signer and clock.

      - alert: MarsVotingPowerMissing
        expr: cometbft_consensus_missing_validators_power{job="mars-node"} / cometbft_consensus_validators_power > 0.2
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: Over a fifth of the voting power does not sign. The chain halts at a third.

      - alert: MarsNodeLacksPeers
        expr: up{job="mars-node"} == 1 unless on (job, instance) cometbft_p2p_peers >= 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.instance }} has fewer than two peers.

      # Transactions at the minimum gas price may fill 2,000 mempool slots or 27 MB.
      - alert: MarsMempoolCrowded
        expr: >-
          avg_over_time(cometbft_mempool_size{job="mars-node"}[5m]) > 1000
          or avg_over_time(cometbft_mempool_size_bytes{job="mars-node"}[5m]) > 13e6
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The mempool of {{ $labels.instance }} is filling up, and may refuse default fees.
