// The names of secrets, and who uses them. Values are written here, and never read.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { escaped, get, send } from '../core/api.js';
import { count, moment } from '../core/format.js';
import { links } from '../core/router.js';
import { may, ownFolder } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Card, Heading, Note, ServiceLinks, Time } from '../parts/basics.js';
import { ShortSource, Undone, useSources } from '../parts/source.js';
import { List, useList } from '../parts/table.js';

const path = name => `/secrets/v1/secret/default/${escaped(name.replace(/^\/+/, ''))}`;

const VALUE = { name: 'value', label: 'Value', lines: 4, required: true, help: 'It is not shown again.' };

function Users({ secret }) {
  const users = [...secret.services.map(id => [id, links.service(id)]), ...secret.jobs.map(id => [id, links.job(id)])];
  return html`
    ${users.map(([id, to], i) => html`${i > 0 && ', '}<a href=${to}>${id}</a>`)}
    ${secret.userCount > users.length && ` ${users.length ? 'and ' : ''}${count(secret.userCount - users.length, 'other')}`}`;
}

/** A refusal does not stop the restarts after it. */
async function restartUsers(id, force) {
  const { secrets } = await get(`${path(id)}?list=true&details=true`);
  const refused = [];
  for (const user of secrets.find(secret => secret.path === id)?.users.filter(one => one.instances > 0) ?? []) {
    await send('POST', `/v2/apps${escaped(user.id)}/restart?force=${force}`, {})
      .catch(error => refused.push(Object.assign(error, { message: `${user.id} was not restarted: ${error.message}` })));
  }
  if (refused.length) throw Object.assign(refused[0], { message: refused.map(error => error.message).join(' ') });
}

/** After a refused restart, the next try does not save the same again. */
async function change(secret, query, { value, restart, force }, attempt) {
  if (attempt.saved !== `${query} ${value}`) await send('PATCH', path(secret.id) + query, { value }, attempt.unchanged);
  attempt.saved = `${query} ${value}`;
  if (restart) await restartUsers(secret.id, force);
}

const Restart = ({ secret }) => secret.serviceCount > 0 && html`
  <${Input} name="restart" type="checkbox" value="on" label="Restart ${count(secret.serviceCount, 'service')}" />`;

const versionText = ({ number, created, restores }) =>
  [number, created && moment(created), restores && `the value of version ${restores}`].filter(Boolean).join(', ');

/** The choice stays as it was when the dialog opened, so a new version cannot move it. */
function EarlierVersions({ secret }) {
  const [options] = useState(() => secret.versions.slice(1).map(versionText));
  return html`<${Input} name="version" label="To version" options=${options} />`;
}

const SecretActions = ({ secret, source }) => may.change(`/${secret.id}`) && html`
  <span class="row">
    <${Action} label="Change" title="Change ${secret.id}" confirm="Save" kind="small" done="Changed ${secret.id}."
      forcible version=${secret.version} run=${(values, attempt) => change(secret, '', values, attempt)}>
      <p>Tasks get the new value when they start.</p><${Input} ...${VALUE} /><${Restart} secret=${secret} />
      <${Undone} of=${source} />
    <//>
    ${secret.versions.length > 1 && html`
      <${Action} label="Roll back" title="Roll back ${secret.id}" kind="small" done="Rolled back ${secret.id}."
        forcible version=${secret.version}
        run=${(values, attempt) => change(secret, `?rollback=${parseInt(values.version, 10)}`, values, attempt)}>
        <${EarlierVersions} secret=${secret} /><${Restart} secret=${secret} /><${Undone} of=${source} />
      <//>`}
    ${secret.outdated > 0 && html`
      <${Action} label="Restart users" title="Restart the users of ${secret.id}" confirm="Restart" kind="small"
        done="Restarting the users of ${secret.id}." forcible run=${({ force }) => restartUsers(secret.id, force)}>
        <p>${count(secret.outdated, 'instance')} started before the current version.</p>
        <p><${ServiceLinks} ids=${secret.services} total=${secret.serviceCount} /></p>
      <//>`}
    <${Action} label="Delete" title="Delete ${secret.id}" kind="small danger" done="Deleted ${secret.id}."
      typed=${secret.userCount > 0 && secret.id} run=${() => send('DELETE', `${path(secret.id)}?force=${secret.userCount > 0}`)}>
      ${secret.userCount === 0 ? html`<p>No service or job uses it. All its versions are deleted.</p>` : html`
        <${Note} kind="bad">These may not start or work without it: <${Users} secret=${secret} /><//>`}
    <//>
  </span>`;

const columns = sourceOf => [
  { name: 'Name', sort: 'id', cell: secret => html`<code>${secret.id}</code><${ShortSource} of=${sourceOf(secret.id)} />` },
  { name: 'Version', minor: true, cell: secret => secret.versions[0].number },
  { name: 'Changed', minor: true, cell: ({ versions: [{ created }] }) => created && html`<${Time} at=${created} />` },
  {
    name: 'Used by',
    sort: '-userCount',
    cell: secret => (secret.userCount ? html`<${Users} secret=${secret} />` : html`<span class="soft">No service or job</span>`),
  },
  { name: 'Actions', unnamed: true, cell: secret => html`<${SecretActions} secret=${secret} source=${sourceOf(secret.id)} />` },
];

function Secrets() {
  const list = useList('secrets', { sort: 'id', watch: { secrets: '*', deployments: '*', jobs: '*' } });
  const sourceOf = useSources('secret', list.state.data?.items.map(secret => secret.id) ?? [], { secrets: '*' });
  return html`<${List} list=${list} label="Secrets" columns=${columns(sourceOf)} none="There are no secrets." />`;
}

export const Page = () => html`
  <${Heading} title="Secrets">
    ${may.develop() && html`
      <${Action} label="Create a secret" confirm="Create" kind="primary" done="Created the secret."
        run=${({ name, value }) => send('PUT', path(name), { value })}>
        <${Input} name="name" label="Name" value=${ownFolder().slice(1)} required help="A path, such as shop/db-password." />
        <${Input} ...${VALUE} />
      <//>`}
  <//>
  <${Card}><${Secrets} /><//>`;
