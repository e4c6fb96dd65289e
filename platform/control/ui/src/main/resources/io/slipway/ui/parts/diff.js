// The fields in which two documents differ.
import { html } from 'htm/preact';
import { useMemo, useState } from 'preact/hooks';
import { number } from '../core/format.js';
import { differences, pretty } from '../core/json.js';
import { changedLines } from '../core/linediff.js';
import { Folded } from './basics.js';
import { Table } from './table.js';

const STEP = 100;

export const Value = ({ of, kind }) => (of === undefined ? html`<span class="soft">not set</span>` : html`
  <pre class="value ${kind}"><${Folded} text=${typeof of === 'string' && of ? of : pretty(of)} /></pre>`);

export const FIELD = { name: 'Field', cell: row => html`<code class="name">${row.path.join('.')}</code>` };

const LINES_MAX = 1000;

const isText = ({ before, after }) => typeof before === 'string' && typeof after === 'string' && (before + after).includes('\n');

/** One side of a difference. Of a text with lines, only the changed ones are marked. */
function Side({ row, side, sign, kind }) {
  const lines = useMemo(
    () => isText(row) && changedLines(row.before, row.after).filter(line => line.sign === ' ' || line.sign === sign),
    [row.before, row.after]);
  if (!lines) return html`<${Value} of=${row[side]} kind=${kind} />`;
  return html`
    ${lines.slice(0, LINES_MAX).map(line => html`<pre class="value ${line.sign === sign ? kind : ''}">${line.sign} ${line.text}</pre>`)}
    ${lines.length > LINES_MAX && html`<span class="soft">and ${number(lines.length - LINES_MAX)} more lines</span>`}`;
}

export function Diff({ before, after, names = ['Before', 'After'], none = 'There is no difference.' }) {
  const rows = useMemo(() => differences(before, after), [before, after]);
  const [shown, setShown] = useState(STEP);
  const columns = [
    FIELD,
    { name: names[0], cell: row => html`<${Side} row=${row} side="before" sign="-" kind="bad" />` },
    { name: names[1], cell: row => html`<${Side} row=${row} side="after" sign="+" kind="ok" />` },
  ];
  return html`
    <${Table} label="Differences" columns=${columns} rows=${rows.slice(0, shown)} none=${none} />
    ${rows.length > shown && html`
      <button type="button" class="link" onClick=${() => setShown(shown + STEP)}>
        Show more of the other ${number(rows.length - shown)}
      </button>`}`;
}
