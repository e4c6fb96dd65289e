// What changes a service now, and what has changed it.
import { html } from 'htm/preact';
import { escaped, get, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { sentence } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may } from '../core/session.js';
import { ReleaseList } from '../pages/releases.js';
import { Action } from '../parts/actions.js';
import { Bar, Card, Empty, Loaded, ServiceLinks, Status, Time } from '../parts/basics.js';
import { LastEvents } from '../parts/events.js';
import { Table } from '../parts/table.js';

export function RunningDeployment({ service, deployment }) {
  const cancel = force => () => send('DELETE', withQuery(`/v2/deployments/${deployment.id}`, { force }));
  const actions = service.release
    ? html`<a href=${links.release(service.release)}>Steer its release</a>`
    : deployment.services.every(may.change) && html`
      ${deployment.creates ? html`
        <${Action} label="Cancel and delete" title="Cancel the first deployment" kind="small danger" done="Rolling back."
          run=${() => cancel()().then(() => go(links.group('/')))}>
          <p>The services that it has created are deleted. Others get their earlier definitions.</p>
        <//>` : html`
        <${Action} label="Roll back" title="Roll back the deployment" kind="small" run=${cancel()} done="Rolling back.">
          <p>The definitions from before this deployment are deployed again.</p>
        <//>`}
      <${Action} label="Stop here" title="Stop the deployment here" kind="small" run=${cancel('true')}
        done="Stopped the deployment.">
        <p>The deployment ends. The new definition stays, and old instances that are left keep running.</p>
      <//>`;
  return html`
    <${Card} title="Deployment, step ${deployment.step} of ${deployment.steps}" aside=${actions}>
      <${Bar} parts=${[[deployment.step - 1, 'ok']]} total=${deployment.steps} />
      <p>
        Started <${Time} at=${deployment.since} />
        ${deployment.serviceCount > 1 && html`, for <${ServiceLinks} ids=${deployment.services} total=${deployment.serviceCount} />`}
      </p>
      ${deployment.reasons.map(reason => html`<small>${sentence(reason)}</small>`)}
    <//>`;
}

const STEPS = [
  { name: 'Plan', cell: step => step.plan },
  { name: 'Step', cell: step => html`${step.name}<small>${step.reason}</small>` },
  { name: 'Status', cell: step => html`<${Status} is=${step.status} />` },
];

/** The plans of a stateful service that have been started. A failed plan is an error with a body. */
function Plans({ service }) {
  const base = `/services${escaped(service.id)}/v1/plans`;
  const one = (name, signal) => get(`${base}/${encodeURIComponent(name)}`, signal)
    .catch(error => (error.data?.phases ? error.data : Promise.reject(error)))
    .then(plan => (plan.startedAt || name === 'deploy' ? plan.phases : []))
    .then(phases => phases.flatMap(phase => phase.steps.map(step => ({ ...step, id: `${name} ${step.id}`, plan: name }))));
  const load = async signal => (await Promise.all((await get(base, signal)).map(name => one(name, signal)))).flat();
  return html`
    <${Card} title="Plans">
      <${Loaded} state=${useData(base, { load, watch: { services: service.id }, every: 10000 })}>
        ${steps => html`<${Table} label="Steps of plans" columns=${STEPS} rows=${steps} />`}
      <//>
    <//>`;
}

export const Deployments = ({ service, spec }) => html`
  ${service.deployments.map(one => html`<${RunningDeployment} key=${one.id} service=${service} deployment=${one} />`)}
  ${service.deployments.length === 0 && html`<${Card}><${Empty}>No deployment is running.<//><//>`}
  ${spec.labels?.SLIPWAY_SERVICE_PLANS && html`<${Plans} service=${service} />`}
  <${Card} title="Earlier deployments"
    aside=${html`<a href=${links.service(service.id, 'configuration')}>What they changed</a>`}>
    <${LastEvents} about=${service.id} kinds="release-deploying,deployment-started,deployment-finished,deployment-failed" />
  <//>
  <${Card} title="Releases"><${ReleaseList} service=${service.id} /><//>`;
