// The versions of a service: what differs between any two, and the way back to an earlier one.
import { html } from 'htm/preact';
import { useMemo } from 'preact/hooks';
import { get } from '../core/api.js';
import { useData } from '../core/data.js';
import { moment } from '../core/format.js';
import { pretty } from '../core/json.js';
import { go, here, links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action } from '../parts/actions.js';
import { Card, Copy, Empty, Folded, Loaded } from '../parts/basics.js';
import { Diff } from '../parts/diff.js';
import { definition, planRollback, rollBack, versions } from './operations.js';

const useVersion = (service, version) => useData(version ? `${service.id} ${version}` : null, {
  load: signal => definition(service, version, signal), once: true,
});

/** The words for the versions of releases that did not go live, also for those that scaled them meanwhile. */
function marksOf(id, all, releases) {
  return Object.fromEntries(releases.filter(one => one.ended && one.state !== 'live').flatMap(release => {
    const first = release.apps.find(app => app.id === id)?.version;
    const during = all.filter(version => version >= first && version <= release.since);
    const own = release.state === 'failed' ? during.slice(-1) : during.slice(1); // the newest is its rollback
    return own.map(version => [version, release.problem?.kind === 'aborted' ? 'aborted' : 'failed']);
  }));
}

function VersionChoice({ label, name, all, marks, value }) {
  const text = (version, i) => [moment(version), i === 0 && '(current)', marks[version] && `(${marks[version]})`].filter(Boolean).join(' ');
  return html`
    <label class="field">
      <span>${label}</span>
      <select value=${value} onChange=${event => go(here({ [name]: event.target.value }))}>
        ${all.map((version, i) => html`<option value=${version}>${text(version, i)}</option>`)}
      </select>
    </label>`;
}

function Plan({ service, spec, version }) {
  const state = useData(`rollback ${service.id} ${version}`, { load: signal => planRollback(service, version, signal), once: true });
  return html`
    <${Loaded} state=${state}>${target => html`<${Diff} before=${spec} after=${target} names=${['Now', 'After the rollback']} />`}<//>`;
}

function Restore({ service, spec, version }) {
  const run = ({ force }) => rollBack(service, version, force).then(() => go(links.service(service.id)));
  return html`
    <a class="button small" href=${links.service(service.id, 'edit', { from: version })}>Edit from this version</a>
    <${Action} label="Roll back to this version" title="Roll back to ${moment(version)}" confirm="Roll back"
      kind="small" forcible run=${run} done="Rolling back ${service.id}.">
      <p>It is a release. The number of instances does not change. To go back without a volume, edit from this version.</p>
      <${Plan} service=${service} spec=${spec} version=${version} />
    <//>`;
}

function Versions({ service, spec, all, marks, query }) {
  const to = all.includes(query.to) ? query.to : all[0];
  const from = all.includes(query.from) ? query.from
    : all.slice(all.indexOf(to) + 1).find(version => !marks[version]) ?? all[1];
  const [older, newer] = [useVersion(service, from), useVersion(service, to)];
  const text = useMemo(() => newer.data && pretty(newer.data), [newer.data]);
  const restore = older.data && from !== all[0] && may.change(service.id)
    && html`<${Restore} service=${service} spec=${spec} version=${from} />`;
  return html`
    <${Card} title="Changes">
      ${all.length < 2 ? html`<${Empty}>It has only one version.<//>` : html`
        <div class="columns">
          <div class="field">
            <${VersionChoice} label="From version" name="from" all=${all} marks=${marks} value=${from} />
            <div class="toolbar">${restore}</div>
          </div>
          <${VersionChoice} label="To version" name="to" all=${all} marks=${marks} value=${to} />
        </div>
        <${Loaded} state=${older.data ? newer : older}>
          ${() => html`<${Diff} before=${older.data} after=${newer.data} names=${['From', 'To']} />`}
        <//>`}
    <//>
    ${text && html`
      <${Card} title="Definition of ${moment(to)}" aside=${html`<${Copy} text=${text} label="Copy JSON" />`}>
        <pre><${Folded} text=${text} length=${6000} /></pre>
      <//>`}`;
}

export function Configuration({ service, spec, query }) {
  const load = async signal => {
    const [all, { releases }] = await Promise.all([versions(service, signal), get('/slipway/v1/releases', signal)]);
    return { all, marks: marksOf(service.id, all, releases) };
  };
  return html`
    <${Loaded} state=${useData(`versions ${service.id} ${service.version} ${service.release}`, { load, once: true, keep: true })}>
      ${found => html`<${Versions} service=${service} spec=${spec} ...${found} query=${query} />`}
    <//>`;
}
