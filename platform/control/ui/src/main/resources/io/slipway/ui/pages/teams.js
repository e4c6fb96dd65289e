// Teams with their members, quota, policy, secrets and names in the network. Admins and owners change them here.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { IF_NEW, ifStill, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { RESOURCES } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may, session } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Address, Card, Facts, Folded, Heading, Loaded, Note, ServiceLinks, Time } from '../parts/basics.js';
import { Source, Undone, useSource } from '../parts/source.js';
import { Table } from '../parts/table.js';
import { AtStake } from '../parts/volumes.js';
import { SetQuota, Use } from './quotas.js';

const TEAMS = '/slipway/v1/teams';
const TOKENS = '/acs/api/v1/tokens';
const ROLES = ['developer', 'viewer', 'owner'];
const WATCH = { watch: { services: '*', events: '*', secrets: '*', users: '*' } };

const path = name => `${TEAMS}/${encodeURIComponent(name)}`;
const change = (team, body, headers) => send('PATCH', path(team.name), body, headers);

/** The masters would give an entry that exists the new role. The version makes sure that `taken` still holds. */
function addTo(team, list, entry, taken) {
  if (taken) throw new Error(`The team has ${entry.name} already. Nothing was changed.`);
  return change(team, { [list]: [entry] }, ifStill(team.version));
}

const split = (text = '') => text.split(/[,\s]+/).filter(Boolean);
const workloads = team => Object.entries(team.workloads)
  .map(([kind, count]) => `${count} ${count === 1 ? kind.slice(0, -1) : kind}`).join(', ');

function Create() {
  const run = async values => {
    await send('PUT', withQuery(path(values.team), { force: Boolean(values.anyway) }), {
      description: values.description || undefined,
      members: split(values.developers).map(name => ({ name, role: 'developer' })),
      names: split(values.hosts).map(host => ({ name: `host:${host}` })),
      limits: Object.fromEntries(['cpus', 'mem'].filter(name => values[name]).map(name => [name, Number(values[name])])),
    }, IF_NEW);
    go(`/ui/teams/${values.team}`);
  };
  return html`
    <${Action} label="Create a team" confirm="Create" kind="primary" run=${run} done="Created the team."
      advice=${{ conflict: 'If the cause is the quota or the policy, tick the box to create it anyway.' }}>
      <${Input} name="team" label="Name" required
        help="The team shop has the group /shop. With logins, what runs there gets the team's Unix user at its next start." />
      <${Input} name="description" label="Description" />
      ${session.get().user && html`<${Input} name="developers" label="Developers" help="Existing users, with commas between them." />`}
      <${Input} name="hosts" label="Hosts" help="Such as shop.example.com, *.shop.example.com" />
      <div class="columns">
        <${Input} name="cpus" label="CPUs, limit" type="number" min="0" step="any" />
        <${Input} name="mem" label="Memory (MiB), limit" type="number" min="0" step="any" />
      </div>
      <${Input} type="checkbox" name="anyway" label="Also if what runs there exceeds the quota or the policy" />
    <//>`;
}

const COLUMNS = [
  { name: 'Team', cell: team => html`<a href="/ui/teams/${team.name}">${team.name}</a><small>${team.description}</small>` },
  { name: 'Workloads', minor: true, cell: workloads },
  ...['cpus', 'mem'].map(name => ({ name: RESOURCES[name], cell: team => html`<${Use} role=${team} resource=${name} />` })),
];

const Teams = ({ stays }) => html`
  <${Heading} title="Teams">${may.administer() && html`<${Create} />`}<//>
  ${stays.length > 0 && html`<${Note} kind="wait">The team is removed.${stays.map(line => html`<div>${line}</div>`)}<//>`}
  <${Card}>
    <${Loaded} state=${useData(TEAMS, WATCH)}>${({ teams }) => html`
      <${Table} label="Teams" columns=${COLUMNS} rows=${teams.map(team => ({ ...team, id: team.name }))}
        none="There are no teams. A team is a top-level group with its own quota, members, Unix user and names." />`}
    <//>
  <//>`;

const ChangeRole = ({ team, list, name, roles }) => html`
  <${Action} label="Change role" title="Change the role of ${name}" confirm="Save" kind="small" done="Changed the role."
    version=${team.version} run=${({ role }, { unchanged }) => change(team, { [list]: [{ name, role }] }, unchanged)}>
    <${Input} name="role" label="New role" options=${roles} help="It replaces all their roles in ${team.path}." />
  <//>`;

function Members({ team }) {
  const rows = ['members', 'groups']
    .flatMap(list => team[list].map(one => ({ ...one, list, id: `${list} ${one.name} ${one.role} ${one.path}` })))
    .filter(row => !team.accounts?.some(account => account.uid === row.name));
  const add = ({ group, member: name, role }) => {
    const list = group ? 'groups' : 'members';
    return addTo(team, list, { name, role }, team[list].some(one => one.name === name && (one.path ?? team.path) === team.path));
  };
  const columns = [
    { name: 'Member', cell: row => html`${row.name} ${row.list === 'groups' && html`<span class="badge">Group</span>`}` },
    { name: 'Role', cell: row => `${row.role} of ${row.path ?? team.path}` },
    may.manage(team.name) && {
      name: 'Actions',
      unnamed: true,
      cell: row => html`
        <span class="row">
          <${ChangeRole} team=${team} list=${row.list} name=${row.name} roles=${ROLES.filter(role => role !== row.role)} />
          <${Action} label="Remove" title="Remove ${row.name}" kind="small danger" done="Removed ${row.name}."
            run=${() => change(team, { remove: { [row.list]: [row.name] } })}><p>All their roles in ${team.path} end.</p><//>
        </span>`,
    },
  ];
  const tools = may.manage(team.name) && html`
    <${Action} label="Add a member" confirm="Add" kind="small" run=${add} done="Added the member.">
      <${Input} name="member" label="Name" required /><${Input} name="role" label="Role" options=${ROLES} />
      <${Input} type="checkbox" name="group" label="It is a group of the identity provider" />
    <//>`;
  return html`
    <${Card} title="Members" aside=${tools}>
      <${Table} label="Members" columns=${columns} rows=${rows} />
    <//>`;
}

const Token = ({ of, onRevoked }) => html`
  <div class="row">
    <span>${of.name}<small>Last used: ${of.used ? html`<${Time} at=${of.used} />` : 'never'}.
      ${' '}Ends: <${Time} at=${of.expires} /></small></span>
    <${Action} label="Revoke" title="Revoke ${of.name}" kind="small danger" done="Revoked ${of.name}."
      run=${() => send('DELETE', `${TOKENS}/${of.id}`).then(() => onRevoked(of.id))}>
      <p>The programs that use it lose their access at once.</p>
    <//>
  </div>`;

function Accounts({ team }) {
  const [created, setCreated] = useState(null);
  const forget = id => setCreated(shown => (shown?.id === id ? null : shown));
  const columns = [
    { name: 'Account', cell: row => html`${row.uid}<small>${team.members.find(one => one.name === row.uid)?.role}</small>` },
    { name: 'Tokens', cell: row => row.tokens.map(token => html`<${Token} key=${token.id} of=${token} onRevoked=${forget} />`) },
    {
      name: 'Actions',
      unnamed: true,
      cell: row => html`
        <span class="row">
          <${Action} label="Create a token" confirm="Create" kind="small"
            run=${({ name, expires }) => send('POST', TOKENS, { name, expires, uid: row.uid }).then(setCreated)}>
            <${Input} name="name" label="What it is for" required /><${Input} name="expires" label="Valid for" value="90d" required />
          <//>
          <${ChangeRole} team=${team} list="accounts" name=${row.name} roles=${['developer', 'viewer']} />
          <${Action} label="Delete" title="Delete ${row.uid}" kind="small danger" done="Deleted ${row.uid}."
            run=${() => change(team, { remove: { accounts: [row.name] } }).then(() => row.tokens.forEach(one => forget(one.id)))}>
            <p>All its tokens end.</p>
          <//>
        </span>`,
    },
  ];
  const tools = html`
    <${Action} label="Add a CI account" confirm="Add" kind="small" done="Added the account."
      run=${({ account, role }) => addTo(team, 'accounts', { name: account, role }, team.accounts.some(one => one.name === account))}>
      <${Input} name="account" label="Name" required help="Such as deploy." />
      <${Input} name="role" label="Role" options=${['developer', 'viewer']} />
    <//>`;
  return html`
    <${Card} title="CI accounts" aside=${tools}>
      <div role="status">
        ${created && html`<${Note} kind="ok">Copy the token now; it is not shown again.<${Address} text=${created.token} /><//>`}
      </div>
      <${Table} label="CI accounts" columns=${columns} rows=${team.accounts.map(one => ({ ...one, id: one.uid }))}
        none="The team has no CI accounts. Their tokens keep working when people leave." />
    <//>`;
}

function Settings({ team, source }) {
  const save = (values, { unchanged }) => change(team, {
    pool: values.pool === team.pool?.name ? undefined : values.pool,
    exclusive: Boolean(values.pool && values.exclusive),
    countsDisk: Boolean(values.counts),
    receiverHosts: split(values.hosts),
    remove: { receiverHosts: team.receiverHosts },
  }, unchanged);
  return html`
    <${Action} label="Change settings" confirm="Save" run=${save} version=${team.version} done="Saved.">
      <${Input} name="pool" label="Pool" value=${team.pool?.name} help="A value of the nodes' attribute pool. Empty for none." />
      <${Input} name="exclusive" type="checkbox" value="yes" defaultChecked=${team.pool?.exclusive}
        label="Keep these nodes for their teams" />
      <${Input} name="counts" type="checkbox" value="yes" defaultChecked=${team.countsDisk} label="Count what volumes really hold" />
      <${Input} name="hosts" label="Hosts for receivers" value=${team.receiverHosts.join(', ')} help="Owners may send alerts there." />
      <${Undone} of=${source} />
    <//>`;
}

const poolOf = ({ pool }) => (pool
  ? `${pool.name}${pool.exclusive ? ', kept for its teams' : ''}: ${pool.nodes.join(', ') || 'no nodes'}` : 'None');

const NameActions = ({ team, row: { name, sharedWith } }) => html`
  <span class="row">
    <${Action} label="Share" title="Share ${name}" confirm="Save" kind="small" done="Saved." version=${team.version}
      run=${({ teams }, { unchanged }) =>
        change(team, { remove: { names: [name] }, names: [{ name, sharedWith: split(teams) }] }, unchanged)}>
      <${Input} name="teams" label="Other teams that may use it" value=${sharedWith.join(', ')} />
    <//>
    <${Action} label="Release" title="Release ${name}" kind="small danger" done="Released the name."
      run=${() => change(team, { remove: { names: [name] } })}><p>Any team can take it once no service uses it.</p><//>
  </span>`;

function Names({ team }) {
  const columns = [
    { name: 'Name', cell: row => html`<code>${row.name}</code>` },
    {
      name: 'Reserved for',
      cell: row => html`${row.reservedFor}${row.sharedWith.length > 0 && html`<small>Shared with ${row.sharedWith.join(', ')}</small>`}`,
    },
    { name: 'Used by', minor: true, cell: row => html`<${ServiceLinks} ids=${row.usedBy.slice(0, 5)} total=${row.usedBy.length} />` },
    may.administer() && {
      name: 'Actions', unnamed: true, cell: row => row.reservedFor === team.name && html`<${NameActions} team=${team} row=${row} />`,
    },
  ];
  const tools = may.administer() && html`
    <${Action} label="Reserve a name" confirm="Reserve" kind="small" done="Reserved the name."
      run=${({ kind, value }) => change(team, { names: [{ name: `${kind}:${value}` }] })}>
      <${Input} name="kind" label="Kind" options=${['host', 'port', 'vip', 'service', 'dns']} />
      <${Input} name="value" label="Name" required help="Such as *.shop.example.com for hosts, or /cart for a VIP." />
    <//>`;
  return html`
    <${Card} title="Names in the network" aside=${tools}>
      <${Table} label="Names" columns=${columns} rows=${team.names.map(one => ({ ...one, id: one.name }))} />
    <//>`;
}

const Details = ({ team, source }) => html`
  <${Source} of=${source} />
  ${team.notes.map(note => html`<${Note} kind="wait">${note}<//>`)}
  <${Card}>
    <${Facts} of=${[
    ['Description', team.description],
    ['Path', html`<a href=${links.group(team.path)}>${team.path}</a>, with ${workloads(team)}`],
    ['Unix user', team.unixUser && `${team.unixUser.name} (${team.unixUser.uid})`], // none while the team is removed
    ['Pool', html`<${Folded} text=${poolOf(team)} />`],
    ['Hosts for receivers', team.receiverHosts?.join(', ')],
    ['Secrets', html`<${Folded} text=${team.secrets.join(', ') || 'None'} />`],
    ['Policy', team.policy.map(line => html`<div>${line}</div>`)],
  ]} />
  <//>
  <${Card} title="Quota of the role ${team.name}"
    aside=${may.operate() && html`<${SetQuota} role=${team}><${Undone} of=${source} /><//>`}>
    <${Facts} of=${Object.entries(RESOURCES).map(([name, label]) => [label, html`<${Use} role=${team} resource=${name} />`])} />
  <//>
  ${team.members && session.get().user && html`<${Members} team=${team} />`}
  ${team.accounts && html`<${Accounts} team=${team} />`}
  <${Names} team=${team} />`;

function Team({ name, onRemoved }) {
  const state = useData(path(name), WATCH);
  const source = useSource('team', name);
  const remove = ({ wipe }) => send('DELETE', withQuery(path(name), { wipe: Boolean(wipe), report: true }))
    .then(({ stays }) => onRemoved(stays)).then(() => go('/ui/teams'));
  return html`
    <${Heading} title=${name} crumbs=${[['Teams', '/ui/teams']]}>
      ${may.administer() && state.data && html`
        <${Settings} team=${state.data} source=${source} />
        <${Action} label="Remove the team" confirm="Remove" kind="danger" typed=${name} run=${remove} done="Removed ${name}.">
          <p>This removes its group, quota, policy, names, CI accounts, receivers and logs, and its members' roles for /${name}.</p>
          <${Input} type="checkbox" name="wipe" label="Also delete its secrets and volumes" />
          <${AtStake} app=${`/${name}`} only=${row => row.recorded && /persistent|named/.test(row.kind)} />
        <//>`}
    <//>
    <${Loaded} state=${state}>${team => html`<${Details} team=${team} source=${source} />`}<//>`;
}

/** What stays of the team that was just removed. The list takes it when it opens. */
const remains = [];

function Overview() {
  const [stays] = useState(() => remains.splice(0));
  return html`<${Teams} stays=${stays} />`;
}

export const Page = ({ parts: [name] }) => (name
  ? html`<${Team} name=${name} onRemoved=${stays => remains.push(...stays)} />` : html`<${Overview} />`);
