// The installed time-series pipelines: the state of their parts, and the way to their charts.
import { html } from 'htm/preact';
import { number, sentence } from '../core/format.js';
import { links } from '../core/router.js';
import { Card, Folded, Heading, Status } from '../parts/basics.js';
import { OfPackage } from '../parts/installed.js';
import { Table } from '../parts/table.js';

const groupOf = service => service.id.slice(0, service.id.lastIndexOf('/')) || '/';

const COLUMNS = [
  {
    name: 'Part',
    cell: part => html`
      <a href=${links.service(part.id)}>${part.id.split('/').at(-1)}</a><small><${Folded} text=${sentence(part.reason)} /></small>`,
  },
  { name: 'Status', cell: part => html`<${Status} is=${part.status} />` },
  { name: 'Ready', numeric: true, cell: part => `${number(part.ready)} of ${number(part.instances)}` },
];

function Pipeline({ id, parts }) {
  const charts = parts.find(part => part.serviceName && part.ready > 0);
  return html`
    <${Card} title=${html`<a href=${links.group(id)}>${id}</a>`}
      aside=${charts && html`<a class="button primary" href=${links.site(charts.serviceName)}>Open the charts</a>`}>
      <${Table} label="Parts of ${id}" columns=${COLUMNS} rows=${parts} />
    <//>`;
}

export const Page = () => html`
  <${Heading} title="Pipelines" />
  <${OfPackage} name="timeseries" none="No pipeline is installed. One takes events through Kafka and Cassandra to charts.">
    ${services => [...new Set(services.map(groupOf))].map(id => html`
      <${Pipeline} key=${id} id=${id} parts=${services.filter(service => groupOf(service) === id)} />`)}
  <//>`;
