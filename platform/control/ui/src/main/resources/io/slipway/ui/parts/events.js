// Events of the cluster. Those that repeat are one line.
import { html } from 'htm/preact';
import { OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { duration, millis, words } from '../core/format.js';
import { here, links } from '../core/router.js';
import { Empty, Folded, Loaded, ServiceLinks, Time } from './basics.js';
import { List, useList } from './table.js';

const SERIOUS = /failed|unreachable|agent-disconnected|lost|gone|refused|damaged|pressure$|late/;
/** These are shown as links, or say nothing to a person. */
const NOT_AS_TEXT = new Set(('id number time kind status reason app apps appCount service job agent host task framework'
  + ' deployment release run master who').split(' '));
/** Agents of `slipway up` log what the master logs too. */
const OF_AGENTS = new Set(['task-taken', 'task-ended', 'session-opened', 'agent-started']);

/** @param events newest first */
function grouped(events) {
  const groups = new Map();
  for (const event of events) {
    if (event.release) { // its latest state is enough, and who started it
      const key = `${event.kind}\n${event.release}`;
      const latest = groups.get(key) ?? { ...event, times: 1, first: event.time };
      groups.set(key, { ...latest, who: latest.who ?? event.who });
      continue;
    }
    const key = event.task && event.app ? [event.kind, event.app, event.reason].join('\n') : event.id;
    const newest = groups.get(key) ?? { ...event, times: 0 };
    groups.set(key, { ...newest, times: newest.times + 1, first: event.time });
  }
  return [...groups.values()];
}

function Subject({ event }) {
  const ofProblem = event.problem?.split(':')[1];
  const services = (event.app ?? event.apps ?? event.service ?? ofProblem ?? '').split(/[, ]+/).filter(id => id.startsWith('/'));
  if (services.length) return html`<${ServiceLinks} ids=${services.slice(0, 3)} total=${event.appCount ?? services.length} />`;
  if (event.job) return html`<a href=${links.job(event.job)}>${event.job}</a>`;
  if (event.agent) return html`<a href=${links.node(event.agent)}>${event.host || event.agent}</a>`;
  return event.host ?? event.task ?? ofProblem ?? '';
}

function Line({ event }) {
  const explained = event.reason && event.kind.includes('autoscal');
  const rest = explained ? [] : Object.entries(event).filter(([name, value]) => value !== '' && !NOT_AS_TEXT.has(name));
  const facts = event.problem ? [] : rest.filter(([name]) => name !== 'times' && name !== 'first').map(pair => pair.join(' '));
  const span = duration(Math.round((millis(event.time) - millis(event.first)) / 1000));
  const text = [event.times > 1 && `${event.times} times in ${span}`, event.reason, ...facts].filter(Boolean).join(' · ');
  return html`
    <li>
      <div>
        <b class=${SERIOUS.test(event.kind) && 'bad'}>${words(event.kind)}</b> <${Subject} event=${event} />
        ${event.who && ` by ${event.who}`}
        ${text && html`<small><${Folded} text=${text} /></small>`}
      </div>
      <${Time} at=${event.time} />
    </li>`;
}

const Lines = ({ events }) => html`
  <ul class="events">${events.map(event => html`<${Line} key=${event.id} event=${event} />`)}</ul>`;

/** The last events, of everything or `about` one id, and only the `kinds` if there are some. */
export function LastEvents({ about, kinds, limit = 20 }) {
  const path = withQuery(`${OVERVIEW}/events`, { about, status: kinds, limit: 100 });
  return html`
    <${Loaded} state=${useData(path, { watch: { events: '*' } })}>${({ items }) => {
      const events = grouped(items.filter(event => !OF_AGENTS.has(event.kind))).slice(0, limit);
      return events.length ? html`<${Lines} events=${events} />` : html`<${Empty}>None recently.<//>`;
    }}<//>`;
}

/** All events with search, filter and pages. Reading the older ones from the files is too slow to follow changes. */
export function EventList({ about, older }) {
  const list = useList('events', { parameters: { about, older }, watch: { events: '*' }, once: Boolean(older) });
  const scope = html`
    <a href=${here({ older: older ? '' : 'true', after: '' })}>${older ? 'Follow new events' : 'Include older events'}</a>`;
  const shown = events => (list.request.status ? events : events.filter(event => !OF_AGENTS.has(event.kind)));
  return html`
    <${List} list=${list} label="Events" statusLabel="Kind" tools=${scope} none="None recently."
      body=${events => html`<${Lines} events=${grouped(shown(events))} />`} />`;
}
