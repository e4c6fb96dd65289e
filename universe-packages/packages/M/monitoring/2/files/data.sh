#!/bin/sh
# Writes the rule files for alerts on the data of pipelines. The argument is the path of Prometheus.
set -eu
valid=1
complain() {
  echo "data.rules: $1" >&2
  valid=0
}

# Prometheus does not start with a wrong rule file, so the last right one is kept in the volume.
promtool=$(command -v "${1%/*}/promtool" || echo promtool)
printf '%s\n' "$DATA_RULES" >data-rules.yml
if [ -z "$DATA_RULES" ] || "$promtool" check rules data-rules.yml >&2; then
  cp data-rules.yml data/data-rules.yml || echo "data.rules: cannot keep a copy in the volume" >&2
else
  complain "not loaded, because 'promtool check rules' has failed; the last valid rules stay in force"
  { "$promtool" check rules data/data-rules.yml >/dev/null 2>&1 && cat data/data-rules.yml; } >data-rules.yml || true
fi

# A selector that names no known pipeline finds nothing, and its alert would never fire.
named=$(sed '/^ *#/d' data-rules.yml | tr -d ' \134' | tr '\047\140' '""' |
  grep -oE '(^|[{,])pipeline="+[A-Za-z0-9/_.-]+' | sed 's/.*"//' | sort -u)
if [ -z "$named" ] && grep -q '^[^#]*expr' data-rules.yml; then
  complain 'no selector names its pipeline; write them like temp{pipeline="timeseries"}'
fi
for name in $named; do
  case ",$DATA_PIPELINES," in
    *",$name,"*) ;;
    *) complain "the pipeline '$name' is not in data.pipelines ('$DATA_PIPELINES'); add it, or correct the rule" ;;
  esac
done

own="job=\"tasks\", app=\"$MARATHON_APP_ID\""
groups="$own, rule_group=~\".*/data-rules.yml;.*\""
{
  printf '%s\n' "$PIPELINE_RULES"
  cat <<RULES
  - name: slipway-data-rules
    rules:
      - {record: 'slipway:data_rules_valid', expr: vector($valid), labels: {app: '$MARATHON_APP_ID'}}
      - record: slipway:data_rules_failing
        expr: |
          label_replace(count by (rule_group) (
            rate(prometheus_rule_evaluation_failures_total{$groups}[3m]) > 0
            or prometheus_rule_group_last_duration_seconds{$groups} >= $READ_SECONDS
          ), "rule_group", "\$1", "rule_group", ".*/data-rules.yml;(.*)")
RULES
  # A group for each, so that one that hangs does not delay the others.
  for name in $(echo "$DATA_PIPELINES" | tr , '\n' | sort -u); do
    cat <<RULES
  - name: slipway-pipeline-$name
    rules:
      - record: slipway:pipeline_readable
        expr: max(timeseries_readable{pipeline="$name"}) or vector(0)
        labels: {pipeline: '$name'}
      - record: slipway:pipeline_reads_refused
        expr: |
          sum(rate({__name__=~"prometheus_remote_(storage_read|read_client)_queries_total",
            $own, remote_name="pipeline-$name", code!="200"}[3m]))
        labels: {pipeline: '$name'}
RULES
  done
} >pipeline-rules.yml
