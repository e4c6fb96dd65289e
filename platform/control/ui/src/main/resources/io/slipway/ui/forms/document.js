// Edits a definition as a form and as text, side by side. The text is the only state, so fields that the form does
// not know stay as they are. YAML is only edited as text. Nothing here is refreshed from the server while somebody types.
import { html } from 'htm/preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { useData } from '../core/data.js';
import { compare, inBase64, isYaml, withReading } from '../core/definitions.js';
import { isObject, merge, parse, pretty, withValue } from '../core/json.js';
import { drafts } from '../core/store.js';
import { Dialog, useWork } from '../parts/actions.js';
import { Card, Note, Problem } from '../parts/basics.js';
import { Comparison, Diff, FIELD, Value } from '../parts/diff.js';
import { Table } from '../parts/table.js';
import { countProblems, Fields, ProblemCount } from './field.js';

const TYPING_MS = 400;

const LOCKED = { message: 'Another deployment is changing it. Wait for that, or replace it.' };

/** A browser would send the form. Only its button does. */
const ignoreEnter = event => event.key === 'Enter' && event.target.matches('input:not([type=file])') && event.preventDefault();

/** Asks the server what it would say, after a pause in typing. `key` is null while there is nothing to ask. */
export function useTrial(key, trial) {
  const load = signal => new Promise(typed => setTimeout(typed, TYPING_MS)).then(() => signal.aborted || trial(signal));
  return useData(key, { load, once: true });
}

/** @param mine null for YAML, which stays as it is */
function Conflict({ base, theirs, mine, onMerged, onClose }) {
  const { merged, conflicts } = useMemo(() => (mine ? merge(base, theirs, mine) : { conflicts: [] }), [theirs]);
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
        ${!mine && html`<p><b>Your YAML replaces the whole definition. Add what you want to keep.</b></p>`}
        ${conflicts.length > 0 && html`
          <p><b>You have changed the same fields. Choose what to keep:</b></p>
          <${Table} label="Conflicts" columns=${columns} rows=${conflicts} />`}
        <div class="row end">
          <button type="button" onClick=${onClose}>Cancel</button>
          <button class="primary">${mine ? 'Merge and go on editing' : 'Go on editing'}</button>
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

function selectLine(line) {
  const area = window.document.getElementById('source');
  const lines = area.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
  area.focus();
  area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  area.scrollTop = (area.scrollHeight * (line - 3)) / lines.length;
}

const Findings = ({ of = [] }) => of.length > 0 && html`
  <ul class="findings" aria-label="Findings">
    ${of.slice(0, 20).map(({ line, severity, message }) => html`
      <li>
        ${line > 0 && html`<button type="button" class="link" onClick=${() => selectLine(line)}>Line ${line}</button>: `}
        <small class=${severity === 'error' ? 'bad' : 'wait'}>${severity}: ${message}</small>
      </li>`)}
  </ul>`;

/** The local files that the text names. */
function Attachments({ names, files, onChange }) {
  const choose = name => async event => {
    const [file] = event.target.files;
    onChange({ ...files, [name]: file && await inBase64(file) });
  };
  return names.map(name => html`
    <label class="field" key=${name}><span>The file ${name}</span><input type="file" onChange=${choose(name)} /></label>`);
}

/** @param planned whether they are from the plan of a release, and so the same as those of a dry run */
const Changes = ({ of, planned }) => of.map(one => html`
  ${planned && html`<pre class="value summary">${one.summary}</pre>`}
  ${(!planned || one.differences.length > 0) && html`<${Comparison} of=${one} none="None yet." />`}`);

/**
 * @param name under which the draft is kept, as long as the tab is open
 * @param start the `base` document with its `version` on the server, the `document` to begin with, and the first `choices`
 * @param sections returns those of the form for a document, each with a `name` and `fields`
 * @param trial asks the server about a reading, and returns the `verdict` to show and the `changes` of its plan; it also
 *   gets a signal and the `choices`
 * @param save sends a reading; it also gets `base`, `version`, `choices` and `force`
 * @param current returns the `base` and `version` that the server has now, after it has refused with 412
 * @param children returns more cards for the `choices` and a function that changes them; they are part of the draft
 * @param forcible whether a refusal with 409 can be overruled
 */
export function DocumentEditor({ name, start, sections, trial, save, current, forcible, label, cancel, children }) {
  const fresh = useMemo(() => ({ ...start, text: pretty(start.document ?? start.base) }), []);
  const [state, setState] = useState(() => {
    const draft = parse(drafts.read(name) ?? '').value;
    return draft ? { choices: start.choices, ...draft, restored: true } : fresh;
  });
  const [conflict, setConflict] = useState(null);
  const [files, setFiles] = useState({});
  const work = useWork();
  const yaml = isYaml(state.text);
  const parsed = useMemo(() => (yaml ? {} : parse(state.text)), [state.text]);
  const syntax = yaml ? '' : parsed.problem ?? (isObject(parsed.value) ? '' : 'Expected an object in braces.');
  const file = { text: state.text, files, running: current ? [state.base] : [] };
  const key = useMemo(() => JSON.stringify([file, state.choices]), [state, files]);
  const tried = useTrial(!syntax && (state !== fresh || start.document) ? key : null, signal => withReading(file, async reading => {
    const { verdict, changes = [{ before: state.base, after: reading.definition }] } = await trial?.(reading, signal, state.choices) ?? {};
    return { reading, verdict, changes: await compare(changes, signal) };
  }, signal));
  const error = work.error ?? tried.error;
  const last = useRef();
  last.current = error?.reading ?? tried.data?.reading ?? last.current;
  const valid = useMemo(() => (syntax || yaml ? parse(state.valid ?? fresh.text).value : parsed.value), [parsed]);
  const document = (yaml && last.current?.definition) || valid;
  const update = changes => {
    const { base, version, text, choices } = state;
    const next = { base, version, text, choices, valid: syntax || yaml ? state.valid : text, ...changes };
    drafts.write(name, JSON.stringify(next));
    setState(next);
    work.clear();
  };
  const discard = () => {
    drafts.write(name, null);
    last.current = undefined;
    setState(fresh);
  };
  const attach = next => {
    setFiles(next);
    work.clear();
  };
  const locked = forcible && work.error?.status === 409 && Boolean(work.error.data?.deployments);
  const form = { document, problems: yaml ? [] : error?.details ?? [], change: next => update({ text: pretty(next) }) };
  const submit = event => {
    event.preventDefault();
    work.run(async () => {
      if (syntax) throw new Error('Nothing was sent: the JSON is not valid.');
      try {
        await withReading(file, reading =>
          save(reading, { base: state.base, version: state.version, choices: state.choices, force: locked }));
        drafts.write(name, null);
      } catch (refusal) {
        if (refusal.status !== 412 || !current) throw refusal;
        setConflict(await current());
      }
    });
  };
  const merged = next => {
    update({ ...conflict, ...(next && { text: pretty(next) }) });
    setConflict(null);
  };
  const hint = yaml ? 'The form shows what the YAML stands for.' : 'Fields that the form does not show are kept. You can also paste YAML.';
  return html`
    ${state.restored && html`
      <${Note} kind="go">This is your draft from before. <button type="button" class="link" onClick=${discard}>Discard it</button><//>`}
    <form class="stack" onSubmit=${submit} onKeyDown=${ignoreEnter}>
      <div class="columns">
        <${Card}><fieldset disabled=${Boolean(syntax) || yaml}><${Sections} sections=${sections(document)} form=${form} /></fieldset><//>
        <div class="source card field">
          <label for="source"><b>JSON or YAML</b></label>
          <textarea id="source" spellcheck=${false} value=${state.text} aria-invalid=${Boolean(syntax)}
            aria-describedby="syntax" onInput=${event => update({ text: event.target.value })} />
          <small id="syntax" class=${syntax && 'bad'}>${syntax ? `${syntax} The form is locked until this is fixed.` : hint}</small>
          <${Findings} of=${(error ?? tried.data)?.reading?.findings} />
          <${Attachments} names=${last.current?.needs ?? []} files=${files} onChange=${attach} />
        </div>
      </div>
      ${tried.data && (current || trial) && html`
        <${Card} title="Your changes"><${Changes} of=${tried.data.changes} planned=${Boolean(trial)} /><//>`}
      ${children?.(state.choices, choices => update({ choices }))}
      <div class="card submit">
        <div role="status">${error ? html`<${Problem} error=${locked ? LOCKED : error} />` : tried.data?.verdict}</div>
        <a href=${cancel} onClick=${discard}>Cancel</a>
        <button class=${locked ? 'danger filled' : 'primary'} aria-disabled=${work.busy}>
          ${locked ? 'Replace the running deployment' : label}
        </button>
      </div>
    </form>
    ${conflict && html`
      <${Conflict} base=${state.base} theirs=${conflict.base} mine=${yaml ? null : document} onMerged=${merged}
        onClose=${() => setConflict(null)} />`}`;
}
