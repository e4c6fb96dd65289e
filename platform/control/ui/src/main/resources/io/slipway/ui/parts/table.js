// Tables, and lists that the server searches, filters, sorts and pages.
import { html } from 'htm/preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { number, words } from '../core/format.js';
import { go, here, route } from '../core/router.js';
import { Empty, Loaded } from './basics.js';

const TYPING_MS = 150;

/**
 * @param columns each has a `name` and a function `cell`, and may be `numeric`, `minor` (not shown on phones), have a
 *   column to `sort` by, or be `unnamed` on the screen
 */
export function Table({ label, columns, rows, none = 'None.', sort, onSort }) {
  const shown = columns.filter(Boolean);
  const style = column => [column.numeric && 'n', column.minor && 'minor', column.unnamed && 'tight'].filter(Boolean).join(' ');
  const head = column => {
    if (!onSort || !column.sort) return html`<span class=${column.unnamed && 'hidden'}>${column.name}</span>`;
    const reversed = column.sort.startsWith('-') ? column.sort.slice(1) : `-${column.sort}`;
    const click = () => onSort(sort === column.sort ? reversed : column.sort);
    return html`<button type="button" onClick=${click}>${column.name}</button>`;
  };
  const direction = column => (column.sort && column.sort.replace('-', '') === sort?.replace('-', '')
    ? (sort.startsWith('-') ? 'descending' : 'ascending') : undefined);
  if (!rows.length) return html`<${Empty}>${none}<//>`;
  return html`
    <div class="scroll" tabindex="0" role="group" aria-label=${label}>
      <table>
        <thead><tr>
          ${shown.map(column => html`<th class=${style(column)} aria-sort=${direction(column)}>${head(column)}</th>`)}
        </tr></thead>
        <tbody>
          ${rows.map((row, i) => html`
            <tr key=${row.id ?? i}>${shown.map(column => html`<td class=${style(column)}>${column.cell(row)}</td>`)}</tr>`)}
        </tbody>
      </table>
    </div>`;
}

/** A text field for a parameter of the address. Typing adds one step to the history, however many keys it takes. */
export function QueryInput({ name, label, resets = 'after' }) {
  const value = route.use().query[name] ?? '';
  const [typed, setTyped] = useState(null);
  const timer = useRef();
  useEffect(() => () => clearTimeout(timer.current), []);
  const input = event => {
    const text = event.currentTarget.value;
    setTyped(text);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      go(here({ [name]: text, [resets]: '' }), { replace: Boolean(route.get().query[name]) });
      setTyped(null);
    }, TYPING_MS);
  };
  return html`<input type="search" aria-label=${label} placeholder=${label} value=${typed ?? value} onInput=${input} />`;
}

/** What the user has chosen in a list, which is in the address. With a `state` it is a list for `List`. */
export function useChoice(order, prefix = '') {
  const { query } = route.use();
  const [q, status, after] = ['q', 'status', 'after'].map(key => query[prefix + key] ?? '');
  const address = changes =>
    here(Object.fromEntries(Object.entries({ after: '', ...changes }).map(([key, value]) => [prefix + key, value])));
  return { request: { q, status, sort: query[`${prefix}sort`] ?? order, after }, prefix, address };
}

/**
 * A list of the overview API.
 *
 * @param options of `useData`, and `parameters` for the server, the default `sort`, and a `prefix` for the parameters
 *   of a second list on a page
 */
export function useList(name, { parameters = {}, sort, prefix, ...options } = {}) {
  const choice = useChoice(sort, prefix);
  const request = { ...parameters, ...choice.request };
  return { ...choice, request, state: useData(withQuery(`${OVERVIEW}/${name}`, request), { keep: true, ...options }) };
}

function Pager({ page, list }) {
  const link = (cursor, text) => cursor !== null && html`
    <a class="button small" href=${list.address({ after: cursor })} onClick=${() => scrollTo(0, 0)}>${text}</a>`;
  if (page.next === null && page.previous === null) return null;
  return html`
    <nav class="pager" aria-label="Pages">
      <span class="soft">${number(page.offset + 1)} to ${number(page.offset + page.items.length)} of ${number(page.total)}</span>
      ${link(page.previous, 'Previous')}${link(page.next, 'Next')}
    </nav>`;
}

function StatusFilter({ list, counts, label }) {
  const chosen = list.request.status;
  const all = { ...(chosen ? { [chosen]: 0 } : {}), ...counts };
  return Object.keys(all).length > 0 && html`
    <select aria-label=${label} value=${chosen} onChange=${event => go(list.address({ status: event.target.value }))}>
      <option value="">Any ${label.toLowerCase()}</option>
      ${Object.entries(all).map(([status, rows]) =>
        html`<option value=${status}>${words(status)}${rows ? ` (${number(rows)})` : ''}</option>`)}
    </select>`;
}

/**
 * Shows what `useList` has returned.
 *
 * @param tools more controls beside the search
 * @param body shows the rows in another form than a table
 * @param statuses replaces the counts of the page in the filter
 */
export function List({ list, label, columns, none, tools, body, statuses, statusLabel = 'Status' }) {
  const { state, request, prefix } = list;
  const nothing = request.q || request.status || request.label ? 'Nothing matches the filter.' : none;
  return html`
    <div class="toolbar">
      <${QueryInput} name="${prefix}q" resets="${prefix}after" label="Search ${label.charAt(0).toLowerCase()}${label.slice(1)}" />
      <${StatusFilter} list=${list} counts=${statuses ?? state.data?.statuses} label=${statusLabel} />
      ${tools}
    </div>
    <${Loaded} state=${state}>${page => html`
      <div aria-busy=${Boolean(state.loading)}>
        ${body && page.items.length ? body(page.items) : html`
          <${Table} label=${label} columns=${columns ?? []} rows=${page.items} none=${nothing} sort=${request.sort}
            onSort=${sort => go(list.address({ sort }))} />`}
      </div>
      <${Pager} page=${page} list=${list} />`}
    <//>`;
}
