// The folders that `slipway apply` has applied, their objects, and previews.
import { html } from 'htm/preact';
import { useMemo } from 'preact/hooks';
import { send, withQuery } from '../core/api.js';
import { pageOf } from '../core/folders.js';
import { count, mebibytes, millis, number, words } from '../core/format.js';
import { links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action } from '../parts/actions.js';
import { Card, Empty, Facts, Folded, Heading, Loaded, Status, Time } from '../parts/basics.js';
import { Commit, FOLDERS, Stamp, useFolders } from '../parts/source.js';
import { List, useChoice } from '../parts/table.js';
import { AtStake } from '../parts/volumes.js';

const WATCH = { deployments: '*', secrets: '*' };

/** The states of objects in words, those that need a look first. */
const STATES = {
  removed: 'removed-by-hand', changed: 'changed-by-hand', applying: 'not-finished', applied: 'applied', unchecked: 'not-compared',
};

const PAGES = {
  app: links.service,
  pod: links.service,
  job: links.job,
  package: links.search,
  compose: links.group,
  secret: q => withQuery('/ui/secrets', { q }),
  team: name => `/ui/teams/${encodeURIComponent(name)}`,
  quota: () => '/ui/quotas',
  receiver: () => '/ui/alerts',
  backups: () => '/ui/system/backups',
};

/** A list of rows that the browser has, made from the `data` of a state. */
function useRows(state, rowsOf, sort) {
  const choice = useChoice(sort);
  const rows = useMemo(() => state.data && rowsOf(state.data), [state.data]);
  return { ...choice, state: { ...state, data: rows && pageOf(rows, choice.request) } };
}

const byHand = folder => folder.objects.filter(one => one.state === 'changed' || one.state === 'removed').length;

function statusOf(folder) {
  if (folder.preview?.removing) return 'removing';
  if (folder.unfinished || folder.objects.some(one => one.state === 'applying')) return STATES.applying;
  return byHand(folder) > 0 ? STATES.changed : 'applied';
}

function Remove({ folder: { name, path, preview }, kind = '' }) {
  const run = () => send('DELETE', withQuery(`${FOLDERS}/${encodeURIComponent(name)}/preview`, { path }));
  return preview && !preview.removing && may.change(path) && html`
    <${Action} label="Remove" title="Remove the preview ${path}" kind="${kind} danger" typed=${path} run=${run}
      done="Removing ${path}.">
      <p>All services, jobs, secrets and volumes in ${path} are deleted, also those made by hand. The data is lost for good.</p>
      <${AtStake} app=${path} />
    <//>`;
}

const End = ({ folder: { preview, left } }) => (!preview.removing ? html`ends <${Time} at=${preview.expires} />`
  : html`<${Folded} text=${left.length ? `its removal waits for: ${left.join(', ')}` : 'it is being removed'} />`);

const folderRow = folder => ({
  ...folder,
  id: `${folder.path} ${folder.name}`,
  text: `${folder.path} ${folder.name} ${folder.applied.commit ?? ''} ${folder.preview ? 'preview' : ''}`,
  status: statusOf(folder),
  size: folder.objects.length,
  byHand: byHand(folder),
  time: millis(folder.applied.time),
});

const FOLDER_COLUMNS = [
  {
    name: 'Folder',
    sort: 'id',
    cell: row => html`
      <a href=${links.folder(row)}>${row.name}</a><small>${row.path}</small>
      ${row.preview && html`<small>Preview, <${End} folder=${row} /></small>`}`,
  },
  { name: 'Status', sort: '-status', cell: row => html`<${Status} is=${row.status} />` },
  { name: 'Commit', minor: true, cell: row => html`<${Commit} of=${row.applied.commit} />` },
  { name: 'Objects', sort: '-size', numeric: true, minor: true, cell: row => number(row.size) },
  { name: 'Changed by hand', sort: '-byHand', numeric: true, minor: true, cell: row => number(row.byHand) },
  { name: 'Applied', sort: '-time', numeric: true, minor: true, cell: row => html`<${Time} at=${row.applied.time} />` },
  { name: 'Actions', unnamed: true, cell: row => html`<${Remove} folder=${row} kind="small" />` },
];

const Folders = () => html`
  <${Heading} title="Folders" />
  <${Card}>
    <${List} list=${useRows(useFolders('/', WATCH), ({ folders }) => folders.map(folderRow), 'id')} label="Folders"
      columns=${FOLDER_COLUMNS}
      none=${html`No folder has been applied. <code>slipway apply FOLDER</code> makes the cluster match the files in one.`} />
  <//>`;

const objectRow = object => ({
  ...object,
  object,
  id: `${object.id} ${object.kind}`,
  text: `${object.kind} ${object.id} ${object.file} ${object.applied.commit ?? ''}`,
  status: STATES[object.state] ?? object.state,
  rank: Object.keys(STATES).indexOf(object.state),
  time: millis(object.applied.time),
});

const ObjectLink = ({ of: { kind, id, state } }) =>
  (Object.hasOwn(PAGES, kind) && state !== 'removed' ? html`<a href=${PAGES[kind](id)}>${id}</a>` : html`<span>${id}</span>`);

const OBJECT_COLUMNS = [
  { name: 'Object', sort: 'id', cell: row => html`<${ObjectLink} of=${row.object} /><small>${words(row.kind)}</small>` },
  { name: 'Status', sort: 'rank', cell: row => html`<${Status} is=${row.status} />` },
  { name: 'File', sort: 'file', minor: true, cell: row => html`<code><${Folded} text=${row.file} /></code>` },
  { name: 'Commit', minor: true, cell: row => html`<${Commit} of=${row.applied.commit} />` },
  { name: 'Applied', sort: '-time', numeric: true, minor: true, cell: row => html`<${Time} at=${row.applied.time} />` },
];

function Details({ folder }) {
  const { path, preview, applied, objects } = folder;
  const list = useRows({ data: objects }, all => all.map(objectRow), 'rank');
  const limits = preview && `Up to ${count(preview.cpus, 'CPU')} and ${mebibytes(preview.mem)}; `;
  return html`
    <${Card}>
      <${Facts} of=${[
        ['Path', path],
        ['Last apply', html`<${Stamp} of=${applied} />`],
        ['Objects', `${number(objects.length)}, of which ${number(byHand(folder))} changed or removed by hand`],
        ['Preview', preview && html`${limits}<${End} folder=${folder} />`],
      ]} />
    <//>
    <${Card} title="Objects">
      <${List} list=${list} label="Objects" columns=${OBJECT_COLUMNS} none="It has no objects." />
      ${objects.some(one => one.state === 'unchecked') && html`
        <small>The masters do not compare all kinds of objects; <code>slipway apply --dry-run</code> does.</small>`}
    <//>`;
}

function Folder({ name, path }) {
  const state = useFolders(path, WATCH);
  const folder = state.data?.folders.find(one => one.name === name && one.path === path);
  return html`
    <${Heading} title=${name} crumbs=${[['Folders', '/ui/folders']]} status=${folder && statusOf(folder)}>
      ${folder && html`<${Remove} folder=${folder} />`}
    <//>
    <${Loaded} state=${state}>${() => (folder ? html`<${Details} folder=${folder} />` : html`
      <${Card}><${Empty}>There is no folder ${name} of ${path}. A preview is gone once it has been removed.<//><//>`)}
    <//>`;
}

export const Page = ({ parts: [name, ...path] }) => (name
  ? html`<${Folder} name=${name} path=${`/${path.join('/')}`} />` : html`<${Folders} />`);
