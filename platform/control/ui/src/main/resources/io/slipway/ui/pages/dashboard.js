// The first page: what is wrong, worst first, with links to the cause. Then capacity, deployments and events.
import { html } from 'htm/preact';
import { OVERVIEW } from '../core/api.js';
import { useData } from '../core/data.js';
import { amount, number, RESOURCES } from '../core/format.js';
import { may } from '../core/session.js';
import { Bar, Card, Empty, Heading, load, Loaded, ServiceLinks, Time, tone } from '../parts/basics.js';
import { LastEvents } from '../parts/events.js';
import { Problems } from '../parts/problems.js';
import { History } from '../parts/history.js';

const sum = counts => Object.values(counts).reduce((a, b) => a + b, 0);

const Counts = ({ name, to, statuses }) => html`
  <section class="card tile">
    <h2><a href=${to}>${name}</a></h2>
    <strong>${number(sum(statuses))}</strong>
    <${Bar} parts=${Object.entries(statuses).map(([status, rows]) => [rows, tone(status)])} total=${sum(statuses)} />
    <small>
      ${Object.entries(statuses).map(([status, rows], i) =>
        html`${i > 0 && ' · '}<a href="${to}?status=${status}">${number(rows)} ${status}</a>`)}
    </small>
  </section>`;

function Capacity({ resource, of }) {
  const [total, used, reserved, largest] = ['total', 'used', 'reserved', 'largestFree'].map(key => of[key][resource]);
  return html`
    <section class="card tile">
      <h2>${RESOURCES[resource]}</h2>
      <strong>${amount(resource, used)} <span>of ${amount(resource, total)}</span></strong>
      <${Bar} parts=${[[used, load(used / total)]]} total=${total} />
      <small>
        At most ${amount(resource, largest)} free on one node
        ${reserved > 0 && ` · ${amount(resource, reserved)} reserved for roles`}
      </small>
    </section>`;
}

const Deployments = ({ all }) => (all.length === 0 ? html`<${Empty}>None is running.<//>` : html`
  <ul class="events">
    ${all.slice(0, 10).map(one => html`
      <li key=${one.id}>
        <div>
          <${ServiceLinks} ids=${one.services} total=${one.serviceCount} />
          <small>Step ${one.step} of ${one.steps}${one.reasons[0] && `: ${one.reasons[0]}`}</small>
        </div>
        <${Time} at=${one.since} />
      </li>`)}
    ${all.length > 10 && html`<li>and ${all.length - 10} more</li>`}
  </ul>`);

export function Dashboard() {
  const every = summary => (summary?.services.total || summary?.nodes.total ? 15000 : 300000);
  const state = useData(OVERVIEW, { watch: { services: '*', nodes: '*', deployments: '*' }, every });
  return html`
    <${Heading} title="Dashboard">
      ${may.develop() && html`<a class="button primary" href="/ui/create" data-key="c">Create a service</a>`}
    <//>
    <${Problems} />
    <${Loaded} state=${state}>${summary => html`
      ${sum(summary.services.statuses) === 0 && may.develop() && html`
        <p class="note go">
          Nothing runs yet. <a href="/ui/create">Create a service</a>, or install Kafka, Cassandra or Jenkins
          from <a href="/ui/packages">the catalogue</a>.
        </p>`}
      <div class="tiles">
        <${Counts} name="Services" to="/ui/services" statuses=${summary.services.statuses} />
        <${Counts} name="Nodes" to="/ui/nodes" statuses=${summary.nodes.statuses} />
        ${Object.keys(RESOURCES).filter(resource => resource !== 'gpus' || summary.capacity.total.gpus > 0)
          .map(resource => html`<${Capacity} resource=${resource} of=${summary.capacity} />`)}
      </div>
      <div class="columns">
        <div class="stack">
          <${Card} title="Deployments"><${Deployments} all=${summary.deployments} /><//>
          <${History} of="cluster" />
        </div>
        <${Card} title="Events" aside=${html`<a href="/ui/system/events">All events</a>`}><${LastEvents} /><//>
      </div>`}
    <//>`;
}
