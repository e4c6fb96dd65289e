// What the cluster lacks for production: each gap with the command that closes it, and those that were accepted.
import { html } from 'htm/preact';
import { send } from '../core/api.js';
import { useData } from '../core/data.js';
import { count, sentence } from '../core/format.js';
import { may } from '../core/session.js';
import { Action, Input } from './actions.js';
import { Card, Loaded, Note, Status, Time } from './basics.js';

const PRODUCTION = '/slipway/v1/production';

const acceptance = gap => `${PRODUCTION}/accepted?gap=${encodeURIComponent(gap.id)}`;

const Open = ({ gap }) => html`
  <li>
    <${Status} is="warning" />
    <div><b>${gap.id}</b><small>${sentence(gap.cause)}</small><small>Next: <code>${gap.next}</code></small></div>
    ${may.operate() && html`
      <${Action} label="Accept" title="Accept ${gap.id}" kind="small" done="Accepted the gap."
        run=${({ reason }) => send('PUT', acceptance(gap), { reason })}>
        <p>${sentence(gap.cause)}</p>
        <${Input} name="reason" label="Reason" help="Why it may stay." required />
      <//>`}
  </li>`;

const Accepted = ({ gap }) => html`
  <li>
    <div>
      <b>${gap.id}</b><span class="soft"> · ${gap.accepted.by && `${gap.accepted.by} · `}<${Time} at=${gap.accepted.at} /></span>
      <small>${gap.accepted.reason}</small>
    </div>
    ${may.operate() && html`
      <${Action} label="Reopen" title="Reopen ${gap.id}" kind="small" done="Reopened the gap."
        run=${() => send('DELETE', acceptance(gap))}><p>${sentence(gap.cause)}</p><//>`}
  </li>`;

const Gaps = ({ title, gaps, Row }) => gaps.length > 0 && html`
  <${Card} title=${title}><ul class="problems">${gaps.map(gap => html`<${Row} key=${gap.id} gap=${gap} />`)}</ul><//>`;

export const Production = () => html`
  <${Loaded} state=${useData(PRODUCTION, { every: 15000 })}>${({ gaps }) => {
    const open = gaps.filter(gap => !gap.accepted);
    return html`
      ${open.length === 0 && html`<${Note} kind="ok">The cluster is ready for production.<//>`}
      <${Gaps} title=${count(open.length, 'open gap')} gaps=${open} Row=${Open} />
      <${Gaps} title="Accepted" gaps=${gaps.filter(gap => gap.accepted)} Row=${Accepted} />`;
  }}<//>`;
