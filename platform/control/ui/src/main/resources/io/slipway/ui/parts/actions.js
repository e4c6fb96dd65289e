// Buttons that change something. A failure stays at its button or in its dialog.
import { html } from 'htm/preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ifStill, warned } from '../core/api.js';
import { refreshAll } from '../core/changes.js';
import { announce, Problem } from './basics.js';

/** Returns `busy`, `error`, and `run`, which does a piece of work and says whether it has succeeded. */
export function useWork() {
  const [state, setState] = useState({});
  const busy = useRef(false);
  const run = async (work, done) => {
    if (busy.current) return false;
    busy.current = true;
    setState({ busy: true });
    warned.set([]);
    try {
      await work();
      setState({});
      if (done) announce(done);
      return true;
    } catch (error) {
      setState({ error });
      return false;
    } finally {
      busy.current = false;
      refreshAll();
    }
  };
  return { ...state, run, running: () => busy.current, clear: () => setState({}) };
}

/** Whether it is the second click of a double click, which may land on what the first has brought up. */
const isRepeated = event => event.detail > 1;

/** A modal dialog. The browser keeps the focus in it, closes it with Esc, and returns the focus afterwards. */
export function Dialog({ title, onClose, children }) {
  const dialog = useRef();
  useLayoutEffect(() => {
    const element = dialog.current;
    element.showModal();
    return () => element.close();
  }, []);
  return html`<dialog ref=${dialog} aria-label=${title} onClose=${onClose}><h2>${title}</h2>${children}</dialog>`;
}

/** A field of a dialog; `values` of its action has its text under its `name`. */
export function Input({ label, help, options, lines, value, ...rest }) {
  const checkbox = rest.type === 'checkbox';
  let control = html`<input autocomplete="off" defaultValue=${value} ...${rest} />`;
  if (lines) control = html`<textarea rows=${lines} spellcheck=${false} ...${rest} />`;
  if (options) control = html`<select ...${rest}>${options.map(option => html`<option>${option}</option>`)}</select>`;
  return html`
    <label class=${checkbox ? 'check' : 'field'}>
      ${checkbox && control}<span>${label}</span>${!checkbox && control}${help && html`<small>${help}</small>`}
    </label>`;
}

/**
 * A button with words. With children it asks first, in a dialog that has them as its content.
 *
 * @param run does the work; it gets the `values` of the dialog's fields, and `force` after a refusal by a deployment.
 *   Its second argument is the same for each try after one click: a random `key`, and the `version` at that time as
 *   the headers `unchanged`
 * @param advice what to add to an error, by its code
 * @param done the message after it
 * @param typed what has to be typed to confirm it
 */
export function Action({ label, title = label, confirm = label, kind = '', run, done, typed, forcible, version, advice, children }) {
  const attempt = useRef();
  const [open, setOpen] = useState(false);
  const work = useWork();
  const close = () => {
    setOpen(false);
    work.clear();
  };
  const locked = forcible && work.error?.status === 409;
  const submit = async event => {
    event.preventDefault();
    event.stopPropagation();
    const values = { ...Object.fromEntries(new FormData(event.currentTarget)), force: Boolean(locked) };
    const blind = values.unlisted && (values.wipe || !event.currentTarget.elements.wipe);
    const checked = () => {
      if (typed && values.typed !== typed) throw new Error(`Nothing was changed: type ${typed} to confirm.`);
      if (blind) throw new Error('Nothing was changed, because the data cannot be listed. Open this dialog again.');
      return run(values, attempt.current);
    };
    if (await work.run(checked, done)) setOpen(false);
  };
  const click = async event => {
    if (isRepeated(event) || work.running()) return;
    attempt.current = { key: crypto.getRandomValues(new Uint32Array(4)).join('-'), unchanged: ifStill(version) };
    if (children || !await work.run(() => run({}, attempt.current), done)) setOpen(true);
  };
  return html`
    <button type="button" class=${kind} aria-disabled=${work.busy} onClick=${click}>${label}</button>
    ${open && html`
      <${Dialog} title=${title} onClose=${close}>
        <form onSubmit=${submit}>
          ${children}
          ${typed && html`<${Input} name="typed" label="Type ${typed} to confirm" required />`}
          <${Problem} error=${work.error} />
          ${advice?.[work.error?.code] && html`<p>${advice[work.error.code]}</p>`}
          <div class="row end">
            <button type="button" onClick=${close}>Cancel</button>
            <button class=${kind.includes('danger') || locked ? 'danger filled' : 'primary'} aria-disabled=${work.busy}
              onClick=${event => isRepeated(event) && event.preventDefault()}>
              ${locked ? 'Replace the running deployment' : confirm}
            </button>
          </div>
        </form>
      <//>`}`;
}
