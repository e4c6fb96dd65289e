// The instances of a service, and their volumes.
import { html } from 'htm/preact';
import { useRef, useState } from 'preact/hooks';
import { get, OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { mebibytes } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Card, Folded, Meter, Status, Time } from '../parts/basics.js';
import { DiskUse } from '../parts/disk.js';
import { List, useList } from '../parts/table.js';
import { AtStake, OnlyCopy, StoredData } from '../parts/volumes.js';
import { kill } from './operations.js';

export const useInstances = service =>
  useList('instances', { parameters: { service: service.id }, sort: 'index', watch: { services: service.id } });

export const INDEX = { name: 'Instance', sort: 'index', cell: row => html`<span title=${row.id}>${row.index}</span>` };

export const NODE = {
  name: 'Node', sort: 'host', cell: row => row.agent && html`<a href=${links.node(row.agent)}>${row.host}</a>`,
};

export const STATUS = {
  name: 'Status',
  sort: '-severity',
  cell: row => html`
    <${Status} is=${row.state} /> ${row.outdated && html`<span class="badge">Old version</span>`}
    ${row.status !== 'ready' && html`<small><${Folded} text=${row.healthFailure ?? row.message ?? ''} /></small>`}`,
};

const seconds = sample => sample.cpus_user_time_secs + sample.cpus_system_time_secs;

/** What each task of the page uses. CPUs need two samples. */
function useUsage(list) {
  const path = withQuery(`${OVERVIEW}/usage`, list.request);
  const last = useRef({});
  const load = async signal => {
    const { tasks } = await get(path, signal);
    const usage = Object.entries(tasks).map(([task, sample]) => {
      const before = last.current[task];
      const span = before ? sample.timestamp - before.timestamp : 0;
      const cpus = span > 0 ? Math.max(0, seconds(sample) - seconds(before)) / span : before?.cpus;
      const mem = sample.mem_rss_bytes / 2 ** 20;
      return [task, { ...sample, cpus, mem, limits: { cpus: sample.cpus_limit, mem: sample.mem_limit_bytes / 2 ** 20 } }];
    });
    last.current = Object.fromEntries(usage);
    return last.current;
  };
  return useData(path, { load, every: 3000 }).data ?? {};
}

function Used({ resource, row, usage }) {
  const samples = row.tasks.map(task => usage[task]).filter(sample => Number.isFinite(sample?.[resource]));
  const sum = part => samples.reduce((all, sample) => all + part(sample)[resource], 0);
  return samples.length > 0
    && html`<${Meter} resource=${resource} used=${sum(sample => sample)} total=${sum(sample => sample.limits)} />`;
}

function InstanceActions({ service, row }) {
  const link = (tab, text) => html`
    <a class="button small" href=${links.service(service.id, tab, { task: row.tasks[0] })}>${text}</a>`;
  return row.tasks.length > 0 && html`
    <span class="row">
      ${may.readFiles(service.id) && link('logs', 'Log')}
      ${may.change(service.id) && html`
        ${link('terminal', 'Terminal')}
        <${Action} label="Kill" title="Kill instance ${row.index} on ${row.host}" kind="small danger" forcible
          done="Killing instance ${row.index}."
          run=${values => kill(service, row, { scale: values.scale && 'true', force: String(values.force) })}>
          <p>It is taken out of the load balancers, stopped, and started again.</p>
          ${service.kind === 'app' && html`
            <${Input} type="checkbox" name="scale" label="Do not start it again: scale down by one" />`}
        <//>`}
    </span>`;
}

/** The id of a pod's task ends with the name of its container and a number. */
const containers = (service, row) => row.tasks.map((task, i) => {
  const name = task.split('.').at(-2);
  return html`${i > 0 && ', '}${may.readFiles(service.id)
    ? html`<a href=${links.service(service.id, 'logs', { task })} title="Its log">${name}</a>` : name}`;
});

export function Instances({ service, spec }) {
  const list = useInstances(service);
  const usage = useUsage(list);
  const used = resource => row => html`<${Used} resource=${resource} row=${row} usage=${usage} />`;
  const columns = [
    { ...INDEX, cell: row => html`${INDEX.cell(row)}<small>${spec.containers && containers(service, row)}</small>` },
    STATUS, NODE,
    { name: 'Ports', minor: true, cell: row => row.ports?.join(', ') },
    { name: 'CPUs', minor: true, cell: used('cpus') },
    { name: 'Memory', minor: true, cell: used('mem') },
    { name: 'Restarts', sort: '-restarts', numeric: true, minor: true, cell: row => row.restarts },
    { name: 'Since', sort: '-since', numeric: true, minor: true, cell: row => html`<${Time} at=${row.since} />` },
    { name: 'Actions', unnamed: true, cell: row => html`<${InstanceActions} service=${service} row=${row} />` },
  ];
  return html`<${Card}><${List} list=${list} label="Instances" columns=${columns} none="It has no instances." /><//>`;
}

export function Volumes({ service }) {
  const [givenUp, setGivenUp] = useState(0); // the stored data is only read once for each key
  const release = row => row.status === 'unreachable' && service.kind === 'app' && may.change(service.id) && html`
    <${Action} label="Give up" title="Give up the volumes on ${row.host}" kind="small danger" typed=${row.host}
      run=${() => kill(service, row, { wipe: 'true' }).then(() => setGivenUp(givenUp + 1))}
      done="Instance ${row.index} starts again with empty volumes.">
      <p>The instance starts on another node with empty volumes. The data on ${row.host} is lost for good.</p>
      <${AtStake} app=${service.id} only=${one => one.instance === row.index} />
      <${OnlyCopy} app=${service.id} instance=${row.index} />
    <//>`;
  const volumes = row => (row.volumes ?? []).map(volume => html`
    <div><code>${volume.path}</code>, ${mebibytes(volume.size)}<small>${volume.id}</small></div>`);
  const use = row => row.agent && row.status !== 'unreachable' && (row.volumes ?? []).map(volume => html`
    <div key=${volume.id}><${DiskUse} agent=${row.agent} volume=${volume.id} /></div>`);
  const columns = [
    INDEX, { ...STATUS, minor: true }, { ...NODE, minor: true }, { name: 'Volumes', cell: volumes }, { name: 'Use', cell: use },
    { name: 'Actions', unnamed: true, cell: release },
  ];
  const list = useInstances(service);
  const key = [givenUp, service.version, service.status].join();
  if (!service.resident) return html`<${StoredData} key=${key} app=${service.id} />`;
  return html`
    <${Card}>
      <${List} list=${list} label="Volumes" columns=${columns}
        none="It has no instances. Their volumes are kept until it is deleted with its data." />
      <small>To export, import or move one, see <code>slipway volume --help</code>.</small>
    <//>
    <${StoredData} key=${key} app=${service.id} />`;
}
