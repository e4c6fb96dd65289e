// The output of tasks, merged by time, or the log of an agent. The agents search it.
import { html } from 'htm/preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { now } from '../core/api.js';
import { count, moment, timeOfDay } from '../core/format.js';
import { colours } from '../core/colours.js';
import { keyOf, LINES_MAX, useLines } from '../core/output.js';
import { Note, Problem } from './basics.js';
import { filePath } from './files.js';

const LINES_AT_FIRST = 1000;
const STREAMS = ['stdout', 'stderr'];
const PERIODS = { '': 'Any time', '15m': 'Last 15 minutes', '1h': 'Last hour', '24h': 'Last 24 hours', '7d': 'Last 7 days' };
const days = new Intl.DateTimeFormat(undefined, { month: 'short', day: 'numeric' });

function marked(text, pattern) {
  return pattern ? text.split(pattern).map((part, i) => (i % 2 ? html`<mark>${part}</mark>` : part)) : text;
}

function stamp({ time, approximate }) {
  const at = new Date(time);
  const day = at.toDateString() === new Date(now()).toDateString() ? '' : `${days.format(at)} `;
  const title = approximate ? `${time} or earlier: its agent was not watching` : time;
  return html`<i class="time" title=${title}>${day}${timeOfDay(at)}${approximate && '~'}</i>`;
}

/** What tells a task from the others of its app, pod or job. */
function shortName(task) {
  const [, instance, rest] = task.match(/.+\.(?:instance|marathon)-([^.]{1,8})[^.]*(?:\._app)?(.*)/) ?? [];
  return instance ? instance + rest : task.split('_').at(-1);
}

/** The same in a group, after the name that its app, pod or job has there. */
function nameInGroup(task, group) {
  const owner = task.match(/(.+)(?:\.instance-|\.marathon-|@)/)?.[1].replaceAll('_', '/') ?? task.split('_')[0].replaceAll('.', '/');
  return `${owner.slice(group.length)} ${shortName(task)}`;
}

function row(line, { pattern, times, names }) {
  const name = names && html`<i title="${line.task} on ${line.node}">${names[line.task] ?? shortName(line.task)}</i>`;
  const stream = line.stream === 'stderr' && html`<i class="stream">stderr</i>`;
  const text = colours(line.text).map(part => html`<span class=${part.style}>${marked(part.text, pattern)}</span>`);
  return html`<span key=${keyOf(line)} class=${stream ? 'stderr' : ''}>${times && stamp(line)}${name}${stream}${text}</span>`;
}

const Check = ({ label, on, set }) => html`
  <label class="check"><input type="checkbox" checked=${on} onChange=${() => set(!on)} />${label}</label>`;

const Filters = ({ filter, change }) => html`
  <select aria-label="Stream" value=${filter.stream} onChange=${event => change({ stream: event.target.value })}>
    <option value="">stdout and stderr</option>${STREAMS.map(name => html`<option>${name}</option>`)}
  </select>
  <select aria-label="Period" value=${filter.since} onChange=${event => change({ since: event.target.value, until: '' })}>
    ${Object.entries(PERIODS).map(([value, text]) => html`<option value=${value}>${text}</option>`)}
  </select>`;

const Unsearched = ({ gaps = [] }) => gaps.length > 0 && html`
  <${Note} kind=${gaps.every(gap => gap.cause === 'deleted') ? 'idle' : 'wait'}>
    Not searched:
    <ul>${gaps.map(gap => html`<li>${gap.node && `${gap.node}: `}${gap.message}</li>`)}</ul>
  <//>`;

/** Says how much is shown, and leads to older lines: first to more of them, then to the page before. */
function Extent({ found: { lines, more, tasks }, filter, change, timed }) {
  const until = lines.length ? new Date(Date.parse(lines[0].time) + 1).toISOString() : filter.until;
  const before = timed && until !== filter.until && { until };
  const older = filter.limit < LINES_MAX ? { limit: Math.min(LINES_MAX, filter.limit * 4) } : before;
  const words = [more && 'The newest', count(lines.length, 'line'), timed && `of ${count(tasks, 'task')}`,
    filter.until && `before ${moment(filter.until)}`];
  return html`
    <span>${words.filter(Boolean).join(' ')}</span>
    ${more && older && html`<button type="button" class="small" onClick=${() => change(older)}>Show older lines</button>`}
    ${filter.until && html`<button type="button" class="small" onClick=${() => change({ until: '' })}>Back to the newest</button>`}`;
}

function Screen({ found: { lines, error }, filter, wrap, times, names }) {
  const box = useRef();
  const atEnd = useRef(true);
  const shown = useMemo(() => {
    const pattern = filter.grep && new RegExp(`(${filter.grep.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i');
    return (lines ?? []).map(line => row(line, { pattern, times, names }));
  }, [lines, times, JSON.stringify(names)]);
  useLayoutEffect(() => {
    if (atEnd.current) box.current.scrollTop = box.current.scrollHeight;
  }, [shown, wrap]);
  const scrolled = ({ target }) => { atEnd.current = target.scrollHeight - target.scrollTop - target.clientHeight < 30; };
  const none = filter.grep || filter.since || filter.stream ? 'No line matches.' : 'There is no output.';
  return html`
    <pre class="screen log ${wrap && 'wrap'}" ref=${box} tabindex="0" role="group" aria-label="Log"
      onScroll=${scrolled}>${shown.length ? shown : html`<i>${lines ? none : !error && 'Loading…'}</i>`}</pre>`;
}

/**
 * @param of has `app`, `job` or `group`; or the ids of a task that `Files` needs; or only `agent`, for its own log
 * @param names for the lines of some tasks, by their ids
 */
export function Log({ of, names = {}, tools }) {
  const [following, setFollowing] = useState(true);
  const [wrap, setWrap] = useState(true);
  const [times, setTimes] = useState(true);
  const [filter, setFilter] = useState({ grep: '', fixed: true, stream: '', since: '', until: '', limit: LINES_AT_FIRST });
  const change = fields => setFilter(last => ({ ...last, ...fields }));
  const { app, job, group, agent, task } = of;
  const found = useLines({ app, job, group, agent, task, ...filter, ignoreCase: true }, following);
  const inGroup = group && Object.fromEntries((found.lines ?? []).map(line => [line.task, nameInGroup(line.task, group)]));
  // The lines of an agent have their times in them.
  const timed = !agent || task !== undefined;
  return html`
    <div class="toolbar">
      ${tools}
      ${timed && html`<${Filters} filter=${filter} change=${change} />`}
      <input type="search" aria-label="Search the log" placeholder="Search the log" value=${filter.grep}
        onInput=${event => change({ grep: event.target.value })} />
      <${Check} label="Regular expression" on=${!filter.fixed} set=${on => change({ fixed: !on })} />
    </div>
    <${Problem} error=${found.error} />
    <${Unsearched} gaps=${found.unsearched} />
    <${Screen} found=${found} filter=${filter} wrap=${wrap} times=${timed && times} names=${!agent && (inGroup ?? names)} />
    <div class="toolbar">
      <button type="button" onClick=${() => setFollowing(!following)}>${following ? 'Pause' : 'Follow'}</button>
      <${Check} label="Wrap" on=${wrap} set=${setWrap} />
      ${timed && html`<${Check} label="Times" on=${times} set=${setTimes} />`}
      ${agent && (timed ? STREAMS : ['log']).map(name =>
        html`<a href=${filePath(of, 'download', name)} download=${name}>Download ${name}</a>`)}
      ${found.lines && html`<${Extent} found=${found} filter=${filter} change=${change} timed=${timed} />`}
    </div>`;
}
