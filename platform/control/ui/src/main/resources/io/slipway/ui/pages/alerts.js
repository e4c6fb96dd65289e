// Who is told of problems, and which problems are silenced. URLs and tokens are written here, and never read.
import { html } from 'htm/preact';
import { IF_NEW, send } from '../core/api.js';
import { useData } from '../core/data.js';
import { number } from '../core/format.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Card, Heading, Loaded, Status, Time } from '../parts/basics.js';
import { ALERTS, maySilence, Silence, WATCH_ALERTS } from '../parts/silence.js';
import { Table } from '../parts/table.js';

const path = name => `${ALERTS}/receivers/${encodeURIComponent(name)}`;

/** Empty secrets are left out, so that a change keeps them. */
const fields = ({ type, url, token, teams = '', fallback, critical }) => ({
  ...(type && { type }),
  ...(url && { url }),
  ...(token && { token }),
  teams: teams.split(/[\s,]+/).filter(Boolean),
  fallback: Boolean(fallback),
  severity: critical ? 'critical' : 'warning',
});

const Fields = ({ of }) => html`
  <${Input} name="url" label="URL" type="url" required=${!of} help=${of ? 'Empty to keep it.' : 'It is not shown again.'} />
  <${Input} name="token" label="Bearer token" help=${of ? 'Empty to keep it.' : 'If the receiver needs one.'} />
  ${of?.type !== 'heartbeat' && html`
    <${Input} name="teams" label="Teams" value=${of?.teams.join(', ')}
      help=${may.operate() ? 'Empty for the cluster and all teams.' : 'The team that you own.'} />
    <${Input} name="fallback" type="checkbox" value="yes" defaultChecked=${of?.fallback}
      label="Only these teams, and what no team's receiver gets" />
    <${Input} name="critical" type="checkbox" value="yes" defaultChecked=${of?.severity === 'critical'}
      label="Only critical problems" />`}`;

/** Only those who manage a receiver get its server. */
const ReceiverActions = ({ of }) => of.server && html`
  <span class="row">
    <${Action} label="Test" title="Test ${of.name}" kind="small" done="${of.name} has accepted the test."
      run=${() => send('POST', `${path(of.name)}/test`)} />
    <${Action} label="Change" title="Change ${of.name}" confirm="Save" kind="small" done="Changed ${of.name}." version=${of.version}
      run=${(values, { unchanged }) => send('PATCH', path(of.name), fields(values), unchanged)}><${Fields} of=${of} /><//>
    <${Action} label="Remove" title="Remove ${of.name}" kind="small danger" done="Removed ${of.name}."
      run=${() => send('DELETE', path(of.name))}><p>The alerts that wait for it are dropped.</p><//>
  </span>`;

const RECEIVERS = [
  { name: 'Name', cell: one => one.name },
  { name: 'Type', minor: true, cell: one => html`${one.type} <span class="soft">${one.server}</span>` },
  { name: 'Gets', minor: true, cell: one => one.gets },
  { name: 'State', cell: one => html`<${Status} is=${one.state} /> ${one.failure?.reason}` },
  { name: 'Waiting', minor: true, cell: one => number(one.waiting) },
  { name: 'Actions', unnamed: true, cell: one => html`<${ReceiverActions} of=${one} />` },
];

const SILENCES = [
  { name: 'Covers', cell: one => one.covers },
  { name: 'Problems now', minor: true, cell: one => number(one.problems.length) },
  { name: 'Ends', cell: one => html`<${Time} at=${one.until} />` },
  { name: 'By', minor: true, cell: one => one.by },
  { name: 'Reason', minor: true, cell: one => one.reason },
  {
    name: 'Actions',
    unnamed: true,
    cell: one => maySilence(one.path) && html`
      <${Action} label="End" kind="small" done="Ended the silence."
        run=${() => send('DELETE', `${ALERTS}/silences/${one.id}`)} />`,
  },
];

export const Page = () => html`
  <${Heading} title="Alerts">
    ${may.develop() && html`<${Silence} />`}
    ${(may.operate() || may.own()) && html`
      <${Action} label="Add a receiver" confirm="Add" kind="primary" done="Added the receiver."
        run=${values => send('PUT', path(values.name), fields(values), IF_NEW)}>
        <${Input} name="name" label="Name" required
          help=${may.operate() ? undefined : "It begins with the team's name, as in shop-chat."} />
        <${Input} name="type" label="Type" options=${['webhook', 'slack', 'alertmanager', 'heartbeat']} />
        <${Fields} />
      <//>`}
  <//>
  <${Loaded} state=${useData(ALERTS, WATCH_ALERTS)}>${({ receivers, silences }) => html`
    <${Card} title="Receivers">
      <${Table} label="Receivers" columns=${RECEIVERS} rows=${receivers.map(one => ({ ...one, id: one.name }))}
        none="There are no receivers, so nobody is told of problems." />
    <//>
    <${Card} title="Silences">
      <${Table} label="Silences" columns=${SILENCES} rows=${silences} none="Nothing is silenced." />
    <//>`}
  <//>`;
