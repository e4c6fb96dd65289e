// Who is logged in, and which actions to offer. The master checks each request itself.
import { get } from './api.js';
import { store } from './store.js';

/** `about` the cluster, the `user` if there are logins, and the `grants`; null until it is known. */
export const session = store(null);

export async function loadSession() {
  const about = await get('/system/v1/about').catch(error => {
    if (error.status !== 403) throw error;
    return { features: { auth: true } }; // a user without a role
  });
  const user = about.features.auth ? await get('/acs/api/v1/auth/whoami') : null;
  const next = { about, user: user?.uid, remote: user?.is_remote, grants: user ? user.grants ?? [] : [{ role: 'admin' }] };
  if (JSON.stringify(next) !== JSON.stringify(session.get())) session.set(next);
  return next;
}

/** A cluster that nobody has named goes by its address. */
export function clusterName() {
  const name = session.get()?.about.cluster_name;
  return name && name !== 'slipway' ? name : location.host;
}

const grants = () => session.get()?.grants ?? [];
const has = role => grants().some(grant => grant.role === role);
const hasAt = (role, path) => grants().some(grant => grant.role === role
  && (grant.path === '/' || path === grant.path || path.startsWith(`${grant.path}/`)));

export const may = {
  view: () => grants().length > 0,
  administer: () => has('admin'),
  operate: () => has('admin') || has('operator'),
  own: () => has('admin') || has('owner'),
  manage: team => has('admin') || hasAt('owner', `/${team}`),
  develop: () => may.operate() || has('developer'),
  change: path => may.operate() || hasAt('developer', path),
  readFiles: path => may.change(path) || hasAt('viewer', path),
};

/** Where a developer can create something, with a slash at the end. */
export function ownFolder() {
  const path = may.operate() ? '/' : grants().find(grant => grant.role === 'developer')?.path ?? '/';
  return path === '/' ? path : `${path}/`;
}
