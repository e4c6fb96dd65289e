// The pools of build agents for Jenkins: their agents, and the builds that wait.
import { html } from 'htm/preact';
import { send } from '../core/api.js';
import { useData } from '../core/data.js';
import { sentence } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Bar, Card, Heading, Loaded, Note, Status, Time } from '../parts/basics.js';
import { OfPackage } from '../parts/installed.js';
import { Table } from '../parts/table.js';

const ROWS_MAX = 200;

const AGENTS = [
  { name: 'Agent', cell: agent => html`${agent.name}<small>${[agent.job, agent.problem].filter(Boolean).join(': ')}</small>` },
  { name: 'Status', cell: agent => html`<${Status} is=${agent.state} />` },
  { name: 'Node', minor: true, cell: agent => agent.node },
  { name: 'Since', numeric: true, cell: agent => html`<${Time} at=${agent.since} />` },
];

const QUEUE = [
  { name: 'Job', cell: build => html`${build.job}<small>${build.reason || build.why}</small>` },
  { name: 'Label', cell: build => build.label || 'any' },
  { name: 'Since', numeric: true, cell: build => html`<${Time} at=${build.since} />` },
];

const BROKEN = [
  { name: 'Build', cell: agent => html`${agent.builds.join(', ')}<small>${agent.why}</small>` },
  { name: 'Ended', numeric: true, cell: agent => html`<${Time} at=${agent.when} />` },
];

function Limits({ service, template }) {
  const path = `${links.site(service.serviceName)}v1/templates/${encodeURIComponent(template.name)}`;
  const run = values => send('PUT', path, { minimum: Number(values.minimum), maximum: Number(values.maximum) });
  return may.change(service.id) && html`
    <${Action} label="Scale" title="Agents of ${template.name}" kind="small" run=${run} done="Changed the limits.">
      <${Input} name="minimum" label="Minimum" type="number" min="0" value=${template.minimum} required />
      <${Input} name="maximum" label="Maximum" type="number" min="0" value=${template.maximum} required />
    <//>`;
}

function Pool({ service }) {
  const site = links.site(service.serviceName);
  const state = useData(service.ready > 0 ? `${site}v1/status` : null, { every: 2000 });
  const use = (status, template) => {
    const agents = status.agents.filter(agent => agent.template === template.name);
    const busy = agents.filter(agent => agent.state === 'busy').length;
    return html`
      <span class="meter">
        ${agents.length} of ${template.maximum}, ${busy} busy
        <${Bar} parts=${[[busy, 'ok'], [agents.length - busy, 'idle']]} total=${template.maximum} />
      </span>`;
  };
  const templates = status => [
    { name: 'Template', cell: template => html`${template.name}<small class="bad">${template.problem}</small>` },
    { name: 'Priority', minor: true, cell: one => `${one.priority ?? 'None'}${one.revocable ? ', borrows' : ''}` },
    { name: 'Agents', cell: template => use(status, template) },
    { name: 'Actions', unnamed: true, cell: template => html`<${Limits} service=${service} template=${template} />` },
  ];
  const aside = html`<${Status} is=${service.status} />${service.ready > 0 && html`<a href=${site}>Times and usage by job</a>`}`;
  return html`
    <${Card} title=${html`<a href=${links.service(service.id)}>${service.id}</a>`} aside=${aside}>
      ${service.ready === 0 ? html`<p>The pool is not ready. ${sentence(service.reason)}</p>` : html`
        <${Loaded} state=${state}>${status => html`
          ${status.controllers.filter(one => !one.reachable).map(one => one.contacted === false
            ? html`<${Note} kind="wait">The pool waits for the first response of Jenkins ${one.name}.<//>`
            : html`<${Note} kind="bad">Jenkins ${one.name} is unreachable: ${one.problem}<//>`)}
          <${Table} label="Templates" columns=${templates(status)} rows=${status.templates} />
          <h3>Agents</h3>
          <${Table} label="Agents" columns=${AGENTS} rows=${status.agents.slice(0, ROWS_MAX)} />
          <h3>Waiting builds</h3>
          <${Table} label="Waiting builds" columns=${QUEUE} rows=${status.controllers.flatMap(one => one.queue).slice(0, ROWS_MAX)} />
          ${status.broken?.length > 0 && html`
            <h3>Builds that lost their agent</h3>
            <${Table} label="Builds that lost their agent" columns=${BROKEN} rows=${status.broken} />`}`}
        <//>`}
    <//>`;
}

export const Page = () => html`
  <${Heading} title="Build agents" />
  <${OfPackage} name="jenkins-agents" none="No pool is installed. One starts agents when Jenkins has builds that wait.">
    ${services => services.map(service => html`<${Pool} key=${service.id} service=${service} />`)}
  <//>`;
