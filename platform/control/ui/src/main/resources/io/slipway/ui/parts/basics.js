// The small parts that all pages are made of.
import { html } from 'htm/preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { now } from '../core/api.js';
import { amount, duration, millis, moment, words } from '../core/format.js';
import { links } from '../core/router.js';
import { clusterName } from '../core/session.js';
import { store } from '../core/store.js';

/** The last result of an action, which is shown for some seconds and read out by screen readers. */
export const notice = store('');

let noticeTimer;

export function announce(text) {
  notice.set(text);
  clearTimeout(noticeTimer);
  noticeTimer = setTimeout(() => notice.set(''), 6000);
}

const TONES = {
  ok: 'running ready healthy active live succeeded success complete good done up valid busy used applied',
  bad: 'unavailable failing failed unhealthy unreachable disconnected rollback-failed error lost refused down bad critical'
    + ' tls-failed',
  wait: 'waiting degraded draining awaited rolling-back rolled-back delayed stopping killing no-data warning under-pressure'
    + ' changed-by-hand not-finished removed-by-hand removing',
  go: 'deploying releasing starting started staging in_progress unchecked connecting requested',
};

export const tone = status =>
  Object.keys(TONES).find(name => TONES[name].split(' ').includes(status.toLowerCase().replace(' ', '-'))) ?? 'idle';

/** A state, never by colour alone. */
export const Status = ({ is }) => html`<span class="status ${tone(is)}">${words(is)}</span>`;

const tick = store(0);
setInterval(() => document.hidden || tick.set(Date.now()), 5000);

/** How long ago, or how soon; the exact time is its title. */
export function Time({ at }) {
  tick.use();
  if (!at) return html`<span class="soft">–</span>`;
  const seconds = (now() - millis(at)) / 1000;
  const span = duration(Math.round(Math.abs(seconds)));
  const text = Math.abs(seconds) < 5 ? 'just now' : seconds > 0 ? `${span} ago` : `in ${span}`;
  return html`<time datetime=${new Date(millis(at)).toISOString()} title=${moment(at)}>${text}</time>`;
}

/** The heading of a page, with its actions. It gets the focus, so that screen readers start there. */
export function Heading({ title, crumbs = [], status, children }) {
  const heading = useRef();
  useEffect(() => {
    document.title = `${title} · ${clusterName()} · Slipway`;
    if (!document.activeElement?.closest('main, dialog')) heading.current.focus({ preventScroll: true });
  }, [title]);
  return html`
    <div class="heading">
      <div>
        ${crumbs.length > 0 && html`
          <nav class="crumbs" aria-label="Path">${crumbs.map(([text, to]) => html`<a href=${to}>${text}</a>`)}</nav>`}
        <div class="row"><h1 tabindex="-1" ref=${heading}>${title}</h1>${status && html`<${Status} is=${status} />`}</div>
      </div>
      <div class="row">${children}</div>
    </div>`;
}

/** Links to the groups above an id. */
export function groupCrumbs(id) {
  const names = id.split('/').slice(1, -1);
  const groups = names.map((name, i) => [name, links.group(`/${names.slice(0, i + 1).join('/')}`)]);
  return [['Services', links.group('/')], ...groups];
}

export const Card = ({ title, aside, children }) => html`
  <section class="card">
    ${title && html`<div class="card-head"><h2>${title}</h2><div class="row">${aside}</div></div>`}
    ${children}
  </section>`;

/** Pairs of a name and a value; those without a value are left out. */
export const Facts = ({ of }) => html`
  <dl class="facts">
    ${of.filter(([, value]) => value || value === 0).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}
  </dl>`;

export const Empty = ({ children }) => html`<p class="empty">${children}</p>`;

export const Note = ({ kind = 'idle', children }) => html`<div class="note ${kind}">${children}</div>`;

/** An error with the words of the server. */
export const Problem = ({ error }) => error && html`
  <div class="note bad" role="alert">
    ${error.message}
    ${error.details?.length > 0 && html`
      <ul>${error.details.slice(0, 20).map(one => html`
        <li>${one.line > 0 && `Line ${one.line}: `}<code>${one.path}</code> ${one.text}</li>`)}</ul>`}
    ${error.requestId && html`<small>Request ${error.requestId}</small>`}
  </div>`;

/** Calls its child with the data of `useData`. Data stays when the master is away; the banner says that. */
export function Loaded({ state, children }) {
  if (state.data !== undefined) return children(state.data);
  return state.error ? html`<${Problem} error=${state.error} />` : html`<p class="empty loading">Loading…</p>`;
}

/** @param of each has a `name`, an address `to`, and may have a `key` and a `badge` */
export function Tabs({ of, current, label = 'Sections' }) {
  const row = useRef();
  useEffect(() => { // on a phone the row scrolls
    const centre = () => {
      const tab = row.current.querySelector('[aria-current]')?.getBoundingClientRect();
      const all = row.current.getBoundingClientRect();
      if (tab) row.current.scrollLeft += (tab.left + tab.right - all.left - all.right) / 2;
    };
    const sizes = new ResizeObserver(() => row.current && centre());
    if (row.current) sizes.observe(row.current);
    return () => sizes.disconnect();
  }, [current]);
  return html`
    <nav class="tabs" aria-label=${label} ref=${row}>
      ${of.map(tab => html`
        <a key=${tab.id} href=${tab.to} aria-current=${tab.id === current ? 'page' : undefined} data-key=${tab.key}>
          ${tab.name}${tab.badge > 0 && html` <span class="badge">${tab.badge}</span>`}
        </a>`)}
    </nav>`;
}

/** A bar of `[value, tone]` parts. It only repeats figures that are beside it. */
export const Bar = ({ parts, total }) => html`
  <span class="bar" aria-hidden="true">
    ${parts.map(([value, kind]) => html`<i class=${kind} style=${{ width: `${total ? 100 * value / total : 0}%` }} />`)}
  </span>`;

export const load = share => (share >= 0.9 ? 'bad' : share >= 0.75 ? 'wait' : 'go');

export const Meter = ({ resource, used, total }) => html`
  <span class="meter">
    <span>${amount(resource, used)} <span class="soft">of ${amount(resource, total)}</span></span>
    <${Bar} parts=${[[used, load(used / total)]]} total=${total} />
  </span>`;

/** Links to the first services of `total`. */
export const ServiceLinks = ({ ids, total = ids.length }) => html`
  ${ids.map((id, i) => html`${i > 0 && ', '}<a href=${links.service(id)}>${id}</a>`)}
  ${total > ids.length && ` and ${total - ids.length} more`}`;

/** The clipboard API needs HTTPS or localhost. */
async function copy(text, button) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  const area = Object.assign(document.createElement('textarea'), { value: text });
  button.after(area);
  area.select();
  document.execCommand('copy');
  area.remove();
  return button.focus();
}

export function Copy({ text, label = 'Copy' }) {
  const click = event => copy(text, event.currentTarget).then(
    () => announce('Copied.'), () => announce('The browser does not allow copying. Select the text instead.'));
  return html`<button type="button" class="small" onClick=${click}>${label}</button>`;
}

export const isWebAddress = text => /^https?:\/\//.test(text ?? '');

/** Repositories and builds are not trusted: only web addresses become links. */
export const External = ({ to, children }) => (isWebAddress(to) ? html`<a href=${to} rel="noreferrer">${children}</a>` : children);

export const Address = ({ text, to }) => html`
  <span class="row"><code>${to ? html`<a href=${to}>${text}</a>` : text}</code><${Copy} text=${text} /></span>`;

/** Long text is cut, with a button that shows all of it. */
export function Folded({ text, length = 200 }) {
  const [open, setOpen] = useState(false);
  if (open || text.length <= length) return text;
  return html`${text.slice(0, length)}… <button type="button" class="link" onClick=${() => setOpen(true)}>Show all</button>`;
}
