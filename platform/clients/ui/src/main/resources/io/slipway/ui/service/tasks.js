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

/** How many tasks are merged in one log. Each costs two requests in a second. */
const MERGED_MAX = 5;

/** Calls its child with the `running` tasks, newest first, and those that have `failed`. */
function WithTasks({ service, children }) {
  const path = withQuery(`${OVERVIEW}/instances`, { service: service.id, sort: '-since', limit: 200 });
  const { framework } = service;
  const ofInstance = instance => instance.tasks.map(task => {
    const name = service.kind === 'pod' ? `${instance.index} ${task.split('.').at(-2)}` : `${instance.index}`;
    return { task, framework, agent: instance.agent, name, text: `Instance ${name} on ${instance.host}` };
  });
  const failed = service.failures.filter(failure => failure.agent).map(({ task, agent, time, message }) =>
    ({ task, framework, agent, ended: true, name: 'ended', text: `Ended ${moment(time)}: ${message.slice(0, 60)}` }));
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
    const broken = service.status === 'failing' || running.length === 0;
    const newest = [...(broken ? failed.slice(0, 1) : []), ...running.slice(0, MERGED_MAX)];
    const choice = html`
      <${Choice} tasks=${[...running, ...failed]} value=${chosen?.task ?? ''}
        first=${running.length > MERGED_MAX ? `The ${MERGED_MAX} newest instances` : 'All instances'} />`;
    return html`<${Log} key=${chosen?.task ?? ''} tasks=${chosen ? [chosen] : newest} tools=${choice} />`;
  }}<//>`;

export const FilesTab = ({ service, query }) => html`
  <${WithTasks} service=${service}>${({ running, failed }) => {
    const all = [...running, ...failed];
    const chosen = all.find(one => one.task === query.task) ?? all[0];
    return !chosen ? html`<${Empty}>It has no task.<//>` : html`
      <${Files} task=${chosen} folder=${query.folder} tools=${html`<${Choice} tasks=${all} value=${chosen.task} />`} />`;
  }}<//>`;

export const TerminalTab = ({ service, query }) => html`
  <${WithTasks} service=${service}>${({ running }) => {
    const chosen = running.find(one => one.task === query.task) ?? running[0];
    return html`
      <${Terminal} key=${query.task ?? ''} task=${chosen}
        tools=${chosen && html`<${Choice} tasks=${running} value=${chosen.task} />`} />`;
  }}<//>`;
