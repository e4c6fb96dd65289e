// What a node uses now: the whole machine, and each task beside what it has booked.
import { html } from 'htm/preact';
import { useRef } from 'preact/hooks';
import { get, OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { amount, RESOURCES, sentence } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Bar, Card, Facts, load, Meter, Status } from './basics.js';
import { List, useList } from './table.js';

const MIB = 2 ** 20;

const seconds = sample => sample.cpus_user_time_secs + sample.cpus_system_time_secs;

/** CPUs need two samples, so the second one follows soon. */
function useMeasured(node) {
  const path = `/agent/${encodeURIComponent(node.id)}/monitor/statistics?machine=true`;
  const last = useRef();
  const measure = async signal => {
    const all = await get(path, signal);
    const before = last.current;
    const machine = all.find(one => one.machine?.memoryBytes > 0)?.machine;
    const ticks = machine?.ticks - before?.machine?.ticks;
    const tasks = new Map(all.filter(one => one.statistics).map(({ source, statistics: sample }) => {
      const earlier = before?.tasks.get(source)?.sample;
      const span = sample.timestamp - earlier?.timestamp;
      const cpusUsed = span > 0 ? Math.max(0, seconds(sample) - seconds(earlier)) / span : undefined;
      return [source, { sample, cpusUsed, memUsed: sample.mem_rss_bytes / MIB }];
    }));
    const busy = ticks > 0 ? (machine.busyTicks - before.machine.busyTicks) / ticks : undefined;
    last.current = { machine, tasks, busy, first: !before };
    return last.current;
  };
  const away = ['unreachable', 'disconnected', 'awaited'].includes(node.status);
  const { data, error } = useData(away ? null : path, { load: measure, every: now => (now?.first ? 1000 : 5000) });
  return error ? { error } : data ?? {};
}

function Machine({ measured: { machine, busy, error } }) {
  if (error) return html`<${Card} title="Use of the whole machine"><p>${sentence(error.message)}</p><//>`;
  const cpus = busy === undefined ? 'Measuring…'
    : html`<span class="meter">${Math.round(100 * busy)} % busy<${Bar} parts=${[[busy, load(busy)]]} total=${1} /></span>`;
  return machine && html`
    <${Card} title="Use of the whole machine">
      <${Facts} of=${[
        ['CPUs', cpus],
        ['Memory', html`<${Meter} resource="mem" used=${machine.memoryUsedBytes / MIB} total=${machine.memoryBytes / MIB} />`],
      ]} />
    <//>`;
}

/** All pages as one: only the browser has the figures to sort by. */
async function allTasks({ node, q, status }, signal) {
  const items = [];
  let page = { next: '' };
  while (page.next !== null) {
    page = await get(withQuery(`${OVERVIEW}/tasks`, { node, q, status, limit: 200, after: page.next }), signal);
    items.push(...page.items);
  }
  return { ...page, items, previous: null };
}

function sorted(rows, sort) {
  const column = sort.replace('-', '');
  const compare = (a = -1, b = -1) => (typeof a === 'string' ? a.localeCompare(b) : a - b);
  return rows.toSorted((a, b) => (sort === column ? 1 : -1) * compare(a[column], b[column]) || compare(a.name, b.name));
}

const figure = (resource, column, word, minor) => ({
  name: `${RESOURCES[resource]} ${word}`,
  sort: `-${column}`,
  numeric: true,
  minor,
  cell: task => (Number.isFinite(task[column]) ? amount(resource, task[column]) : '–'),
});

function Tasks({ node, measured }) {
  const list = useList('tasks', {
    parameters: { node: node.id },
    sort: 'name',
    watch: { nodes: node.id, jobs: '*' },
    load: signal => allTasks(list.request, signal),
  });
  const page = list.state.data;
  const rows = page?.items.map(task => ({ ...task, name: task.service ?? task.name, ...measured.tasks?.get(task.id) }));
  const shown = { ...list, state: { ...list.state, data: page && { ...page, items: sorted(rows, list.request.sort) } } };
  const name = task => (task.service ? html`<a href=${links.service(task.service)}>${task.name}</a>` : task.name);
  const log = task => may.readFiles(task.service ?? '/')
    && html`
      <span class="row">
        <a class="button small" href=${links.task(node.id, task.frameworkId, task.id)}>Log</a>
        <a class="button small" href="${links.task(node.id, task.frameworkId, task.id)}&tab=files">Files</a>
      </span>`;
  const columns = [
    { name: 'Task', sort: 'name', cell: name },
    { name: 'Status', cell: task => html`<${Status} is=${task.status} />${task.borrows && html`<small>Borrows</small>`}` },
    { name: 'Framework', sort: 'framework', minor: true, cell: task => task.framework },
    { name: 'Role', sort: 'role', minor: true, cell: task => task.role },
    figure('cpus', 'cpusUsed', 'used'), figure('cpus', 'cpus', 'booked', true),
    figure('mem', 'memUsed', 'used', true), figure('mem', 'mem', 'booked', true),
    { name: 'Actions', unnamed: true, cell: log },
  ];
  return html`<${Card} title="Tasks"><${List} list=${shown} label="Tasks" columns=${columns} none="It runs no task." /><//>`;
}

export function NodeLoad({ node }) {
  const measured = useMeasured(node);
  return html`<${Machine} measured=${measured} /><${Tasks} node=${node} measured=${measured} />`;
}
