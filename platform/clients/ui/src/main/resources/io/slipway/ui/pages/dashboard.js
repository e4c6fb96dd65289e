// The first page: what is wrong, worst first, with links to the cause. Then capacity, deployments and events.
import { html } from 'htm/preact';
import { OVERVIEW } from '../core/api.js';
import { useData } from '../core/data.js';
import { amount, count, number, RESOURCES, sentence } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Bar, Card, Empty, Folded, Heading, load, Loaded, ServiceLinks, Status, Time, tone } from '../parts/basics.js';
import { LastEvents } from '../parts/events.js';

const sum = counts => Object.values(counts).reduce((a, b) => a + b, 0);

/** Where the cause of a service's status can be seen. */
export function cause({ id, status }) {
  if (status === 'waiting') return { to: links.service(id, 'waiting'), text: 'Why it waits' };
  if (status === 'failing' && may.readFiles(id)) return { to: links.service(id, 'logs'), text: 'Read the log' };
  return { to: links.service(id, 'instances'), text: 'Instances' };
}

function Problems({ summary: { services, nodes }, health }) {
  const ofNode = node => ({ ...node, name: `Node ${node.host}`, to: links.node(node.id), text: 'Open the node' });
  const away = new Set(nodes.items.map(node => node.id));
  const units = (health?.items ?? []).filter(unit => !away.has(unit.agent));
  const problems = [
    ...nodes.items.filter(node => node.status !== 'draining').map(ofNode),
    ...services.items.map(service => ({ ...service, name: service.id, ...cause(service) })),
    ...units.map(unit => ({
      ...unit, name: `${unit.name} on ${unit.host}`, reason: unit.output, to: '/ui/system/health', text: 'Health',
    })),
    ...nodes.items.filter(node => node.status === 'draining').map(ofNode),
  ];
  const more = (page, noun, to) => page.total > page.items.length
    && html`<p><a href=${to}>${count(page.total - page.items.length, `more ${noun}`)}</a></p>`;
  if (!problems.length) return html`<p class="note ok">Nothing needs attention.</p>`;
  return html`
    <${Card} title="Needs attention">
      <ul class="problems">
        ${problems.map(problem => html`
          <li key=${problem.id}>
            <${Status} is=${problem.status} />
            <div>
              <a href=${problem.to}><b>${problem.name}</b></a>
              <small><${Folded} text=${sentence(problem.reason)} /></small>
            </div>
            <a class="button small" href=${problem.to}>${problem.text}</a>
          </li>`)}
      </ul>
      ${more(services, 'service', '/ui/services?flat=true&sort=-severity')}${more(nodes, 'node', '/ui/nodes?sort=-severity')}
    <//>`;
}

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
  const health = useData(`${OVERVIEW}/health?status=unhealthy&limit=10`).data;
  return html`
    <${Heading} title="Dashboard">
      ${may.develop() && html`<a class="button primary" href="/ui/create" data-key="c">Create a service</a>`}
    <//>
    <${Loaded} state=${state}>${summary => html`
      <${Problems} summary=${summary} health=${health} />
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
        <${Card} title="Deployments"><${Deployments} all=${summary.deployments} /><//>
        <${Card} title="Events" aside=${html`<a href="/ui/system/events">All events</a>`}><${LastEvents} /><//>
      </div>`}
    <//>`;
}
