# Tests of the alert rules, for promtool test rules.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: each danger fires its own alert, and no other
    interval: 1m
    input_series:
      - { series: 'mars_keeper_alert{kind="unpriced"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="feeders"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="speed_limit"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="guard"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="pause_ending"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="coverage"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="recovery_timer"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="mint_limit"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="loan"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="proposal"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="proposal",about="1 of the chain"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="congestion"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="spike"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="redemptions"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="vote"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="escrow"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="escrow_frozen"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="escrow_unchecked"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="backing"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="liquidation"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="route_deficit"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="route_unchecked"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="route_unwatched"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="route_burns"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="route_surplus"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="job"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="grant"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="invariant"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="recovery"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="pause"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="node"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="price"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="report"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="role"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="client"}', values: 1+0x15 }
      - { series: 'mars_keeper_alert{kind="light_proposal"}', values: 1+0x15 }
      - { series: 'up{job="mars-keeper"}', values: 0+0x15 }
      - { series: mars_keeper_check_timestamp_seconds, values: 0+0x15 }
      - { series: 'mars_keeper_price_usd{asset="BTC",source="a"}', values: 60000+0x15 }
      - { series: 'mars_keeper_price_usd{asset="BTC",source="b"}', values: 61300+0x15 }
      - { series: 'mars_keeper_calls_total{exported_job="guard",result="failed"}', values: 0+1x15 }
    promql_expr_test:
      - expr: count by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="MarsAssetUnpriced",kind="unpriced"}', value: 1 }
          - { labels: '{alertname="MarsTooFewFeeders",kind="feeders"}', value: 1 }
          - { labels: '{alertname="MarsPriceHeld",kind="speed_limit"}', value: 1 }
          - { labels: '{alertname="MarsGuardTriggered",kind="guard"}', value: 1 }
          - { labels: '{alertname="MarsPauseEnding",kind="pause_ending"}', value: 1 }
          - { labels: '{alertname="MarsCoverageLow",kind="coverage"}', value: 1 }
          - { labels: '{alertname="MarsRecoveryTimerRunning",kind="recovery_timer"}', value: 1 }
          - { labels: '{alertname="MarsMintLimitFull",kind="mint_limit"}', value: 1 }
          - { labels: '{alertname="MarsLoanNotLiquidated",kind="loan"}', value: 1 }
          - { labels: '{alertname="MarsProposalOpen",kind="proposal"}', value: 1 }
          - { labels: '{alertname="MarsChainProposalOpen",kind="proposal"}', value: 1 }
          - { labels: '{alertname="MarsChainCongested",kind="congestion"}', value: 1 }
          - { labels: '{alertname="MarsPriceSpiked",kind="spike"}', value: 1 }
          - { labels: '{alertname="MarsHeavyRedemptions",kind="redemptions"}', value: 1 }
          - { labels: '{alertname="MarsVoteMissing",kind="vote"}', value: 1 }
          - { labels: '{alertname="MarsEscrowShort",kind="escrow"}', value: 1 }
          - { labels: '{alertname="MarsEscrowFrozen",kind="escrow_frozen"}', value: 1 }
          - { labels: '{alertname="MarsEscrowUnchecked",kind="escrow_unchecked"}', value: 1 }
          - { labels: '{alertname="MarsBackingFalls",kind="backing"}', value: 1 }
          - { labels: '{alertname="MarsOwnLoanAtRisk",kind="liquidation"}', value: 1 }
          - { labels: '{alertname="MarsRouteDeficit",kind="route_deficit"}', value: 1 }
          - { labels: '{alertname="MarsRouteUnchecked",kind="route_unchecked"}', value: 1 }
          - { labels: '{alertname="MarsRouteUnwatched",kind="route_unwatched"}', value: 1 }
          - { labels: '{alertname="MarsRouteBurnsUnread",kind="route_burns"}', value: 1 }
          - { labels: '{alertname="MarsRouteSurplus",kind="route_surplus"}', value: 1 }
          - { labels: '{alertname="MarsJobFails",kind="job"}', value: 1 }
          - { labels: '{alertname="MarsGrantEnding",kind="grant"}', value: 1 }
          - { labels: '{alertname="MarsProtocolInDanger",kind="invariant"}', value: 1 }
          - { labels: '{alertname="MarsProtocolInDanger",kind="recovery"}', value: 1 }
          - { labels: '{alertname="MarsProtocolInDanger",kind="pause"}', value: 1 }
          - { labels: '{alertname="MarsPricesNotReported",kind="node"}', value: 1 }
          - { labels: '{alertname="MarsPricesNotReported",kind="price"}', value: 1 }
          - { labels: '{alertname="MarsPricesNotReported",kind="report"}', value: 1 }
          - { labels: '{alertname="MarsPricesNotReported",kind="role"}', value: 1 }
          - { labels: '{alertname="MarsKeeperNeedsAttention",kind="client"}', value: 1 }
          - { labels: '{alertname="MarsKeeperNeedsAttention",kind="light_proposal"}', value: 1 }
          - { labels: '{alertname="MarsKeeperDown"}', value: 1 }
          - { labels: '{alertname="MarsChecksStalled"}', value: 1 }
          - { labels: '{alertname="MarsSourcesDisagree"}', value: 1 }
          - { labels: '{alertname="MarsCallsFail"}', value: 1 }

  - name: a condition that comes and goes is one alert
    interval: 1m
    input_series:
      - { series: 'mars_keeper_alert{kind="congestion"}', values: 1 stale _x5 1 stale }
    promql_expr_test:
      - expr: count(ALERTS{kind="congestion",alertstate="firing"})
        eval_time: 6m
        exp_samples: [{ labels: "{}", value: 1 }]
      - expr: count(ALERTS{kind="congestion"})
        eval_time: 20m
        exp_samples: []

  # With a restart at noon, a late round of reports, a query that times out and a few lost races.
  - name: nothing fires in a quiet day
    interval: 1m
    input_series:
      - { series: 'up{job="mars-keeper"}', values: 1+0x719 0 1+0x719 }
      - { series: mars_keeper_check_timestamp_seconds, values: 0+60x719 stale 0 43320+60x718 }
      - { series: 'mars_keeper_alert{kind="unpriced"}', values: _x100 1 stale }
      - { series: 'mars_keeper_alert{kind="feeders"}', values: _x99 1 1 1 stale }
      - { series: 'mars_keeper_alert{kind="unanswered"}', values: _x300 1 stale }
      - { series: 'mars_keeper_alert{kind="job"}', values: _x300 1 stale }
      - { series: 'mars_keeper_price_usd{asset="BTC",source="a"}', values: 60000+2x1440 }
      - { series: 'mars_keeper_price_usd{asset="BTC",source="b"}', values: 60300+2x1440 }
      - { series: 'mars_keeper_calls_total{exported_job="feed",result="done"}', values: 0+2x719 0+2x720 }
      - { series: 'mars_keeper_calls_total{exported_job="peg",result="failed"}', values: 1+0x300 3+0x418 stale }
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1d])
        eval_time: 24h
        exp_samples: []
