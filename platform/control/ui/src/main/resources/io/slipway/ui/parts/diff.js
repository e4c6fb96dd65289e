// What differs between definitions, as the masters have compared them.
import { html } from 'htm/preact';
import { useMemo, useState } from 'preact/hooks';
import { useData } from '../core/data.js';
import { compare } from '../core/definitions.js';
import { number } from '../core/format.js';
import { pretty } from '../core/json.js';
import { Folded, Loaded } from './basics.js';
import { Table } from './table.js';

const STEP = 100;
const LINES_MAX = 1000;
const TONES = { '-': 'bad', '+': 'ok' };

export const Value = ({ of, kind }) => (of == null ? html`<span class="soft">not set</span>` : html`
  <pre class="value ${kind}"><${Folded} text=${typeof of === 'string' && of ? of : pretty(of)} /></pre>`);

export const FIELD = { name: 'Field', cell: row => html`<code class="name">${[row.path].flat().join('.')}</code>` };

const FileLines = ({ of }) => of.length > 0 && html`
  <div class="lines">
    ${of.slice(0, LINES_MAX).map(line => html`<pre class="value ${TONES[line[0]] ?? ''}">${line}</pre>`)}
    ${of.length > LINES_MAX && html`<span class="soft">and ${number(of.length - LINES_MAX)} more lines</span>`}
  </div>`;

/** @param of one answer of `compare` */
export function Comparison({ of, names = ['Before', 'After'], none = 'There is no difference.' }) {
  const rows = of.differences;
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
      </button>`}
    <${FileLines} of=${of.files} />`;
}

export function Diff({ before, after, names, none }) {
  const key = useMemo(() => JSON.stringify([before, after]), [before, after]);
  const state = useData(key, { load: signal => compare([{ id: after.id, before, after }], signal), once: true });
  return html`<${Loaded} state=${state}>${([one]) => html`<${Comparison} of=${one} names=${names} none=${none} />`}<//>`;
}
