// The search in the whole cluster, and the help for the keyboard.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { get, OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { SHORTCUTS } from '../core/keys.js';
import { go, links } from '../core/router.js';
import { settings } from '../core/store.js';
import { Dialog } from './actions.js';
import { Empty, Problem, Status } from './basics.js';

const TYPING_MS = 120;

const hitsOf = found => [
  ...found.services.items.map(one => ({ kind: 'Service', name: one.id, to: links.service(one.id), is: one.status })),
  ...found.nodes.items.map(one => ({ kind: 'Node', name: one.host, to: links.node(one.id), is: one.status })),
  ...found.jobs.items.map(one => ({ kind: 'Job', name: one.id, to: links.job(one.id), is: one.status })),
];

export function Search({ onClose }) {
  const [text, setText] = useState('');
  const path = text.trim() ? withQuery(`${OVERVIEW}/search`, { q: text }) : null;
  const load = signal => new Promise(typed => setTimeout(typed, TYPING_MS)).then(() => get(path, signal));
  const state = useData(path, { load, once: true, keep: true });
  const hits = state.data ? hitsOf(state.data) : [];
  const open = async event => {
    event.preventDefault();
    const [first] = state.loading && path ? await get(path).then(hitsOf, () => []) : hits;
    if (first) {
      onClose();
      go(first.to);
    }
  };
  const move = event => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const stops = [...event.currentTarget.querySelectorAll('input, a')];
    stops[stops.indexOf(document.activeElement) + step]?.focus();
  };
  return html`
    <${Dialog} title="Search" onClose=${onClose}>
      <form onSubmit=${open} onKeyDown=${move}>
        <input class="wide" aria-label="Services, nodes and jobs" placeholder="Services, nodes and jobs"
          value=${text} onInput=${event => setText(event.target.value)} />
        <${Problem} error=${state.error} />
        <ul class="hits">
          ${hits.map(hit => html`
            <li><a href=${hit.to} onClick=${onClose}>
              <span class="soft">${hit.kind}</span><b>${hit.name}</b><${Status} is=${hit.is} />
            </a></li>`)}
        </ul>
        ${state.data && !hits.length && html`<${Empty}>Nothing matches.<//>`}
        <div class="row end"><button type="button" onClick=${onClose}>Close</button></div>
      </form>
    <//>`;
}

export const KeyHelp = ({ onClose }) => html`
  <${Dialog} title="Keyboard" onClose=${onClose}>
    <dl class="facts">
      ${SHORTCUTS.map(([keys, what]) => html`<dt>${keys.split(' ').map(key => html`<kbd>${key}</kbd> `)}</dt><dd>${what}</dd>`)}
    </dl>
    <label class="check">
      <input type="checkbox" defaultChecked=${settings.read('keys') !== 'off'}
        onChange=${event => settings.write('keys', event.target.checked ? null : 'off')} />
      <span>Use single keys as shortcuts</span>
    </label>
    <div class="row end"><button type="button" onClick=${onClose}>Close</button></div>
  <//>`;
