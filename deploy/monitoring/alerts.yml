# Prometheus alert rules for keepers that are scraped as the job mars-keeper.
groups:
  - name: mars-keeper
    rules:
      - alert: MarsKeeperDown
        expr: up{job="mars-keeper"} == 0 or absent(up{job="mars-keeper"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The keeper {{ $labels.instance }} does not respond.

      - alert: MarsProtocolInDanger
        expr: mars_keeper_alert{kind=~"invariant|recovery|pause"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.kind }}: {{ $labels.about }}. Run marsd doctor."

      - alert: MarsPricesNotReported
        expr: mars_keeper_alert{kind=~"node|price|report|role"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.kind }}: {{ $labels.about }}. Run marsd keeper check."

      - alert: MarsKeeperNeedsAttention
        expr: mars_keeper_alert{kind!~"invariant|recovery|pause|node|price|report|role"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.kind }}: {{ $labels.about }}. The keeper's log has the cause."

      - alert: MarsSourcesDisagree
        expr: >-
          max by (instance, asset) (mars_keeper_price_usd)
          / min by (instance, asset) (mars_keeper_price_usd) > 1.02
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The sources of {{ $labels.asset }} are more than 2% apart.

      # Prometheus renames the keeper's label job to exported_job.
      - alert: MarsCallsFail
        expr: sum by (instance, exported_job) (increase(mars_keeper_calls_total{result!="done"}[15m])) > 5
        labels: { severity: warning }
        annotations:
          summary: Calls of the job {{ $labels.exported_job }} keep failing.
