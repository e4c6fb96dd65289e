// The last 24 hours of a service, a node, a release or the cluster. The address has the time that is shown.
import { html } from 'htm/preact';
import { escaped, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { duration, millis, moment, timeOfDay } from '../core/format.js';
import { chartsOf, comparisonOf } from '../core/lines.js';
import { go, here, route } from '../core/router.js';
import { Card, Empty, Tabs } from './basics.js';
import { Chart, markColour } from './chart.js';

const RANGES = { '15m': '15 min', '1h': '1 h', '6h': '6 h', '24h': '24 h' };
const MARKS_MAX = 20;

const iso = seconds => new Date(Math.round(seconds) * 1000).toISOString();
const between = (from, to) => here({ since: iso(from), until: iso(Math.max(to, from + 60)) });

const Sign = ({ of }) => html`<i class="sign" style=${{ color: `var(--${markColour(of)})` }} />`;

const Marks = ({ all }) => all.length > 0 && html`
  <ul class="events marks" aria-label="Deployments and failures">
    ${all.slice(-MARKS_MAX).reverse().map(mark => html`
      <li>
        <a href=${between(millis(mark.time) / 1000 - 900, millis(mark.time) / 1000 + 300)} title=${moment(mark.time)}>
          ${timeOfDay(millis(mark.time))}
        </a>
        <div><${Sign} of=${mark} /> ${mark.service} ${mark.text}</div>
      </li>`)}
    ${all.length > MARKS_MAX && html`<li>Zoom in for earlier ones.</li>`}
  </ul>`;

function Charts({ history, listed }) {
  const charts = (history.old ? comparisonOf : chartsOf)(history);
  if (charts.length === 0) return html`<${Empty}>Nothing was recorded in this time. The leader measures every 10 s.<//>`;
  return html`
    <div class="charts">
      ${charts.map(chart => html`
        <${Chart} key=${chart.title} ...${chart} history=${history} onZoom=${(from, to) => go(between(from, to))} />`)}
    </div>
    <small>
      ${['deployment', 'scaling', 'failure'].map(kind => html`<${Sign} of=${{ kind }} /> ${kind} · `)}
      One point per ${duration(history.stepSeconds)}. Drag over a chart to zoom in.
      ${!charts.some(chart => chart.title === 'Requests') && ' No requests were counted: only edge and the API port do that.'}
    </small>
    ${listed && html`<${Marks} all=${history.marks} />`}`;
}

/** @param of the path below the API; `listed` adds a list of the marks; `service` is one of a release */
export function History({ of, title = 'History', listed = false, service, children }) {
  const { since = service ? '' : '1h', until } = route.use().query;
  const every = last => (until ? 60000 : 1000 * Math.min(60, last?.stepSeconds ?? 10));
  const { data, error } = useData(withQuery(`/slipway/v1/history/${of}`, { since, until, service }), { every, keep: true });
  const ranges = Object.entries(service ? { '': 'Whole release', '15m': RANGES['15m'] } : RANGES)
    .map(([id, name]) => ({ id, name, to: here({ since: id, until: '' }) }));
  return html`
    <${Card} title=${title} aside=${html`${children}<${Tabs} of=${ranges} current=${since} label="Time" />`}>
      ${data ? html`<${Charts} history=${data} listed=${listed} />` : html`<${Empty}>${error?.message ?? 'Loading…'}<//>`}
    <//>`;
}

export const ServiceHistory = ({ service }) => html`<${History} of="services${escaped(service.id)}" listed />`;

export function ReleaseHistory({ id, services }) {
  const { service = services[0] } = route.use().query;
  return html`
    <${History} of="releases/${encodeURIComponent(id)}" title="Old beside new" service=${service}>
      ${services.length > 1 && html`
        <select aria-label="Service to compare" value=${service} onChange=${event => go(here({ service: event.target.value }))}>
          ${services.map(one => html`<option>${one}</option>`)}
        </select>`}
    <//>`;
}
