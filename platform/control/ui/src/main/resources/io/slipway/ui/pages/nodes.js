// The agents of the cluster, and one of them with its tasks.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { get, operate, OVERVIEW, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { amount, bytes, count, number, RESOURCES, sentence } from '../core/format.js';
import { go, here, links } from '../core/router.js';
import { may, session } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { announce, Bar, Card, Facts, Heading, load, Loaded, Meter, Note, Problem, ServiceLinks, Status, Tabs } from '../parts/basics.js';
import { DiskUse } from '../parts/disk.js';
import { LastEvents } from '../parts/events.js';
import { History } from '../parts/history.js';
import { Log } from '../parts/log.js';
import { NodeLoad } from '../parts/nodeload.js';
import { List, Table, useList } from '../parts/table.js';
import { AtStake, StoredData } from '../parts/volumes.js';

/** What agents find out about their machines by themselves. It would crowd the list. */
const DETECTED = new Set([
  'build-images', 'config-files', 'container-platform', 'jdk_fetch', 'named-volumes', 'process-mounts', 'process-networks',
  'task-isolation',
]);

const attributes = (node, without = new Set()) =>
  Object.entries(node.attributes).filter(([name]) => !without.has(name)).map(pair => pair.join(':')).join(' · ');

const publicMark = node => node.public
  && html` <span class="badge" title="Only for services with the role slave_public">Public</span>`;

const meter = (resource, minor) => ({
  name: `${RESOURCES[resource]} booked`,
  sort: `-${resource}Used`,
  minor,
  cell: row => html`
    <${Meter} resource=${resource} used=${row.used[resource]} total=${row.total[resource]} />
    ${row.borrowed?.[resource] > 0 && html`<small>${amount(resource, row.borrowed[resource])} lent</small>`}`,
});

/** What the tasks have really used in about the last five minutes. */
const used = resource => ({
  name: `${RESOURCES[resource]} used`,
  sort: `-${resource}Load`,
  numeric: true,
  minor: true,
  cell: node => (node.tasks > 0 && node.memLoad === 0 ? '–' : amount(resource, node[`${resource}Load`])),
});

const COLUMNS = [
  {
    name: 'Host',
    sort: 'host',
    cell: node => html`
      <a href=${links.node(node.id)}>${node.host}</a>${publicMark(node)}<small class="minor">${attributes(node, DETECTED)}</small>`,
  },
  { name: 'Status', sort: '-severity', cell: node => html`<${Status} is=${node.state} />` },
  { name: 'Tasks', sort: '-tasks', numeric: true, minor: true, cell: node => number(node.tasks) },
  used('cpus'), meter('cpus'), used('mem'), meter('mem'), meter('disk', true),
];

const grid = nodes => html`
  <div class="grid">
    ${nodes.map(node => html`
      <a key=${node.id} href=${links.node(node.id)}>
        <b>${node.host}</b>${publicMark(node)}${node.state !== 'active' && html`<${Status} is=${node.state} />`}
        ${[['CPUs', node.cpusUsed], ['Memory', node.memUsed]].map(([name, share]) =>
          html`<small>${name} ${Math.round(100 * share)} % booked<${Bar} parts=${[[share, load(share)]]} total=${1} /></small>`)}
      </a>`)}
  </div>`;

function Nodes({ query }) {
  const list = useList('nodes', { sort: 'host', watch: { nodes: '*', jobs: '*' }, every: 30000 });
  const asGrid = query.view === 'grid';
  const tools = html`<a href=${here({ view: asGrid ? '' : 'grid' })}>Show as a ${asGrid ? 'table' : 'grid'}</a>`;
  return html`
    <${Heading} title="Nodes" />
    <${Card}>
      <${List} list=${list} label="Nodes" columns=${COLUMNS} tools=${tools} body=${asGrid && grid}
        none="No agent has joined yet." />
    <//>`;
}

/** Certificates are by host name, so a machine that has joined again has that of its previous node. */
async function hasJoinedAgain(node) {
  const { slaves } = await get('/mesos/slaves');
  return slaves.some(other => other.id !== node.id && other.connected && other.hostname === node.host);
}

/** The services that cannot leave a node, because their data is there. */
function Staying({ node }) {
  const { data, error } = useData(withQuery('/slipway/v1/volumes', { agentId: node.id, usage: false }), { once: true });
  const ids = [...new Set((data?.volumes ?? []).filter(row => row.state === 'in-use')
    .flatMap(row => (row.users.length > 0 ? row.users : [row.app])))];
  return html`
    <${Problem} error=${error} />
    ${ids.length > 0 && html`
      <${Note} kind="wait">
        These have data here, so they stop and stay down until you activate the node or move their volumes:
        ${' '}<${ServiceLinks} ids=${ids.slice(0, 20)} total=${ids.length} />
      <//>`}`;
}

function NodeActions({ node }) {
  const agent = { agent_id: { value: node.id } };
  const drain = ({ minutes, finish }) => operate('DRAIN_AGENT', {
    ...agent, ...(minutes && { deadline: { nanoseconds: Number(minutes) * 60e9 } }),
    ...(Number(finish || 60) > 0 && { finish_limit: { nanoseconds: Number(finish || 60) * 60e9 } }),
  });
  const remove = async () => {
    if (session.get().about.features.tls && !await hasJoinedAgain(node)) {
      await send('POST', '/system/v1/revoked-agents', { name: node.host });
    }
    await operate('MARK_AGENT_GONE', agent);
    go('/ui/nodes');
  };
  return html`
    ${['active', 'deactivated'].includes(node.status) && html`
      <${Action} label="Drain" title="Drain ${node.host}" run=${drain} done="Draining ${node.host}.">
        <p>The node gets no new tasks. Its ${count(node.tasks, 'task')} will be stopped, and services without data on it move.</p>
        <${Staying} node=${node} />
        <${Input} name="minutes" type="number" min="1" max="100000" label="Deadline in minutes"
          help="After it, tasks are stopped even without a replacement. Empty for none." />
        <${Input} name="finish" type="number" min="0" max="100000" label="Minutes for builds and jobs"
          help="Those that are running may finish in this time. Empty for 60." />
      <//>`}
    ${['draining', 'drained', 'deactivated'].includes(node.status) && html`
      <${Action} label="Activate" kind="primary" run=${() => operate('REACTIVATE_AGENT', agent)}
        done="${node.host} gets tasks again." />`}
    <${Action} label="Remove" title="Remove ${node.host} for good" kind="danger" typed=${node.host} run=${remove}
      done="Removed ${node.host}.">
      <p>Its tasks count as gone, and the data in its volumes is lost. This agent cannot join again.</p>
      <${AtStake} agentId=${node.id} />
    <//>`;
}

const UNITS = [
  { name: 'Check', cell: unit => html`${unit.name}<small>${sentence(unit.output)}</small>` },
  { name: 'Status', cell: unit => html`<${Status} is=${unit.status} />` },
];

function Health({ node }) {
  const state = useData(`${OVERVIEW}/health?limit=200&q=${encodeURIComponent(`${node.host}/`)}`);
  return html`
    <${Card} title="Health">
      <${Loaded} state=${state}>
        ${page => html`<${Table} label="Health" columns=${UNITS} rows=${page.items.filter(unit => unit.host === node.host)} />`}
      <//>
    <//>`;
}

function Images({ node }) {
  const path = `/agent/${encodeURIComponent(node.id)}/images`;
  const [cleanups, setCleanups] = useState(0);
  const { data, error } = useData(`${path} ${cleanups}`, { load: signal => get(path, signal), keep: true });
  const clean = async () => {
    const { deleted } = await send('POST', `${path}/prune`);
    announce(`Deleted ${count(deleted.length, 'image')}.`);
    setCleanups(cleanups + 1);
  };
  return !data ? html`<small>${error ? sentence(error.message) : 'Loading…'}</small>` : html`
    <span class="row">
      ${count(data.images.length, 'image')}, ${bytes(data.images.reduce((all, image) => all + image.bytes, 0))}
      ${may.operate() && html`
        <${Action} label="Clean images" title="Delete unused images on ${node.host}" confirm="Delete" kind="small" run=${clean}>
          <p>Images that this agent has pulled and that no container has are deleted. They are pulled again when needed.</p>
        <//>`}
    </span>`;
}

function About({ node }) {
  const hasEngine = (node.attributes['container-engine'] ?? 'none') !== 'none';
  const lent = name => node.lendable[name] + node.borrowed[name] > 0
    && `${amount(name, node.borrowed[name])} of ${amount(name, node.lendable[name])} that can be lent`;
  const roles = [
    { name: 'Role', cell: row => (row.role === '*' ? 'Not reserved' : row.role) },
    meter('cpus'), meter('mem'), meter('disk', true),
  ];
  return html`
    <${Card} title="Resources">
      <${Table} label="Resources by role" columns=${roles} rows=${node.roles} />
      <${Facts} of=${[
        ['GPUs', node.total.gpus > 0 && `${amount('gpus', node.used.gpus)} of ${amount('gpus', node.total.gpus)}`],
        ['Lent CPUs', lent('cpus')], ['Lent memory', lent('mem')],
        ['Sandboxes', html`<${DiskUse} agent=${node.id} />`], ['Images', hasEngine && html`<${Images} node=${node} />`],
        ['DNS', html`<a href=${withQuery('/ui/networking/dns', { node: node.id })}>Resolve a name on this node</a>`],
        ['Attributes', attributes(node)], ['Version', node.version], ['Commit', node.commit],
        ['Id', html`<code>${node.id}</code>`],
      ]} />
    <//>
    <${StoredData} agentId=${node.id} />`;
}

function Node({ id, tab }) {
  const state = useData(`${OVERVIEW}/nodes/${encodeURIComponent(id)}`, { watch: { nodes: '*' }, every: 10000 });
  const node = state.data;
  const tabs = [
    { id: '', name: 'Overview', to: links.node(id) },
    { id: 'history', name: 'History', to: `${links.node(id)}/-/history` },
    may.readFiles('/') && { id: 'log', name: "Agent's log", to: `${links.node(id)}/-/log` },
  ].filter(Boolean);
  return html`
    <${Heading} title=${node?.host ?? 'Node'} status=${node?.state} crumbs=${[['Nodes', '/ui/nodes']]}>
      ${node && may.operate() && html`<${NodeActions} node=${node} />`}
    <//>
    <${Loaded} state=${state}>${() => html`
      ${node.reason && html`<${Note} kind="wait">${sentence(node.reason)}<//>`}
      <${Tabs} of=${tabs} current=${tab} />
      ${tab === 'history' && html`<${History} of="nodes/${encodeURIComponent(node.id)}" listed />`}
      ${tab === 'log' ? html`<${Card}><${Log} of=${{ agent: node.id }} /><//>` : tab !== 'history' && html`
        <${NodeLoad} key=${node.id} node=${node} />
        <div class="columns">
          <div class="stack"><${About} node=${node} /><${Card} title="Events"><${LastEvents} about=${node.id} /><//></div>
          <${Health} node=${node} />
        </div>`}`}
    <//>`;
}

export const Page = ({ parts: [id, , tab = ''], query }) =>
  (id ? html`<${Node} id=${id} tab=${tab} />` : html`<${Nodes} query=${query} />`);
