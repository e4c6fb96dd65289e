// The frame around all pages: navigation, the state of the connection, and which page an address shows.
import { html, render } from 'htm/preact';
import { useEffect, useErrorBoundary, useLayoutEffect, useState } from 'preact/hooks';
import { loggedOut, send, warned } from './core/api.js';
import { connection, refreshAll, startChanges } from './core/changes.js';
import { paused, useData } from './core/data.js';
import { sentence } from './core/format.js';
import { startKeys } from './core/keys.js';
import { route, startRouter } from './core/router.js';
import { clusterName, loadSession, may, session } from './core/session.js';
import { drafts, settings } from './core/store.js';
import { Dashboard } from './pages/dashboard.js';
import { Action } from './parts/actions.js';
import { Heading, Loaded, Note, notice } from './parts/basics.js';
import { KeyHelp, Search } from './parts/search.js';

/** By the first part of the path. `menu` is the heading of the navigation above it, `under` the entry to mark. */
const PAGES = {
  '': { name: 'Dashboard', menu: '' },
  services: { name: 'Services', menu: 'Run', load: () => import('./pages/services.js') },
  service: { under: 'services', load: () => import('./service/page.js') },
  create: { under: 'services', load: () => import('./service/editor.js') },
  task: { under: 'nodes', load: () => import('./pages/task.js') },
  releases: { name: 'Releases', menu: 'Run', load: () => import('./pages/releases.js') },
  folders: { name: 'Folders', menu: 'Run', load: () => import('./pages/folders.js') },
  jobs: { name: 'Jobs', menu: 'Run', load: () => import('./pages/jobs.js') },
  packages: { name: 'Catalogue', menu: 'Run', load: () => import('./pages/packages.js') },
  pipelines: { name: 'Pipelines', menu: 'Run', load: () => import('./pages/pipelines.js') },
  builds: { name: 'Build agents', menu: 'Run', load: () => import('./pages/builds.js') },
  alerts: { name: 'Alerts', menu: 'Cluster', load: () => import('./pages/alerts.js') },
  nodes: { name: 'Nodes', menu: 'Cluster', load: () => import('./pages/nodes.js') },
  topology: { name: 'Topology', menu: 'Cluster', load: () => import('./pages/topology.js') },
  capacity: { name: 'Capacity', menu: 'Cluster', load: () => import('./pages/capacity.js') },
  networking: { name: 'Networking', menu: 'Cluster', load: () => import('./pages/networking.js') },
  teams: { name: 'Teams', menu: 'Cluster', load: () => import('./pages/teams.js') },
  quotas: { name: 'Quotas', menu: 'Cluster', load: () => import('./pages/quotas.js') },
  secrets: { name: 'Secrets', menu: 'Cluster', load: () => import('./pages/secrets.js') },
  users: { name: 'Users and tokens', menu: 'Cluster', load: () => import('./pages/users.js') },
  system: { name: 'System', menu: 'Cluster', load: () => import('./pages/system.js') },
};

const modules = new Map([['', { Page: Dashboard }]]);

const Reload = ({ children }) => html`
  <${Note} kind="bad">${children} <button type="button" class="link" onClick=${() => location.reload()}>Reload</button><//>`;

function Content({ name, parts, query }) {
  const [, setLoaded] = useState();
  const [missing, setMissing] = useState(false);
  const [error] = useErrorBoundary(problem => console.error(problem));
  const known = Object.hasOwn(PAGES, name);
  useLayoutEffect(() => {
    if (known && !modules.has(name)) {
      PAGES[name].load().then(module => setLoaded(modules.set(name, module)), () => setMissing(true));
    }
  }, []);
  if (!known) return html`<${Heading} title="There is no such page" /><p><a href="/ui/">Go to the dashboard</a></p>`;
  if (missing) return html`<${Reload}>This page cannot be loaded: the master is away, or has been upgraded.<//>`;
  if (error) return html`<${Reload}>This page has failed, which is a fault in Slipway: ${error.message}<//>`;
  return modules.has(name) && html`<${modules.get(name).Page} parts=${parts} query=${query} />`;
}

function Navigation({ current }) {
  const entries = Object.entries(PAGES).filter(([, page]) => page.name);
  return ['', 'Run', 'Cluster'].map(menu => html`
    ${menu && html`<p>${menu}</p>`}
    ${entries.filter(([, page]) => page.menu === menu).map(([name, page]) => html`
      <a href="/ui/${name}" aria-current=${name === current ? 'page' : undefined}>${page.name}</a>`)}`);
}

function Banner() {
  const [state, ended, warnings] = [connection.use(), loggedOut.use(), warned.use()];
  const text = {
    lost: 'The master does not answer. What you see may be out of date; the page reconnects by itself.',
    'no-leader': 'No master leads now. What you see may be out of date, and nothing can be changed.',
  }[state];
  return html`
    <div role="status">
      ${ended ? html`
        <p class="banner">
          Your login has ended. <button type="button" class="link" onClick=${() => location.reload()}>Log in again</button>
        </p>` : text && html`<p class="banner">${text}</p>`}
      ${warnings.length > 0 && html`
        <div class="banner warnings">
          ${warnings.map(one => html`<div><b>Warning:</b> ${one}</div>`)}
          <button type="button" class="link" onClick=${() => warned.set([])}>Dismiss</button>
        </div>`}
    </div>`;
}

function Preferences({ onHelp }) {
  const { user, about } = session.use() ?? {};
  const choose = ({ target: { value } }) => {
    document.documentElement.dataset.theme = value;
    settings.write('theme', value);
  };
  const logOut = async () => {
    await send('POST', '/acs/api/v1/auth/logout').catch(error => {
      if (error.status !== 401) throw Object.assign(error, { message: `You may still be logged in. ${sentence(error.message)}` });
    });
    drafts.clear();
    location.assign('/ui/');
  };
  return html`
    <div class="preferences">
      <select aria-label="Theme" value=${document.documentElement.dataset.theme} onChange=${choose}>
        <option value="system">System theme</option>
        <option value="light">Light theme</option>
        <option value="dark">Dark theme</option>
      </select>
      <a href="/docs/">Manual</a>
      <button type="button" class="link" data-key="?" onClick=${onHelp}>Keyboard</button>
      ${about?.version && html`<small>Slipway ${about.version} ${about.commit}</small>`}
    </div>
    ${user && html`<div class="leave"><${Action} label="Log out ${user}" kind="link" run=${logOut} /></div>`}`;
}

function Frame() {
  const { path, parts: [name = '', ...parts], query } = route.use();
  const known = useData('session', { load: loadSession, watch: { session: '*', users: '*' } });
  const [dialog, setDialog] = useState('');
  const [menu, setMenu] = useState(false);
  const still = paused.use();
  const object = path.split('/-/')[0];
  session.use();
  useEffect(() => {
    setMenu(false);
    paused.set(false);
  }, [path]);
  useEffect(() => { scrollTo(0, 0); }, [object]);
  const pause = () => {
    paused.set(!still);
    if (still) refreshAll();
  };
  const skip = event => {
    event.preventDefault();
    document.querySelector('h1')?.focus();
  };
  return html`
    <header class="top">
      <a class="skip" href="#main" onClick=${skip}>Skip to the content</a>
      <button type="button" class="menu" aria-expanded=${menu} onClick=${() => setMenu(!menu)}>Menu</button>
      <a class="brand" href="/ui/"><img src=${document.querySelector('link[rel=icon]').href} alt="" />Slipway</a>
      <b class="cluster" title="This cluster; the setting cluster-name names it">${clusterName()}</b>
      <button type="button" class="find" data-key="/" onClick=${() => setDialog('search')}>
        Search <kbd aria-hidden="true">/</kbd>
      </button>
      <button type="button" class="live ${connection.use() === 'live' ? 'ok' : 'wait'}" aria-pressed=${!still} onClick=${pause}
        title="While this is off, pages keep what they show">Live</button>
    </header>
    <nav class="side ${menu && 'open'}" aria-label="Main">
      <${Navigation} current=${PAGES[name]?.under ?? name} /><${Preferences} onHelp=${() => setDialog('keys')} />
    </nav>
    <main id="main">
      <${Banner} />
      <${Loaded} state=${session.get() ? { data: true } : known}>${() => (may.view()
        ? html`<${Content} key=${object} name=${name} parts=${parts} query=${query} />`
        : html`<${Heading} title="You have no role yet" /><p>Ask an admin to give you one.</p>`)}
      <//>
      <div class="notice" role="status">${notice.use()}</div>
    </main>
    ${dialog === 'search' && html`<${Search} onClose=${() => setDialog('')} />`}
    ${dialog === 'keys' && html`<${KeyHelp} onClose=${() => setDialog('')} />`}`;
}

startRouter();
startKeys();
startChanges();
render(html`<${Frame} />`, document.body);
