// The addresses at which a service is reached.
import { html } from 'htm/preact';
import { get, OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { links } from '../core/router.js';
import { Address, Card, Facts } from '../parts/basics.js';
import { List } from '../parts/table.js';
import { INDEX, STATUS, useInstances } from './instances.js';

const BALANCERS = withQuery(`${OVERVIEW}/services`, { label: 'DCOS_PACKAGE_NAME==edge', limit: 20 });

const askBalancer = ({ id, serviceName }, signal) => get(`${links.site(serviceName ?? id.slice(1))}status`, signal).then(
  status => (status.serves ? { id, status } : { id, failure: ['HAProxy has not started', ...status.problems ?? []].join('; ') }),
  error => ({ id, failure: error.message }));

/** The installations of edge, each with the `status` that it reports, or a `failure`. */
export const useBalancers = (needed = true) => useData(needed ? BALANCERS : null, {
  every: 5000,
  load: async signal => Promise.all((await get(BALANCERS, signal)).items.map(one => askBalancer(one, signal))),
});

/** The hosts, paths and port that a route of edge has got. */
export const ways = route => [...route.hosts, ...(route.port > 0 ? [`${route.mode} :${route.port}`] : [])];

export function Addresses({ service, spec }) {
  const path = withQuery(`${OVERVIEW}/vips`, { q: service.id });
  const vips = useData(path, { watch: { services: service.id } }).data?.items ?? [];
  const balancers = useBalancers(Object.keys(spec.labels ?? {}).some(label => label.startsWith('HAPROXY_'))).data ?? [];
  const reported = balancers.flatMap(one => one.status?.routes ?? []);
  const hosts = new Set(reported.filter(route => route.service === service.id).flatMap(route => route.hosts));
  const site = service.serviceName && links.site(service.serviceName);
  const name = `${service.id.split('/').slice(1).reverse().join('.')}.marathon.mesos`;
  return html`
    <${Card} title="Addresses">
      <${Facts} of=${[
        ['API port', site && html`<${Address} text=${location.origin + site} to=${site} />`],
        ...[...hosts].slice(0, 20).map(host => ['Edge', html`<${Address} text=${host} />`]),
        ...vips.filter(vip => vip.owner === service.id).map(vip => ['Virtual IP', html`<${Address} text=${vip.vip} />`]),
        ['DNS', html`<${Address} text=${name} />`],
      ]} />
    <//>`;
}

export const portsOf = spec => spec.containers?.flatMap(container => container.endpoints ?? [])
  ?? spec.portDefinitions ?? spec.container?.portMappings ?? [];

export function Endpoints({ service, spec }) {
  const ports = portsOf(spec);
  const addresses = row => row.ports?.map((port, i) => html`
    <div class="row">
      <span class="soft">${row.ports.length === ports.length && ports[i].name}</span>
      <${Address} text="${row.host}:${port}" />
    </div>`);
  return html`
    <${Addresses} service=${service} spec=${spec} />
    <${Card} title="Instances">
      <${List} list=${useInstances(service)} label="Instances" none="It has no instances."
        columns=${[INDEX, STATUS, { name: 'Addresses', cell: addresses }]} />
    <//>`;
}
