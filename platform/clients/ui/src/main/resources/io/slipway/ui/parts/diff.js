// The fields in which two documents differ.
import { html } from 'htm/preact';
import { useMemo, useState } from 'preact/hooks';
import { number } from '../core/format.js';
import { differences, pretty } from '../core/json.js';
import { Folded } from './basics.js';
import { Table } from './table.js';

const STEP = 100;

export const Value = ({ of, kind }) => (of === undefined ? html`<span class="soft">not set</span>` : html`
  <pre class="value ${kind}"><${Folded} text=${typeof of === 'string' && of ? of : pretty(of)} /></pre>`);

export const FIELD = { name: 'Field', cell: row => html`<code class="name">${row.path.join('.')}</code>` };

export function Diff({ before, after, names = ['Before', 'After'], none = 'There is no difference.' }) {
  const rows = useMemo(() => differences(before, after), [before, after]);
  const [shown, setShown] = useState(STEP);
  const columns = [
    FIELD,
    { name: names[0], cell: row => html`<${Value} of=${row.before} kind="bad" />` },
    { name: names[1], cell: row => html`<${Value} of=${row.after} kind="ok" />` },
  ];
  return html`
    <${Table} label="Differences" columns=${columns} rows=${rows.slice(0, shown)} none=${none} />
    ${rows.length > shown && html`
      <button type="button" class="link" onClick=${() => setShown(shown + STEP)}>
        Show more of the other ${number(rows.length - shown)}
      </button>`}`;
}
