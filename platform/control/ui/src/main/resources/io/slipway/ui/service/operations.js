// What can be done with an app or a pod. A `service` is its row in the overview API.
import { escaped, get, OVERVIEW, send, withQuery } from '../core/api.js';
import { valueAt, withValue } from '../core/json.js';

/** How far back Resume looks for the number of instances. */
const VERSIONS_MAX = 20;

const isPod = service => service.kind === 'pod';
const path = service => `/v2/${isPod(service) ? 'pods' : 'apps'}${escaped(service.id)}`;
const versionsPath = service => `${path(service)}${isPod(service) ? '::' : '/'}versions`;
const instancesPath = service => (isPod(service) ? ['scaling', 'instances'] : ['instances']);

export const detailsPath = id => `${OVERVIEW}/services${escaped(id)}`;

/** Newest first. */
export const versions = (service, signal) => get(versionsPath(service), signal).then(all => all.versions ?? all);

export const timeless = ({ version, versionInfo, ...rest }) => rest;

/** The definition without its times, as it can be sent again. */
export const definition = (service, at = service.version, signal = undefined) =>
  get(`${versionsPath(service)}/${at}`, signal).then(timeless);

/** A deployment that only changes this service is replaced without a question; others are not. */
export const forced = (service, force) => String(Boolean(force
  || (service.deployments?.length > 0 && !service.release && service.deployments.every(one => one.serviceCount === 1))));

const rollbackPath = service => `/slipway/v1/workloads${escaped(service.id)}/rollback`;

/** The definition that a rollback would release. It fails if that would run without a volume or a secret. */
export const planRollback = async (service, to, signal) => timeless((await get(withQuery(rollbackPath(service), { to }), signal)).apps[0]);

/** Only a refusal by a deployment keeps the status 409, for which the user is offered to replace that. */
export const rollBack = (service, to, force) => send('POST', withQuery(rollbackPath(service), { to, force: forced(service, force) }))
  .catch(refusal => Promise.reject(Object.assign(refusal, refusal.status === 409 && !refusal.data?.deployments && { status: 422 })));

/** Changes some fields of an app. */
export const change = (service, fields, force) =>
  send('PATCH', withQuery(path(service), { force: forced(service, force) }), fields);

export async function scale(service, instances, force) {
  if (!isPod(service)) return change(service, { instances }, force);
  // Without its version, the number would only be the start value of an autoscaled pod.
  const pod = { ...await definition(service), version: service.version };
  return send('PUT', withQuery(path(service), { force: forced(service, force) }), withValue(pod, instancesPath(service), instances),
    { 'If-Match': `"${service.version}"` });
}

/** Starts as many instances as it had before it was stopped. */
export async function resume(service, force) {
  for (const version of (await versions(service)).slice(0, VERSIONS_MAX)) {
    const instances = valueAt(await definition(service, version), instancesPath(service));
    if (instances > 0) return scale(service, instances, force);
  }
  return scale(service, 1, force);
}

export const isOnEveryNode = spec => Boolean(spec?.everyNode ?? spec?.scheduling?.everyNode);

/** The earlier definition with the present number of instances. On every node that is 1, unless it is stopped. */
export function withInstances(service, earlier) {
  const running = Math.max(service.instances + (service.ended ?? 0), service.coverage ? 1 : 0);
  return withValue(earlier, instancesPath(service), isOnEveryNode(earlier) ? Math.min(1, running) : running);
}

/** This route of apps takes pods too. */
export const restart = (service, force) =>
  send('POST', withQuery(`/v2/apps${escaped(service.id)}/restart`, { force: forced(service, force) }), {});

export const remove = (service, wipe, force) =>
  send('DELETE', withQuery(path(service), { wipe: String(wipe), force: forced(service, force) }));

export const retryNow = service => send('DELETE', `/v2/queue${escaped(service.id)}/delay`);

/** @param how `scale` or `wipe`, as in Marathon's API */
export const kill = (service, instance, how = {}) => (isPod(service)
  ? send('DELETE', `${path(service)}::instances/${encodeURIComponent(instance.id)}`)
  : send('POST', withQuery('/v2/tasks/delete', how), { ids: instance.tasks }));
