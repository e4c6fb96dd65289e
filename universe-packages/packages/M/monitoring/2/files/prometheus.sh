#!/bin/sh
# Writes the configuration of Prometheus and starts it. Images have little more than a shell.
set -eu
cd "$MESOS_SANDBOX"
found=$(command -v "$PROGRAM") || {
  echo "$HOST has no program '$PROGRAM': install Prometheus there, or set prometheus.program or service.images=true" >&2
  exit 1
}

# Only an update asks before a shorter retention, so another installation has to begin with that of the data.
hours() {
  case $1 in *h) unit=1 ;; *d) unit=24 ;; *w) unit=168 ;; *) unit=8760 ;; esac
  echo $((${1%?} * unit))
}
if [ -s data/slipway-retention ] && read -r kept installation <data/slipway-retention &&
  [ "$installation" != "${SLIPWAY_INSTALLATION:-}" ] && [ "$(hours "$RETENTION")" -lt "$(hours "$kept")" ]; then
  echo "An earlier installation kept the samples in this volume for $kept, and $RETENTION would delete the older ones." \
    "Start with that, and shorten it afterwards if you wish:" \
    "slipway package update monitoring --app-id /$SERVICE --set prometheus.retention=$kept" >&2
  exit 1
fi
echo "$RETENTION ${SLIPWAY_INSTALLATION:-}" >data/slipway-retention || true # a full volume must not prevent the start

printf '%s\n' "$CLUSTER_RULES" >cluster-rules.yml
printf '%s\n' "${PROBLEM_RULES:-}" >problem-rules.yml
printf '%s\n' "$OWN_RULES" >own-rules.yml

# Viewers can read the sandbox, so the configuration with its secrets is a file without a name.
config=$(mktemp)
# shellcheck disable=SC2094
exec 8>"$config" 9<"$config"
rm "$config"

token=${SLIPWAY_ACCOUNT_TOKEN:-${SLIPWAY_TOKEN:-}}
login=
[ -z "$token" ] || login="authorization: {type: Bearer, credentials: '$token'}"

cluster=${SLIPWAY_URL%/}
group=/$SERVICE
password=
own_job=
if [ -n "${LOGIN:-}" ]; then
  sh -c "$LOGIN"
  # Only the two programs of this installation get its password.
  group=${MARATHON_APP_ID%/*}
  password="basic_auth: {username: slipway, password: '$(printf %s "${PASSWORD_HASH#* }" | sed "s/'/''/g")'}"
  own_job="- job_name: monitoring-login
    follow_redirects: false
    $password
    http_sd_configs:
      - url: $cluster/slipway/v1/discovery/tasks?path=$group
        refresh_interval: $INTERVAL
        $login
    relabel_configs:
      - {action: keep, source_labels: [app], regex: '$group/(prometheus|alertmanager)'}
      - {target_label: job, replacement: tasks}"
fi

data_files=
reads=
queries=20
if [ -n "$DATA_PIPELINES$DATA_RULES" ]; then
  export READ_SECONDS=30
  sh -c "$DATA" data "$found"
  data_files=", '$PWD/data-rules.yml', '$PWD/pipeline-rules.yml'"
  # Groups that wait for a pipeline must not take the places of other queries.
  queries=$((queries + $(grep -ow rules data-rules.yml pipeline-rules.yml | wc -l)))
  reader=$login
  [ -z "${DATA_TOKEN:-}" ] ||
    reader="authorization: {type: Bearer, credentials: '$(printf %s "$DATA_TOKEN" | tr -d " \t\r\n'")'}"
  # Only selectors that name a pipeline go to it.
  for name in $(echo "$DATA_PIPELINES" | tr , '\n' | sort -u); do
    reads="${reads:-remote_read:}
  - name: pipeline-$name
    url: $cluster/service/$name/api/v1/read?pipeline=$name
    required_matchers: {pipeline: '$name'}
    read_recent: true
    remote_timeout: ${READ_SECONDS}s
    follow_redirects: false
    $reader"
  done
else
  rm -f data/data-rules.yml
fi
if [ -n "$reads" ] && printf '%s\n' "${OWN_CONFIG:-}" | grep -q '^remote_read *:'; then
  echo "data.pipelines is not used, because prometheus.config has a section remote_read: add the pipelines there" >&2
  reads=
fi

cat >&8 <<CONFIG
global:
  scrape_interval: $INTERVAL
  evaluation_interval: $INTERVAL
rule_files: ['$PWD/cluster-rules.yml', '$PWD/problem-rules.yml', '$PWD/own-rules.yml'$data_files]
alerting:
  alertmanagers:
    - http_sd_configs:
        - url: $cluster/slipway/v1/discovery/tasks?path=$group/alertmanager
          refresh_interval: $INTERVAL
          $login
      $password
scrape_configs:
  # Through this task's agent, which finds a master that answers.
  - job_name: slipway
    $login
    http_sd_configs:
      - url: $cluster/slipway/v1/discovery/nodes
        refresh_interval: $INTERVAL
        $login
    relabel_configs:
      - {target_label: __scheme__, replacement: '${cluster%%://*}'}
      - {target_label: __address__, replacement: '${cluster#*://}'}
      - {target_label: __metrics_path__, source_labels: [__meta_slipway_proxy_path]}
      - {action: labeldrop, regex: via}
  - job_name: tasks
    follow_redirects: false
    sample_limit: $TASK_SAMPLES
    http_sd_configs:
      - url: $cluster/slipway/v1/discovery/tasks
        refresh_interval: $INTERVAL
        $login
    relabel_configs:
      - {action: drop, source_labels: [__meta_slipway_port_name], regex: monitoring-login}
  $own_job
$(printf '%s\n' "${OWN_JOBS:-}" | sed 's/^/  /')
$reads
${OWN_CONFIG:-}
CONFIG

case $HOST in *:*) address=[$HOST]:$PORT0 ;; *) address=$HOST:$PORT0 ;; esac
case $HOST in 127.* | localhost) listen=$address ;; *) listen=:$PORT0 ;; esac
# A fifth of the volume is left for compactions.
exec "$found" --config.file=/dev/fd/9 --storage.tsdb.path="$PWD/data" \
  --storage.tsdb.retention.time="$RETENTION" --storage.tsdb.retention.size="$((DISK * 4 / 5))MB" \
  --web.listen-address="$listen" --web.external-url="http://$address/service/$SERVICE/prometheus" \
  --query.max-concurrency="$queries" ${LOGIN:+--web.config.file=web.yml}
