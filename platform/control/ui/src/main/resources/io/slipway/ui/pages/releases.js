// Releases, and the steps and checks of a blue-green or canary release with the buttons that steer it.
import { html } from 'htm/preact';
import { now, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { duration, millis, sentence, words } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action } from '../parts/actions.js';
import { Bar, Card, Facts, Folded, Heading, Loaded, Note, ServiceLinks, Status, Time } from '../parts/basics.js';
import { ReleaseHistory } from '../parts/history.js';
import { List, Table, useList } from '../parts/table.js';
import { detailsPath } from '../service/operations.js';

const PATH = '/slipway/v1/releases';

const COLUMNS = [
  {
    name: 'Release',
    cell: row => html`
      <a href=${links.release(row.id)}>
        ${row.services.join(', ')}${row.serviceCount > row.services.length && ` and ${row.serviceCount - row.services.length} more`}
      </a>
      <small><${Folded} text=${sentence(row.note)} /></small>`,
  },
  { name: 'Status', cell: row => html`<${Status} is=${row.status} />` },
  { name: 'Strategy', minor: true, cell: row => sentence(row.strategy) },
  { name: 'Started', sort: '-started', numeric: true, cell: row => html`<${Time} at=${row.started} />` },
];

export function ReleaseList({ service }) {
  const list = useList('releases', { parameters: { service }, sort: '-started', watch: { releases: '*' } });
  return html`<${List} list=${list} label="Releases" columns=${COLUMNS} none="None. 'slipway deploy' starts a release." />`;
}

const awaitsJobs = release => release.jobs?.some(job => job.state !== 'succeeded');
const hasRun = job => ['running', 'succeeded', 'failed'].includes(job.state);

const JOBS = [
  { name: 'Job', cell: job => (hasRun(job) ? html`<a href=${links.job(job.id)}>${job.id}</a>` : job.id) },
  { name: 'Status', cell: job => html`<${Status} is=${job.state} /><small>${sentence(job.note)}</small>` },
  { name: 'Since', numeric: true, minor: true, cell: job => html`<${Time} at=${job.since} />` },
  { name: 'Actions', unnamed: true, cell: job => hasRun(job) && html`<a href="${links.job(job.id)}/-/logs">Output</a>` },
];

/** The step is sent along, so that a click does not end a later step than the one on the screen. */
function Steering({ release }) {
  const act = (verb, query = {}) => () => send('POST', withQuery(`${PATH}/${release.id}/${verb}`, query));
  const step = release.stage?.step;
  if (release.ended) {
    return release.state !== 'live' && html`
      <${Action} label="Retry" title="Release these versions again" done="Started a new release."
        run=${() => act('retry')().then(next => go(links.release(next.id)))}><p>A new release starts.</p><//>`;
  }
  return release.state === 'deploying' && html`
    <${Action} label="Abort" title="Abort the release" confirm="Abort and roll back" kind="danger" run=${act('abort')}
      done="Rolling back."><p>Requests go back to the previous version, and the new instances are removed.</p><//>
    ${release.stage && !awaitsJobs(release) && html`
      <${Action} label="Hold" run=${act('hold', { step })} done="The release is held at this step." />
      <${Action} label="Promote fully" title="Skip all steps" run=${act('promote', { step, full: true })} done="Promoted.">
        <p>The new version gets all requests, without the checks of the remaining steps.</p>
      <//>
      <${Action} label="Promote" kind="primary" run=${act('promote', { step })} done="Promoted to the next step." />`}`;
}

/** The button for a release that waits for a person, on other pages than its own. */
export function Promote({ id }) {
  const path = `${PATH}/${encodeURIComponent(id)}`;
  const release = useData(path, { watch: { releases: id } }).data;
  return release?.stage && release.apps.every(app => may.change(app.id)) && html`
    <${Action} label="Promote" kind="primary small" done="Promoted to the next step."
      run=${() => send('POST', withQuery(`${path}/promote`, { step: release.stage.step }))} />`;
}

function Counts({ id, named }) {
  const progress = useData(detailsPath(id), { watch: { services: id } }).data?.progress;
  return progress && html`<p><b>${named && `${id}: `}${progress}.</b></p>`;
}

const CHECKS = [
  { name: 'Check', cell: result => result.check },
  { name: 'Verdict', cell: result => html`<${Status} is=${result.verdict} />` },
  { name: 'Measured', cell: result => result.message },
];

function Stage({ release: { stage, steps, state, apps } }) {
  const active = state === 'deploying';
  const present = steps[stage.step - 1];
  const left = active && stage.phase === 'measuring' && present
    ? present.holdSeconds - (now() - millis(stage.since)) / 1000 : 0;
  const kind = number => (number < stage.step || state === 'live' ? 'ok' : number === stage.step && active ? 'go' : 'idle');
  return html`
    <${Card} title="Steps">
      ${active && html`
        ${apps.slice(0, 10).map(app => html`<${Counts} key=${app.id} id=${app.id} named=${apps.length > 1} />`)}
        <p>
          <b>The new version gets ${stage.weight} % of the requests.</b>
          ${stage.note !== 'it waits for approval' && ` ${words(stage.phase)}${stage.note ? `: ${stage.note}` : ''}.`}
          ${left > 0 && ` This step lasts another ${duration(Math.round(left))}.`}
        </p>
        <${Bar} parts=${[[stage.weight, 'go']]} total=${100} />`}
      <ol class="steps">
        ${steps.map((step, i) => html`
          <li class=${kind(i + 1)} aria-current=${kind(i + 1) === 'go' ? 'step' : undefined}>
            <b>${step.weight} %</b>
            <small>${duration(step.holdSeconds)}${step.approval && ', then approval'}${kind(i + 1) === 'ok' && ' · done'}</small>
          </li>`)}
        <li class=${kind(steps.length + 1)}><b>100 %</b><small>then the old instances stop</small></li>
      </ol>
      <${Table} label="Checks" columns=${CHECKS} rows=${stage.results} none="No check has a result yet." />
    <//>`;
}

function Release({ id }) {
  const state = useData(`${PATH}/${encodeURIComponent(id)}`, { watch: { releases: id }, every: 5000 });
  const release = state.data;
  const ids = release?.apps.map(app => app.id) ?? [];
  const changes = app => app.versionBefore && html`
    <div><a href=${links.service(app.id, 'configuration', { from: app.versionBefore, to: app.version })}>Of ${app.id}</a></div>`;
  return html`
    <${Heading} title=${ids.length === 1 ? `Release of ${ids[0]}` : 'Release'} status=${release?.state}
      crumbs=${[['Releases', '/ui/releases']]}>
      ${release && ids.every(may.change) && html`<${Steering} release=${release} />`}
    <//>
    <${Loaded} state=${state}>${() => html`
      ${[release.problem, release.rollbackProblem].map(one => one && html`<${Note} kind="bad">${sentence(one.message)}<//>`)}
      ${release.jobs && html`<${Card} title="Jobs"><${Table} label="Jobs" columns=${JOBS} rows=${release.jobs} /><//>`}
      ${release.stage && !awaitsJobs(release) && html`<${Stage} release=${release} />`}
      <${ReleaseHistory} id=${release.id} services=${ids} />
      <${Card} title="Release">
        <${Facts} of=${[
          ['Services', html`<${ServiceLinks} ids=${ids.slice(0, 20)} total=${ids.length} />`],
          ['Changes', release.apps.some(app => app.versionBefore) && release.apps.slice(0, 20).map(changes)],
          ['Strategy', sentence(release.strategy)], ['Started', html`<${Time} at=${release.startedAt} />`],
          ['Failed tasks', release.failedTasks], ['Id', html`<code>${release.id}</code>`],
        ]} />
      <//>`}
    <//>`;
}

export const Page = ({ parts: [id] }) =>
  (id ? html`<${Release} id=${id} />` : html`<${Heading} title="Releases" /><${Card}><${ReleaseList} /><//>`);
