// Sets silences, and shows beside a problem whether it has one.
import { html } from 'htm/preact';
import { send } from '../core/api.js';
import { may, ownFolder } from '../core/session.js';
import { Action, Input } from './actions.js';
import { Time } from './basics.js';

export const ALERTS = '/slipway/v1/alerts';

export const WATCH_ALERTS = { every: 5000 };

const HOURS = { '1 hour': 1, '4 hours': 4, '1 day': 24, '3 days': 72, '1 week': 168 };

export const maySilence = path => may.operate() || (path.length > 1 && may.change(path));

const newId = () => crypto.getRandomValues(new Uint32Array(1))[0].toString(16).padStart(8, '0');

/** For one `problem`, or else for those that the user describes. */
export const Silence = ({ problem }) => html`
  <${Action} label=${problem ? 'Silence' : 'Add a silence'} title="Silence ${problem?.id ?? 'problems'}" confirm="Silence"
    kind=${problem ? 'small' : ''} done="Set the silence."
    run=${({ path, kind, subject, time, reason }) => send('PUT', `${ALERTS}/silences/${newId()}`,
      { problem: problem?.id, path, kind, subject, reason, seconds: HOURS[time] * 3600 })}>
    <p>Silenced problems stay in the list, and are not sent to receivers.</p>
    ${!problem && html`
      <${Input} name="path" label="Path" value=${ownFolder()} required
        help="Of a team, an app or a job; / for the whole cluster." />
      <${Input} name="kind" label="Kind" help="Such as disk-full. Empty for all." />
      <${Input} name="subject" label="Subject" help="Such as the address of a node. Empty for all." />`}
    <${Input} name="time" label="Duration" options=${Object.keys(HOURS)} />
    <${Input} name="reason" label="Reason" />
  <//>`;

/** @param alerts the data at `ALERTS`, once it is loaded */
export function SilenceOf({ problem, alerts }) {
  const silence = alerts?.silences.findLast(one => one.problems.includes(problem.id));
  if (silence) return html`<a href="/ui/alerts" title=${silence.reason}>Silenced, ends <${Time} at=${silence.until} /></a>`;
  return maySilence(problem.path) && html`<${Silence} problem=${problem} />`;
}
