// The stream of changed ids. Browsers open only six connections to a host, for all tabs together, so one tab holds the
// stream and hands its events on. Locks need HTTPS or localhost; without them each tab has a stream while it is visible.
import { OVERVIEW } from './api.js';
import { may } from './session.js';
import { store } from './store.js';

/** The master sends an event at least every 20 s. */
const SILENCE_MS = 45000;
const RETRY_MAX_MS = 10000;

/** `live`, `lost`, `no-leader`, or `refused` for a user without a role. */
export const connection = store('live');

const listeners = new Set();
const tabs = navigator.locks ? new BroadcastChannel('slipway-changes') : null;

/** Calls `listener` with the changed ids by kind; `*` stands for any. Returns a function that ends that. */
export function onChanges(listener) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function receive({ state, changed }) {
  connection.set(state);
  if (changed) [...listeners].forEach(listener => listener(changed));
}

function publish(message) {
  receive(message);
  tabs?.postMessage(message);
}

/** After a change by the user: not everything that can be changed is in the stream. */
export const refreshAll = () => publish({ state: connection.get(), changed: { '*': ['*'] } });

/** Keeps a stream open until `signal` is aborted. */
function listen(signal) {
  let source;
  let timer;
  let pause = 500;
  const lost = () => {
    source.close();
    clearTimeout(timer);
    // The reason may be that the login has ended, or that the roles have changed.
    publish({ state: may.view() ? 'lost' : 'refused', changed: { session: ['*'] } });
    timer = setTimeout(open, pause * (0.8 + 0.4 * Math.random()));
    pause = Math.min(RETRY_MAX_MS, pause * 1.5);
  };
  const watch = () => {
    clearTimeout(timer);
    timer = setTimeout(lost, SILENCE_MS);
  };
  const open = () => {
    source = new EventSource(`${OVERVIEW}/stream`);
    watch();
    source.onerror = lost;
    source.addEventListener('changed', event => {
      pause = 500;
      watch();
      publish({ state: 'live', changed: JSON.parse(event.data) });
    });
    source.addEventListener('no-leader', () => {
      watch();
      publish({ state: 'no-leader' });
    });
  };
  open();
  return new Promise(ended => signal.addEventListener('abort', () => {
    source.close();
    clearTimeout(timer);
    ended();
  }));
}

/** Only visible tabs take part: browsers freeze hidden ones, which would stop the stream for all. */
export function startChanges() {
  let visible;
  const follow = () => {
    visible?.abort();
    if (document.hidden) return;
    visible = new AbortController();
    const { signal } = visible;
    if (tabs) navigator.locks.request('slipway-changes', { signal }, () => signal.aborted || listen(signal)).catch(() => {});
    else listen(signal);
  };
  tabs?.addEventListener('message', event => receive(event.data));
  document.addEventListener('visibilitychange', follow);
  follow();
}
