# What the cluster cannot report itself, and trends. The nodes must be scraped as the job 'slipway'.
groups:
  - name: slipway-cluster
    rules:
      - alert: SlipwayNoLeader
        expr: absent(log_leader{job="slipway", component="master"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No master leads, or Prometheus reaches none
          next: slipway master list
      - alert: SlipwayNodeNotScraped
        expr: |
          max by (instance, process) (up{job="slipway"}) == 0
          and on () log_leader{job="slipway", component="master"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Prometheus gets no metrics of the {{ $labels.process }} {{ $labels.instance }}
          next: slipway health
      - alert: SlipwayLeaderChangesOften
        expr: sum(changes(log_leader{job="slipway", component="master"}[30m])) > 8
        labels: {severity: warning}
        annotations:
          summary: The leader has changed more than four times in 30 minutes
          next: slipway events
      - alert: SlipwayLogSlow
        expr: histogram_quantile(0.9, sum by (le) (rate(log_commit_seconds_bucket{job="slipway"}[10m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: One change in ten takes the masters more than 0.5 s to store
          next: slipway master list
      - alert: SlipwayOverloaded
        expr: sum by (instance) (rate(http_requests_refused_total{job="slipway"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} refuses requests because too many are in progress'
          next: slipway diagnose
      - record: slipway:node_disk_free:ratio
        expr: min by (node, mount) (node_disk_free_bytes{job="slipway"} / node_disk_size_bytes{job="slipway"})
      - alert: SlipwayDiskFullWithinADay
        expr: slipway:node_disk_free:ratio < 0.4 and predict_linear(slipway:node_disk_free:ratio[6h], 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: At this rate {{ $labels.mount }} of {{ $labels.node }} is full within a day
          next: slipway capacity
      - record: slipway:volume_used:ratio
        expr: max by (app, volume) (volume_used_bytes{job="slipway"} / volume_size_bytes{job="slipway"})
      - alert: SlipwayVolumeFullWithinADay
        expr: |
          label_replace(
            slipway:volume_used:ratio > 0.6 and predict_linear(slipway:volume_used:ratio[6h], 86400) > 1,
            "team", "$1", "app", "/([^/]+).*")
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: At this rate the volume {{ $labels.volume }} is full within a day
          next: slipway app show {{ $labels.app }}
      - alert: SlipwayAppNotScraped
        expr: max by (app, team) (up{job="tasks"}) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Prometheus gets no metrics from any task of {{ $labels.app }}
          next: slipway app status {{ $labels.app }}
