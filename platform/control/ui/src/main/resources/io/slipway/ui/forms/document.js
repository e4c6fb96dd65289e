// Edits a JSON document as a form and as text, side by side. The text is the only state, so fields that the form does
// not know stay as they are. Nothing here is refreshed from the server while somebody types.
import { html } from 'htm/preact';
import { useMemo, useState } from 'preact/hooks';
import { useData } from '../core/data.js';
import { isObject, merge, parse, pretty, withValue } from '../core/json.js';
import { drafts } from '../core/store.js';
import { Dialog, useWork } from '../parts/actions.js';
import { Card, Note, Problem } from '../parts/basics.js';
import { Diff, FIELD, Value } from '../parts/diff.js';
import { Table } from '../parts/table.js';
import { countProblems, Fields, ProblemCount } from './field.js';

const TYPING_MS = 400;

/** Asks the server what it would say, after a pause in typing. `key` is null while there is nothing to ask. */
export function useTrial(key, trial) {
  const load = signal => new Promise(typed => setTimeout(typed, TYPING_MS)).then(() => signal.aborted || trial(signal));
  return useData(key, { load, once: true });
}

function Conflict({ base, theirs, mine, onMerged, onClose }) {
  const { merged, conflicts } = useMemo(() => merge(base, theirs, mine), [theirs]);
  const submit = event => {
    event.preventDefault();
    const chosen = new FormData(event.currentTarget);
    const resolve = (all, one, i) => (chosen.get(`field${i}`) === 'theirs' ? withValue(all, one.path, one.theirs) : all);
    onMerged(conflicts.reduce(resolve, merged));
  };
  const side = (name, key) => ({
    name,
    cell: row => html`
      <label class="check">
        <input type="radio" name="field${conflicts.indexOf(row)}" value=${key} defaultChecked=${key === 'mine'}
          aria-label="${name}: ${row.path.join('.')}" />
        <${Value} of=${row[key]} />
      </label>`,
  });
  const columns = [
    FIELD, { name: 'Before', cell: row => html`<${Value} of=${row.base} />` },
    side('Theirs', 'theirs'), side('Yours', 'mine'),
  ];
  return html`
    <${Dialog} title="Somebody else has changed it" onClose=${onClose}>
      <form onSubmit=${submit}>
        <p>Nothing of yours has been sent. These are their changes:</p>
        <${Diff} before=${base} after=${theirs} none="It has been restarted." />
        ${conflicts.length > 0 && html`
          <p><b>You have changed the same fields. Choose what to keep:</b></p>
          <${Table} label="Conflicts" columns=${columns} rows=${conflicts} />`}
        <div class="row end">
          <button type="button" onClick=${onClose}>Cancel</button>
          <button class="primary">Merge and go on editing</button>
        </div>
      </form>
    <//>`;
}

function Sections({ sections, form }) {
  return sections.map((section, i) => html`
    <details class="section" key=${section.name} open=${i === 0 ? true : undefined}>
      <summary>${section.name} <${ProblemCount} of=${countProblems(section.fields, form)} /></summary>
      <${Fields} fields=${section.fields} form=${form} />
    </details>`);
}

/**
 * @param name under which the draft is kept, as long as the tab is open
 * @param start the `base` document with its `version` on the server, and the `document` to begin with
 * @param sections returns those of the form for a document, each with a `name` and `fields`
 * @param trial asks the server about a document, and returns what to show
 * @param save sends a document; it also gets `base`, `version` and `force`
 * @param current returns the `base` and `version` that the server has now, after it has refused with 412
 * @param children more cards before the button
 * @param forcible whether a refusal with 409 can be overruled
 */
export function DocumentEditor({ name, start, sections, trial, save, current, forcible, label, cancel, children }) {
  const fresh = useMemo(() => ({ ...start, text: pretty(start.document ?? start.base) }), []);
  const [state, setState] = useState(() => {
    const draft = parse(drafts.read(name) ?? '').value;
    return draft ? { ...draft, restored: true } : fresh;
  });
  const [conflict, setConflict] = useState(null);
  const work = useWork();
  const parsed = useMemo(() => parse(state.text), [state.text]);
  const syntax = parsed.problem ?? (isObject(parsed.value) ? '' : 'Expected an object in braces.');
  const document = useMemo(() => (syntax ? parse(state.valid ?? fresh.text).value : parsed.value), [parsed]);
  const tried = useTrial(trial && !syntax && state !== fresh ? state.text : null, signal => trial(document, signal));
  const update = changes => {
    const next = { base: state.base, version: state.version, valid: syntax ? state.valid : state.text, ...changes };
    drafts.write(name, JSON.stringify(next));
    setState(next);
    work.clear();
  };
  const discard = () => {
    drafts.write(name, null);
    setState(fresh);
  };
  const error = work.error ?? tried.error;
  const locked = forcible && work.error?.status === 409;
  const form = { document, problems: error?.details ?? [], change: next => update({ text: pretty(next) }) };
  const submit = event => {
    event.preventDefault();
    work.run(async () => {
      if (syntax) throw new Error('Nothing was sent: the JSON is not valid.');
      try {
        await save(document, { base: state.base, version: state.version, force: locked });
        drafts.write(name, null);
      } catch (refusal) {
        if (refusal.status !== 412) throw refusal;
        setConflict(await current());
      }
    });
  };
  const merged = next => {
    update({ ...conflict, text: pretty(next) });
    setConflict(null);
  };
  return html`
    ${state.restored && html`
      <${Note} kind="go">This is your draft from before. <button type="button" class="link" onClick=${discard}>Discard it</button><//>`}
    <form class="stack" onSubmit=${submit}>
      <div class="columns">
        <${Card}><fieldset disabled=${Boolean(syntax)}><${Sections} sections=${sections(document)} form=${form} /></fieldset><//>
        <div class="source card field">
          <label for="source"><b>JSON</b></label>
          <textarea id="source" spellcheck=${false} value=${state.text} aria-invalid=${Boolean(syntax)}
            aria-describedby="syntax" onInput=${event => update({ text: event.target.value })} />
          <small id="syntax" class=${syntax && 'bad'}>
            ${syntax ? `${syntax} The form is locked until this is fixed.` : 'Fields that the form does not show are kept.'}
          </small>
        </div>
      </div>
      ${current && html`
        <${Card} title="Your changes"><${Diff} before=${state.base} after=${document} none="None yet." /><//>`}
      ${children}
      <div class="card submit">
        <div role="status">${error ? html`<${Problem} error=${error} />` : tried.data}</div>
        <a href=${cancel} onClick=${discard}>Cancel</a>
        <button class=${locked ? 'danger filled' : 'primary'} aria-disabled=${work.busy}>
          ${locked ? 'Replace the running deployment' : label}
        </button>
      </div>
    </form>
    ${conflict && html`
      <${Conflict} base=${state.base} theirs=${conflict.base} mine=${document} onMerged=${merged}
        onClose=${() => setConflict(null)} />`}`;
}
