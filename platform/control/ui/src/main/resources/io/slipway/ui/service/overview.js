// The first tab of a service: its state in a sentence, and what explains it.
import { html } from 'htm/preact';
import { escaped, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { count, mebibytes, number, sentence } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Promote } from '../pages/releases.js';
import { Bar, Card, Facts, Folded, Note, Time, tone } from '../parts/basics.js';
import { LastEvents } from '../parts/events.js';
import { RunningDeployment } from './deployments.js';
import { Addresses } from './endpoints.js';
import { RetryNow } from './waiting.js';

/** Where the cause of a service's status can be seen. */
function cause({ id, status }) {
  if (status === 'waiting') return { to: links.service(id, 'waiting'), text: 'Why it waits' };
  if (status === 'failing' && may.readFiles(id)) return { to: links.service(id, 'logs'), text: 'Read the log' };
  return { to: links.service(id, 'instances'), text: 'Instances' };
}

const LABELS_MAX = 12;

function Summary({ service }) {
  const { status, ready, instances, reason } = service;
  const text = status === 'stopped' ? 'It is stopped.'
    : status === 'ended' ? 'It has ended without an error. A change or a restart runs it again.'
    : service.progress ? `${service.progress}.`
    : `${number(ready)} of ${count(instances, 'instance')} ${ready === 1 || instances === 1 ? 'is' : 'are'} ready.`;
  const next = reason && cause(service);
  return html`
    <${Note} kind=${tone(status)}>
      <div class="stack">
        <div class="row">
          <b>${text}</b>${reason && html`<span><${Folded} text="${sentence(reason)}." length=${400} /></span>`}
          ${next && html`<a href=${next.to}>${next.text}</a>`}
          ${service.held && html`<${Promote} id=${service.release} />`}
          ${service.release && html`<a href=${links.release(service.release)}>Follow the release</a>`}
          <${RetryNow} service=${service} />
        </div>
        <${Bar} parts=${[[ready, 'ok'], [service.broken, 'bad']]} total=${Math.max(instances, ready + service.broken)} />
      </div>
    <//>`;
}

function Labels({ service, labels = {} }) {
  const all = Object.entries(labels).filter(([name]) => !name.startsWith('DCOS_PACKAGE_'));
  return html`
    ${all.slice(0, LABELS_MAX).map(pair => html`<div><code><${Folded} text=${pair.join('=')} length=${80} /></code></div>`)}
    ${all.length > LABELS_MAX && html`
      <a href=${links.service(service.id, 'configuration')}>and ${number(all.length - LABELS_MAX)} more</a>`}`;
}

function Definition({ service, spec }) {
  const parts = spec.containers ?? [{ resources: spec }];
  const each = name => parts.reduce((sum, part) => sum + (part.resources[name] ?? 0), 0);
  const command = spec.cmd ?? spec.args?.join(' ');
  const installed = spec.labels?.DCOS_PACKAGE_NAME;
  const checks = (spec.healthChecks ?? []).map(check =>
    `${check.protocol} ${check.path ?? check.command?.value ?? ''}, every ${check.intervalSeconds} s`);
  const ownLabels = Object.keys(spec.labels ?? {}).some(name => !name.startsWith('DCOS_PACKAGE_'));
  return html`
    <${Card} title="Definition">
      <${Facts} of=${[
        ['Package', installed && html`<a href=${links.package(installed)}>${service.source}</a>`],
        ['Image', !installed && service.source],
        ['Command', command && html`<code><${Folded} text=${command} /></code>`],
        ['Containers', spec.containers?.map(container => container.name).join(', ')],
        ['Each instance', `${count(each('cpus'), 'CPU')}, ${mebibytes(each('mem'))}`],
        ['Nodes', service.coverage && (service.coverage.nodes > 0 ? 'One instance on every node that matches' : 'No node matches')],
        ['Not updated', service.coverage?.behind.map(sentence).join('. ')],
        ['Prefers', (spec.scheduling ?? spec).preferences?.map(one => `${one.constraint.join(' ')} (${one.weight})`).join(', ')],
        ['Role', spec.role !== '*' && spec.role],
        ['Priority', (spec.scheduling ?? spec).priority?.toString()],
        ['Health checks', spec.containers ? '' : checks.join('; ') || 'None'],
        ['Configured', html`<${Time} at=${service.configuredAt} />`],
        ['Labels', ownLabels && html`<${Labels} service=${service} labels=${spec.labels} />`],
      ]} />
    <//>`;
}

function Autoscaling({ service, rule }) {
  const { data } = useData(`/slipway/v1/autoscale${escaped(service.id)}`, { every: 15000 });
  return html`
    <${Card} title="Autoscaling">
      <${Facts} of=${[
        ['Instances', `${rule.min} to ${rule.max}`],
        ['Last decision', data?.decision && sentence(data.decision.reason)],
      ]} />
    <//>`;
}

function LastFailure({ service, failure }) {
  const log = may.readFiles(service.id) && failure.agent
    && html`<a href=${links.service(service.id, 'logs', { task: failure.task })}>Read its log</a>`;
  const search = withQuery('/slipway/v1/logs', { app: service.id, task: failure.task, stream: 'stderr', limit: 5 });
  const errors = useData(log && !failure.preempted ? search : null).data?.lines
    .map(line => line.text.slice(0, 500)).join('\n');
  return html`
    <${Card} title=${failure.preempted ? 'Last preemption' : 'Last failure'} aside=${log}>
      <${Facts} of=${[
        ['What', html`<${Folded} text=${sentence(failure.message)} />`],
        ['Exit code', !failure.message.includes(failure.exitCode) && failure.exitCode],
        ['Standard error', errors && html`<pre class="stderr-tail">${errors}</pre>`],
        ['Node', failure.agent && html`<a href=${links.node(failure.agent)}>${failure.host}</a>`],
        ['When', html`<${Time} at=${failure.time} />`],
      ]} />
    <//>`;
}

export const Overview = ({ service, spec }) => html`
  <${Summary} service=${service} />
  <div class="columns">
    <div class="stack">
      ${!service.progress && service.deployments.map(one =>
        html`<${RunningDeployment} key=${one.id} service=${service} deployment=${one} />`)}
      ${service.failures.length > 0 && html`<${LastFailure} service=${service} failure=${service.failures[0]} />`}
      <${Definition} service=${service} spec=${spec} />
    </div>
    <div class="stack">
      <${Addresses} service=${service} spec=${spec} />
      ${spec.autoscale && html`<${Autoscaling} service=${service} rule=${spec.autoscale} />`}
      <${Card} title="Events"><${LastEvents} about=${service.id} limit=${6} /><//>
    </div>
  </div>`;
