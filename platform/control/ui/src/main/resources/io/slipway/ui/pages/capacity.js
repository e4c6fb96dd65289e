// What is booked and really used, what could be smaller, and whether the cluster can lose its largest node.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { useData } from '../core/data.js';
import { amount, count, duration, number, RESOURCES } from '../core/format.js';
import { links } from '../core/router.js';
import { Bar, Card, Heading, Loaded, Note, Status } from '../parts/basics.js';
import { CAPACITY, Fits, isProblem } from '../parts/forecast.js';
import { Table } from '../parts/table.js';

const MEASURED = ['cpus', 'mem'];
const ROWS = 20;

/** @param whole what the bar is a part of */
function Use({ load, whole, resource }) {
  const { used, booked, total, lent } = load[resource];
  const shown = value => amount(resource, value);
  return html`
    <span class="meter">
      <span>
        ${load.tasks > 0 && load.unmeasured === load.tasks ? 'Not measured' : `${shown(used)} used`}, ${shown(booked)} booked
        <span class="soft">${total > 0 && ` of ${shown(total)}`}${lent > 0 && `, ${shown(lent)} ${total ? 'lent' : 'borrowed'}`}</span>
      </span>
      <${Bar} parts=${[[used, 'ok'], [Math.max(0, booked - used), 'go']]} total=${Math.max(used, whole[resource].total)} />
    </span>`;
}

const uses = whole => MEASURED.map(resource =>
  ({ name: RESOURCES[resource], cell: row => html`<${Use} load=${row} whole=${whole ?? row} resource=${resource} />` }));

const NODES = [
  { name: 'Node', cell: node => html`<a href=${links.node(node.id)}>${node.host}</a>` },
  { name: 'Status', minor: true, cell: node => html`<${Status} is=${node.status} />` },
  ...uses(),
];

const OVERSIZED = [
  { name: 'Service', cell: app => html`<a href=${links.service(app.id)}>${app.id}</a><small>${count(app.instances, 'instance')}</small>` },
  ...MEASURED.map(resource => ({
    name: RESOURCES[resource],
    cell: ({ [resource]: { booked, peak, suggested } }) => html`
      ${suggested < booked ? `${amount(resource, suggested)} would do` : 'As it is'}
      <small>${amount(resource, booked)} booked, peak ${amount(resource, peak)}</small>`,
  })),
  { name: 'Observed for', cell: app => duration(app.observedSeconds) },
];

function First({ title, columns, rows, none }) {
  const [all, setAll] = useState(false);
  const more = !all && rows.length > ROWS
    && html`<button type="button" class="small" onClick=${() => setAll(true)}>Show all ${number(rows.length)}</button>`;
  return html`
    <${Card} title=${title} aside=${more}>
      <${Table} label=${title} columns=${columns} rows=${all ? rows : rows.slice(0, ROWS)} none=${none} />
    <//>`;
}

const Loss = ({ of: { id, host, fits, moves, tied } }) => html`
  <${Card} title="Without the largest node" aside=${html`<a href=${links.node(id)}>${host}</a>`}>
    <div class="stack">
      ${fits && html`<${Note} kind="ok">Everything that can move still fits.<//>`}
      <${Fits} of=${moves.filter(isProblem)} />
      ${tied.length > 0 && html`<div>Tied to it by volumes: ${tied.join(', ')}.</div>`}
    </div>
  <//>`;

export const Page = () => html`
  <${Heading} title="Capacity" />
  <${Loaded} state=${useData(CAPACITY, { every: 15000 })}>${({ cluster, nodes, teams, oversized, without }) => html`
    <div class="columns">
      ${MEASURED.map(resource => html`
        <${Card} title=${RESOURCES[resource]}><${Use} load=${cluster} whole=${cluster} resource=${resource} /><//>`)}
    </div>
    ${cluster.unmeasured > 0 && html`
      <${Note}>Not measured: ${count(cluster.unmeasured, 'task')}, new or on nodes that do not report.<//>`}
    ${without && html`<${Loss} of=${without} />`}
    <${First} title="Use by team" columns=${[{ name: 'Team', cell: team => team.id }, ...uses(cluster)]} rows=${teams} />
    <${First} title="Use by node" columns=${NODES} rows=${nodes} />
    <${First} title="Services that book far more than they use" columns=${OVERSIZED} rows=${oversized}
      none="None of those that have run for 10 minutes." />`}
  <//>`;
