# Every known difference in what the examples of an earlier release do; see docs/reference/stability.md.
#   from      the releases whose examples differ
#   cli       with which command: that of the earlier release (old), or the present one (new)
#   examples  a pattern for them
#   facts     patterns for the lines that EarlierExamplesSystemTest prints; one that matches nothing fails the test
# Additions to the catalogue of packages, and changes of its prose, need no entry.

- from: [0.1.0, 0.2.0]
  cli: [new]
  examples: secret create kafka/tls/\S+ .*--replace
  facts: ['out: Secret \S+ (has a new value|is unchanged)']
  reason: These releases called an equal value new.
- from: [0.1.0, 0.2.0, 0.3.0]
  cli: [new]
  examples: config check
  facts: ['^\+ out: .*\[default\]']
  reason: New settings are listed with their defaults.
- from: [0.1.0, 0.2.0]
  cli: [old, new]
  examples: unknown-parameter
  facts: ['err: slipway: warning: tasks of /a will fail']
  reason: A warning names the parameter and lists the known ones.

- from: [0.2.0]
  cli: [old, new]
  examples: package describe kafka --json
  facts: [server-properties/not/pattern, heap/atMost]
  reason: Values that ran with 0.1.0 get a warning instead of a refusal.
- from: [0.2.0, 0.3.0]
  cli: [old, new]
  examples: master finalize --json
  facts: ['out/(latest|level) ']
  reason: There is a new format level.
- from: [0.1.0, 0.2.0, 0.3.0]
  cli: [old, new]
  examples: auth user remove
  facts: ['err: slipway: warning: \S+ could read the secrets']
  reason: A warning names the secrets that a removed user may still know.
- from: [0.1.0, 0.3.0]
  cli: [new]
  examples: secret delete in-use
  facts: ['in-use|refused|still needs it']
  reason: A secret in use is kept, as in 0.2.0. Where releases conflict, what loses no data wins.
- from: [0.3.0]
  cli: [old, new]
  examples: publish_twice
  facts: ['^- out: BUILD-first', '^\+ out: BUILD-second']
  reason: 0.3.0 called a release live while the earlier build ran.
- from: [0.3.0]
  cli: [new]
  examples: deploy_with_stray_hosts
  facts: ['^- out: refused']
  reason: What 0.2.0 deployed and 0.3.0 refused deploys again.

- from: [0.1.0, 0.2.0]
  cli: [old, new]
  examples: health --json
  facts: ['^\+ .*/Units/(PrettyName|Title|UnitName) ', /Units/length]
  reason: More components report their health.
- from: [0.1.0]
  cli: [old, new]
  examples: job add m|slipway backup|--wipe|secret delete
  facts: ['^\+ err: (slipway: warning:|The file .* is not encrypted)']
  reason: New warnings; the commands do the same.
- from: [0.1.0]
  cli: [old, new]
  examples: job (?!add)
  facts: ['\[hourly\]/dayFields']
  reason: The scene creates this schedule with curl, which has Metronome's meaning of cron since 0.2.0.
- from: [0.1.0]
  cli: [reference, new]
  examples: secret create .*--replace
  facts: ['PATCH|Start one on|exit: |has a new value']
  reason: The command of 0.1.0 could not send PATCH, and failed.
- from: [0.1.0]
  cli: [new]
  examples: (master|node) list$|version$
  facts: ['out: (MASTER|# leader) ', 'out: (NODE|# active) ', 'out: slipway RELEASE']
  reason: 0.2.0 added the version and the commit, and its scripts may count these columns.
- from: [0.1.0]
  cli: [new]
  examples: node list \|
  facts: ['out: (inactive|disconnected)']
  reason: 0.2.0 renamed the state, and its scripts may look for the new word.
- from: [0.1.0]
  cli: [new]
  examples: slipway status$
  facts: ['out: (CPUs|Memory) ', '^\+ out: (Jobs|Problems) ']
  reason: 0.1.0 called booked resources used. 0.2.0 added two lines.
- from: [0.1.0]
  cli: [new]
  examples: app (tasks|show|status)
  facts: ['out: (TASK STATE HOST PORTS AGE|\S+ healthy )']
  reason: 0.2.0 added the column INSTANCE.
- from: [0.1.0]
  cli: [new]
  examples: ' (show|status|diff) |--dry-run'
  facts: ['^\+ out: (State: |instances |\S+ fits: )']
  reason: 0.2.0 added lines to these reports.
- from: [0.1.0]
  cli: [new]
  examples: (app|pod|job) log
  facts: ['^\+ err: to stderr']
  reason: 0.2.0 shows both streams of a task; --stdout shows one.
