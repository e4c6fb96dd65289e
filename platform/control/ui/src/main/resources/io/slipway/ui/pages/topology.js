// The nodes with their tasks, drawn to scale: equal widths are equal amounts, on all nodes of the page.
import { html } from 'htm/preact';
import { amount, count, RESOURCES } from '../core/format.js';
import { here, links } from '../core/router.js';
import { Card, Heading, Status } from '../parts/basics.js';
import { List, useList } from '../parts/table.js';

/** The id of a job's task begins with that of the job. */
const ownerOf = task => task.service ?? (task.framework === 'metronome' ? task.id.replace(/_[^_]*$/, '') : task.framework);

/** An owner keeps its colour until the page is loaded again. */
const hues = new Map();

/** Steps of the golden angle keep neighbours far apart. */
function hue(owner) {
  if (!hues.has(owner)) hues.set(owner, (250 + hues.size * 137.5) % 360);
  return hues.get(owner);
}

function Block({ task, resource, total, chosen }) {
  const owner = ownerOf(task);
  const style = { width: `${100 * task[resource] / total}%` };
  const colour = element => element?.style.setProperty('--hue', hue(owner));
  return html`
    <span class="task ${chosen && chosen !== owner ? 'faded' : ''}" style=${style} ref=${colour}
      title="${owner}: ${amount(resource, task[resource])}, ${task.status}"><span>${owner.split('/').at(-1)}</span></span>`;
}

/** What is booked beyond the drawn tasks is grey: very many small ones, executors, and volumes without a task. */
function Strip({ node, resource, largest, chosen }) {
  const total = node.total[resource];
  const tasks = node.placed.filter(task => !task.borrows && task[resource] > 0);
  const rest = node.used[resource] - tasks.reduce((sum, task) => sum + task[resource], 0);
  return html`
    <small>${RESOURCES[resource]}: ${amount(resource, node.used[resource])} of ${amount(resource, total)} booked</small>
    <div class="strip" aria-hidden="true" style=${{ width: `${100 * total / largest}%` }}>
      ${tasks.map(task => html`<${Block} key=${task.id} task=${task} resource=${resource} total=${total} chosen=${chosen} />`)}
      ${rest > total / 1000 && html`<span class="task rest" style=${{ width: `${100 * rest / total}%` }} />`}
    </div>`;
}

/** The same in words. A click marks a service on all nodes. */
function Legend({ node, chosen }) {
  const owners = Map.groupBy(node.placed, ownerOf);
  return html`
    <div class="legend">
      ${[...owners].map(([owner, tasks]) => html`
        <a key=${owner} href=${here({ mark: owner === chosen ? '' : owner })}
          aria-current=${owner === chosen ? 'true' : undefined} ref=${element => element?.style.setProperty('--hue', hue(owner))}>
          ${owner}${tasks.length > 1 && ` × ${tasks.length}`}${tasks.some(task => task.borrows) && ' (borrows)'}
        </a>`)}
    </div>`;
}

function Drawing({ nodes, chosen }) {
  const largest = resource => Math.max(1e-3, ...nodes.map(node => node.total[resource]));
  return html`
    ${chosen?.startsWith('/') && html`<p>Marked: <a href=${links.service(chosen)}>${chosen}</a></p>`}
    ${nodes.map(node => html`
      <section class="machine" key=${node.id}>
        <div class="row">
          <a href=${links.node(node.id)}><b>${node.host}</b></a>
          ${node.state !== 'active' && html`<${Status} is=${node.state} />`}
          ${node.public && html`<span class="badge">Public</span>`}
          <span class="soft">${count(node.tasks, 'task')}</span>
        </div>
        ${['cpus', 'mem'].map(resource =>
          html`<${Strip} node=${node} resource=${resource} largest=${largest(resource)} chosen=${chosen} />`)}
        <${Legend} node=${node} chosen=${chosen} />
      </section>`)}`;
}

export function Page({ query }) {
  const list = useList('nodes', {
    parameters: { placed: 'true', limit: 30 }, sort: 'host', watch: { nodes: '*', jobs: '*' }, every: 30000,
  });
  return html`
    <${Heading} title="Topology" />
    <${Card}>
      <${List} list=${list} label="Nodes" none="No agent has joined yet."
        body=${nodes => html`<${Drawing} nodes=${nodes} chosen=${query.mark} />`} />
    <//>`;
}
