// Creates and edits apps and pods, with the same form.
import { html } from 'htm/preact';
import { useMemo, useState } from 'preact/hooks';
import { ApiError, exchange, get, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { sentence } from '../core/format.js';
import { go, here, links } from '../core/router.js';
import { may, ownFolder } from '../core/session.js';
import { DocumentEditor } from '../forms/document.js';
import { appSections, blankContainer, podSections } from '../forms/sections.js';
import { announce, groupCrumbs, Heading, Loaded, Note, Tabs } from '../parts/basics.js';
import { Fits, forecast } from '../parts/forecast.js';
import { Undone } from '../parts/source.js';
import { definition, detailsPath, replace, withInstances } from './operations.js';
import { AT_ONCE, release, Strategy } from './strategy.js';

/** A document with containers is a pod, also when it has been pasted into the form of an app. */
const isPod = spec => 'containers' in spec;

const sections = isNew => spec => (isPod(spec) ? podSections : appSections)(spec, isNew);

/** The answer of a dry run, and whether its instances find room. */
async function verdict(spec, { warnings }, signal) {
  return html`
    <span>It is valid.</span>
    <${Fits} of=${await forecast(spec, signal)} />
    ${warnings && html`<small class="wait">${sentence(warnings)}</small>`}`;
}

function deployed(id, { warnings }) {
  announce(`Deploying ${id}. ${sentence(warnings)}`);
  go(links.service(id));
}

export function Page({ query }) {
  const kind = query.kind === 'pod' ? 'pod' : 'app';
  const id = query.in ?? ownFolder();
  const base = kind === 'pod'
    ? { id, scaling: { kind: 'fixed', instances: 1 }, containers: [blankContainer('main')] }
    : { id, instances: 1, cpus: 0.1, mem: 128 };
  const post = (body, dryRun, signal) =>
    exchange('POST', withQuery(isPod(body) ? '/v2/pods' : '/v2/apps', { dryRun }), { body, signal });
  const tabs = [['app', 'App: one container'], ['pod', 'Pod: several containers']]
    .map(([one, name]) => ({ id: one, name, to: here({ kind: one }) }));
  return html`
    <${Heading} title="Create a service" crumbs=${groupCrumbs('/')} />
    ${!may.develop() ? html`<${Note}>Your roles do not allow that. An admin can make you a developer.<//>` : html`
      <${Tabs} of=${tabs} current=${kind} label="Kind" />
      <${DocumentEditor} key=${kind} name="new ${kind}" start=${{ base }} sections=${sections(true)} label="Deploy"
        trial=${async (spec, signal) => verdict(spec, await post(spec, 'true', signal), signal)}
        save=${spec => post(spec).then(answer => deployed(answer.data.id, answer))} cancel=${links.group('/')} />`}`;
}

/** @param from an earlier version to begin with */
export function Edit({ service, source, from }) {
  const opened = useMemo(() => service, []);
  const [strategy, setStrategy] = useState(AT_ONCE);
  const load = async signal => ({
    version: opened.version,
    base: await definition(opened, opened.version, signal),
    document: from && withInstances(opened, await definition(opened, from, signal)),
  });
  const current = async () => {
    const now = await get(detailsPath(service.id));
    return { version: now.version, base: await definition(now) };
  };
  const trial = async (spec, signal) =>
    verdict(spec, await replace(service, spec, { dryRun: 'true', force: true, signal }), signal);
  const save = async (spec, how) => {
    if (!strategy.kind) return deployed(service.id, await replace(service, spec, how));
    // Releases take no expected version, so it is compared just before.
    if ((await current()).version !== how.version) throw new ApiError(412, `${service.id} has been changed in the meantime.`);
    const { data, warnings } = await release(spec, strategy, how);
    announce(`Releasing ${service.id}. ${sentence(warnings)}`);
    return go(links.release(data.id));
  };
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
        <${Strategy} how=${strategy} onChange=${setStrategy} />
      <//>`}
    <//>`;
}
