// Creates and edits apps and pods, with the same form. Each change is a release, as that of `slipway deploy`.
import { html } from 'htm/preact';
import { useMemo } from 'preact/hooks';
import { ApiError, get } from '../core/api.js';
import { useData } from '../core/data.js';
import { sentence } from '../core/format.js';
import { go, here, links } from '../core/router.js';
import { may, ownFolder } from '../core/session.js';
import { DocumentEditor } from '../forms/document.js';
import { appSections, blankContainer, podSections } from '../forms/sections.js';
import { announce, groupCrumbs, Heading, Loaded, Note, Tabs } from '../parts/basics.js';
import { Fits, forecast } from '../parts/forecast.js';
import { Undone } from '../parts/source.js';
import { definition, detailsPath, forced, timeless, withInstances } from './operations.js';
import { AS_DEFINED, release, Strategy } from './strategy.js';

/** A document with containers is a pod, also when it has been pasted into the form of an app. */
const isPod = spec => 'containers' in spec;

const sections = isNew => spec => (isPod(spec) ? podSections : appSections)(spec, isNew);

/** The answer to a dry run of what Deploy would start, and whether its instances find room. */
async function dryRun(reading, strategy, how) {
  const { data, warnings } = await release(reading, strategy, { ...how, dryRun: 'true' });
  const verdict = html`
    <span>It is valid.</span>
    <${Fits} of=${await forecast(reading.release.apps, how.signal)} />
    ${[warnings, ...data.warnings].filter(Boolean).map(text => html`<small class="wait">${sentence(text)}</small>`)}`;
  const changes = data.changes.map(one => (one.before ? { ...one, before: timeless(one.before), after: timeless(one.after) } : one));
  return { verdict, changes };
}

/** Goes to where it can be followed. */
async function deploy(reading, strategy, how) {
  const { data, warnings } = await release(reading, strategy, how);
  const ids = data.apps.map(one => one.id);
  announce(`Releasing ${ids.join(', ')}. ${sentence(warnings)}`);
  go(ids.length > 1 || strategy.kind || data.stage ? links.release(data.id) : links.service(ids[0]));
}

/** Returns the reading, if it is that of services, or with an `id` that of only this one. */
function ofService(reading, id) {
  if (reading.kind === 'job') throw new ApiError(422, 'This is a job. Create it under Jobs.');
  const ids = reading.release.apps.map(one => one.id).join(', ');
  if (id && ids !== id) throw new ApiError(422, `This defines ${ids}, not ${id}. Correct its id, or create a new service.`);
  return reading;
}

const NEW = { 'If-None-Match': '*' };

export function Page({ query }) {
  const kind = query.kind === 'pod' ? 'pod' : 'app';
  const id = query.in ?? ownFolder();
  const base = kind === 'pod'
    ? { id, scaling: { kind: 'fixed', instances: 1 }, containers: [blankContainer('main')] }
    : { id, instances: 1, cpus: 0.1, mem: 128 };
  const tabs = [['app', 'App: one container'], ['pod', 'Pod: several containers']]
    .map(([one, name]) => ({ id: one, name, to: here({ kind: one }) }));
  return html`
    <${Heading} title="Create a service" crumbs=${groupCrumbs('/')} />
    ${!may.develop() ? html`<${Note}>Your roles do not allow that. An admin can make you a developer.<//>` : html`
      <${Tabs} of=${tabs} current=${kind} label="Kind" />
      <${DocumentEditor} key=${kind} name="new ${kind}" start=${{ base }} sections=${sections(true)} label="Deploy"
        trial=${(reading, signal) => dryRun(ofService(reading), AS_DEFINED, { headers: NEW, signal })}
        save=${reading => deploy(ofService(reading), AS_DEFINED, { headers: NEW })} cancel=${links.group('/')} />`}`;
}

/** @param from an earlier version to begin with */
export function Edit({ service, source, from }) {
  const opened = useMemo(() => service, []);
  const load = async signal => ({
    version: opened.version,
    choices: AS_DEFINED,
    base: await definition(opened, opened.version, signal),
    document: from && withInstances(opened, await definition(opened, from, signal)),
  });
  const current = async () => {
    const now = await get(detailsPath(service.id));
    return { version: now.version, base: await definition(now) };
  };
  // No force lets a release with steps replace a deployment, but a forced dry run would pass.
  const trial = (reading, signal, choices) => dryRun(ofService(reading, service.id), choices,
    { force: (choices.kind || reading.release.strategy) === 'rolling' ? forced(service) : 'false', signal });
  const save = (reading, { version, choices, force }) =>
    deploy(ofService(reading, service.id), choices, { force: forced(service, force), headers: { 'If-Match': `"${version}"` } });
  const name = `edit ${service.id} ${from ?? ''}`;
  return html`
    <${Heading} title="Edit ${service.id}" crumbs=${groupCrumbs(service.id)} />
    <${Undone} of=${source} />
    <${Loaded} state=${useData(name, { load, once: true })}>${start => html`
      ${start.base.labels?.DCOS_PACKAGE_NAME && html`
        <${Note} kind="wait">
          It belongs to a package, whose next update replaces what you change here.
          ${' '}<a href=${links.package(start.base.labels.DCOS_PACKAGE_NAME)}>Change the options of the package</a> instead.
        <//>`}
      <${DocumentEditor} name=${name} start=${start} sections=${sections(false)} label="Deploy" forcible
        trial=${trial} current=${current} cancel=${links.service(service.id)} save=${save}>
        ${(how, onChange) => html`<${Strategy} how=${how} onChange=${onChange} />`}
      <//>`}
    <//>`;
}
