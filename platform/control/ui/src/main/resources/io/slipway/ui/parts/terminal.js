// A shell in a running task. xterm.js draws it; the agent's exec API carries its input and output.
import { html } from 'htm/preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { exchange, get, send, withQuery } from '../core/api.js';
import { Empty, Note, Problem } from './basics.js';

const SHELL = ['sh', '-c', 'export TERM=xterm-256color; command -v bash >/dev/null && exec bash; exec sh'];
const RETRY_MS = 200;

let library;

/** It is only loaded for a terminal. The one piece of markup that it writes is a space in an empty row. */
function loadLibrary() {
  window.trustedTypes?.createPolicy('default', { createHTML: text => (text === '&nbsp;' ? text : null) });
  const style = Object.assign(document.createElement('link'), {
    rel: 'stylesheet', href: new URL('../lib/xterm.css', import.meta.url),
  });
  const styled = new Promise(done => { style.onload = style.onerror = done; });
  document.head.append(style);
  return Promise.all([styled, import(new URL('../lib/xterm.js', import.meta.url))]);
}

function fit(screen, frame) {
  const drawn = frame.querySelector('.xterm-screen');
  const columns = Math.floor((frame.clientWidth - 40) / (drawn.clientWidth / screen.cols));
  const rows = Math.floor((frame.clientHeight - 24) / (drawn.clientHeight / screen.rows));
  if (columns > 1 && rows > 1) screen.resize(columns, rows);
}

/** Sends what is typed in its order, one request at a time. */
function keyboard(path, signal, onError) {
  let waiting = '';
  let sending = false;
  return async text => {
    waiting += text;
    if (sending) return;
    sending = true;
    while (waiting && !signal.aborted) {
      const raw = waiting;
      waiting = '';
      try {
        await exchange('POST', path, { raw, headers: { 'Content-Type': 'application/octet-stream' } });
      } catch (error) {
        if (error.status === 429) waiting = raw + waiting;
        else onError(error);
        await new Promise(done => setTimeout(done, RETRY_MS));
      }
    }
    sending = false;
  };
}

/** Runs a shell until it ends or `signal` is aborted. Returns how it has ended. */
async function runShell({ agent, task }, screen, signal, onError) {
  const base = `/agent/${encodeURIComponent(agent)}/exec`;
  const size = () => ({ rows: screen.rows, columns: screen.cols });
  const { id } = await send('POST', withQuery(base, { task }), { command: SHELL, terminal: size() });
  const path = (more = {}) => withQuery(`${base}/${id}`, { task, ...more });
  screen.onData(keyboard(path(), signal, onError));
  screen.onResize(() => send('PUT', path(), size()).catch(onError));
  try {
    for (let from = 0; ;) {
      const answer = await get(path({ from }), signal);
      for (const piece of answer.output) {
        await new Promise(drawn => screen.write(Uint8Array.from(atob(piece.data), char => char.charCodeAt(0)), drawn));
      }
      if (answer.problem || answer.exitCode !== undefined) {
        return answer.problem ?? `The shell has ended with exit code ${answer.exitCode}.`;
      }
      from = answer.next;
    }
  } finally {
    screen.setOption('disableStdin', true);
    send('DELETE', path()).catch(() => {}); // otherwise the agent ends it after a minute
  }
}

function Session({ task, onEnd, onLeave }) {
  const frame = useRef();
  const [state, setState] = useState({});
  useEffect(() => {
    const closed = new AbortController();
    const onError = error => setState({ error });
    const start = async () => {
      await (library ??= loadLibrary());
      if (closed.signal.aborted) return '';
      const screen = new window.Terminal({
        screenReaderMode: true, fontSize: 13, fontFamily: getComputedStyle(document.body).getPropertyValue('--mono'),
        theme: { background: '#0e141c', foreground: '#e7edf5' }, minimumContrastRatio: 4.5,
      });
      screen.attachCustomKeyEventHandler(event => !(event.key === 'Escape' && event.shiftKey) || onLeave());
      screen.open(frame.current);
      frame.current.querySelector('.xterm-accessibility-tree').role = 'list'; // its rows are list items
      fit(screen, frame.current);
      screen.focus();
      addEventListener('resize', () => fit(screen, frame.current), { signal: closed.signal });
      closed.signal.addEventListener('abort', () => screen.dispose());
      return runShell(task, screen, closed.signal, onError);
    };
    start().then(ending => setState({ ending }), onError).then(() => closed.signal.aborted || onEnd());
    return () => closed.abort();
  }, []);
  return html`
    <${Problem} error=${state.error} />
    <div role="status">${state.ending && html`<${Note}>${state.ending}<//>`}</div>
    <div class="screen terminal-frame" ref=${frame} />`;
}

/** A shell that has started stays in its task, whatever other tasks do. */
export function Terminal({ task, tools }) {
  const [session, setSession] = useState(null);
  const button = useRef();
  const open = session && !session.ended;
  const toggle = () => setSession(open ? null : { task, key: performance.now() });
  const leave = () => {
    button.current.focus();
    return false;
  };
  if (!task && !session) return html`<${Empty}>No task runs.<//>`;
  return html`
    <div class="toolbar">
      ${open ? html`<b>${session.task.text}</b>` : tools}
      <button type="button" class=${!open && 'primary'} ref=${button} disabled=${!open && !task} onClick=${toggle}>
        ${open ? 'End the shell' : 'Start a shell'}
      </button>
      <small>It has the user, variables and secrets of the task. Shift+Esc leaves it with the keyboard.</small>
    </div>
    ${session && html`
      <${Session} key=${session.key} task=${session.task} onLeave=${leave}
        onEnd=${() => setSession(last => last && { ...last, ended: true })} />`}`;
}
