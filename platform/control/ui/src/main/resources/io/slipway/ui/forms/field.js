// Fields that edit parts of a JSON document and leave the rest of it as it is.
//
// A field has a `label`, a `path` and a `type`, and may have: `help`, `width`, `required`, `fallback` (the value while
// it is not set), `written` (that value is set too), `keepEmpty`, `min`, `max`, `whole`, `options`, `write` (replaces
// the plain way to set it), and for `items` the `fields` of an item, or a function of the item that returns them, and a
// `blank` one.
// A `form` has the `document`, its `problems`, and `change`.
import { html } from 'htm/preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { number } from '../core/format.js';
import { isObject, normalPointer, parse, pointer, pretty, same, valueAt, withValue } from '../core/json.js';

/** Of a map with more entries, those that match a search are shown. */
const ENTRIES_MAX = 30;

/** What is wrong with a number, before the server is asked. */
function numberProblem(field, value) {
  if (field.type !== 'number' || value === undefined) return '';
  if (typeof value !== 'number') return 'Expected a number, with a point for decimals.';
  if (field.whole && !Number.isInteger(value)) return 'Expected a whole number.';
  if (value < field.min) return `Expected at least ${field.min}.`;
  return value > field.max ? `Expected at most ${field.max}.` : '';
}

/** The problems of a field and of what is in it. */
export function problemsOf(field, form) {
  const own = numberProblem(field, valueAt(form.document, field.path));
  const at = `${pointer(field.path)}/`;
  return own ? [own] : form.problems.filter(one => `${normalPointer(one.path)}/`.startsWith(at)).map(one => one.text);
}

const toNumber = text => (/^\s*-?(\d+\.?\d*|\.\d+)\s*$/.test(text) ? Number(text) : text);

/** While it has the focus it shows what is typed, such as "0.", and not the value that this stands for. */
function Text({ field, value, set, ...aria }) {
  const [typed, setTyped] = useState(null);
  const shown = value === undefined || value === null ? '' : typeof value === 'object' ? pretty(value) : String(value);
  const input = ({ target: { value: text } }) => {
    setTyped(text);
    if (text === '' && !field.keepEmpty) set(undefined);
    else if (field.type === 'number') set(toNumber(text));
    else if (shown.includes('\r\n')) set(text.replaceAll('\n', '\r\n')); // a text area has only line feeds
    else set(field.type === 'json' ? parse(text).value ?? text : text);
  };
  const common = { ...aria, value: typed ?? shown, onInput: input, onBlur: () => setTyped(null), spellcheck: false };
  return field.type === 'long' || field.type === 'json' || shown.includes('\n')
    ? html`<textarea rows=${Math.min(8, Math.max(2, shown.split('\n').length))} ...${common} />`
    : html`<input autocomplete="off" inputmode=${field.type === 'number' ? 'decimal' : undefined} ...${common} />`;
}

function Choice({ field, value, set, ...aria }) {
  const options = field.options.some(option => same(option, value)) ? field.options : [value, ...field.options];
  return html`
    <select ...${aria} onChange=${event => set(options[event.target.selectedIndex])}>
      ${options.map(option => html`<option selected=${same(option, value)}>${String(option ?? 'Default')}</option>`)}
    </select>`;
}

/** Names with values, such as variables. A name that has been typed is added when its field is left. */
function Entries({ field, form }) {
  const all = valueAt(form.document, field.path);
  const entries = Object.entries(isObject(all) ? all : {});
  const [search, setSearch] = useState('');
  const added = useRef();
  const box = useRef();
  const matching = entries.filter(([name]) => name.toLowerCase().includes(search.toLowerCase()));
  const set = (name, value) => form.change(withValue(form.document, [...field.path, name], value));
  const add = event => {
    const name = event.target.value.trim();
    event.target.value = '';
    if (!name) return;
    added.current = name;
    if (entries.length >= ENTRIES_MAX) setSearch(name);
    set(name, valueAt(all, [name]) ?? '');
  };
  const key = event => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    add(event);
  };
  useLayoutEffect(() => {
    [...box.current.querySelectorAll('[data-name]')].find(one => one.dataset.name === added.current)?.focus();
    added.current = undefined;
  });
  return html`
    <div ref=${box}>
      ${(entries.length > ENTRIES_MAX || search) && html`
        <input type="search" aria-label="Search ${field.label}" placeholder="Search in ${number(entries.length)}"
          value=${search} onInput=${event => setSearch(event.target.value)} />`}
      ${matching.slice(0, ENTRIES_MAX).map(([name, value]) => html`
        <div class="item" key=${name}>
          <label class="field">
            <code>${name}</code>
            <${Text} field=${{ keepEmpty: true, type: typeof value === 'string' ? 'text' : 'json' }} value=${value}
              set=${next => set(name, next)} data-name=${name} />
          </label>
          <button type="button" class="small" aria-label="Remove ${name}" onClick=${() => set(name, undefined)}>Remove</button>
        </div>`)}
      ${matching.length > ENTRIES_MAX && html`<small>and ${number(matching.length - ENTRIES_MAX)} more</small>`}
      <div class="item">
        <input aria-label="${field.label}: add a name" placeholder="Add: type a name, then Enter" autocomplete="off"
          onKeyDown=${key} onBlur=${add} />
      </div>
    </div>`;
}

function Items({ field, form }) {
  const found = valueAt(form.document, field.path) ?? field.fallback;
  const items = Array.isArray(found) ? found : [];
  const write = next => form.change(field.write?.(form.document, next) ?? withValue(form.document, field.path, next));
  const inner = { ...form, problems: [], document: withValue(form.document, field.path, items) };
  const fieldsOf = item => (Array.isArray(field.fields) ? field.fields : field.fields(item));
  return html`
    ${items.map((item, i) => html`
      <div class="item">
        ${fieldsOf(item).map(one => html`<${Field} form=${inner} field=${{ ...one, path: [...field.path, i, ...one.path] }} />`)}
        <button type="button" class="small" aria-label="Remove number ${i + 1} of ${field.label}"
          onClick=${() => write(items.filter((__, other) => other !== i))}>Remove</button>
      </div>`)}
    <div class="item">
      <button type="button" class="small" aria-label="Add to ${field.label}" onClick=${() => write([...items, field.blank])}>
        Add
      </button>
    </div>`;
}

export function Field({ field, form }) {
  const id = useId();
  const own = valueAt(form.document, field.path);
  const value = own ?? field.fallback;
  const problems = problemsOf(field, form);
  const set = next => form.change(field.write ? field.write(form.document, next)
    : withValue(form.document, field.path,
      'fallback' in field && !field.written && same(next, field.fallback) ? undefined : next));
  const notes = html`
    <div id="${id}-notes">
      ${problems.slice(0, 5).map(text => html`<small class="bad">${text}</small>`)}${field.help && html`<small>${field.help}</small>`}
    </div>`;
  const aria = { id, 'aria-describedby': `${id}-notes`, 'aria-invalid': problems.length > 0, 'aria-required': field.required };
  if (field.type === 'entries' || field.type === 'items') {
    return html`
      <fieldset>
        <legend>${field.label}</legend>${notes}
        <${field.type === 'items' ? Items : Entries} field=${field} form=${form} />
      </fieldset>`;
  }
  if (field.type === 'check') {
    return html`
      <div class="field">
        <label class="check">
          <input type="checkbox" ...${aria} checked=${value === true} onChange=${event => set(event.target.checked)} />
          <span>${field.label}</span>
        </label>${notes}
      </div>`;
  }
  return html`
    <div class="field ${field.width}">
      <div class="row">
        <label for=${id}>${field.label}${field.required && html`<span aria-hidden="true"> *</span>`}</label>
        ${field.fallback !== undefined && own !== undefined && html`
          <button type="button" class="link" aria-label="Reset ${field.label}" onClick=${() => set(undefined)}>Reset</button>`}
      </div>
      <${field.options ? Choice : Text} field=${field} value=${value} set=${set} ...${aria} />${notes}
    </div>`;
}

export const Fields = ({ fields, form }) => html`
  <div class="fields">${fields.map(field => html`<${Field} key=${pointer(field.path)} field=${field} form=${form} />`)}</div>`;

export const countProblems = (fields, form) => fields.filter(field => problemsOf(field, form).length).length;

export const ProblemCount = ({ of }) =>
  of > 0 && html`<span class="badge bad">${of}<span class="hidden"> with errors</span></span>`;
