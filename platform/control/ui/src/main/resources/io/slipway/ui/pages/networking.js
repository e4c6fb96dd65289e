// How services are reached: virtual IPs, the routes of the edge load balancer, and names.
import { html } from 'htm/preact';
import { get, OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { duration, number } from '../core/format.js';
import { go, here, links } from '../core/router.js';
import { Address, Card, Empty, Heading, Loaded, Note, Status, Tabs } from '../parts/basics.js';
import { List, QueryInput, Table, useList } from '../parts/table.js';
import { useBalancers, ways } from '../service/endpoints.js';

const BACKENDS_MAX = 8;

/** @param all each has an `address` and a `state` */
const Backends = ({ all }) => (all.length === 0 ? html`<span class="status wait">No backend</span>` : html`
  ${all.slice(0, BACKENDS_MAX).map(one => html`
    <div class="row"><code>${one.address}</code><${Status} is=${one.state} /><small>${one.note}</small></div>`)}
  ${all.length > BACKENDS_MAX && html`<small>and ${number(all.length - BACKENDS_MAX)} more</small>`}`);

function Vips() {
  const list = useList('vips', { sort: 'id', watch: { services: '*' } });
  const own = useData('/net/v1/vips/node', { every: 15000 }).data;
  const backends = vip => vip.backends.map(({ ip, port, state }) => {
    const address = `${ip}:${port}`;
    const open = own?.connections?.find(one => one.vip === `${vip.vip}/${vip.protocol}` && one.backend === address)?.open;
    return { address, state, note: open > 0 && `${number(open)} open through this master` };
  });
  const columns = [
    { name: 'Virtual IP', sort: 'id', cell: vip => html`<${Address} text=${vip.vip} /><small>${vip.address}, ${vip.protocol}</small>` },
    { name: 'Service', sort: 'owner', minor: true, cell: vip => owner(vip.owner) },
    { name: 'Backends', cell: vip => html`<${Backends} all=${backends(vip)} />` },
  ];
  return html`
    ${own?.problems?.map(problem => html`<${Note} kind="wait">${problem}<//>`)}
    <${List} list=${list} label="Virtual IPs" columns=${columns} none="There are none. The label VIP_0 of a port creates one." />`;
}

const ROWS_MAX = 200;

const owner = id => (id.startsWith('/') ? html`<a href=${links.service(id)}>${id}</a>` : id);

const Codes = ({ all }) => html`
  ${all.slice(0, BACKENDS_MAX).map(text => html`<div><code>${text}</code></div>`)}
  ${all.length > BACKENDS_MAX && html`<small>and ${number(all.length - BACKENDS_MAX)} more</small>`}`;

const ROUTES = [
  { name: 'Service', cell: route => owner(route.service) },
  {
    name: 'Routes',
    cell: route => (ways(route).length ? html`<${Codes} all=${ways(route)} />` : html`<span class="status wait">No route</span>`),
  },
  { name: 'Backends', cell: route => ways(route).length > 0 && html`<${Backends} all=${route.backends} />` },
  { name: 'Requests', numeric: true, minor: true, cell: route => number(route.requests) },
  { name: 'Errors', numeric: true, minor: true, cell: route => number(route.errors) },
];

function Balancer({ balancer: { id, status, failure }, wanted }) {
  if (failure) return html`<${Note} kind="bad">The routes of ${owner(id)} are not known: ${failure}<//>`;
  const matches = text => text.toLowerCase().includes(wanted.trim().toLowerCase());
  const routes = status.routes.filter(route => [route.service, ...ways(route)].some(matches));
  return html`
    <${Note}>${owner(id)}, as its instance on ${status.host} reports. Requests count since its last reload.<//>
    ${status.problems.filter(matches).slice(0, ROWS_MAX).map(problem => html`<${Note} kind="wait">${problem}<//>`)}
    <${Table} label="Routes of ${id}" columns=${ROUTES} rows=${routes.slice(0, ROWS_MAX)}
      none=${wanted ? 'No route matches.' : 'There are none. The label HAPROXY_GROUP of an app creates one.'} />
    ${routes.length > ROWS_MAX && html`<${Empty}>The filter finds ${number(routes.length - ROWS_MAX)} more.<//>`}`;
}

const LABELS = [
  { name: 'Service', sort: 'id', cell: app => owner(app.id) },
  { name: 'Asks for', cell: app => html`<${Codes} all=${Object.entries(app.labels).map(label => label.join('='))} />` },
];

/** What apps ask for, while no load balancer says what they get. */
function Labels() {
  const list = useList('routes', { sort: 'id', watch: { services: '*' } });
  return html`<${List} list=${list} label="Labels" columns=${LABELS} none="No app has the label HAPROXY_GROUP." />`;
}

function Edge({ query: { q = '' } }) {
  return html`
    <${Loaded} state=${useBalancers()}>${all => html`
      ${all.length === 0 && html`
        <${Note} kind="wait">
          The package <a href=${links.package('edge')}>edge</a> is not installed. Routes need it, or a load balancer of your own.
        <//>`}
      ${all.some(one => one.status) && html`<div class="toolbar"><${QueryInput} name="q" label="Filter routes" /></div>`}
      ${all.map(one => html`<${Balancer} key=${one.id} balancer=${one} wanted=${q} />`)}
      ${!all.some(one => one.status) && html`<${Labels} />`}`}
    <//>`;
}

const ANSWERS = [
  { name: 'Name', cell: one => one.name },
  { name: 'Type', cell: one => one.type },
  { name: 'Answer', cell: one => html`<code>${one.value}</code>` },
  { name: 'Valid for', numeric: true, minor: true, cell: one => duration(one.ttl) },
];

const NO_ANSWER = {
  NOERROR: 'The name exists, but has no record of this type.',
  NXDOMAIN: 'There is no such name.',
  SERVFAIL: 'The node cannot answer: it reaches no master, or no server for other names.',
};

/** Others than the first nodes are chosen on their own page. */
function NodeChoice({ node }) {
  const first = useData(`${OVERVIEW}/nodes?limit=200`).data?.items ?? [];
  const chosen = useData(node ? `${OVERVIEW}/nodes/${encodeURIComponent(node)}` : null).data;
  return html`
    <select aria-label="Resolve on" value=${node} onChange=${event => go(here({ node: event.target.value }))}>
      <option value="">On this master</option>
      ${node && !first.some(one => one.id === node) && html`<option value=${node}>On ${chosen?.host ?? node}</option>`}
      ${first.map(one => html`<option key=${one.id} value=${one.id}>On ${one.host}</option>`)}
    </select>`;
}

function Names({ query: { name: typed = '', node = '' } }) {
  const name = typed.trim();
  const path = withQuery(`${node && `/agent/${encodeURIComponent(node)}`}/mesos_dns/v1/resolve`, { name });
  const load = signal => Promise.all((name.startsWith('_') ? ['SRV'] : ['A', 'AAAA']).map(type => get(`${path}&type=${type}`, signal)));
  const state = useData(name ? path : null, { load, watch: { services: '*' }, keep: true });
  return html`
    <div class="toolbar"><${QueryInput} name="name" label="Name to resolve" /><${NodeChoice} node=${node} /></div>
    ${!name ? html`<${Empty}>Type a name, such as leader.mesos, cart.shop.marathon.mesos or _cart-shop._tcp.marathon.mesos.<//>` : html`
      <${Loaded} state=${state}>${responses => html`
        <${Table} label="Answers" columns=${ANSWERS} rows=${responses.flatMap(one => one.answers).slice(0, 200)}
          none=${NO_ANSWER[responses[0].status] ?? `The server answers ${responses[0].status}.`} />`}
      <//>`}`;
}

const TABS = [['', 'Virtual IPs', Vips], ['edge', 'Edge', Edge], ['dns', 'DNS', Names]]
  .map(([id, name, View]) => ({ id, name, View, to: `/ui/networking/${id}` }));

export function Page({ parts: [id], query }) {
  const tab = TABS.find(one => one.id === id) ?? TABS[0];
  return html`<${Heading} title="Networking" /><${Tabs} of=${TABS} current=${tab.id} /><${Card}><${tab.View} query=${query} /><//>`;
}
