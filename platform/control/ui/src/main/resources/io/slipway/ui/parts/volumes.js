// The volumes of a service or a node that no instance has. Shows nothing if there are none.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { get, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { bytes, sentence } from '../core/format.js';
import { may } from '../core/session.js';
import { Action } from './actions.js';
import { Card } from './basics.js';
import { Table } from './table.js';

const VOLUMES = '/slipway/v1/volumes';

const isUnused = row => row.state !== 'in-use';

// Measuring reads every folder of every volume, so it is only asked for if there is something to show.
async function load(filter, signal) {
  const found = await get(withQuery(VOLUMES, { ...filter, usage: false }), signal);
  return found.volumes.some(isUnused) ? get(withQuery(VOLUMES, filter), signal) : found;
}

export function UnusedVolumes({ app, agentId }) {
  const path = withQuery(VOLUMES, { app, agentId });
  const [removals, setRemovals] = useState(0);
  const { data } = useData(`${path} ${removals}`, { load: signal => load({ app, agentId }, signal), once: true });
  const rows = (data?.volumes ?? []).filter(isUnused);
  const remove = async row => {
    await send('DELETE', withQuery(VOLUMES, { app: row.app, id: row.id, agentId: row.agentId }));
    setRemovals(removals + 1);
  };
  const action = row => may.change(row.app) && html`
    <${Action} label="Remove" title="Remove a volume of ${row.app}" kind="small danger" typed=${row.app}
      run=${() => remove(row)} done="Removed the volume.">
      <p>The data of ${row.id} on ${row.host} is lost for good.</p>
    <//>`;
  const columns = [
    { name: 'Volume', cell: row => html`<code>${row.id}</code><small>${sentence(row.note)}</small>` },
    { name: 'Node', minor: true, cell: row => row.host },
    { name: 'Used', numeric: true, cell: row => (row.usedBytes === undefined ? 'Not known' : bytes(row.usedBytes)) },
    { name: 'Actions', unnamed: true, cell: action },
  ];
  return rows.length > 0 && html`
    <${Card} title="Unused volumes"><${Table} label="Unused volumes" columns=${columns} rows=${rows} /><//>`;
}
