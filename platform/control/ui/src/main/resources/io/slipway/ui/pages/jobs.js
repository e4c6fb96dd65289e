// Jobs, their runs, and their form.
import { html } from 'htm/preact';
import { exchange, get, ifStill, send } from '../core/api.js';
import { useData } from '../core/data.js';
import { count, duration, mebibytes, millis, moment, sentence } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may, ownFolder } from '../core/session.js';
import { DocumentEditor } from '../forms/document.js';
import { jobSections } from '../forms/sections.js';
import { Action } from '../parts/actions.js';
import { announce, Card, Facts, Folded, Heading, Loaded, Status, Time } from '../parts/basics.js';
import { Log } from '../parts/log.js';
import { Source, Undone, useSource } from '../parts/source.js';
import { List, Table, useList } from '../parts/table.js';

const CRUMBS = [['Jobs', '/ui/jobs']];

const api = id => `/v1/jobs/${encodeURIComponent(id)}`;
const pathOf = id => `/${id.replaceAll('.', '/')}`;

const RunNow = ({ id, kind }) => may.change(pathOf(id)) && html`
  <${Action} label="Run now" kind=${kind} done="Started ${id}."
    run=${(values, { key }) => send('POST', `${api(id)}/runs`, {}, { 'Idempotency-Key': key })} />`;

/** How long the last runs took, oldest first. */
function Trend({ runs }) {
  const longest = Math.max(...runs.map(run => run.seconds));
  const text = run => `${duration(run.seconds)}${run.failed ? ', failed' : ''}`;
  return runs.length > 0 && html`
    <span class="trend" role="img" aria-label="Last runs: ${runs.map(text).join('; ')}">
      ${runs.map(run => html`
        <i class=${run.failed ? 'bad' : 'ok'} title=${text(run)} style=${{ height: `${100 * run.seconds / longest}%` }} />`)}
    </span>`;
}

const COLUMNS = [
  {
    name: 'Job',
    sort: 'id',
    cell: job => html`<a href=${links.job(job.id)}>${job.id}</a><small><${Folded} text=${job.description} /></small>`,
  },
  { name: 'Status', sort: '-severity', cell: job => html`<${Status} is=${job.status} />` },
  { name: 'Durations', minor: true, cell: job => html`<${Trend} runs=${job.runs} />` },
  { name: 'Last run', sort: '-last', numeric: true, minor: true, cell: job => html`<${Time} at=${job.last} />` },
  { name: 'Next run', sort: 'next', numeric: true, minor: true, cell: job => html`<${Time} at=${job.next} />` },
  { name: 'Actions', unnamed: true, cell: job => html`<${RunNow} id=${job.id} kind="small" />` },
];

const Jobs = () => html`
  <${Heading} title="Jobs">
    ${may.develop() && html`<a class="button primary" data-key="c" href="/ui/jobs/-/create">Create a job</a>`}
  <//>
  <${Card}>
    <${List} list=${useList('jobs', { sort: 'id', watch: { jobs: '*' } })} label="Jobs" columns=${COLUMNS}
      none="There are no jobs. A job runs a program by a schedule, on request, or after other jobs." />
  <//>`;

/** Newest first. */
function runsOf({ activeRuns, history = {} }) {
  return [activeRuns, history.successfulFinishedRuns, history.failedFinishedRuns, history.skippedFinishedRuns]
    .flatMap(runs => runs ?? []).map(run => ({ ...run, status: run.state }))
    .sort((a, b) => millis(b.createdAt) - millis(a.createdAt));
}

const seconds = run => (millis(run.finishedAt) - millis(run.createdAt)) / 1000;

function RunActions({ job, run }) {
  const path = `${api(job)}/runs/${encodeURIComponent(run.id)}`;
  const openLog = async () => {
    const task = (await get(path)).tasks.findLast(one => one.sandbox);
    if (!task) throw new Error('No task of this run has started, so there is no log.');
    go(links.task(task.agentId, task.sandbox.split('/')[2], task.id));
  };
  return html`
    <span class="row">
      ${run.tasks?.length > 0 && may.readFiles(pathOf(job)) && html`<${Action} label="Log" kind="small" run=${openLog} />`}
      ${!run.finishedAt && may.change(pathOf(job)) && html`
        <${Action} label="Stop" title="Stop this run" kind="small danger" done="Stopping the run."
          run=${() => send('POST', `${path}/actions/stop`, {})}><p>Its task is killed.</p><//>`}
    </span>`;
}

const interval = run => run.intervalEnd && html`<small>For ${moment(run.intervalEnd)}</small>`;

function Details({ job, source }) {
  const runs = runsOf(job);
  const measured = runs.filter(run => run.status === 'success' || run.status === 'failed').reverse();
  const columns = [
    { name: 'Started', cell: run => html`<${Time} at=${run.createdAt} />${interval(run)}` },
    { name: 'Result', cell: run => html`<${Status} is=${run.status} /><small>${sentence(run.reason ?? '')}</small>` },
    { name: 'Took', numeric: true, cell: run => run.finishedAt && duration(seconds(run)) },
    { name: 'Actions', unnamed: true, cell: run => html`<${RunActions} job=${job.id} run=${run} />` },
  ];
  const schedule = one => html`
    <div class="row" key=${one.id}>
      <span><code>${one.cron}</code> ${one.timezone}, ${one.enabled ? html`next <${Time} at=${one.nextRunAt} />` : 'off'}</span>
      ${job.schedules.length > 1 && may.change(pathOf(job.id))
        && html`<${Pause} job=${job.id} schedule=${one} name=${one.id} kind="small" source=${source} />`}
    </div>`;
  const trend = html`<${Trend} runs=${measured.map(run => ({ failed: run.status === 'failed', seconds: seconds(run) }))} />`;
  return html`
    <div class="columns">
      <${Card} title="Runs" aside=${trend}><${Table} label="Runs" columns=${columns} rows=${runs} none="It has not run yet." /><//>
      <${Card} title="Definition">
        <${Facts} of=${[
          ['Description', job.description], ['Image', job.run.docker?.image],
          ['Command', html`<code><${Folded} text=${job.run.cmd ?? job.run.args?.join(' ') ?? ''} /></code>`],
          ['Resources', `${count(job.run.cpus, 'CPU')}, ${mebibytes(job.run.mem)}`],
          ['Time limit', job.run.timeoutSeconds && duration(job.run.timeoutSeconds)],
          ['Concurrency', job.concurrencyPolicy],
          ['Priority', job.run.priority?.toString()],
          ['Schedules', job.schedules?.length ? job.schedules.map(schedule) : 'None'],
          ['Runs after', job.dependencies?.map(one => one.id).join(', ')],
          ['Waits for removed jobs', job.missingDependencies?.join(', ')],
        ]} />
      <//>
    </div>`;
}

/** Each schedule has its own switch, because one that is off may be meant to stay so. */
function Pause({ job, schedule: { id, enabled: was }, name = 'schedule', kind, source }) {
  const enabled = !was;
  const run = async () => {
    const path = `${api(job)}/schedules/${encodeURIComponent(id)}`;
    const { data: { nextRunAt, nextRuns, ...schedule }, version } = await exchange('GET', path);
    await send('PUT', path, { ...schedule, enabled }, ifStill(version));
  };
  return html`
    <${Action} label="${enabled ? 'Resume' : 'Pause'} ${name}" kind=${kind} run=${run}
      done=${enabled ? 'It runs by this schedule again.' : 'It no longer runs by this schedule.'}
      children=${source && !enabled && html`<${Undone} of=${source} />`} />`;
}

function Job({ id }) {
  const state = useData(`${api(id)}?embed=activeRuns,schedules,history`, { watch: { jobs: id }, every: 15000 });
  const source = useSource('job', id, { jobs: id });
  const remove = () => send('DELETE', `${api(id)}?stopCurrentJobRuns=true`).then(() => go('/ui/jobs'));
  return html`
    <${Heading} title=${id} crumbs=${CRUMBS}>
      ${may.readFiles(pathOf(id)) && html`<a class="button" data-key="l" href="${links.job(id)}/-/logs">Output of all runs</a>`}
      ${state.data && may.change(pathOf(id)) && html`
        <${Action} label="Delete" title="Delete ${id}" kind="danger" run=${remove} done="Deleted ${id}.">
          <p>Its active runs are stopped. Its schedules and history are removed.</p><${Undone} of=${source} />
        <//>
        ${state.data.schedules?.length === 1 && html`<${Pause} job=${id} schedule=${state.data.schedules[0]} source=${source} />`}
        <a class="button" data-key="e" href="${links.job(id)}/-/edit">Edit</a><${RunNow} id=${id} kind="primary" />`}
    <//>
    <${Loaded} state=${state}>${job => html`<${Source} of=${source} /><${Details} job=${job} source=${source} />`}<//>`;
}

const Output = ({ id }) => html`
  <${Heading} title="Output of ${id}" crumbs=${[...CRUMBS, [id, links.job(id)]]} />
  <${Card}><${Log} of=${{ job: id }} /><//>`;

/** Without an `id` it creates a job. */
function Form({ id }) {
  const blank = { id: ownFolder().slice(1).replaceAll('/', '.'), run: { cpus: 0.1, mem: 128, disk: 0 } };
  const load = async () => {
    const { data: job, version } = id ? await exchange('GET', `${api(id)}?embed=schedules`) : { data: blank };
    return { base: { ...job, schedules: (job.schedules ?? []).map(({ nextRunAt, nextRuns, ...schedule }) => schedule) }, version };
  };
  const save = async ({ definition: edited }, { base, version }) => {
    // A text that does not say whether a schedule is on leaves it as it is.
    const kept = one => ({ enabled: base.schedules.find(other => other.id === one.id)?.enabled, ...one });
    const definition = { ...edited, schedules: edited.schedules?.map(kept) };
    const job = await (id ? send('PUT', `/v0/scheduled-jobs/${encodeURIComponent(id)}`, definition, ifStill(version ?? 'unknown'))
      : send('POST', '/v0/scheduled-jobs', definition));
    announce(`Saved ${job.id}.`);
    go(links.job(job.id));
  };
  return html`
    <${Heading} title=${id ? `Edit ${id}` : 'Create a job'} crumbs=${CRUMBS} />
    <${Undone} of=${useSource('job', id)} />
    <${Loaded} state=${useData(`job ${id}`, { load, once: true })}>${start => html`
      <${DocumentEditor} name="job ${id ?? ''}" start=${start} sections=${() => jobSections(!id)} save=${save}
        current=${id && load} label="Save" cancel=${id ? links.job(id) : '/ui/jobs'} />`}
    <//>`;
}

export function Page({ parts }) {
  const [id] = parts;
  if (parts.at(-1) === 'create' && id === '-') return html`<${Form} />`;
  if (parts[2] === 'edit' && may.change(pathOf(id))) return html`<${Form} id=${id} />`;
  if (parts[2] === 'logs') return html`<${Output} id=${id} />`;
  return id ? html`<${Job} id=${id} />` : html`<${Jobs} />`;
}
