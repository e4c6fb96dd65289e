# For 'promtool test rules'. Each rule has a case in which it fires, and one in which it does not.
rule_files:
  - ../../../../packages/M/monitoring/2/files/cluster-rules.yml
  - ../../../../packages/M/monitoring/2/files/problem-rules.yml
  - ../../../../packages/M/monitoring/2/files/pipeline-rules.yml
tests:
  - name: someone is told when alerts on data cannot fire
    interval: 1m
    input_series:
      - {series: 'slipway:pipeline_readable{pipeline="a"}', values: 1 0x9}
      - {series: 'slipway:pipeline_readable{pipeline="b"}', values: 1x10}
      - {series: 'slipway:pipeline_reads_refused{pipeline="a"}', values: 0 1x9}
      - {series: 'slipway:pipeline_reads_refused{pipeline="b"}', values: 0 1x9}
      - {series: 'slipway:data_rules_failing{rule_group="g"}', values: _ 1x9}
      - {series: 'slipway:data_rules_valid{app="/m"}', values: 1x2 0x7}
    alert_rule_test:
      - {eval_time: 2m, alertname: SlipwayDataAlertsBlind}
      - eval_time: 8m
        alertname: SlipwayDataAlertsBlind
        exp_alerts:
          - exp_labels: {pipeline: a, severity: critical}
            exp_annotations:
              summary: Prometheus cannot read the pipeline a, so alerts on its data do not fire
              next: slipway app status a/query; with logins, check the option data.token
      - {eval_time: 2m, alertname: SlipwayDataReadsRefused}
      - eval_time: 8m
        alertname: SlipwayDataReadsRefused
        exp_alerts:
          - exp_labels: {pipeline: b, severity: critical}
            exp_annotations:
              summary: The pipeline b refuses some reads, so their alerts do not fire
              next: slipway app log b/query
      - {eval_time: 2m, alertname: SlipwayDataRulesFailing}
      - eval_time: 8m
        alertname: SlipwayDataRulesFailing
        exp_alerts:
          - exp_labels: {rule_group: g, severity: critical}
            exp_annotations:
              summary: The group g of data.rules fails, or takes too long
              next: the page Rules of Prometheus
      - {eval_time: 2m, alertname: SlipwayDataRulesInvalid}
      - eval_time: 8m
        alertname: SlipwayDataRulesInvalid
        exp_alerts:
          - exp_labels: {app: /m, severity: critical}
            exp_annotations:
              summary: The option data.rules has a mistake
              next: slipway app log /m --grep data.rules

  - name: a problem lasts through a failover, unless it is silenced or from a task
    interval: 1m
    input_series:
      - series: problem_since_seconds{job="slipway",instance="m1",id="a",kind="app-failing",severity="critical",subject="/shop/db",path="/shop/db"}
        values: 1 1 stale
      - series: problem_since_seconds{job="slipway",instance="m2",id="a",kind="app-failing",severity="critical",subject="/shop/db",path="/shop/db"}
        values: _ _ _ 1 stale
      - {series: 'problem_since_seconds{job="slipway",id="b"}', values: 1x10}
      - {series: 'alerts_silenced{job="slipway",id="b"}', values: 1x10}
      - {series: 'problem_since_seconds{job="tasks",id="c"}', values: 1x10}
    alert_rule_test:
      - eval_time: 2m
        alertname: SlipwayProblem
        exp_alerts: &db
          - exp_labels: {id: a, kind: app-failing, severity: critical, subject: /shop/db, path: /shop/db, team: shop}
            exp_annotations: {summary: 'app-failing: /shop/db', next: slipway health}
      - {eval_time: 3m, alertname: SlipwayProblem, exp_alerts: *db}
      - {eval_time: 6m, alertname: SlipwayProblem}

  - name: without a leader there is one alert, not one for each node
    interval: 1m
    input_series:
      - {series: 'log_leader{job="slipway",component="master"}', values: 1x9 0x10}
      - {series: 'up{job="slipway",instance="a1",process="agent",via="m1"}', values: 0x20}
      - {series: 'up{job="slipway",instance="a1",process="agent",via="m2"}', values: 1x9 0x10}
      - {series: 'up{job="slipway",instance="m1",process="master"}', values: 0x20}
    alert_rule_test:
      - eval_time: 9m
        alertname: SlipwayNodeNotScraped
        exp_alerts:
          - exp_labels: {severity: warning, instance: m1, process: master}
            exp_annotations: {summary: Prometheus gets no metrics of the master m1, next: slipway health}
      - {eval_time: 10m, alertname: SlipwayNoLeader}
      - eval_time: 11m
        alertname: SlipwayNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: 'No master leads, or Prometheus reaches none', next: slipway master list}
      - {eval_time: 19m, alertname: SlipwayNodeNotScraped}

  - name: masters under load
    interval: 1m
    input_series:
      - {series: 'log_leader{job="slipway",component="master",instance="m1"}', values: 1 0 1 0 1 0}
      - {series: 'log_leader{job="slipway",component="master",instance="m2"}', values: 0 1 0 1 0 1}
      - {series: 'log_commit_seconds_bucket{job="slipway",le="0.5"}', values: 0+10x20 200x20}
      - {series: 'log_commit_seconds_bucket{job="slipway",le="1.0"}', values: 0+10x41}
      - {series: 'log_commit_seconds_bucket{job="slipway",le="+Inf"}', values: 0+10x41}
      - {series: 'http_requests_refused_total{job="slipway",instance="m1"}', values: 0+5x20}
      - {series: 'http_requests_refused_total{job="slipway",instance="m2"}', values: 0 500x19}
    alert_rule_test:
      - {eval_time: 4m, alertname: SlipwayLeaderChangesOften}
      - eval_time: 5m
        alertname: SlipwayLeaderChangesOften
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: The leader has changed more than four times in 30 minutes, next: slipway events}
      - {eval_time: 20m, alertname: SlipwayLogSlow}
      - eval_time: 40m
        alertname: SlipwayLogSlow
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: One change in ten takes the masters more than 0.5 s to store, next: slipway master list}
      - eval_time: 15m
        alertname: SlipwayOverloaded
        exp_alerts:
          - exp_labels: {severity: warning, instance: m1}
            exp_annotations: {summary: m1 refuses requests because too many are in progress, next: slipway diagnose}

  - name: only disks and volumes that grow
    interval: 1m
    input_series:
      - {series: 'node_disk_free_bytes{job="slipway",node="a1",mount="/"}', values: 390-1x70}
      - {series: 'node_disk_size_bytes{job="slipway",node="a1",mount="/"}', values: 1000x70}
      - {series: 'node_disk_free_bytes{job="slipway",node="a2",mount="/"}', values: 200x70}
      - {series: 'node_disk_size_bytes{job="slipway",node="a2",mount="/"}', values: 1000x70}
      - {series: 'volume_used_bytes{job="slipway",app="/shop/db",volume="v0"}', values: 610+1x70}
      - {series: 'volume_size_bytes{job="slipway",app="/shop/db",volume="v0"}', values: 1000x70}
      - {series: 'volume_used_bytes{job="slipway",app="/shop/db",volume="v1"}', values: 800x70}
      - {series: 'volume_size_bytes{job="slipway",app="/shop/db",volume="v1"}', values: 1000x70}
    alert_rule_test:
      - eval_time: 65m
        alertname: SlipwayDiskFullWithinADay
        exp_alerts:
          - exp_labels: {severity: warning, node: a1, mount: /}
            exp_annotations: {summary: At this rate / of a1 is full within a day, next: slipway capacity}
      - eval_time: 65m
        alertname: SlipwayVolumeFullWithinADay
        exp_alerts:
          - exp_labels: {severity: warning, app: /shop/db, team: shop, volume: v0}
            exp_annotations: {summary: At this rate the volume v0 is full within a day, next: slipway app show /shop/db}

  - name: only apps of which no task answers
    interval: 1m
    input_series:
      - {series: 'up{job="tasks",app="/shop/web",team="shop",instance="a"}', values: 0x15}
      - {series: 'up{job="tasks",app="/shop/web",team="shop",instance="b"}', values: 1x15}
      - {series: 'up{job="tasks",app="/shop/db",team="shop",instance="c"}', values: 0x15}
    alert_rule_test:
      - eval_time: 11m
        alertname: SlipwayAppNotScraped
        exp_alerts:
          - exp_labels: {severity: warning, app: /shop/db, team: shop}
            exp_annotations: {summary: Prometheus gets no metrics from any task of /shop/db, next: slipway app status /shop/db}
