// The volumes of a service, a group or a node, and what a deletion would take. Both show nothing without volumes.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { cosmos, escaped, get, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { bytes, sentence } from '../core/format.js';
import { may } from '../core/session.js';
import { Action, Input } from './actions.js';
import { Card, Note, Problem, Status, Time } from './basics.js';
import { ShortSource, useSources } from './source.js';
import { Table } from './table.js';

const VOLUMES = '/slipway/v1/volumes';
const POLL_MS = 500;

const title = row => (row.kind === 'host' ? `${row.path} of ${row.app}` : row.names[0] ?? row.id);
const backup = row => (row.lastBackup ? html`<${Time} at=${row.lastBackup} />` : 'none');
const groupOf = row => (row.kind === 'persistent' ? row.app.replace(/[^/]+$/, '') : row.app.replace(/\/?$/, '/'));

/** Whether wiping the service with this id deletes the volume; the rule of the scheduler. */
export const wipedWith = id => row => (row.names.length === 0
  ? row.instance !== undefined
  : row.users.every(user => `${user}/`.startsWith(`${id}/`)));

/** Every dialog that deletes data has this list. If it cannot be read, the dialog deletes no data. */
export function AtStake({ app, agentId, only = row => row.recorded }) {
  const { data, error } = useData(withQuery(VOLUMES, { app, agentId, usage: false }), { once: true });
  const rows = (data?.volumes ?? []).filter(only);
  return html`
    <${Problem} error=${error} />
    ${error && html`<input type="hidden" name="unlisted" value="true" />`}
    ${rows.length > 0 && html`
      <ul aria-label="The data">
        ${rows.map(row => html`<li><code>${title(row)}</code> on ${row.host}, last backup: ${backup(row)}</li>`)}
      </ul>`}`;
}

const lines = (label, texts) => texts?.length > 0 && html`
  <p>${label}:</p><ul aria-label=${label}>${texts.map(text => html`<li>${text}</li>`)}</ul>`;

/** Those that use what is removed. With `wipe`, what deleting the data of a package does in other services. */
export function Consequences({ id, wipe = false }) {
  const load = () => cosmos('service/removal', { appId: id, wipe });
  const { data, error } = useData(`removal ${id} ${wipe}`, { load, once: true });
  return html`
    <${Problem} error=${error} />
    ${wipe && !data && html`<input type="hidden" name="unlisted" value="true" />`}
    ${!wipe && lines('These use it, and fail without it', data?.usedBy)}
    ${lines('Deleting its data deletes in other services', data?.deletes)}${lines('These stay', data?.keeps)}`;
}

/** Says so if an instance may have the only copy of some data. */
export function OnlyCopy({ app, instance }) {
  const { data, error } = useData(`/services${escaped(app)}/v1/instances/${instance}/copies`, { once: true });
  const reason = data?.yes ? '' : data?.reasons.join('; ') ?? (error ? 'Slipway knows of no other copy' : 'its copies are being checked');
  return reason && html`<${Note} kind="bad">This may be the only copy of its data: ${reason}.<//>`;
}

async function move(row, to) {
  const id = crypto.getRandomValues(new Uint32Array(4)).join('-').padEnd(16, '0');
  const path = withQuery(`${VOLUMES}/transfers/${id}`, { app: row.app });
  await send('PUT', path, { kind: 'move', volume: row.id, agentId: row.agentId, ...(to && { to }) });
  for (let status = await get(path); status.state !== 'done'; status = await get(path)) {
    if (status.state === 'failed') throw new Error(status.message);
    await new Promise(resolve => { setTimeout(resolve, POLL_MS); });
  }
}

function Actions({ row, changed }) {
  const remove = () => send('DELETE', withQuery(VOLUMES, { app: row.app, id: row.id, agentId: row.agentId })).then(changed);
  const rename = ({ name }) => send('PATCH', withQuery(VOLUMES, { app: row.app }), { id: row.id, name }).then(changed);
  return html`
    ${row.recorded && row.folder && html`
      <${Action} label="Move" title="Move ${title(row)}" kind="small" done="Moved the volume."
        run=${({ to }) => move(row, to).then(changed)}>
        <p>Its users stop while their volumes are copied, and start on the new node.</p>
        <${Input} name="to" label="Node" help="Its host or id. Without one, any node on which they fit." />
      <//>
      <${Action} label="Name" title="Name ${title(row)}" kind="small" run=${rename} done="Named the volume.">
        <${Input} name="name" label="Name" value=${row.names[0] ?? groupOf(row)} required
          help="Other services of the group can mount it by this name. Nothing restarts." />
      <//>`}
    ${(row.state !== 'in-use' || (row.kind === 'host' && !row.task)) && html`
      <${Action} label="Remove" title="Remove a volume of ${row.app}" kind="small danger" typed=${row.app}
        run=${remove} done="Removed the volume.">
        <p>${row.kind === 'host' ? 'The files stay.' : 'The data is lost for good.'} Its users start without it.</p>
        <${AtStake} app=${row.app} agentId=${row.agentId} only=${one => one.id === row.id} />
        ${row.kind !== 'host' && row.instance !== undefined && html`<${OnlyCopy} app=${row.app} instance=${row.instance} />`}
      <//>`}`;
}

export function StoredData({ app, agentId }) {
  const path = withQuery(VOLUMES, { app, agentId });
  const [changes, setChanges] = useState(0);
  const { data } = useData(`${path} ${changes}`, { load: signal => get(path, signal), once: true });
  const rows = data?.volumes ?? [];
  const sourceOf = useSources('volume', rows.flatMap(row => row.names));
  const actions = row => may.change(row.app) && html`<${Actions} row=${row} changed=${() => setChanges(changes + 1)} />`;
  const columns = [
    {
      name: 'Volume',
      cell: row => html`
        <code>${title(row)}</code><small>${sentence(row.note)}</small><${ShortSource} of=${row.names.map(sourceOf).find(Boolean)} />`,
    },
    { name: 'State', cell: row => html`<${Status} is=${row.state} />` },
    { name: 'Mounted by', minor: true, cell: row => row.users.join(', ') },
    { name: 'Node', minor: true, cell: row => row.host },
    {
      name: 'Used',
      numeric: true,
      minor: true,
      cell: row => (row.usedBytes === undefined ? 'Not known' : bytes(row.usedBytes)),
    },
    { name: 'Last backup', minor: true, cell: backup },
    { name: 'Actions', unnamed: true, cell: actions },
  ];
  return rows.length > 0 && html`
    <${Card} title="Stored data"><${Table} label="Stored data" columns=${columns} rows=${rows} /><//>`;
}
