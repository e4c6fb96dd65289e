// How services are reached: virtual IPs, the routes of the edge load balancer, and names.
import { html } from 'htm/preact';
import { OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { number } from '../core/format.js';
import { links } from '../core/router.js';
import { Address, Card, Empty, Heading, Loaded, Note, Status, Tabs } from '../parts/basics.js';
import { List, QueryInput, Table, useList } from '../parts/table.js';
import { edgeHosts } from '../service/endpoints.js';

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
  const owner = vip => (vip.owner.startsWith('/') ? html`<a href=${links.service(vip.owner)}>${vip.owner}</a>` : vip.owner);
  const columns = [
    { name: 'Virtual IP', sort: 'id', cell: vip => html`<${Address} text=${vip.vip} /><small>${vip.address}, ${vip.protocol}</small>` },
    { name: 'Service', sort: 'owner', minor: true, cell: owner },
    { name: 'Backends', cell: vip => html`<${Backends} all=${backends(vip)} />` },
  ];
  return html`
    ${own?.problems?.map(problem => html`<${Note} kind="wait">${problem}<//>`)}
    <${List} list=${list} label="Virtual IPs" columns=${columns} none="There are none. The label VIP_0 of a port creates one." />`;
}

const ROUTES = [
  {
    name: 'Service',
    sort: 'id',
    cell: app => html`<a href=${links.service(app.id)}>${app.id}</a><small>${app.labels.HAPROXY_GROUP}</small>`,
  },
  {
    name: 'Routes',
    cell: app => [...edgeHosts(app.labels), ...app.servicePorts.map(port => `port ${port}`)]
      .slice(0, BACKENDS_MAX).map(route => html`<div><code>${route}</code></div>`),
  },
  {
    name: 'Backends',
    cell: app => html`<${Backends} all=${app.endpoints.map(one => ({ ...one, address: `${one.host}:${one.ports.join(',')}` }))} />`,
  },
];

function Edge() {
  const list = useList('routes', { sort: 'id', watch: { services: '*' } });
  const balancers = useData(withQuery(`${OVERVIEW}/services`, { label: 'DCOS_PACKAGE_NAME==edge', limit: 1 })).data;
  return html`
    ${balancers?.total === 0 && html`
      <${Note} kind="wait">
        The package <a href=${links.package('edge')}>edge</a> is not installed. Routes need it, or a load balancer of your own.
      <//>`}
    <${List} list=${list} label="Routes" columns=${ROUTES} none="There are none. The label HAPROXY_GROUP of an app creates one." />`;
}

const ANSWERS = [
  { name: 'Name', cell: one => one.host },
  { name: 'Address', cell: one => html`<code>${one.ip}${one.port && `:${one.port}`}</code>` },
];

function Names({ query }) {
  const name = (query.name ?? '').trim();
  const path = name ? `/mesos_dns/v1/${name.startsWith('_') ? 'services' : 'hosts'}/${encodeURIComponent(name)}` : null;
  const state = useData(path, { watch: { services: '*' }, keep: true });
  return html`
    <div class="toolbar"><${QueryInput} name="name" label="Name to resolve" /></div>
    ${!name ? html`<${Empty}>Type a name, such as leader.mesos, cart.shop.marathon.mesos or _cart-shop._tcp.marathon.mesos.<//>` : html`
      <${Loaded} state=${state}>${answers => html`
        <${Table} label="Answers" columns=${ANSWERS} rows=${answers.filter(one => one.ip).slice(0, 200)}
          none="The cluster has no address for this name." />`}
      <//>`}`;
}

const TABS = [['', 'Virtual IPs', Vips], ['edge', 'Edge', Edge], ['dns', 'DNS', Names]]
  .map(([id, name, View]) => ({ id, name, View, to: `/ui/networking/${id}` }));

export function Page({ parts: [id], query }) {
  const tab = TABS.find(one => one.id === id) ?? TABS[0];
  return html`<${Heading} title="Networking" /><${Tabs} of=${TABS} current=${tab.id} /><${Card}><${tab.View} query=${query} /><//>`;
}
