// The cluster itself: its masters, the health of its parts, its events, backups, and tokens for new nodes.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { send } from '../core/api.js';
import { useData } from '../core/data.js';
import { count, duration, sentence } from '../core/format.js';
import { may, session } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Backups } from '../parts/backups.js';
import { Address, Card, Facts, Heading, Loaded, Note, Status, Tabs, Time } from '../parts/basics.js';
import { EventList } from '../parts/events.js';
import { Production } from '../parts/production.js';
import { List, Table, useList } from '../parts/table.js';

const JOIN_TOKENS = '/system/v1/join-tokens';
/** A follower that has not been heard for longer is shown as silent. */
const SILENT_MS = 3000;

const MASTERS = [
  { name: 'Master', cell: master => html`<b>${master.id}</b><small>${master.url || master.host}</small>` },
  { name: 'Role', cell: master => sentence(master.role) },
  { name: 'Version', minor: true, cell: master => html`${master.version ?? 'Not known'}<small>${master.commit}</small>` },
  {
    name: 'State',
    cell: master => (master.silent_ms > SILENT_MS
      ? html`<span class="status bad">Silent for ${duration(master.silent_ms / 1000)}</span>`
      : master.lag > 0 ? `${count(master.lag, 'change')} behind` : master.lag === 0 ? 'Up to date' : 'Not known'),
  },
];

function JoinTokens() {
  const [created, setCreated] = useState(null);
  const create = ({ name, expires }) =>
    send('POST', JOIN_TOKENS, { role: 'agent', expires, ...(name && { name }) }).then(setCreated);
  const revoke = token => token.state === 'valid' && html`
    <${Action} label="Revoke" kind="small danger" done="Revoked the token."
      run=${() => send('DELETE', `${JOIN_TOKENS}/${encodeURIComponent(token.id)}`)}><p>No agent can join with it.</p><//>`;
  const columns = [
    { name: 'Token', cell: token => html`<code>${token.id}</code><small>${token.used_by || token.name}</small>` },
    { name: 'Status', cell: token => html`<${Status} is=${token.state} />` },
    { name: 'Expires', cell: token => html`<${Time} at=${token.expires} />` },
    { name: 'Actions', unnamed: true, cell: revoke },
  ];
  const aside = html`
    <${Action} label="Create a join token" confirm="Create" kind="small" run=${create}>
      <${Input} name="name" label="Host name of the agent" help="Empty for any new agent." />
      <${Input} name="expires" label="Valid for" value="1h" required />
    <//>`;
  return html`
    <${Card} title="Join tokens" aside=${aside}>
      ${created && html`
        <${Note} kind="ok">
          Copy the token now; it is not shown again.
          <${Facts} of=${[
            ['Token', html`<${Address} text=${created.token} />`],
            ['ca-fingerprint', html`<${Address} text=${created.ca_fingerprint} />`],
          ]} />
        <//>`}
      <${Loaded} state=${useData(JOIN_TOKENS)}>
        ${({ tokens }) => html`<${Table} label="Join tokens" columns=${columns} rows=${tokens.slice(-200)} />`}
      <//>
    <//>`;
}

function Cluster() {
  const { about } = session.use();
  const state = useData('/system/v1/masters', { every: 5000 });
  const handOver = about.features.several_masters && may.operate() && html`
    <${Action} label="Hand over leadership" confirm="Hand over" kind="small" run=${() => send('DELETE', '/v2/leader')}
      done="Another master takes over.">
      <p>Another master becomes the leader. Tasks keep running; changes wait for a moment.</p>
    <//>`;
  return html`
    <div class="columns">
      <${Card} title="Masters" aside=${handOver}>
        <${Loaded} state=${state}>${({ masters }) => html`<${Table} label="Masters" columns=${MASTERS} rows=${masters} />`}<//>
      <//>
      <${Card} title="Cluster">
        <${Facts} of=${[
          ['Version', about.version], ['Commit', about.commit], ['Id', html`<code>${about.cluster_id}</code>`],
          ['Logins', about.features.auth ? 'Required' : 'Off'], ['TLS', about.features.tls ? 'On' : 'Off'],
          ['Certificate', about.certificate_expires && html`That of this master expires <${Time} at=${about.certificate_expires} />`],
          ['Last backup', state.data && (state.data.last_backup ? html`<${Time} at=${state.data.last_backup} />` : 'None recorded')],
          ['Backup', may.administer() && html`
            <a href="/system/v1/backup" download="slipway.backup">Download the state</a>
            <small>It has keys and secrets, and not the data of services.</small>`],
          ['APIs', html`<a href="/help">Slipway and Marathon</a>, <a href="/mesos/state">Mesos</a>, <a href="/metrics">metrics</a>`],
        ]} />
      <//>
    </div>
    ${about.features.tls && may.administer() && html`<${JoinTokens} />`}`;
}

const UNITS = [
  { name: 'Check', sort: 'name', cell: unit => html`${unit.name}<small>${sentence(unit.output)}</small>` },
  { name: 'Host', sort: 'host', cell: unit => unit.host },
  { name: 'Status', sort: '-severity', cell: unit => html`<${Status} is=${unit.status} />` },
];

const Health = () => html`
  <${Card}><${List} list=${useList('health', { sort: '-severity', every: 15000 })} label="Checks" columns=${UNITS} /><//>`;

const Events = ({ query }) => html`<${Card}><${EventList} older=${query.older} /><//>`;

const TABS = [
  ['', 'Cluster', Cluster], ['health', 'Health', Health], ['production', 'Production', Production], ['events', 'Events', Events],
  ['backups', 'Backups', Backups],
].map(([id, name, View]) => ({ id, name, View, to: `/ui/system/${id}` }));

export function Page({ parts: [id], query }) {
  const tab = TABS.find(one => one.id === id) ?? TABS[0];
  return html`<${Heading} title="System" /><${Tabs} of=${TABS} current=${tab.id} /><${tab.View} query=${query} />`;
}
