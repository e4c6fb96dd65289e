// The sandbox of a task: `agent`, `framework` and `task` are its ids.
import { html } from 'htm/preact';
import { withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { bytes, number } from '../core/format.js';
import { here } from '../core/router.js';
import { Loaded, Time } from './basics.js';
import { Table } from './table.js';

const SHOWN_MAX = 500;

/** Without a task it is the agent's own log. @param verb `browse`, `read` or `download` */
export const filePath = ({ agent, framework, task }, verb, name, more = {}) => withQuery(
  `/agent/${encodeURIComponent(agent)}/files/${verb}`,
  { path: task === undefined ? '/slave/log' : `/framework/${framework}/executor/${task}/latest${name && `/${name}`}`, ...more });

/** @param volumes the paths in the sandbox that link to volumes, whose files are not served */
export function Files({ task, folder = '', tools, volumes = [] }) {
  const names = folder.split('/').filter(Boolean);
  const isFolder = entry => entry.mode.startsWith('d');
  const nameOf = entry => entry.path.split('/').at(-1);
  const isVolume = entry => entry.mode.startsWith('l') && volumes.includes([...names, nameOf(entry)].join('/'));
  const link = entry => {
    const name = nameOf(entry);
    const inside = [...names, name].join('/');
    if (isVolume(entry)) return html`${name}/<small>A volume. The tab Terminal can show its files.</small>`;
    return isFolder(entry) ? html`<a href=${here({ folder: inside })}>${name}/</a>`
      : html`<a href=${filePath(task, 'download', inside)} download=${name}>${name}</a>`;
  };
  const columns = [
    { name: 'Name', cell: link },
    { name: 'Size', numeric: true, cell: entry => !isFolder(entry) && !isVolume(entry) && bytes(entry.size) },
    { name: 'Changed', numeric: true, cell: entry => html`<${Time} at=${new Date(entry.mtime * 1000).toISOString()} />` },
  ];
  return html`
    <div class="toolbar">
      ${tools}
      <nav class="crumbs" aria-label="Folder">
        ${['Sandbox', ...names].map((name, i) => html`<a href=${here({ folder: names.slice(0, i).join('/') })}>${name}</a>`)}
      </nav>
    </div>
    <${Loaded} state=${useData(filePath(task, 'browse', names.join('/')), { every: 10000 })}>${entries => html`
      <${Table} label="Files" columns=${columns} rows=${entries.slice(0, SHOWN_MAX)} none="The folder is empty." />
      ${entries.length > SHOWN_MAX && html`
        <small>${number(entries.length - SHOWN_MAX)} more are not shown; 'slipway app files' lists all.</small>`}`}
    <//>`;
}
