// Scheduled backups: their state, the files at their location, and all data with its last backup.
import { html } from 'htm/preact';
import { send } from '../core/api.js';
import { useData } from '../core/data.js';
import { bytes, count, sentence } from '../core/format.js';
import { may } from '../core/session.js';
import { Action } from './actions.js';
import { Card, Facts, Loaded, Note, Time } from './basics.js';
import { Table } from './table.js';

const BACKUPS = '/system/v1/backups';

const FILES = [
  { name: 'Taken', cell: file => html`<${Time} at=${file.time} />` },
  {
    name: 'File',
    cell: ({ name }) => (may.administer() ? html`<a href=${`${BACKUPS}/files/${name}`} download=${name}>${name}</a>` : name),
  },
  { name: 'Size', minor: true, cell: file => bytes(file.bytes) },
];

const Files = () => html`
  <${Card} title="Files">
    <${Loaded} state=${useData(`${BACKUPS}/files`, { every: 60000 })}>
      ${({ backups }) => html`<${Table} label="Backups" columns=${FILES} rows=${backups.slice(0, 200)} />`}
    <//>
  <//>`;

function Schedule({ status: { schedule, paused, running, runs, next, last, failure, installer, readBack } }) {
  const run = !paused && html`
    <${Action} label="Back up now" confirm="Back up" kind="small" run=${() => send('POST', BACKUPS, {})} done="The backup has started.">
      <p>The leader writes a backup, verifies it, and deletes expired ones.</p>
    <//>`;
  return html`
    <${Card} title="Schedule" aside=${run}>
      ${failure && html`<${Note} kind="bad">${sentence(failure.message)}<//>`}
      ${paused && html`<${Note} kind="bad">Paused in this restored copy. <code>slipway backup schedule</code> starts its own series.<//>`}
      <${Facts} of=${[
        ['Location', html`<code>${schedule.to}</code><small>${schedule.s3Endpoint}</small>`],
        ['Times', html`<code>${schedule.cron}</code> ${schedule.zone}`],
        ['Keeps', `The newest ${schedule.keep}, and one a day for ${count(schedule.keepDays, 'day')}`],
        ['Key', html`<code>${schedule.key}</code>`],
        ['Last verified', last ? html`<${Time} at=${last.time} />` : 'None'],
        ['Read back', readBack?.time ? html`<${Time} at=${readBack.time} />` : 'Never'],
        ['Next', running ? 'Running now' : next && html`<${Time} at=${next} />`],
        ["Installer's files", installer === 'missing' ? html`Missing: run <code>slipway install backup</code>` : installer && 'Included'],
      ]} />
    <//>
    <${Files} key=${runs} />`;
}

const Scheduled = () => html`
  <${Loaded} state=${useData(BACKUPS, { every: 3000 })}>
    ${status => (status.schedule ? html`<${Schedule} status=${status} />` : html`
      <${Card}><p>No backups are scheduled. See <code>slipway backup schedule --help</code>.</p><//>`)}
  <//>`;

const DATA = [
  {
    name: 'Data',
    cell: one => html`${one.name}<small>${one.instance === undefined ? one.path : `Instance ${one.instance}, ${one.path}`}</small>`,
  },
  { name: 'State', minor: true, cell: one => html`${one.state}<small>${one.host}</small>` },
  { name: 'Last good backup', cell: ({ last }) => (last ? html`<${Time} at=${last.time} />` : 'None') },
  { name: 'Read back', minor: true, cell: ({ readBack }) => (readBack ? html`<${Time} at=${readBack} />` : 'Never') },
  { name: 'Size', minor: true, cell: ({ last }) => last?.bytes !== undefined && bytes(last.bytes) },
  { name: 'Note', cell: one => (one.note ? sentence(one.note) : one.pending && 'A backup is under way.') },
];

const dataRows = ({ clusterBackup, clusterReadBack, volumes }) => [
  { id: 'cluster', name: 'Cluster state', state: 'present', host: 'masters', readBack: clusterReadBack,
    last: clusterBackup && { time: clusterBackup } },
  ...volumes.map(one => ({ ...one, id: one.origin })),
];

const Data = () => html`
  <${Card} title="Data">
    <${Loaded} state=${useData(`${BACKUPS}/data`, { every: 5000 })}>
      ${data => html`
        ${!data.volumesOn && html`
          <p>Volumes get no backups now. An admin starts them with <code>slipway backup schedule --volumes</code>.</p>`}
        <${Table} label="Data" columns=${DATA} rows=${dataRows(data)} />`}
    <//>
  <//>`;

export const Backups = () => html`${may.operate() && html`<${Scheduled} />`}<${Data} />`;
