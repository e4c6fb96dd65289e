// Data that stays up to date while a component shows it.
import { useEffect, useRef, useState } from 'preact/hooks';
import { get } from './api.js';
import { onChanges } from './changes.js';
import { store } from './store.js';

/** The shortest time between two requests for the same data. */
const SPACING_MS = 400;
/** A tab leaves the master this many times as long as its request has taken. */
const RESTRAINT = 5;
/** For what the stream does not report, such as states that end with time. */
const REFRESH_MS = 60000;
const RETRY_MAX_MS = 30000;

/** While it is true, pages keep what they show, so that rows do not move. */
export const paused = store(false);

const within = (id, wanted) => wanted === '*' || id === '*' || id === wanted || id.startsWith(`${wanted}/`);

/** @param watch a wanted id by kind; a group stands for everything in it, `*` for all */
export const concerns = (changed, watch) => '*' in changed
  || Object.entries(watch).some(([kind, wanted]) => changed[kind]?.some(id => within(id, wanted)));

/**
 * Loads data, and again when the stream reports a watched id. Returns `data`, `error`, and `loading` while `data`
 * still belongs to another key. After an error the last data stays.
 *
 * @param key the path to get, or any text that identifies what `load` loads; null for nothing
 * @param options `watch`; `every`: milliseconds between refreshes, or a function of the data that returns them;
 *   `once`: never refresh; `load`; `keep`: go on showing the data of the last key
 */
export function useData(key, { watch = {}, every = REFRESH_MS, once = false, load, keep = false } = {}) {
  const [state, setState] = useState({});
  const latest = useRef();
  latest.current = { watch, load, every };
  useEffect(() => {
    if (key === null) return undefined;
    const ended = new AbortController();
    let timer;
    let due = Infinity;
    let running = false;
    let again = false;
    let started = -Infinity;
    let took = 0;
    let failures = 0;
    let loaded = false;
    let last;
    const period = () => (typeof latest.current.every === 'function' ? latest.current.every(last) : latest.current.every);
    const plan = delay => {
      if (performance.now() + delay >= due || (once && loaded)) return;
      clearTimeout(timer);
      due = performance.now() + delay;
      timer = setTimeout(run, delay);
    };
    const soon = () => {
      if (running) again = true;
      else plan(Math.max(0, started + Math.max(SPACING_MS, Math.min(RETRY_MAX_MS, RESTRAINT * took)) - performance.now()));
    };
    const run = async () => {
      due = Infinity;
      if (loaded && (document.hidden || paused.get())) return;
      [running, again, started] = [true, false, performance.now()];
      try {
        const data = await (latest.current.load ?? (signal => get(key, signal)))(ended.signal);
        if (ended.signal.aborted) return;
        [failures, loaded, took] = [0, true, performance.now() - started];
        last = data;
        setState({ key, data });
      } catch (error) {
        if (ended.signal.aborted) return;
        const passing = error.status === 0 || error.status === 429 || error.status >= 500;
        failures = passing ? failures + 1 : 0;
        setState({ key, error, data: passing ? last : undefined });
      }
      running = false;
      if (again && !failures) soon();
      else plan((failures ? Math.min(RETRY_MAX_MS, 500 * 2 ** failures) : period()) * (0.8 + 0.4 * Math.random()));
    };
    const unsubscribe = onChanges(changed => concerns(changed, latest.current.watch) && soon());
    document.addEventListener('visibilitychange', soon, { signal: ended.signal });
    run();
    return () => {
      ended.abort();
      clearTimeout(timer);
      unsubscribe();
    };
  }, [key]);
  if (state.key === key) return state;
  return { data: keep && key !== null ? state.data : undefined, loading: true };
}
