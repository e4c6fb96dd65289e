# shellcheck shell=sh
# What the examples and the scenes of rules.yaml can call.

# The client of ResidentCli.
slipway() {
  cat >"$PIPES/in"
  printf '%s\0' "$@" >"$PIPES/arguments"
  read -r code <"$PIPES/code"
  cat "$PIPES/out"
  cat "$PIPES/err" >&2
  return "$code"
}

curl() {
  command curl -sSf --noproxy '*' -H "Authorization: token=$SLIPWAY_TOKEN" "$@"
}

# METHOD PATH [BODY]
api() {
  curl -X "$1" -H 'Content-Type: application/json' -d "${3:-}" "$SLIPWAY_URL$2"
}

# The texts of all fields with this name.
field() {
  grep -o "\"$1\" *: *\"[^\"]*" | cut -d '"' -f 4
}

program='echo to stderr >&2; mkdir -p logs data; echo text | tee heap.hprof >logs/today.log; echo ERROR disk full'

# ID [WORD [CPUS]]
app_json() {
  printf '{"id":"%s","cmd":"%s; exec sleep 3600","cpus":%s,"mem":32,"env":{"WORD":"%s"},"healthChecks":[%s]}' \
    "$1" "$program" "${3:-0.1}" "${2:-first}" '{"protocol":"COMMAND","command":{"value":"true"},"delaySeconds":0}'
}

pod_json() {
  printf '{"id":"%s","environment":{"WORD":"%s"},"containers":[{"name":"web","resources":{"cpus":0.1,"mem":32},
    "exec":{"command":{"shell":"%s; exec sleep 3600"}}}]}' "$1" "${2:-first}" "$program"
}

# [COMMAND]. Its schedule does not start it during a test.
job_json() {
  printf '{"id":"report","run":{"cmd":"%s","cpus":0.1,"mem":32},
    "schedules":[{"id":"hourly","cron":"0 0 2 6 *","enabled":false}]}' "${1:-$program}"
}

app() {
  api PUT "/v2/apps$1" "$(app_json "$@")"
}

pod() {
  api POST /v2/pods "$(pod_json "$@")"
}

job() {
  api POST /v0/scheduled-jobs "$(job_json "$@")"
}

# KIND ID
has_written() {
  slipway "$1" log "$2" | grep -q ERROR && slipway "$1" log "$2" --stderr 2>&1 | grep -q 'to stderr'
}

# A build that publishes its program at a fixed address, and deploys it with a new commit. It prints what runs afterwards.
# FILE: one that defines /ci/web.
publish_twice() {
  for build in first second; do
    echo "echo BUILD-$build; exec sleep 3600" >program
    slipway deploy -f "$1" --commit "$build" --var "folder=$PWD" >/dev/null 2>&1 || return
  done
  tries=0
  until slipway app log /ci/web 2>/dev/null | grep BUILD || [ $((tries += 1)) = 100 ]; do sleep 0.1; done
  api DELETE '/v2/groups/ci?force=true' >/dev/null
}

# shellcheck disable=SC2016
builds() {
  web='"cpus":0.1,"mem":32,"healthChecks":[{"protocol":"COMMAND","command":{"value":"true"},"delaySeconds":0}]'
  printf '{"id":"/ci/web","cmd":"exec sh ${folder}/program",%s}' "$web" >loads.json
  printf '{"id":"/ci","apps":[{"id":"web","cmd":"exec sh program","fetch":[{"uri":"file://${folder}/program"}],%s},
    {"id":"idle","cmd":"true","instances":0}]}' "$web" >fetches.json
}

# A short field in a file that is otherwise Marathon's, for an app that exists. It prints whether the app was published.
deploy_and_add_hosts() {
  api PUT /v2/apps/note '{"cmd":"true","instances":0}' >/dev/null
  echo '{"id":"/note","cmd":"true","instances":0,"hosts":["admin.example"]}' >note.json
  if ! slipway deploy -f note.json >/dev/null 2>&1; then
    echo refused
    echo '{"id":"/note","cmd":"true","instances":0}' >note.json
    slipway deploy -f note.json >/dev/null 2>&1 # Later examples list the releases.
  fi
  api GET /v2/apps/note | grep -o admin.example
  api DELETE '/v2/apps/note?force=true' >/dev/null
}

start_over() {
  for id in $(api GET /v2/pods | field id); do
    api DELETE "/v2/pods$id?force=true" || return
  done
  if [ -s id ]; then api POST "/slipway/v1/releases/$(cat id)/abort" || true; fi
  api PUT '/v2/groups?force=true' '{"id":"/","apps":[],"groups":[]}' || return
  for id in $(api GET /v1/jobs | field id); do
    api DELETE "/v1/jobs/$id?stopCurrentJobRuns=true" || return
  done
  rm -rf "${PIPES:?}"/../work/*
  app_json /hello >hello.json
  app_json /sleeper >sleeper.json
  app_json /shop/cart second >app.json
  app_json /shop/cart second >cart.json
  job_json >report.json
  printf 'id: /hello\ncmd: sleep 3600\n' >hello.yaml
  printf 'id: /hello\ncmd: exit 1\nrelease: {autoRollback: true}\n' >broken.yaml
  app_json /shop/cart second | tee cart.yaml >web.yaml
  printf '{"id":"/shop","apps":[%s]}' "$(app_json /shop/cart second)" >shop.json
  echo '{"mem":48}' >changes.json
  echo version=3 >staging.env
  echo version=3 >staging.properties
  echo 'a long password' >password.txt
  for file in key.pem nodes.pem nodes.key ca.pem token.txt alertmanager.yml cart.jar; do echo text >$file; done
  for file in hook.txt new-hook.txt ping.txt; do echo "$SLIPWAY_URL/ping" >$file; done
}

no_previews() {
  slipway preview remove /shop/pr-7 --yes
}

# Writes the folders cluster, store and deploy, which the cluster does not know. Their apps have no instances.
folders() {
  no_previews || return
  for known in '/ cluster' '/shop/staging store'; do
    api DELETE "/slipway/v1/folders/${known#* }?path=${known% *}" || true
  done
  mkdir cluster store
  echo 'folder: {name: cluster}' >cluster/folder.yaml
  echo '{id: /lab/web, cmd: sleep 3600, instances: 0}' >cluster/web.yaml
  cat >store/folder.yaml <<'END'
folder: {name: store, path: "/shop/${env}", preview: {expires: 3d, cpus: 1, mem: 1Gi, max: 10}}
END
  cat >store/web.yaml <<'END'
{id: "/shop/${env}/web", cmd: sleep 3600, instances: 0}
END
  cp -r store deploy
}

deployed() {
  ! api GET /v2/deployments | grep -q id
}

# [POLICY [CPUS]]. Releases a second version of /shop/cart, and writes the id of the release to a file.
release() {
  api POST /slipway/v1/releases "{\"apps\":[$(app_json /shop/cart second "${2:-}")],\"minRunningSeconds\":0${1:+,$1}}" |
    field id | head -n 1 >./id
}

held_release() {
  release '"strategy":"canary","steps":[{"weight":25,"approval":true}],"keepOldSeconds":0'
  slipway release wait /shop/cart --until-hold
  test $? = 5
}

app_with_volume() {
  volume='{"containerPath":"data","mode":"RW","persistent":{"size":8}}'
  api PUT "/v2/apps$1" "$(app_json "$1" | sed "s/}$/,\"container\":{\"type\":\"MESOS\",\"volumes\":[$volume]}}/")"
}

accounts() {
  for name; do
    api GET "/acs/api/v1/users/$name" || slipway auth user add "$name" --password-stdin <password.txt || return
  done
}

no_teams() {
  for name in shop bank; do slipway team remove $name --wipe --yes || true; done
}

repository() {
  slipway package repo remove ours
  slipway package new hello && slipway package repo add ours "file://$PWD/packages" --index 0
}

token() {
  slipway auth token create test || true # an earlier example may have left it
  api GET /acs/api/v1/tokens | tr '{' '\n' | grep '"test"' | field 'id' >./id
}

# PATH. It has four versions.
secret() {
  api DELETE "/secrets/v1/secret/default/$1"
  api PUT "/secrets/v1/secret/default/$1" '{"value":"a"}'
  for value in b c d; do api PATCH "/secrets/v1/secret/default/$1" "{\"value\":\"$value\"}"; done
}
