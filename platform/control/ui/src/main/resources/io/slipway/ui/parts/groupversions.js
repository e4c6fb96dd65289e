// The changes of a group, and the way back to an earlier version of all its services.
import { html } from 'htm/preact';
import { escaped, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { moment } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action } from './actions.js';
import { Card, Loaded, Note } from './basics.js';
import { Table } from './table.js';

const path = group => `/slipway/v1/groups${escaped(group)}`;

const Changes = ({ group, of }) => of.map(({ id, first, fields }) => html`
  <div>
    <a href=${links.service(id, 'configuration')}>${id.slice(group.length + 1)}</a>
    ${`: ${first ? 'first version' : fields.join(', ') || 'restarted'}`}
  </div>`);

const Plan = ({ group, to }) => html`
  <${Loaded} state=${useData(withQuery(`${path(group)}/rollback`, { to }), { once: true })}>${plan => html`
    <p>One release changes these services. It runs no jobs, and keeps data and numbers of instances.</p>
    <${Changes} group=${group} of=${plan.changes} />
    ${plan.kept.map(one => html`<${Note} kind="wait">${one.id} stays as it is, because ${one.reason}.<//>`)}`}
  <//>`;

function Rollback({ group, to }) {
  const run = ({ force }) => send('POST', withQuery(`${path(group)}/rollback`, { to, force: String(force) }))
    .then(release => go(links.release(release.id)));
  return html`
    <${Action} label="Roll back to this" title="Roll ${group} back to ${moment(to)}" confirm="Roll back" kind="small" forcible
      run=${run} done="Rolling back ${group}."><${Plan} group=${group} to=${to} /><//>`;
}

export function GroupVersions({ group }) {
  const state = useData(`${path(group)}/history`, { watch: { services: group } });
  const rows = state.data?.versions.map((one, i) => ({ ...one, id: one.version, current: i === 0 }));
  const action = row => (row.current ? 'Current' : may.change(group) && html`<${Rollback} group=${group} to=${row.version} />`);
  const columns = [
    { name: 'Version', cell: row => moment(row.version) },
    { name: 'Commit', minor: true, cell: row => row.commit && html`<code>${row.commit.slice(0, 12)}</code>` },
    { name: 'Changes', cell: row => html`<${Changes} group=${group} of=${row.changes} />` },
    { name: 'Actions', unnamed: true, cell: action },
  ];
  return html`
    <${Card}>
      <${Loaded} state=${state}>
        ${() => html`<${Table} label="Versions" columns=${columns} rows=${rows} none="There are no services here." />`}
      <//>
    <//>`;
}
