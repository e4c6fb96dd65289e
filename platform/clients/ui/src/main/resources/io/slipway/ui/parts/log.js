// The output of one or more tasks, merged in the order in which it is read.
import { html } from 'htm/preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { now } from '../core/api.js';
import { timeOfDay } from '../core/format.js';
import { colours } from '../core/colours.js';
import { Tail } from '../core/tail.js';
import { Problem } from './basics.js';
import { filePath } from './files.js';

const PERIOD_MS = 750;
/** Older lines leave the page. */
const LINES_MAX = 2000;
const STREAMS = ['stdout', 'stderr'];
/** Lines that are read after a longer pause get no time. */
const GAP_MAX_MS = 5000;

const streamsOf = source => (source.task === undefined ? ['log'] : STREAMS);

/** Tasks can come and go; their lines stay. Returns `lines` and the last `error`. */
function useLines(tasks, following) {
  const [state, setState] = useState({});
  const latest = useRef();
  latest.current = { tasks, following };
  useEffect(() => {
    const ended = new AbortController();
    let files = [];
    let lines = [];
    let numbers = 0;
    let timer;
    const open = (task, stream) => files.find(file => file.task.task === task.task && file.stream === stream)
      ?? { task, stream, tail: new Tail(more => filePath(task, 'read', stream, more)) };
    const line = (file, text, time) => ({ key: numbers++, name: file.task.name, stream: file.stream, parts: colours(text), time });
    const readAll = async () => {
      // Old lines have no times. Last comes what matters most: the errors of a task that has ended, else its output.
      const wanted = latest.current.tasks.flatMap(task =>
        (task.ended ? streamsOf(task) : streamsOf(task).toReversed()).map(stream => open(task, stream)));
      const leaving = files.filter(file => !wanted.includes(file));
      const all = [...leaving, ...wanted].filter(file => !file.complete);
      const before = all.map(file => file.tail.unfinished).join();
      const results = await Promise.allSettled(all.map(file => file.tail.next(ended.signal)));
      const fresh = all.flatMap((file, i) => {
        file.complete = results[i].status === 'fulfilled' && file.task.ended;
        const last = leaving.includes(file) && file.tail.unfinished ? [file.tail.unfinished] : [];
        const time = now() - file.read < GAP_MAX_MS ? now() : undefined;
        if (results[i].status === 'fulfilled') file.read = now();
        return [...results[i].value ?? [], ...last].slice(-LINES_MAX).map(text => line(file, text, time));
      });
      files = wanted;
      lines = fresh.length ? [...lines, ...fresh].slice(-LINES_MAX) : lines;
      // The files of a task that has just been launched do not exist yet.
      const error = results.find(result => result.reason && result.reason.status !== 404)?.reason;
      const changed = fresh.length > 0 || before !== all.map(file => file.tail.unfinished).join();
      const unfinished = files.filter(file => file.tail.unfinished).map(file => line(file, file.tail.unfinished));
      setState(last => (changed || !last.lines || error?.message !== last.error?.message
        ? { lines: [...lines, ...unfinished], error } : last));
    };
    const round = async () => {
      if (latest.current.following && !document.hidden) await readAll();
      if (!ended.signal.aborted) timer = setTimeout(round, PERIOD_MS);
    };
    round();
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, []);
  return state;
}

function marked(text, pattern) {
  return pattern ? text.split(pattern).map((part, i) => (i % 2 ? html`<mark>${part}</mark>` : part)) : text;
}

/** @param tasks each has the ids that `Files` needs, a `name` for its lines, and may have `ended`; only `agent` for its own log */
export function Log({ tasks, tools }) {
  const [following, setFollowing] = useState(true);
  const [wrap, setWrap] = useState(true);
  const [times, setTimes] = useState(false);
  const [stream, setStream] = useState('');
  const [search, setSearch] = useState('');
  const { lines, error } = useLines(tasks, following);
  const box = useRef();
  const atEnd = useRef(true);
  const named = tasks.length > 1;
  const streams = tasks.length === 1 ? streamsOf(tasks[0]) : STREAMS;
  const time = line => times && html`<i class="time">${line.time ? timeOfDay(line.time) : 'earlier'}</i>`;
  const shown = useMemo(() => {
    const pattern = search && new RegExp(`(${search.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i');
    return (lines ?? [])
      .filter(line => !stream || line.stream === stream)
      .filter(line => !pattern || pattern.test(line.parts.map(part => part.text).join('')))
      .map(line => html`<span key=${line.key}>${time(line)}${named && html`<i>${line.name}</i>`}${line.parts.map(part =>
        html`<span class=${part.style}>${marked(part.text, pattern)}</span>`)}</span>`);
  }, [lines, search, stream, named, times]);
  useLayoutEffect(() => {
    if (atEnd.current) box.current.scrollTop = box.current.scrollHeight;
  }, [shown, wrap]);
  const scrolled = ({ target }) => { atEnd.current = target.scrollHeight - target.scrollTop - target.clientHeight < 30; };
  const nothing = !lines ? 'Loading…' : lines.length ? 'No line matches.' : 'There is no output.';
  return html`
    <div class="toolbar">
      ${tools}
      ${streams.length > 1 && html`
        <select aria-label="Stream" value=${stream} onChange=${event => setStream(event.target.value)}>
          <option value="">stdout and stderr</option>${STREAMS.map(name => html`<option>${name}</option>`)}
        </select>`}
      <input type="search" aria-label="Search the log" placeholder="Search the log" value=${search}
        onInput=${event => setSearch(event.target.value)} />
      <button type="button" onClick=${() => setFollowing(!following)}>${following ? 'Pause' : 'Follow'}</button>
      <label class="check"><input type="checkbox" checked=${wrap} onChange=${() => setWrap(!wrap)} />Wrap</label>
      <label class="check" title="When a line arrived, while you follow the log">
        <input type="checkbox" checked=${times} onChange=${() => setTimes(!times)} />Times
      </label>
      ${tasks.length === 1 && streams.map(name =>
        html`<a href=${filePath(tasks[0], 'download', name)} download=${name}>Download ${name}</a>`)}
    </div>
    <${Problem} error=${error} />
    <pre class="screen log ${wrap && 'wrap'}" ref=${box} tabindex="0" role="group" aria-label="Log"
      onScroll=${scrolled}>${shown.length ? shown : html`<i>${nothing}</i>`}</pre>`;
}
