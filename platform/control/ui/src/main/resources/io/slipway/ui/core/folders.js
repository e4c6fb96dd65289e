// Finds things in the list of applied folders, which the master returns as a whole.
const PAGE_ROWS = 100;

/** The path of an object's id, such as that of a secret, which has no slash at its start. */
export const pathOf = (kind, id) => `/${(kind === 'job' ? id.replaceAll('.', '/') : id).replace(/^\//, '')}`;

/** The deepest path that has all these at or below it. */
export function commonPath([first, ...others]) {
  const names = first.split('/');
  const end = names.findIndex((name, i) => others.some(other => other.split('/')[i] !== name));
  return (end < 0 ? names : names.slice(0, end)).join('/') || '/';
}

/**
 * Returns a function that finds the record of an object by its kind and id, and adds its `folder`. A `service` is an
 * app or a pod; without a record of its own it has that of the nearest package or Compose project around it.
 */
export function sourcesIn(folders) {
  const all = new Map(folders.flatMap(folder => folder.objects.map(one => [`${one.kind} ${one.id}`, { ...one, folder }])));
  const first = (kinds, id) => kinds.map(kind => all.get(`${kind} ${id}`)).find(Boolean);
  const around = id => (id ? first(['package', 'compose'], id) ?? around(id.slice(0, id.lastIndexOf('/'))) : undefined);
  return (kind, id) => (kind === 'service' ? first(['app', 'pod'], id) ?? around(id) : first([kind], id));
}

export const shortCommit = commit => commit.replace(/^([0-9a-f]{10})[0-9a-f]{30,}/, '$1');

/** A page like those of the overview API. Each row has a `status`, and a `text` in which to search. */
export function pageOf(rows, { q, status, sort, after }) {
  const found = rows.filter(row => row.text.toLowerCase().includes(q.toLowerCase()));
  const [field, sign] = sort.startsWith('-') ? [sort.slice(1), -1] : [sort, 1];
  const chosen = found.filter(row => !status || row.status === status)
    .sort((a, b) => sign * ((a[field] > b[field]) - (a[field] < b[field])));
  const offset = PAGE_ROWS * Math.max(0, Math.min(Math.floor(after / PAGE_ROWS) || 0, Math.ceil(chosen.length / PAGE_ROWS) - 1));
  const statuses = {};
  for (const row of found) statuses[row.status] = (statuses[row.status] ?? 0) + 1;
  return {
    items: chosen.slice(offset, offset + PAGE_ROWS),
    total: chosen.length,
    offset,
    previous: offset > 0 ? offset - PAGE_ROWS : null,
    next: offset + PAGE_ROWS < chosen.length ? offset + PAGE_ROWS : null,
    statuses,
  };
}
