# Tells when alerts on data cannot fire. data.sh appends the groups that record these series.
groups:
  - name: slipway-pipelines
    rules:
      - alert: SlipwayDataAlertsBlind
        expr: slipway:pipeline_readable == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot read the pipeline {{ $labels.pipeline }}, so alerts on its data do not fire
          next: slipway app status {{ $labels.pipeline }}/query; with logins, check the option data.token
      - alert: SlipwayDataReadsRefused
        expr: slipway:pipeline_reads_refused > 0 and slipway:pipeline_readable == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The pipeline {{ $labels.pipeline }} refuses some reads, so their alerts do not fire
          next: slipway app log {{ $labels.pipeline }}/query
      - alert: SlipwayDataRulesFailing
        expr: slipway:data_rules_failing
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The group {{ $labels.rule_group }} of data.rules fails, or takes too long
          next: the page Rules of Prometheus
      - alert: SlipwayDataRulesInvalid
        expr: slipway:data_rules_valid == 0
        labels: {severity: critical}
        annotations:
          summary: The option data.rules has a mistake
          next: slipway app log {{ $labels.app }} --grep data.rules
