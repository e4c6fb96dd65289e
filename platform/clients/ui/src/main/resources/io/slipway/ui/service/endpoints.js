// The addresses at which a service is reached.
import { html } from 'htm/preact';
import { OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { links } from '../core/router.js';
import { Address, Card, Facts } from '../parts/basics.js';
import { List } from '../parts/table.js';
import { INDEX, STATUS, useInstances } from './instances.js';

export const edgeHosts = (labels = {}) => Object.entries(labels)
  .filter(([name]) => labels.HAPROXY_GROUP && /^HAPROXY_\d+_VHOST$/.test(name))
  .flatMap(([, hosts]) => hosts.split(',').map(host => host.trim()));

export function Addresses({ service, spec }) {
  const path = withQuery(`${OVERVIEW}/vips`, { q: service.id });
  const vips = useData(path, { watch: { services: service.id } }).data?.items ?? [];
  const site = service.serviceName && links.site(service.serviceName);
  const name = `${service.id.split('/').slice(1).reverse().join('.')}.marathon.mesos`;
  return html`
    <${Card} title="Addresses">
      <${Facts} of=${[
        ['Front door', site && html`<${Address} text=${location.origin + site} to=${site} />`],
        ...edgeHosts(spec.labels).slice(0, 20).map(host => ['Edge', html`<${Address} text=${host} />`]),
        ...vips.filter(vip => vip.owner === service.id).map(vip => ['Virtual IP', html`<${Address} text=${vip.vip} />`]),
        ['DNS', html`<${Address} text=${name} />`],
      ]} />
    <//>`;
}

export function Endpoints({ service, spec }) {
  const ports = spec.containers?.flatMap(container => container.endpoints ?? [])
    ?? spec.portDefinitions ?? spec.container?.portMappings ?? [];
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
