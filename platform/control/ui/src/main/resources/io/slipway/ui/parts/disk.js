// The disk space that sandboxes or a volume take, which their agent measures on request.
import { html } from 'htm/preact';
import { withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { bytes, moment } from '../core/format.js';

/** @param volume its id; none for all sandboxes */
export function DiskUse({ agent, volume }) {
  const path = withQuery(`/agent/${encodeURIComponent(agent)}/disk/${volume ? 'volume' : 'sandboxes'}`, { id: volume });
  const { data, error } = useData(path);
  if (!data) return html`<small>${error ? `Use not known: ${error.message}` : 'Measuring…'}</small>`;
  return html`
    <span title="Measured ${moment(data.measured)}">${!data.complete && 'At least '}${bytes(data.bytes)} used</span>
    <small>${bytes(data.free_bytes)} free on that disk</small>`;
}
