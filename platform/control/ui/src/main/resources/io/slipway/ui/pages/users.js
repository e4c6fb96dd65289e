// Users with their roles, API tokens, and the audit log. Who is not an admin sees their own tokens,
// and as an owner the audit lines of the team.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { may, session } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Address, Card, Empty, Folded, Heading, Note, Status, Tabs, Time } from '../parts/basics.js';
import { List, useList } from '../parts/table.js';

const ROLES = ['viewer', 'developer', 'owner', 'operator', 'admin'];
const NO_ROLE = 'no role';
const TOKENS = '/acs/api/v1/tokens';

const path = uid => `/acs/api/v1/users/${encodeURIComponent(uid)}`;
const isForCluster = role => role === 'operator' || role === 'admin';
const describe = one => `${one.role} of ${one.path === '/' ? 'all teams' : one.path}`;

function chosenGrant({ role, path: given }) {
  if (role === NO_ROLE) throw new Error(`Choose a role for ${given}, or leave the path empty. Nothing was changed.`);
  if (!given && !isForCluster(role)) {
    throw new Error(`Choose the team of this ${role}, such as /shop, or / for all teams. Nothing was changed.`);
  }
  return { role, path: given || '/' };
}

const grant = (uid, values) => send('PUT', `${path(uid)}/grants`, chosenGrant(values));

const Password = ({ name = 'password', label, autocomplete = 'new-password' }) =>
  html`<${Input} name=${name} label=${label} type="password" autocomplete=${autocomplete} required />`;

const NewPassword = ({ label }) => html`<${Password} label=${label} /><${Password} name="again" label="Repeat the password" />`;

function newPassword({ password, again }) {
  if (password !== again) throw new Error('The two passwords differ. Nothing was changed.');
  return password;
}

function RoleInputs({ roles = ROLES }) {
  const teams = useData('/slipway/v1/teams').data?.teams ?? [];
  return html`
    <${Input} name="role" label="Role" options=${roles} help="An operator or admin has rights in all teams." />
    <${Input} name="path" label="Path" list="teams" help="The team or group of a viewer, developer or owner; / means all teams." />
    <datalist id="teams">${teams.map(team => html`<option value="/${team.name}" />`)}</datalist>`;
}

const Roles = ({ user }) => user.grants.map(one => html`
  <div class="row">
    ${describe(one)}
    <${Action} label="Revoke" title="Revoke a role" kind="link" done="Revoked the role."
      run=${() => send('DELETE', withQuery(`${path(user.uid)}/grants`, one))}>
      <p>${user.uid} will no longer be ${describe(one)}.</p>
    <//>
  </div>`);

const GroupRoles = ({ user }) => user.is_remote && html`
  ${user.group_grants.map(one => html`<div>${describe(one)} <span class="badge">By group</span></div>`)}
  <small><${Folded} text="Groups at the provider: ${user.groups.join(', ') || 'none'}" /></small>`;

const UserActions = ({ user: { uid, version, is_service: isService, is_remote: isRemote } }) => html`
  <span class="row">
    <${Action} label="Add a role" title="Give ${uid} a role" confirm="Add" kind="small" done="Added the role."
      run=${values => grant(uid, values)}><${RoleInputs} /><//>
    ${!isService && !isRemote && html`
      <${Action} label="Set password" title="Set the password of ${uid}" kind="small" done="Changed the password."
        version=${version} run=${(values, { unchanged }) => send('PATCH', path(uid), { password: newPassword(values) }, unchanged)}>
        <p>All their logins end.</p><${NewPassword} label="New password" />
      <//>`}
    <${Action} label="Remove" title="Remove ${uid}" kind="small danger" done="Removed ${uid}."
      run=${() => send('DELETE', path(uid))}><p>All their logins and tokens end.</p><//>
  </span>`;

const USERS = [
  {
    name: 'User',
    sort: 'id',
    cell: user => html`
      <b>${user.uid}</b> ${user.is_service && html`<span class="badge">Service account</span>`}<small>${user.description}</small>`,
  },
  { name: 'Roles', cell: user => html`<${Roles} user=${user} /><${GroupRoles} user=${user} />` },
  { name: 'Actions', unnamed: true, cell: user => html`<${UserActions} user=${user} />` },
];

function Users() {
  const add = values => send('PUT', path(values.uid), {
    description: values.description,
    password: newPassword(values),
    grants: values.role === NO_ROLE && !values.path ? [] : [chosenGrant(values)],
  });
  const tools = html`
    <${Action} label="Add a user" confirm="Add" kind="primary" run=${add} done="Added the user.">
      <${Input} name="uid" label="Name" required /><${Input} name="description" label="Description" />
      <${NewPassword} label="Password" /><${RoleInputs} roles=${[NO_ROLE, ...ROLES]} />
    <//>`;
  return html`<${List} list=${useList('users', { sort: 'id', watch: { users: '*' } })} label="Users" columns=${USERS} tools=${tools} />`;
}

const tokenColumns = onRevoked => [
  { name: 'Token', sort: 'name', cell: token => html`${token.name}<small>${token.uid}</small>` },
  { name: 'Created', sort: '-created', minor: true, cell: token => html`<${Time} at=${token.created} />` },
  { name: 'Last used', sort: '-used', cell: token => html`<${Time} at=${token.used} />` },
  { name: 'Expires', sort: 'expires', cell: token => html`<${Time} at=${token.expires} />` },
  {
    name: 'Actions',
    unnamed: true,
    cell: token => html`
      <${Action} label="Revoke" title="Revoke ${token.name}" kind="small danger" done="Revoked the token."
        run=${() => send('DELETE', `${TOKENS}/${encodeURIComponent(token.id)}`).then(() => onRevoked(token.id))}>
        <p>Programs that use it are refused.</p>
      <//>`,
  },
];

function Tokens() {
  const [created, setCreated] = useState(null);
  const forget = id => setCreated(shown => (shown?.id === id ? null : shown));
  const list = useList('tokens', { parameters: { all: may.administer() }, sort: '-created', watch: { users: '*' } });
  const tools = html`
    <${Action} label="Create a token" confirm="Create" kind="primary"
      run=${({ name, expires }) => send('POST', TOKENS, { name, expires }).then(setCreated)}>
      <${Input} name="name" label="What it is for" required />
      <${Input} name="expires" label="Valid for" value="90d" required help="Such as 12h or 90d. It has your roles." />
    <//>`;
  return html`
    <div role="status">
      ${created && html`<${Note} kind="ok">Copy the token now; it is not shown again.<${Address} text=${created.token} /><//><p />`}
    </div>
    <${List} list=${list} label="Tokens" columns=${tokenColumns(forget)} tools=${tools} none="There are no API tokens." />`;
}

const AUDIT = [
  { name: 'When', sort: '-time', cell: line => html`<${Time} at=${line.time} />` },
  { name: 'Who', sort: 'who', cell: line => html`${line.who}<small>${line.from}</small>` },
  {
    name: 'What',
    cell: line => html`
      <code>${line.method ? `${line.method} ${line.path}` : line.kind}</code>
      <small><${Folded} text=${[line.query, line.concerns, line.action].filter(Boolean).join(' · ')} /></small>`,
  },
  { name: 'Outcome', sort: 'outcome', cell: line => html`<${Status} is=${line.outcome ?? 'unknown'} />` },
];

const Audit = () => html`
  <${List} list=${useList('audit', { sort: '-time' })} label="The last 1,000 entries" columns=${AUDIT} />`;

export function Page({ parts: [id] }) {
  const { user, remote } = session.use();
  const tabs = [['', 'Users', Users], ['tokens', 'Tokens', Tokens], ['audit', 'Audit log', Audit]]
    .filter(([one]) => may.administer() || one === 'tokens' || (one === 'audit' && may.own()))
    .map(([one, name, View]) => ({ id: one, name, View, to: `/ui/users/${one}` }));
  const tab = tabs.find(one => one.id === id) ?? tabs[0];
  const change = values => send('POST', '/acs/api/v1/auth/password', { old: values.old, new: newPassword(values) });
  return html`
    <${Heading} title="Users and tokens">
      ${user && !remote && html`
        <${Action} label="Change my password" confirm="Change" run=${change} done="Changed your password.">
          <${Password} name="old" label="Present password" autocomplete="current-password" />
          <${NewPassword} label="New password" />
          <p>All your logins end, this one too. Log in again with the new password.</p>
        <//>`}
    <//>
    ${user ? html`<${Tabs} of=${tabs} current=${tab.id} /><${Card}><${tab.View} /><//>` : html`
      <${Card}>
        <${Empty}>
          This cluster has no login: everybody who reaches it has full access. To require one,
          set <code>auth = true</code> in master.conf, or start <code>slipway up</code> without <code>--no-login</code>.
        <//>
      <//>`}`;
}
