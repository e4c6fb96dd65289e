// Installs or updates a package: its options as a form, then a review. Only options that differ are sent.
import { html } from 'htm/preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { cosmos } from '../core/api.js';
import { useData } from '../core/data.js';
import { count, mebibytes, number, sentence } from '../core/format.js';
import { merge, parse, pretty, same, valueAt } from '../core/json.js';
import { go, here, links } from '../core/router.js';
import { may, ownFolder, session } from '../core/session.js';
import { drafts } from '../core/store.js';
import { useTrial } from '../forms/document.js';
import { countProblems, Fields, ProblemCount } from '../forms/field.js';
import { optionSections } from '../forms/schema.js';
import { Input, useWork } from '../parts/actions.js';
import { Card, Copy, Facts, Loaded, Note, Problem } from '../parts/basics.js';
import { FIELD, Value } from '../parts/diff.js';
import { Fits, forecast } from '../parts/forecast.js';
import { Undone, useSource } from '../parts/source.js';
import { Table } from '../parts/table.js';

const appsOf = spec => (spec.apps || spec.groups ? [...spec.apps ?? [], ...(spec.groups ?? []).flatMap(appsOf)] : [spec]);

/** What all instances of an app or group take from the cluster. */
export function Needs({ spec }) {
  const sum = each => appsOf(spec).reduce((all, app) => all + (app.instances ?? 1) * (each(app) ?? 0), 0);
  const volumes = app => (app.container?.volumes ?? []).reduce((all, one) => all + (one.persistent?.size ?? 0), 0);
  const disk = sum(app => (app.disk ?? 0) + volumes(app));
  return html`
    <${Facts} of=${[
      ['Id', spec.id], ['Instances', number(sum(() => 1))], ['CPUs', number(sum(app => app.cpus))],
      ['Memory', mebibytes(sum(app => app.mem))], ['Disk', disk > 0 && mebibytes(disk)],
    ]} />`;
}

function Room({ spec }) {
  const { data } = useData(`room ${JSON.stringify(spec)}`, { load: signal => forecast(spec, signal), once: true });
  return html`<${Fits} of=${data ?? []} />`;
}

function Options({ sections, form }) {
  const [name, setName] = useState(sections[0]?.name);
  const box = useRef();
  const section = sections.find(one => one.name === name);
  const open = next => {
    setName(next);
    requestAnimationFrame(() => box.current?.querySelector('[aria-invalid=true]')?.focus());
  };
  if (!section) return html`<p>This package has no options.</p>`;
  return html`
    <div class="options" ref=${box}>
      <nav aria-label="Options">
        ${sections.map(one => html`
          <button type="button" aria-current=${one === section || undefined} onClick=${() => open(one.name)}>
            ${sentence(one.name)} <${ProblemCount} of=${countProblems(one.fields, form)} />
          </button>`)}
      </nav>
      <div class="stack">
        <div><h2>${sentence(name)}</h2><small>${section.help}</small></div>
        <${Fields} fields=${section.fields} form=${form} />
      </div>
    </div>`;
}

function Review({ definition, sections, before, options, spec, plan }) {
  const value = (document, field) => valueAt(document, field.path) ?? field.fallback;
  const changed = sections.flatMap(section => section.fields).filter(field => !same(value(before ?? {}, field), value(options, field)));
  const columns = [
    FIELD,
    { name: before ? 'Now' : 'Default', cell: field => html`<${Value} of=${value(before ?? {}, field)} kind="bad" />` },
    { name: 'Yours', cell: field => html`<${Value} of=${value(options, field)} kind="ok" />` },
  ];
  const lines = [...plan?.changedOptions ?? [], ...plan?.changes ?? []];
  const { auth, task_tokens: taskTokens } = session.get().about.features;
  const needsToken = spec && appsOf(spec).some(app => app.labels?.SLIPWAY_SERVICE_PLANS && !app.env?.SLIPWAY_TOKEN
    && !app.env?.SLIPWAY_ACCOUNT_TOKEN);
  return html`
    ${auth && !taskTokens && needsToken && html`
      <${Note} kind="bad">
        It cannot start on this cluster. Its nodes find each other through the API, and with logins tasks only get a token for
        that with TLS. Set <code>tls-folder</code> on all nodes, or use a cluster without logins. If the package has
        the option <code>service.account-token</code>, that is enough.
      <//>`}
    ${definition.preInstallNotes && html`<${Note} kind="go"><span class="lines">${definition.preInstallNotes}</span><//>`}
    ${plan?.warnings && html`<${Note} kind="wait">${plan.warnings}<//>`}
    ${plan?.deletes?.length > 0 && html`
      <${Card} title="What the update deletes">
        <ul>${plan.deletes.map(line => html`<li>${line}</li>`)}</ul>
        <${Input} type="checkbox" name="deleteData" label="Delete this data" required />
      <//>`}
    ${plan?.changes && html`
      <${Card} title="What the update changes">
        ${lines.length ? html`<ul>${lines.map(line => html`<li>${line}</li>`)}</ul>` : html`<p>Nothing.</p>`}
      <//>`}
    <div class="columns">
      <${Card} title=${count(changed.length, 'changed option')} aside=${html`<${Copy} text=${pretty(options)} label="Copy as JSON" />`}>
        <${Table} label="Changed options" columns=${columns} rows=${changed} />
      <//>
      <${Card} title="What it takes from the cluster">${spec && html`<${Needs} spec=${spec} /><${Room} spec=${spec} />`}<//>
    </div>`;
}

/** A developer may not use the package's default name. */
function inOwnFolder(definition) {
  const name = definition.config?.properties?.service?.properties?.name?.default;
  const usual = typeof name === 'string' && name.replace(/^\//, '');
  return !usual || may.change(`/${usual}`) ? {} : { service: { name: ownFolder().slice(1) + usual } };
}

/** The cluster chooses the app of a dependency that is left empty, so the default must be sent if the user types it. */
function withOpenDependencies(config) {
  const open = structuredClone(config);
  for (const section of Object.values(open?.properties ?? {})) {
    const app = section.properties?.app;
    if (/^\/[a-z0-9-]+$/.test(app?.default)) {
      app.description = `${app.description ?? ''} If it is empty, a new installation takes its team's, else ${app.default}.`;
      delete app.default;
    }
  }
  return open;
}

/** The cluster decides on a flag such as the login if it is left out, so each other choice must be sent. */
function withSafeguards(config, isNew) {
  const flags = Object.values(config?.properties ?? {}).flatMap(section => Object.values(section.properties ?? {}));
  for (const flag of flags.filter(one => one.onWith)) {
    if (isNew && session.get().about.features[flag.onWith]) flag.default = true;
    else delete flag.default;
  }
  return config;
}

/** A draft must not take back what others have changed since. One that would is dropped. */
function resumed(draft, before) {
  const { base, options } = parse(drafts.read(draft) ?? '').value ?? {};
  if (!options || !before) return options;
  const { merged, conflicts } = merge(base ?? {}, before, options);
  return conflicts.length ? undefined : merged;
}

/** @param installed the options and the version of the installed `app`; missing for a new installation */
function Steps({ definition, app, installed, reviewing }) {
  const before = installed && (installed.userProvidedOptions ?? {});
  const draft = `package ${definition.name} ${app ?? ''}`;
  const [earlier] = useState(() => resumed(draft, before));
  const [options, setOptions] = useState(() => earlier ?? before ?? inOwnFolder(definition));
  const [result, setResult] = useState(null);
  const [planned, setPlanned] = useState();
  const sections = useMemo(
    () => optionSections(withSafeguards(withOpenDependencies(definition.config), !app)), [definition]);
  const work = useWork();
  const named = { packageName: definition.name, packageVersion: definition.version, options };
  const update = (call, more) => cosmos(call, { appId: app, packageVersion: definition.version, options, replace: true, ...more }, 1,
    { 'If-Match': `"${installed.serviceVersion}"` });
  const plan = () => (app ? update('service/plan') : cosmos('package/plan', named));
  const tried = useTrial(JSON.stringify([options, reviewing]),
    reviewing ? plan : () => cosmos('package/render', { ...named, appId: app }));
  const shown = tried.data ?? planned;
  const error = work.error ?? tried.error;
  const change = next => {
    drafts.write(draft, JSON.stringify({ base: before, options: next }));
    setOptions(next);
    setPlanned();
    work.clear();
  };
  const apply = async deleteData => {
    const answer = await (app ? update('service/update', { deleteData }) : cosmos('package/install', named, 2));
    drafts.write(draft, null);
    const isGroup = 'apps' in (shown?.marathonJson ?? {});
    setResult({ id: app ?? answer.appId, notes: answer.postInstallNotes, warnings: answer.warnings, isGroup });
  };
  const submit = event => {
    event.preventDefault();
    const deleteData = new FormData(event.currentTarget).has('deleteData');
    work.run(reviewing ? () => apply(deleteData) : () => plan().then(setPlanned).then(() => go(here({ step: 'review' }))));
  };
  if (result) {
    return html`
      <${Card} title="${result.id} is being deployed">
        ${result.warnings && html`<${Note} kind="wait">${result.warnings}<//>`}
        <p class="lines" role="status">${result.notes}</p>
        <a class="button primary" href=${(result.isGroup ? links.group : links.service)(result.id)}>Watch it start</a>
      <//>`;
  }
  return html`
    <form class="stack" onSubmit=${submit}>
      ${earlier && html`<${Note} kind="wait">This has the changes that you began earlier. Cancel discards them.<//>`}
      ${reviewing
        ? html`<${Review} definition=${definition} sections=${sections} before=${before} options=${options}
            spec=${shown?.marathonJson} plan=${shown} />`
        : html`<${Card}><${Options} sections=${sections} form=${{ document: options, problems: error?.details ?? [], change }} /><//>`}
      <div class="card submit">
        <div><${Problem} error=${error} /></div>
        ${reviewing ? html`<a href=${here({ step: '' })}>Back to the options</a>`
          : html`<a href=${links.package(definition.name)} onClick=${() => drafts.write(draft, null)}>Cancel</a>`}
        <button class="primary" aria-disabled=${work.busy}>${!reviewing ? 'Review' : app ? 'Update' : 'Install'}</button>
      </div>
    </form>`;
}

export function Install({ definition, query: { app, step } }) {
  const load = async () => (app ? cosmos('service/describe', { appId: app }) : null);
  return html`
    <${Undone} of=${useSource('package', app)} options />
    <${Loaded} state=${useData(`options ${app}`, { load, once: true })}>${installed => html`
      <${Steps} definition=${definition} app=${app} installed=${installed} reviewing=${step === 'review'} />`}
    <//>`;
}
