# Prometheus alert rules for keepers and watchers that are scraped as the job mars-keeper.
# docs/operate/alerts.md says what to do about each kind of alert. keep_firing_for needs Prometheus 2.42.
groups:
  - name: mars-keeper
    rules:
      - alert: MarsKeeperDown
        expr: up{job="mars-keeper"} == 0 or absent(up{job="mars-keeper"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The keeper {{ $labels.instance }} does not respond.

      - alert: MarsChecksStalled
        expr: time() - mars_keeper_check_timestamp_seconds > 300
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The keeper {{ $labels.instance }} has stopped checking the protocol.

      - alert: MarsProtocolInDanger
        expr: mars_keeper_alert{kind=~"invariant|recovery|pause"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.kind }}: {{ $labels.about }}. Run marsd doctor."

      - alert: MarsBackingFalls
        expr: mars_keeper_alert{kind="backing"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The market values {{ $labels.about }} of what the treasury counts."

      - alert: MarsOwnLoanAtRisk
        expr: mars_keeper_alert{kind="liquidation"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Your loan is about to be liquidated: {{ $labels.about }}."

      - alert: MarsAssetUnpriced
        expr: mars_keeper_alert{kind="unpriced"} == 1
        for: 2m
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The oracle has no price of {{ $labels.about }}."

      - alert: MarsTooFewFeeders
        expr: mars_keeper_alert{kind="feeders"} == 1
        for: 5m
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Too few feeders report {{ $labels.about }}."

      - alert: MarsPriceHeld
        expr: mars_keeper_alert{kind="speed_limit"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The speed limit holds the price of {{ $labels.about }}. Is the move real?"

      - alert: MarsPriceSpiked
        expr: mars_keeper_alert{kind="spike"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The reported price of {{ $labels.about }} jumped and came back. Did the market?"

      - alert: MarsHeavyRedemptions
        expr: mars_keeper_alert{kind="redemptions"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Over half of the daily redemption budget is used. Is somebody holding XMS down?"

      - alert: MarsGuardTriggered
        expr: mars_keeper_alert{kind="guard"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The guard has a reason to pause {{ $labels.about }}."

      - alert: MarsPauseEnding
        expr: mars_keeper_alert{kind="pause_ending"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The pause of {{ $labels.about }} ends within two days."

      - alert: MarsCoverageLow
        expr: mars_keeper_alert{kind="coverage"} == 1
        for: 5m
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The treasury's coverage is {{ $labels.about }}."

      - alert: MarsRecoveryTimerRunning
        expr: mars_keeper_alert{kind="recovery_timer"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The {{ $labels.about }} timer is counting toward a recovery."

      - alert: MarsMintLimitFull
        expr: mars_keeper_alert{kind="mint_limit"} == 1
        for: 5m
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The {{ $labels.about }} is nearly used up."

      - alert: MarsLoanNotLiquidated
        expr: mars_keeper_alert{kind="loan"} == 1
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Nobody liquidates loans against {{ $labels.about }}."

      - alert: MarsProposalOpen
        expr: mars_keeper_alert{kind="proposal", about!~".* of the chain"} == 1
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Read proposal {{ $labels.about }}."

      - alert: MarsChainProposalOpen
        expr: mars_keeper_alert{kind="proposal", about=~".* of the chain"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Proposal {{ $labels.about }} has no timelock. The keeper's log has its deadline and messages."

      - alert: MarsChainCongested
        expr: mars_keeper_alert{kind="congestion"} == 1
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: The chain is congested, so low bids may expire.

      - alert: MarsVoteMissing
        expr: mars_keeper_alert{kind="vote"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.about }}."

      - alert: MarsEscrowShort
        expr: mars_keeper_alert{kind="escrow"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Not all {{ $labels.about }} could return to its chain. Confirm it with a second node."

      - alert: MarsEscrowFrozen
        expr: mars_keeper_alert{kind="escrow_frozen"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The issuer has frozen {{ $labels.about }} or its escrow. Confirm it with a second node."

      - alert: MarsEscrowUnchecked
        expr: mars_keeper_alert{kind="escrow_unchecked"} == 1
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The escrow of {{ $labels.about }} has had no verdict for half an hour."

      - alert: MarsRouteDeficit
        expr: mars_keeper_alert{kind="route_deficit"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The route to {{ $labels.about }} lacks USDM. Pause it on the other chain too."

      - alert: MarsRouteUnchecked
        expr: mars_keeper_alert{kind="route_unchecked"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The route to {{ $labels.about }} has had no verdict for ten minutes."

      - alert: MarsRouteUnwatched
        expr: mars_keeper_alert{kind="route_unwatched"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The route to {{ $labels.about }} is in use, but not in the guard's file."

      - alert: MarsRouteBurnsUnread
        expr: mars_keeper_alert{kind="route_burns"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Uncounted burns could hide a theft from the route to {{ $labels.about }}."

      - alert: MarsRouteSurplus
        expr: mars_keeper_alert{kind="route_surplus"} == 1
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Transfers over the route to {{ $labels.about }} have waited for six hours."

      - alert: MarsJobFails
        expr: mars_keeper_alert{kind="job"} == 1
        for: 2m
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The job {{ $labels.about }} cannot do its work."

      - alert: MarsGrantEnding
        expr: mars_keeper_alert{kind="grant"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The guard {{ $labels.about }} cannot pause, or loses that right within 14 days."

      - alert: MarsPricesNotReported
        expr: mars_keeper_alert{kind=~"node|price|report|role"} == 1
        keep_firing_for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.kind }}: {{ $labels.about }}. Run marsd keeper check."

      # Every kind that has no rule above.
      - alert: MarsKeeperNeedsAttention
        expr: >-
          mars_keeper_alert{kind!~"invariant|recovery|pause|node|price|report|role|congestion|spike|redemptions",
          kind!~"backing|liquidation|escrow|escrow_(frozen|unchecked)|route_(deficit|unchecked|unwatched|burns|surplus)",
          kind!~"unpriced|feeders|speed_limit|guard|pause_ending|coverage|recovery_timer|mint_limit|loan|proposal|vote|job|grant"} == 1
        for: 5m
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.kind }}: {{ $labels.about }}. The keeper's log has the cause."

      - alert: MarsSourcesDisagree
        expr: >-
          max by (chain_id, instance, asset) (mars_keeper_price_usd)
          / min by (chain_id, instance, asset) (mars_keeper_price_usd) > 1.02
        for: 5m
        keep_firing_for: 10m
        labels: { severity: warning }
        annotations:
          summary: The sources of {{ $labels.asset }} are more than 2% apart.

      # Prometheus renames the keeper's label job to exported_job.
      - alert: MarsCallsFail
        expr: sum by (chain_id, instance, exported_job) (increase(mars_keeper_calls_total{result!="done"}[15m])) > 5
        labels: { severity: warning }
        annotations:
          summary: Calls of the job {{ $labels.exported_job }} keep failing.
