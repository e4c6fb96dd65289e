// Who uses what: roles with their quotas, and the frameworks in them.
import { html } from 'htm/preact';
import { useRef, useState } from 'preact/hooks';
import { IF_NEW, ifStill, operate } from '../core/api.js';
import { useData } from '../core/data.js';
import { amount, number, RESOURCES, sentence } from '../core/format.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Bar, Card, Heading, Loaded, Meter } from '../parts/basics.js';
import { List, Table, useList } from '../parts/table.js';

const WATCH = { watch: { services: '*', events: '*' } };
const KINDS = [['guarantees', 'guarantee', 'guaranteed'], ['limits', 'limit', 'limit']];

const unit = name => (name === 'mem' || name === 'disk' ? ' (MiB)' : '');

/** Shows what a role had when the dialog opened, and hands that quota to `onRead`. */
function Amounts({ role, onRead }) {
  const [name, setName] = useState(role);
  const state = useData('/mesos/roles', { once: true });
  const quota = state.data?.roles.find(one => one.name === name)?.quota;
  onRead(quota);
  return html`
    ${!role && html`
      <${Input} name="role" label="Role" required help="Services in the group /shop can use the role shop."
        onInput=${event => setName(event.target.value)} />`}
    <p>${!role && quota?.version && `${name} has a quota, which is filled in. `}An empty field means no guarantee, or no limit.</p>
    <${Loaded} state=${state}>${() => html`
      <div class="columns">
        ${Object.entries(RESOURCES).flatMap(([resource, label]) => KINDS.map(([kind, own, word]) => html`
          <${Input} name="${kind} ${resource}" label="${label}${unit(resource)}, ${word}" type="number" min="0" step="any"
            value=${quota?.[own][resource] ?? ''} />`))}
      </div>`}
    <//>`;
}

/** Without a `role` it asks for one. Amounts of other resources than those of the form are kept. */
export function SetQuota({ role, children }) {
  const read = useRef();
  const amounts = (values, old, kind) => Object.fromEntries(Object.entries({ ...old, ...Object.fromEntries(
    Object.keys(RESOURCES).map(name => [name, values[`${kind} ${name}`]])) })
    .filter(([, value]) => value !== '').map(([name, value]) => [name, { value: Number(value) }]));
  const run = values => {
    if (!('limits cpus' in values)) throw new Error('Nothing was changed, because the present quota is not loaded.');
    return operate('UPDATE_QUOTA', {
      force: Boolean(values.anyway),
      quota_configs: [{
        role: role?.name ?? values.role,
        ...Object.fromEntries(KINDS.map(([kind, own]) => [kind, amounts(values, read.current?.[own], kind)])),
      }],
    }, read.current?.version ? ifStill(read.current.version) : IF_NEW);
  };
  return html`
    <${Action} label=${role ? 'Change' : 'Set a quota'} title=${role ? `Quota of ${role.name}` : 'Set a quota'} confirm="Save"
      kind=${role ? 'small' : 'primary'} run=${run} done="Saved the quota."
      advice=${{ conflict: 'To set it anyway, tick the box.', exists: 'Open this dialog again to see it.' }}>
      <${Amounts} role=${role?.name} onRead=${quota => { read.current = quota; }} />
      <${Input} type="checkbox" name="anyway" label="Also if the cluster cannot meet it now" />
      ${children}
    <//>`;
}

export function Use({ role: { quota }, resource }) {
  const [used = 0, limit, guarantee] = [quota.consumed, quota.limit, quota.guarantee].map(one => one[resource]);
  const [borrowed = 0, most = limit] = [quota.consumed, quota.limit].map(one => one[`${resource}_revocable`]);
  return html`
    ${limit === undefined ? amount(resource, used) : html`<${Meter} resource=${resource} used=${used} total=${limit} />`}
    ${(borrowed > 0 || most !== limit)
      && html`<small>${amount(resource, borrowed)}${most !== undefined && ` of ${amount(resource, most)}`} borrowed</small>`}
    ${guarantee > 0 && html`<small>${amount(resource, guarantee)} guaranteed</small>`}`;
}

const FRAMEWORKS = [
  { name: 'Framework', cell: row => html`${row.name}<small>${sentence(row.waits_because ?? '')}</small>` },
  { name: 'Role', cell: row => row.role },
  { name: 'Tasks', numeric: true, cell: row => number(row.tasks) },
  {
    name: 'Share',
    cell: row => html`
      <span class="meter">
        ${Math.round(100 * row.share)} %${row.share > 0 && ` of ${RESOURCES[row.dominant_resource]}`}
        <${Bar} parts=${[[row.share, 'go']]} total=${1} />
      </span>`,
  },
];

export function Page() {
  const columns = [
    { name: 'Role', sort: 'id', cell: role => html`${role.name}${role.name === '*' && html`<small>The default</small>`}` },
    ...Object.entries(RESOURCES).map(([resource, name], i) =>
      ({ name, minor: i > 1, cell: role => html`<${Use} role=${role} resource=${resource} />` })),
    { name: 'Actions', unnamed: true, cell: role => may.operate() && role.name !== '*' && html`<${SetQuota} role=${role} />` },
  ];
  return html`
    <${Heading} title="Quotas">${may.operate() && html`<${SetQuota} />`}<//>
    <${Card} title="Use by role">
      <${List} list=${useList('roles', { sort: 'id', ...WATCH })} label="Roles" columns=${columns} />
    <//>
    <${Card} title="Use by framework">
      <${Loaded} state=${useData('/mesos/shares', WATCH)}>${({ frameworks }) => html`
        <${Table} label="Frameworks" columns=${FRAMEWORKS}
          rows=${frameworks.slice(0, 200).map(row => ({ ...row, id: `${row.id} ${row.role}` }))} />`}
      <//>
    <//>`;
}
