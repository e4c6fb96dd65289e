# How EarlierExamplesSystemTest runs the examples of the last release. Each example needs a scene or a reason to be left out.
# Patterns match a part of a text, and the first entry that matches counts.

# What the docs promise without an example.
additional:
  - slipway job add m --cmd true --cron '0 3 13 * 5'
  - slipway node list | grep -Eo 'inactive|disconnected'
  - slipway secret delete in-use || echo refused
  - slipway app add unknown-parameter.json
  - publish_twice loads.json
  - publish_twice fetches.json
  - deploy_and_add_hosts
  - slipway pod add cart.json --wait
  - slipway pod history /shop/cart
  - slipway pod rollback /shop/cart
  - slipway app show /missing
  - slipway app scale /shop/cart many

placeholders:
  'http://(127\.0\.0\.1|10\.0\.0\.5):7070|https://master\.example:7070': $SLIPWAY_URL
  '\bnode-\d\b|(?<=node log |drain |activate |--subject |--name |cache --node )10\.0\.0\.\d+': 127.0.0.1
  '97c1|3f6c09a1|3f2a9c\.\.\.|nightly-202606010030|2026-01-31T12:00:00\.000Z|(?<=--to )2026-06-01T14:02|shop_cart\.instance-5e5c\.\.\.': $(cat id)
  '(/tmp|/backup|/etc/prometheus|target|~(/[\w.-]+)*)/': ./
  '(/etc/slipway/)?(?<= |/)master\.conf': ../master.conf
  ' agent\.conf': ' ../agent.conf'
  'pwgen 20 1|openssl rand -hex 24': cat password.txt
  '2c9d61c2-S0': $(api GET /mesos/slaves | field id | head -n 1)
  '(?<=group remove /shop|/shop/db db\.tar\.gz|team remove store --wipe)': ' --yes'
  '(?<=secret get |secret restart )(shop/(jenkins/admin-password|deploy-token)|bank/\w+/password)': shop/db-password
  '(?<=team \w{1,9} |ci:)store\b': shop
  '(?<=wait )/shop/production/web|(?<=exec )/store/web': /shop/cart
  '(?<=apply )delivery': cluster
  '^curl(?= -H "Authorization)': command curl -sSf --noproxy '*'
  'shop-hook\.txt': hook.txt

leftOut:
  - reason: is a synopsis, a part of a command, or output
    examples: ['\[[A-Z-]|…|config check:|<<']
  - reason: shows the manual, whose wording is not stable
    examples: ['^slipway help']
  - reason: builds Slipway, or starts or restores a cluster
    examples: ['^slipway (up|demo|test|dist|agent|restore|master --config)\b']
  - reason: needs further machines
    examples: ['^slipway (install|master (add|remove)|volume move)\b|--(pool secure|exclusive)']
  - reason: needs Kafka, Cassandra, PostgreSQL, Spark, Jenkins, edge or Prometheus
    examples:
      - 'slipway (service (?!list)|spark|pipeline|ci|edge)\b|/service/timeseries|shop\.localhost|--lag|--query|--requests|error-rate'
      - 'package (install|update|uninstall) (?!hello)|app \w+ /?(kafka|cassandra|registry|edge|wiremock)|shop/db --stderr|psql'
      - 'volume \w+ /kafka|postgresql/|shop/db/users|scale timeseries'
  - reason: needs a container engine
    examples: ['slipway image|compose\.yaml|app log /shop/api|--var image="?\$|app image|--from-engine']
  - reason: downloads programs
    examples: ['slipway bundle|package (lock|new (?!hello))|--assets|packages/K/|repo remove (data|Universe)']
  - reason: needs sops, or the installer's program
    examples: ['--age |validate .*cluster\.yaml']
  - reason: names a server or a folder outside the test
    examples: ['(https?|s3)://|file:///|[ >]/(etc|var|srv|mnt)/|\$URL/|auth (sso|exchange)|backup (schedule|run|list|verify|fetch|rehearse|read-back|volume (?!status))']
  - reason: needs TLS, or the machine's DNS and network rules
    examples: ['node token|master encrypt$|--fingerprint|--public-key|dig |slipway vip|slipway network (?!status)']
  - reason: needs a person, or runs until it is stopped
    examples: ['auth (login|logout)|slipway open(?!.*--print)|port-forward|--follow| log .*-f\b|(app|pod) exec (?!.* -- )|secret create \S+$|alert add chat|user (add (?!.*stdin)|passwd)']
  - reason: waits for minutes
    examples: ['--strategy (?!.*--keep-old 0)']
  - reason: shows measurements of the machine or the time of day
    examples: ['slipway (history|diagnose|app top)|--observed|--schedule .mon|backfill .*12h']
  - reason: would remove the only agent
    examples: ['node remove|--gone']
  - reason: needs volumes of removed apps or of several instances
    examples: ['ORPHAN|volume \w+ /(search|shop/old-db|shop/uploads|shop/files)']
  - reason: needs a receiver of alerts
    examples: ['alert (test|add ops|add alive)']

reading: '^slipway ((\w+ ){1,2}(list|show|status|log|tasks|files|diff|history|runs|search|describe|get|check|whoami|report$(?<=policy report))\b|status|top|health|events|open|capacity|version|completion|audit|validate)'
waiting: '--wait|slipway (deploy(?!ment)|apply|preview remove|(app|pod|group) rollback|release (wait|abort|retry)|volume (export|import)|package uninstall|team remove)(?!.*--dry-run)'

# These start tasks. Only the long tests run more than one example of each such command.
slow: 'slipway (deploy |apply |export |(app|pod|group|release|job|team) \w+)'

# Each scene begins without apps, pods and jobs, and with the files of start_over in shell.sh.
# A step with 'until' is repeated until it succeeds.
scenes:
  - { examples: production --accept, before: &gaps [until slipway health --production | grep logs-not-forwarded] }
  - { examples: health --production, before: *gaps, exitCode: 1 }
  - examples: '^slipway (version|completion|config check|master|health|package (search|describe)|backup|service list|network status)'
    before: [until slipway health --units | grep slipway-agent && slipway health]
  - examples: '^slipway (status|top|events|open|capacity|audit|node (list( --json)?$|show|log))'
    before: [app /shop/cart]
  - { examples: 'publish_twice|deploy_and_add_hosts', before: [builds] }
  - { examples: 'show /missing', before: [], exitCode: 1 }
  - { examples: 'scale /shop/cart many', before: [], exitCode: 2 }
  - examples: unknown-parameter
    before:
      - >-
        echo '{"id":"/a","instances":0,"container":{"docker":{"image":"a","parameters":[{"key":"x","value":"y"}]}}}'
        >unknown-parameter.json
  - { examples: '/greedy.*app add', before: [], settled: 'true' }
  - examples: '/greedy|deployment (list|show)'
    before: &greedy
      - app /greedy first 4000 | field deploymentId >id
      - until slipway app status /greedy | grep 'CPUs free'
    settled: 'true'
  - { examples: deployment cancel, before: *greedy, settled: deployed }
  - { examples: '(app|group|job) add|curl .* -d ', before: [] }
  - { examples: '^curl', before: [app /sleeper] }
  - { examples: slipway validate, before: [cp cart.json store.yaml] }
  - { examples: 'apply cluster/ --dry-run', before: [folders], exitCode: 6 }
  - examples: 'apply cluster/ --plan'
    before: [folders, 'slipway apply cluster --dry-run --save-plan reviewed.plan; test $? = 6']
  - examples: 'apply store .*--plan'
    before:
      - folders && sed -i 's/sleep 3600/"sleep ${version}"/' store/web.yaml && slipway apply store --var env=staging --var version=1
      - slipway apply store --var env=staging --var version=2 --dry-run --save-plan reviewed.plan; test $? = 6
  - examples: apply exported
    before: [folders, &staging slipway apply store --var env=staging --var version=1, slipway export exported --path /shop/staging]
  - { examples: 'slipway (folder|export)', before: [folders, rm -r cluster, *staging] }
  - { examples: 'slipway apply (?!.*--preview)', before: [folders], effect: slipway folder list }
  - { examples: slipway apply, before: [folders], effect: slipway preview list; no_previews }
  - { examples: preview list, before: [folders, &preview slipway apply store --var env=pr-7 --preview] }
  - { examples: preview remove, before: [folders, *preview], effect: slipway preview list }
  - { examples: 'app (history|rollback) /hello', before: [app /hello, app /hello second] }
  - { examples: 'app \w+ /hello', before: [app /hello, until has_written app /hello] }
  - { examples: 'app \w+ /db', before: [app /db, until has_written app /db], effect: tar tzf data.tar.gz }
  - { examples: 'group remove /staging', before: [app /staging/cart] }
  - { examples: app resume, before: [app /shop/cart, slipway app stop /shop/cart] }
  - examples: app autoscale
    before: [app /shop/cart, slipway app autoscale /shop/cart --min 1 --max 2 --cpu 90]
  - examples: '(app|group) (history|rollback)'
    before: ['app /shop/cart | field version | head -n 1 >id', app /shop/cart second]
  - examples: 'app (log|files|cp|exec) /'
    before: [app /shop/cart, until has_written app /shop/cart, 'api GET /v2/tasks | field id >id']
    effect: cat ./*.log ./*.hprof
  - examples: release abort .* --keep
    before: [app /shop/cart, until deployed, release '' 4000]
    settled: &held slipway release wait /shop/cart --until-hold; true
  - { examples: release wait /, before: [app /shop/cart, release] }
  - examples: release retry
    before: [app /shop/cart, until deployed, held_release, slipway release abort /shop/cart; true, *held, until deployed]
    settled: *held
  - { examples: release wait, before: &holding [app /shop/cart, until deployed, held_release], settled: *held, exitCode: 5 }
  - { examples: slipway release, before: *holding, settled: *held }
  - { examples: '--until-hold', before: [app /shop/cart, until deployed], settled: *held }
  - { examples: 'broken\.yaml.*--auto-rollback', before: [app /hello], exitCode: 4 }
  - { examples: broken\.yaml, before: [app /hello] }
  - { examples: 'slipway (app (?!log hello)|group|deploy )', before: [app /shop/cart] }
  - { examples: pod add, before: [pod_json /shop/cart >cart.json] }
  - examples: 'pod (history|rollback)'
    before: [pod /shop/cart, 'api PUT /v2/pods/shop/cart "$(pod_json /shop/cart second)"']
  - examples: slipway pod
    before: [pod /shop/cart, pod_json /shop/cart second >cart.json, until has_written pod /shop/cart]
  - examples: job stop
    before:
      - job 'echo started; sleep 3600' && api POST /v1/jobs/report/runs | field id | head -n 1 >id
      - until slipway job log report | grep started
    settled: test "$(api GET /v1/jobs/report/runs)" = '[]'
  - examples: 'job (list|show|runs|log)'
    before: [job, 'api POST /v1/jobs/report/runs | field id | head -n 1 >id', until has_written job report]
  - { examples: slipway job, before: [job] }
  - examples: secret delete in-use
    before:
      - api PUT /secrets/v1/secret/default/in-use '{"value":"a"}'
      - api PUT /v2/apps/a '{"cmd":"true","instances":0,"secrets":{"a":{"source":"in-use"}},"env":{"A":{"secret":"a"}}}'
    effect: slipway secret list; api DELETE '/secrets/v1/secret/default/in-use?force=true'
  - { examples: secret create, before: [], effect: slipway secret list }
  - examples: slipway secret
    before: [secret shop/db-password, secret jenkins/admin-password]
    effect: slipway secret get shop/db-password
  - { examples: slipway quota, before: [slipway quota set jenkins --cpus 4 --mem 8g], effect: slipway quota list --json }
  - { examples: cluster add, before: [], effect: slipway cluster list --json }
  - { examples: slipway cluster, before: [slipway cluster add prod $SLIPWAY_URL], effect: slipway cluster list --json }
  - { examples: auth identity, before: [] }
  - { examples: user add, before: [], effect: slipway auth user list --json }
  - examples: 'slipway auth (?!.*--for ci:)'
    before: [accounts ann ci prometheus, slipway auth user grant ann developer /team, token]
    effect: slipway auth user list --json
  - { examples: alert add, before: ['api PUT /v2/groups/shop "{}"'], effect: slipway alert list --json }
  - examples: slipway alert
    before:
      - for name in shop bank; do api PUT /v2/groups/$name '{}'; done
      - for name in ops shop; do slipway alert add $name --to-file hook.txt; done; true
      - slipway alert silence --path /a --for 1h | grep -Eo '[0-9a-f]{8}' >id
    effect: slipway alert list --json
  - { examples: package new, before: [], effect: find packages -type f }
  - { examples: 'package (validate|build|repo add)', before: [slipway package new hello], effect: slipway package repo list }
  - { examples: 'package (install|repo)', before: [repository], effect: slipway package repo list }
  - { examples: 'slipway package|app log hello', before: [repository, slipway package install hello, 'until slipway app log hello | grep .'] }
  - examples: volume import
    before: [app_with_volume /shop/db, until deployed, slipway volume export /shop/db db.tar.gz --live]
    settled: &healthy slipway app list | grep '1/1 *1/1' && deployed
  - { examples: slipway volume, before: [app_with_volume /shop/db, until deployed], settled: *healthy }
  - { examples: team create, before: [accounts ann bob eve, no_teams], effect: slipway team list --json }
  - { examples: '--for ci:', before: [no_teams, slipway team create shop --account deploy] }
  - { examples: team update store --host, before: [no_teams, slipway team create shop], effect: slipway team list --json }
  - { examples: team share store, before: [no_teams, slipway team create shop --host www.example.com, slipway team create bank] }
  - examples: slipway team
    before:
      - no_teams
      - slipway team create shop --developer ann,bob --host old.example.com
      - slipway team create bank --host www.example.com
    effect: slipway team list --json
  - { examples: slipway policy, before: [slipway policy set --no-hide-definitions], effect: slipway policy list --json }
  - { examples: 'node (drain|activate)', before: [slipway node activate 127.0.0.1] }
  # The last scene: it stops the agent.
  - examples: grep -Eo .inactive
    before:
      - slipway node activate 127.0.0.1; kill "$AGENT_PID"
      - until api GET /mesos/slaves | grep -q '"active":false'

# What differs between two runs of the same programs.
varying:
  # Ports, clocks, positions in the log, offers that are under way, and what an agent last measured as lendable
  - { examples: '.', facts: '/(ports?|range/(begin|end)|registered_time|last_index|term|lag|silent_ms|wants_offers|unchecked\S*|offered\S*|lendable\S*) = ' }
  - { examples: slipway top, facts: 'out: (?!ROLE|FRAMEWORK)|/share = ' }
  - { examples: 'status /greedy|deployment show', facts: 'offers|CPUs free|State:' }
  # Logs, and events that the master collects in the background
  - { examples: node log, facts: 'out: ' }
  - { examples: slipway events, facts: 'out: (?!TIME (deployment|agent-registered))' }
  # Measurements, which may be missing at first
  - { examples: 'health --', facts: 'out: \S+ slipway-|/Output/' }
  - { examples: 'capacity$|node show', facts: 'out: (.*\.\.\.|Not measured|CPUs|Memory|Disk)' }
  - { examples: 'volume (list|show)', facts: 'out: (/shop/db|Used|Size)' }
  # The autoscaler and the sender of alerts act at their own times.
  - { examples: autoscale, facts: '/(instances|tasks\w+|deployments\S*) = |Last decision|out: (cpu|SIGNAL|CHANGED FROM TO REASON|TIME # #)' }
  - { examples: slipway alert, facts: '/(state|waiting|problems|last\w+) = |out: \w+ webhook' }
  # Releases that start_over has ended
  - { examples: release list, facts: 'out: ID (failed|rolled|rollback-failed)' }
