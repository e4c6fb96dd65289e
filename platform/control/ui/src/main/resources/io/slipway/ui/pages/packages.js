// The catalogue, a package, and where it is installed.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { cosmos, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { words } from '../core/format.js';
import { go, here, links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Card, Empty, External, Facts, Folded, Heading, Loaded, Tabs } from '../parts/basics.js';
import { ShortSource, useSources } from '../parts/source.js';
import { PackageSymbol } from '../parts/symbols.js';
import { QueryInput, Table } from '../parts/table.js';
import { AtStake, Consequences, wipedWith } from '../parts/volumes.js';
import { Install, Needs } from './install.js';

const CARDS_MAX = 200;
const CRUMBS = [['Catalogue', '/ui/packages']];

function WipeChoice({ id }) {
  const [wipe, setWipe] = useState(false);
  return html`
    <${Input} type="checkbox" name="wipe" label="Delete its data too" onChange=${event => setWipe(event.target.checked)} />
    <${AtStake} app=${id} only=${wipedWith(id)} />
    ${wipe && html`<${Consequences} id=${id} wipe />`}`;
}

function InstalledActions({ row }) {
  const uninstall = values =>
    cosmos('package/uninstall', { packageName: row.name, appId: row.id, ...(values.wipe && { wipe: true }) });
  const form = version => withQuery(`${links.package(row.name)}/-/install`, { app: row.id, version });
  const update = row.update === row.version ? 'Update definition' : `Update to ${row.update}`;
  return may.change(row.id) && html`
    <span class="row">
      ${row.update && html`<a class="button small" href=${form(row.update)}>${update}</a>`}
      <a class="button small" href=${form(row.version)}>Change options</a>
      <${Action} label="Uninstall" title="Uninstall ${row.id}" kind="small danger" typed=${row.id} run=${uninstall}
        done="Uninstalled ${row.id}.">
        <p>Its services are stopped and removed. Its secrets stay, and so does its data, for a new installation with this id.</p>
        <${Consequences} id=${row.id} />
        <${WipeChoice} id=${row.id} />
      <//>
    </span>`;
}

function Installed({ name }) {
  const load = () => cosmos('package/list', { packageName: name, includeUpdates: true });
  const state = useData(`installed ${name}`, { load, watch: { deployments: '*' } });
  const rows = (state.data?.packages ?? [])
    .map(one => ({ ...one.packageInformation.packageDefinition, id: one.appId, update: one.updateVersion }));
  const sourceOf = useSources('package', rows.map(row => row.id), { deployments: '*' });
  const columns = [
    { name: 'Id', cell: row => html`<a href=${links.search(row.id)}>${row.id}</a><${ShortSource} of=${sourceOf(row.id)} />` },
    { name: 'Package', cell: row => html`<a href=${links.package(row.name)}>${row.name}</a> <span class="soft">${row.version}</span>
      ${row.update && html`<small>An update is available.</small>`}` },
    { name: 'Actions', unnamed: true, cell: row => html`<${InstalledActions} row=${row} />` },
  ];
  return rows.length > 0 && html`<${Card} title="Installed"><${Table} label="Installed" columns=${columns} rows=${rows} /><//>`;
}

/** The tags that several packages have, the most common first. */
function Categories({ chosen }) {
  const all = useData('all packages', { load: () => cosmos('package/search', {}) }).data?.packages ?? [];
  const tags = [...Map.groupBy(all.flatMap(one => one.tags), tag => tag)]
    .filter(([, uses]) => uses.length > 1).sort((a, b) => b[1].length - a[1].length).slice(0, 8);
  const tabs = [['', 'All'], ...tags.map(([tag]) => [tag, words(tag)])]
    .map(([id, name]) => ({ id, name, to: here({ tag: id }) }));
  return tags.length > 0 && html`<${Tabs} of=${tabs} current=${chosen} label="Categories" />`;
}

function Catalogue({ query }) {
  const load = () => cosmos('package/search', query.q ? { query: query.q } : {})
    .then(({ packages }) => ({ packages: packages.filter(one => !query.tag || one.tags.includes(query.tag)) }));
  const state = useData(`search ${query.q} ${query.tag}`, { load, keep: true });
  return html`
    <${Heading} title="Catalogue"><${QueryInput} name="q" label="Search packages" /><//>
    <${Installed} />
    <${Categories} chosen=${query.tag ?? ''} />
    <${Loaded} state=${state}>${({ packages }) => (!packages.length ? html`<${Empty}>No package matches.<//>` : html`
      <div class="cards">
        ${packages.slice(0, CARDS_MAX).map(one => html`
          <${Card} key=${one.name} title=${html`<${PackageSymbol} tags=${one.tags} /><a href=${links.package(one.name)}>${one.name}</a>`}
            aside=${html`<span class="badge">${one.currentVersion}</span>`}>
            <p class="lines"><${Folded} text=${one.description} length=${240} /></p>
            <small>${one.tags.join(' · ')}</small>
          <//>`)}
      </div>
      ${packages.length > CARDS_MAX && html`<${Empty}>Search to see the other ${packages.length - CARDS_MAX}.<//>`}`)}
    <//>`;
}

function Description({ definition, versions }) {
  const named = { packageName: definition.name, packageVersion: definition.version };
  const rendered = useData(JSON.stringify(named), { load: () => cosmos('package/render', named), once: true });
  const licences = definition.licenses?.map(one => html`<div><${External} to=${one.url}>${one.name}<//></div>`);
  const choice = html`
    <select aria-label="Version" value=${definition.version} onChange=${event => go(here({ version: event.target.value }))}>
      ${versions.map(version => html`<option>${version}</option>`)}
    </select>`;
  const notes = (title, text) => text && html`<h3>${title}</h3><p class="lines">${text}</p>`;
  return html`
    <${Installed} name=${definition.name} />
    <div class="columns">
      <${Card} title="About">
        <p class="lines">${definition.description}</p>
        <${Facts} of=${[
          ['Version', versions.length > 1 ? choice : definition.version], ['Maintainer', definition.maintainer],
          ['Website', definition.website && html`<${External} to=${definition.website}>${definition.website}<//>`],
          ['Licence', licences?.length > 0 && licences],
        ]} />
        ${notes('Before you install', definition.preInstallNotes)}${notes('Afterwards', definition.postInstallNotes)}
      <//>
      <${Card} title="What it takes with its defaults">
        ${rendered.error
          ? html`<${Empty}>That depends on options without a default.<//>`
          : html`<${Loaded} state=${rendered}>${data => html`<${Needs} spec=${data.marathonJson} />`}<//>`}
      <//>
    </div>`;
}

function Package({ name, installing, query }) {
  const load = async () => {
    const [described, listed] = await Promise.all([
      cosmos('package/describe', { packageName: name, packageVersion: query.version }, 3),
      cosmos('package/list-versions', { packageName: name, includePackageVersions: true }),
    ]);
    const versions = Object.entries(listed.results).sort((a, b) => b[1] - a[1]).map(([version]) => version);
    return { definition: described.package, versions };
  };
  const state = useData(`${name} ${query.version}`, { load, once: true });
  const title = !installing ? name : query.app ? `Update ${query.app}` : `Install ${name}`;
  return html`
    <${Heading} title=${title} crumbs=${installing ? [...CRUMBS, [name, links.package(name)]] : CRUMBS}>
      ${!installing && state.data && may.develop() && html`
        <a class="button primary" href=${withQuery(`${links.package(name)}/-/install`, { version: query.version })}>Install</a>`}
    <//>
    <${Loaded} state=${state}>${({ definition, versions }) => (installing
      ? html`<${Install} definition=${definition} query=${query} />`
      : html`<${Description} definition=${definition} versions=${versions} />`)}
    <//>`;
}

export const Page = ({ parts: [name, , tab], query }) => (name
  ? html`<${Package} name=${name} installing=${tab === 'install' && may.develop()} query=${query} />`
  : html`<${Catalogue} query=${query} />`);
