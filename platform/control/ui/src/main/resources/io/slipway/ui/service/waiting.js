// Why instances are not launched: in words, as a funnel of the nodes' offers, and for each node.
import { html } from 'htm/preact';
import { count, duration, sentence, words } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Bar, Card, Empty, Note, Time } from '../parts/basics.js';
import { Table } from '../parts/table.js';
import { change, retryNow } from './operations.js';

const RULES = {
  UnfulfilledRole: 'Role',
  UnfulfilledConstraint: 'Constraints',
  NoCorrespondingReservationFound: 'Its volumes',
  AgentMaintenance: 'Maintenance',
  InsufficientQuota: 'Quota',
  InsufficientCpus: 'CPUs',
  InsufficientMemory: 'Memory',
  InsufficientDisk: 'Disk',
  InsufficientGpus: 'GPUs',
  InsufficientPorts: 'Ports',
  DeclinedScarceResources: 'Kept for GPU tasks',
};

const rule = name => RULES[name] ?? words(name);

export const RetryNow = ({ service }) => service.queue?.delay.timeLeftSeconds > 0 && may.change(service.id) && html`
  <${Action} label="Retry now" kind="small" run=${() => retryNow(service)} done="Trying again." />`;

function Funnel({ rules }) {
  const total = rules[0].processed;
  const rows = [{ name: 'Nodes that offered', left: total }, ...rules.filter(one => one.processed > 0).map(one =>
    ({ name: rule(one.reason), left: one.processed - one.declined, declined: one.declined }))];
  const columns = [
    { name: 'Condition', cell: row => (row.declined ? html`<b class="bad">${row.name}</b>` : row.name) },
    { name: 'Nodes left', cell: row => html`<span class="meter">${row.left}<${Bar} parts=${[[row.left, 'go']]} total=${total} /></span>` },
  ];
  return html`<${Table} label="Conditions" columns=${columns} rows=${rows} />`;
}

function Request({ service, spec }) {
  const run = ({ force, ...values }) =>
    change(service, Object.fromEntries(Object.entries(values).map(([name, text]) => [name, Number(text)])), force);
  const field = (name, label) =>
    html`<${Input} name=${name} label=${label} value=${spec[name]} type="number" min="0" step="any" required />`;
  return html`
    <${Action} label="Change what it asks for" confirm="Deploy" kind="primary" forcible run=${run}
      done="Deploying ${service.id}.">
      <p>For each instance. A change of resources also replaces the instances that run.</p>
      ${field('cpus', 'CPUs')}${field('mem', 'Memory (MiB)')}${field('disk', 'Disk (MiB)')}${field('instances', 'Instances')}
    <//>`;
}

const OFFERS = [
  { name: 'Node', cell: row => html`<a href=${links.node(row.offer.agentId)}>${row.offer.hostname}</a>` },
  {
    name: 'Does not fit',
    cell: row => html`
      ${row.reason.map(rule).join(', ')}
      ${row.lacks?.map(lack => html`<small>${lack.what}: asked ${lack.wanted}, offered ${lack.offered}</small>`)}`,
  },
];

export function Waiting({ service, spec }) {
  const { queue } = service;
  if (!queue) return html`<${Card}><${Empty}>No instance waits.<//><//>`;
  const rules = queue.processedOffersSummary.rejectSummaryLastOffers;
  const delay = queue.delay.timeLeftSeconds;
  return html`
    <${Note} kind="wait">
      <b>${count(queue.count, 'instance')} ${queue.count === 1 ? 'waits' : 'wait'}.</b> Queued <${Time} at=${queue.since} />.
      ${delay > 0 && ` The next try is in ${duration(delay)}.`}
      <ul>${queue.reasonsInWords.map(reason => html`<li>${sentence(reason)}</li>`)}</ul>
    <//>
    <div class="row">
      ${service.kind === 'app' && may.change(service.id) && html`<${Request} service=${service} spec=${spec} />`}
      <${RetryNow} service=${service} />
      <a href="/ui/nodes?sort=cpusUsed">Nodes with the most room</a><a href="/ui/quotas">Quotas</a>
    </div>
    ${rules[0]?.processed > 0 && html`
      <div class="columns">
        <${Card} title="Where the offers fail"><${Funnel} rules=${rules} /><//>
        <${Card} title="The last offer of each node">
          <${Table} label="Offers" columns=${OFFERS} rows=${queue.lastUnusedOffers} />
        <//>
      </div>`}`;
}
