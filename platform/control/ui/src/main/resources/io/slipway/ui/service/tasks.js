// The tabs that look into a task of a service: logs, files and a terminal. The task is in the address.
import { html } from 'htm/preact';
import { OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { moment } from '../core/format.js';
import { go, here } from '../core/router.js';
import { Card, Empty, Loaded } from '../parts/basics.js';
import { Files } from '../parts/files.js';
import { Log } from '../parts/log.js';
import { Terminal } from '../parts/terminal.js';

/** Calls its child with the `running` tasks, newest first, and those that have `failed`. */
function WithTasks({ service, children }) {
  const path = withQuery(`${OVERVIEW}/instances`, { service: service.id, sort: '-since', limit: 200 });
  const { framework } = service;
  const ofInstance = instance => instance.tasks.map(task => {
    const name = service.kind === 'pod' ? `${instance.index} ${task.split('.').at(-2)}` : `${instance.index}`;
    return { task, framework, agent: instance.agent, name, text: `Instance ${name} on ${instance.host}` };
  });
  const failed = service.failures.filter(failure => failure.agent).map(({ task, agent, time, message }) =>
    ({ task, framework, agent, text: `Ended ${moment(time)}: ${message.slice(0, 60)}` }));
  return html`
    <${Card}>
      <${Loaded} state=${useData(path, { watch: { services: service.id } })}>
        ${page => children({ running: page.items.flatMap(ofInstance), failed })}
      <//>
    <//>`;
}

const Choice = ({ tasks, value, first }) => html`
  <select aria-label="Task" value=${value} onChange=${event => go(here({ task: event.target.value, folder: '' }))}>
    ${first && html`<option value="">${first}</option>`}
    ${tasks.map(one => html`<option key=${one.task} value=${one.task}>${one.text}</option>`)}
  </select>`;

export const LogsTab = ({ service, query }) => html`
  <${WithTasks} service=${service}>${({ running, failed }) => {
    const chosen = [...running, ...failed].find(one => one.task === query.task);
    const names = Object.fromEntries(running.map(one => [one.task, one.name]));
    const choice = html`<${Choice} tasks=${[...running, ...failed]} value=${chosen?.task ?? ''} first="All instances" />`;
    return html`<${Log} of=${chosen ?? { app: service.id }} names=${names} tools=${choice} />`;
  }}<//>`;

const volumePaths = spec => [...spec.container?.volumes ?? [], ...spec.containers?.flatMap(one => one.volumeMounts ?? []) ?? []]
  .map(mount => (mount.containerPath ?? mount.mountPath).replace(/^\.\/|\/$/g, ''));

export const FilesTab = ({ service, spec, query }) => html`
  <${WithTasks} service=${service}>${({ running, failed }) => {
    const all = [...running, ...failed];
    const chosen = all.find(one => one.task === query.task) ?? all[0];
    return !chosen ? html`<${Empty}>It has no task.<//>` : html`
      <${Files} task=${chosen} folder=${query.folder} volumes=${volumePaths(spec)}
        tools=${html`<${Choice} tasks=${all} value=${chosen.task} />`} />`;
  }}<//>`;

export const TerminalTab = ({ service, query }) => html`
  <${WithTasks} service=${service}>${({ running }) => {
    const chosen = running.find(one => one.task === query.task) ?? running[0];
    return html`
      <${Terminal} key=${query.task ?? ''} task=${chosen}
        tools=${chosen && html`<${Choice} tasks=${running} value=${chosen.task} />`} />`;
  }}<//>`;
