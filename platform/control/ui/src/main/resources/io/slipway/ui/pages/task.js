// A task of any framework, such as a run of a job: its log and its files.
import { html } from 'htm/preact';
import { here, links } from '../core/router.js';
import { Card, Heading, Tabs } from '../parts/basics.js';
import { Files } from '../parts/files.js';
import { Log } from '../parts/log.js';

export function Page({ query: { agent = '', framework = '', task = '', tab = '', folder } }) {
  const ids = { agent, framework, task };
  const tabs = [['', 'Log'], ['files', 'Files']].map(([id, name]) => ({ id, name, to: here({ tab: id }) }));
  return html`
    <${Heading} title=${task || 'Task'} crumbs=${[['Nodes', '/ui/nodes'], ['Its node', links.node(agent)]]} />
    <${Tabs} of=${tabs} current=${tab} />
    <${Card}>
      ${tab === 'files' ? html`<${Files} task=${ids} folder=${folder} />` : html`<${Log} key=${task} of=${ids} />`}
    <//>`;
}
