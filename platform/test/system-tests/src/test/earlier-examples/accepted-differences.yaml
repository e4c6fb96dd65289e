# Every known difference in what the examples of the last release do; see docs/reference/stability.md.
#   cli        with which command: that of the last release (old), or the present one (new)
#   examples   a pattern for them
#   facts      patterns for the lines that EarlierExamplesSystemTest prints; one that matches nothing fails the test
#   changelog  the words with which the newest section of CHANGELOG.md names the change
# Additions to the catalogue of packages, and changes of its prose, need no entry.

- cli: [new]
  examples: deploy_and_add_hosts
  facts: ['^\+ out: admin\.example']
  changelog: A valid short field in a file always takes effect
- cli: [new]
  examples: 'slipway (secret delete|app remove \S+ --wipe)(?!.*--yes)'
  facts:
    - '^\+ (exit: 2|err: slipway: nothing was deleted)'
    - '^- (exit: 0|out: |err: slipway: (warning: |the secret .* is needed))'
    - '^\+ (effect: |apps\[)|^[-+] apps/length'
  changelog: Without a terminal, no data, secret or node is deleted without `--yes`
- cli: [old, new]
  examples: "job add m .*--cron '0 3 13 "
  facts: ['^[-+] ']
  changelog: A schedule with two usual readings is refused
- cli: [new]
  examples: 'app add unknown-parameter\.json'
  facts: ['^[-+] ']
  changelog: A definition that would not do what it says is refused
- cli: [new]
  examples: '^slipway audit'
  facts: ['^[-+] out: TIME admin # done PUT /v#/apps/']
  changelog: The audit log says what was done to what
- cli: [old, new]
  examples: '^slipway health --production'
  facts: ['^[-+] out: next: slipway backup schedule ']
  changelog: A schedule of backups includes volumes unless you switch that off
- cli: [new]
  examples: 'slipway auth user (add|list|grant)'
  facts:
    - '^[-+] out: User \S+ was created( as \w+ of [/\w ]+)?\.$'
    - '^[-+] out: ann (is operator of (/|all teams)\.|person developer:/team, viewer( \(all teams\))?)$'
  changelog: The commands say when a role is for all teams
- cli: [old, new]
  examples: '^slipway health --production'
  facts: ['^\+ out: (open open-ports|every machine that reaches an agent|next: slipway network on$)']
  changelog: The ports of tasks are closed to machines outside the cluster
- cli: [old, new]
  examples: '^slipway master finalize'
  facts: ['^- out/(level|latest) = 4$', '^\+ out/(level|latest) = 5$']
  changelog: The log has format level 5
- cli: [new]
  examples: '^slipway master list'
  facts: ['^[-+] out: MASTER ROLE ']
  changelog: The column `FRONT DOOR` of `master list` is `API PORT`
- cli: [new]
  examples: '^slipway config check'
  facts: ['^\+ out: election-timeout ']
  changelog: The setting `election-timeout`
- cli: [new]
  examples: '^slipway release show'
  facts: ['^- out: deployments ID']
  changelog: A rollout has one id
- cli: [new]
  examples: '^slipway (app|pod|job) '
  facts: ['^[-+] (out|err): .*There are no (apps|pods|jobs)[.;] [Cc]reate one with']
  changelog: Messages advise `slipway deploy -f`
