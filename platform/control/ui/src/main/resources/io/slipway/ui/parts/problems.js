// The cluster's list of problems: each with its cause, its start, the next command and the page that tells more.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { useData } from '../core/data.js';
import { count, sentence, words } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Card, Folded, Loaded, Status, Time } from './basics.js';
import { ALERTS, SilenceOf, WATCH_ALERTS } from './silence.js';

const PROBLEMS = '/slipway/v1/problems';
const LIVE = { watch: { problems: '*' }, every: list => (list?.total || list?.unchecked.length ? 5000 : 60000) };
const FIRST = 10;
const MORE = 100;
const OF_SERVICES = ['app-failing', 'autoscale-failing', 'volume-full'];

/** The page that tells more, and the text of its link. */
function page({ id, kind, subject, path, code }) {
  if (kind === 'release-waiting') return [links.release(id.split(':').at(-1)), 'Open the release'];
  if (kind.startsWith('job-')) return [links.job(subject), 'Open the job'];
  if (kind.startsWith('plan-')) return [links.service(subject, 'deployments'), 'Open the plan'];
  if (kind === 'vip-refused') return ['/ui/networking', 'Virtual IPs'];
  if (['route-refused', 'certificate-failing', 'edge-failing'].includes(kind)) return ['/ui/networking/edge', 'Routes'];
  if (kind === 'drain-waiting') return [links.node(subject), 'Open the node'];
  if (!path || !OF_SERVICES.includes(kind)) return ['/ui/system/health', 'Health'];
  if (kind === 'volume-full') return [links.service(subject, 'volumes'), 'Volumes'];
  if (code === 'crash-loop' && may.readFiles(subject)) return [links.service(subject, 'logs'), 'Read the log'];
  if (code === 'cannot-start') return [links.service(subject, 'waiting'), 'Why it waits'];
  return [links.service(subject), 'Open the service'];
}

function Problem({ of, alerts }) {
  const [to, text] = page(of);
  return html`
    <li>
      <${Status} is=${of.severity} />
      <div>
        <a href=${to}><b>${of.subject}</b></a>
        <span class="soft"> · ${words(of.kind).replace('Vip', 'VIP')} · <${Time} at=${of.since} /></span>
        <small><${Folded} text=${sentence(of.cause)} /></small>
        <small>Next: <code>${of.next}</code> · <a href=${links.problem(of.kind)}>What this means</a></small>
      </div>
      <${SilenceOf} problem=${of} alerts=${alerts} />
      <a class="button small" href=${to}>${text}</a>
    </li>`;
}

function List({ problems, children }) {
  const alerts = useData(ALERTS, WATCH_ALERTS).data;
  return html`
    <${Card} title="Needs attention">
      <ul class="problems">${problems.map(one => html`<${Problem} key=${one.id} of=${one} alerts=${alerts} />`)}</ul>
      ${children}
    <//>`;
}

/** All problems, worst first. */
export function Problems() {
  const [limit, setLimit] = useState(FIRST);
  const state = useData(`${PROBLEMS}?limit=${limit}`, { ...LIVE, keep: true });
  return html`<${Loaded} state=${state}>${({ problems, total, unchecked }) => html`
    ${total > 0 && html`
      <${List} problems=${problems}>
        ${total > problems.length && html`
          <button class="small" onClick=${() => setLimit(limit + MORE)}>
            ${count(total - problems.length, 'more problem')}
          </button>`}
      <//>`}
    ${unchecked.length > 0 && html`<p class="note wait"><${Folded} text="Not checked: ${unchecked.join(', ')}." /></p>`}
    ${total + unchecked.length === 0 && html`<p class="note ok">Nothing needs attention.</p>`}`}
  <//>`;
}

/** The problems of a service that its page does not show otherwise, such as a refused route. */
export function ServiceProblems({ id }) {
  const problems = (useData(`${PROBLEMS}?subject=${encodeURIComponent(id)}`, LIVE).data?.problems ?? [])
    .filter(({ kind }) => kind !== 'app-failing' && kind !== 'release-waiting');
  return problems.length > 0 && html`<${List} problems=${problems} />`;
}
