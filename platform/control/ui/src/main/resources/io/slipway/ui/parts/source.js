// Where an object comes from, if `slipway apply` has applied it. For all other objects these parts show nothing.
import { html } from 'htm/preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { commonPath, pathOf, shortCommit, sourcesIn } from '../core/folders.js';
import { number } from '../core/format.js';
import { links } from '../core/router.js';
import { External, isWebAddress, Note, Time } from './basics.js';

export const FOLDERS = '/slipway/v1/folders';

const FEW_OBJECTS = 200;
const WHOLES = { package: 'package', compose: 'Compose project' };

/** The stream does not report records, and the master compares each object that it lists. */
function every(listing) {
  const objects = listing?.folders.reduce((sum, folder) => sum + folder.objects.length, 0);
  return listing?.folders.length > 0 && objects <= FEW_OBJECTS ? 5000 : 30000;
}

/** @param path null for nothing */
export const useFolders = (path, watch) => useData(path && withQuery(FOLDERS, { path }), { watch, every });

/** Returns a function from one of these ids to its source. While the master refuses the list, there is none. */
export function useSources(kind, ids, watch) {
  const { data } = useFolders(ids.length ? commonPath(ids.map(id => pathOf(kind, id))) : null, watch);
  const find = useMemo(() => sourcesIn(data?.folders ?? []), [data]);
  return id => find(kind, id);
}

export const useSource = (kind, id, watch) => useSources(kind, id ? [id] : [], watch)(id);

export const Commit = ({ of }) => of && html`<code title=${of}>${shortCommit(of)}</code>`;

/** The commit, the build, the time and the user of a record. */
export const Stamp = ({ of: { commit, buildUrl, time, user } }) => html`
  ${commit && html`commit <${Commit} of=${commit} />, `}applied <${Time} at=${time} />${user && html` by <bdi>${user}</bdi>`}
  ${isWebAddress(buildUrl) && html` in <${External} to=${buildUrl}>this build<//>`}`;

const FolderLink = ({ of }) => html`<a href=${links.folder(of)}>${of.name}</a>`;

const ByHand = ({ source }) => source.state === 'changed' && html` <span class="badge wait">Changed by hand since</span>`;

/** The line below the heading of an object. */
export function Source({ of: source }) {
  if (!source) return null;
  const { folder, kind, id, file, state } = source;
  return html`
    <p class="origin">
      ${Object.hasOwn(WHOLES, kind) ? `Its ${WHOLES[kind]} ${id} is from` : 'From'} <code>${file}</code> in the
      ${folder.preview ? ' preview ' : ' folder '}<${FolderLink} of=${folder} />,${' '}
      ${state === 'applying' ? 'whose apply has not finished' : html`<${Stamp} of=${source.applied} />`}.
      ${folder.preview && html`${' '}<${End} of=${folder.preview} />`}<${ByHand} source=${source} />
    </p>`;
}

const End = ({ of }) => (of.removing ? 'The preview is being removed.' : html`It is removed <${Time} at=${of.expires} />.`);

/** The same in a row of a table. */
export const ShortSource = ({ of: source }) => source && html`
  <small>
    From <bdi>${source.file}</bdi> in <${FolderLink} of=${source.folder} />
    ${source.applied.commit && html`, <${Commit} of=${source.applied.commit} />`}<${ByHand} source=${source} />
  </small>`;

/**
 * Stands where the user changes an object. Of secrets, an apply compares only the values from encrypted files.
 */
export const Undone = ({ of: source }) => source && (source.kind !== 'secret' || source.notes.source === 'sops') && html`
  <${Note} kind="wait">
    The next <code>slipway apply</code> of the folder <${FolderLink} of=${source.folder} />
    ${' '}undoes this change. To keep it, make it in
    ${' '}${source.kind === 'secret' ? 'its encrypted file' : html`<code>${source.file}</code>`}.
  <//>`;

/** The same for the number of instances of several services. */
export function SomeUndone({ ids }) {
  const applied = ids.filter(useSources('service', ids)).length;
  return applied > 0 && html`
    <${Note} kind="wait">
      ${applied === 1 ? 'One of them is' : `${number(applied)} of them are`} from a folder. Its next
      ${' '}<code>slipway apply</code> can undo this change.
    <//>`;
}
