# The cluster's own list of problems, without those that 'slipway alert silence' covers.
groups:
  - name: slipway-problems
    rules:
      # Only the leader has these series. The range and the dropped labels carry an alert through a failover.
      - alert: SlipwayProblem
        expr: |
          label_replace(
            max by (id, kind, severity, subject, path) (last_over_time(problem_since_seconds{job="slipway"}[2m])),
            "team", "$1", "path", "/([^/]+).*")
          unless on (id) last_over_time(alerts_silenced{job="slipway"}[2m])
        annotations:
          summary: '{{ $labels.kind }}: {{ $labels.subject }}'
          next: slipway health
