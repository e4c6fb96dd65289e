// The names of secrets, and who uses them. Values are written here, and never read.
import { html } from 'htm/preact';
import { escaped, send } from '../core/api.js';
import { count } from '../core/format.js';
import { may, ownFolder } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Card, Heading, Note, ServiceLinks } from '../parts/basics.js';
import { List, useList } from '../parts/table.js';

const path = name => `/secrets/v1/secret/default/${escaped(name.replace(/^\/+/, ''))}`;

const VALUE = { name: 'value', label: 'Value', lines: 4, required: true, help: 'It is not shown again.' };

const Users = ({ secret }) => html`<${ServiceLinks} ids=${secret.services} total=${secret.serviceCount} />`;

const SecretActions = ({ secret }) => may.change(`/${secret.id}`) && html`
  <span class="row">
    <${Action} label="Change" title="Change ${secret.id}" confirm="Save" kind="small" done="Changed ${secret.id}."
      run=${({ value }) => send('PATCH', path(secret.id), { value })}>
      <p>Tasks get the new value when they start.</p><${Input} ...${VALUE} />
    <//>
    <${Action} label="Delete" title="Delete ${secret.id}" kind="small danger" done="Deleted ${secret.id}."
      typed=${secret.serviceCount > 0 && secret.id} run=${() => send('DELETE', path(secret.id))}>
      ${secret.serviceCount === 0 ? html`<p>No service uses it. Jobs that do cannot start without it.</p>` : html`
        <${Note} kind="bad">${count(secret.serviceCount, 'service')} cannot start without it: <${Users} secret=${secret} /><//>`}
    <//>
  </span>`;

const COLUMNS = [
  { name: 'Name', sort: 'id', cell: secret => html`<code>${secret.id}</code>` },
  {
    name: 'Used by',
    sort: '-serviceCount',
    cell: secret => (secret.serviceCount ? html`<${Users} secret=${secret} />` : html`<span class="soft">No service</span>`),
  },
  { name: 'Actions', unnamed: true, cell: secret => html`<${SecretActions} secret=${secret} />` },
];

export const Page = () => html`
  <${Heading} title="Secrets">
    ${may.develop() && html`
      <${Action} label="Create a secret" confirm="Create" kind="primary" done="Created the secret."
        run=${({ name, value }) => send('PUT', path(name), { value })}>
        <${Input} name="name" label="Name" value=${ownFolder().slice(1)} required help="A path, such as shop/db-password." />
        <${Input} ...${VALUE} />
      <//>`}
  <//>
  <${Card}>
    <${List} list=${useList('secrets', { sort: 'id', watch: { secrets: '*', deployments: '*' } })} label="Secrets" columns=${COLUMNS}
      none="There are no secrets." />
  <//>`;
