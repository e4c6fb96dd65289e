// The address says what is shown: the path names an object and its tab, the query has filters and positions.
import { escaped, withQuery } from './api.js';
import { store } from './store.js';

const decoded = part => {
  try { return decodeURIComponent(part); } catch { return part; }
};

const current = () => ({
  path: location.pathname,
  parts: location.pathname.split('/').filter(Boolean).slice(1).map(decoded),
  query: Object.fromEntries(new URLSearchParams(location.search)),
});

export const route = store(current());

export function go(address, { replace = false } = {}) {
  history[replace ? 'replaceState' : 'pushState'](null, '', address);
  route.set(current());
}

/** The address of this page with other parameters; an empty one is removed. */
export const here = parameters => withQuery(location.pathname, { ...route.get().query, ...parameters });

/** Ids have slashes, so `/-/` separates them from the tab. */
export const links = {
  service: (id, tab, query = {}) => withQuery(`/ui/service${escaped(id)}${tab ? `/-/${tab}` : ''}`, query),
  group: id => `/ui/services${id === '/' ? '' : escaped(id)}`,
  node: id => `/ui/nodes/${encodeURIComponent(id)}`,
  job: id => `/ui/jobs/${encodeURIComponent(id)}`,
  release: id => `/ui/releases/${encodeURIComponent(id)}`,
  package: name => `/ui/packages/${encodeURIComponent(name)}`,
  folder: ({ name, path }) => `/ui/folders/${encodeURIComponent(name)}${path === '/' ? '' : escaped(path)}`,
  /** The services whose ids have this text. */
  search: q => withQuery('/ui/services', { q }),
  task: (agent, framework, task) => withQuery('/ui/task', { agent, framework, task }),
  /** The section of the manual on a kind of problem. */
  problem: kind => `/docs/reference/problems.html#${encodeURIComponent(kind)}`,
  /** The page of a service itself, behind the front door. */
  site: name => `/service/${escaped(name)}/`,
};

export function startRouter() {
  addEventListener('popstate', () => route.set(current()));
  document.addEventListener('click', event => {
    const link = event.target.closest?.('a[href^="/ui/"]');
    const plain = event.button === 0 && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
    if (link && plain && !link.target) {
      event.preventDefault();
      go(link.getAttribute('href'));
    }
  });
}
