// The page of an app or pod: its heading, actions and tabs.
import { html } from 'htm/preact';
import { useData } from '../core/data.js';
import { count } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Card, groupCrumbs, Heading, Loaded, Tabs } from '../parts/basics.js';
import { ServiceProblems } from '../parts/problems.js';
import { EventList } from '../parts/events.js';
import { ServiceHistory } from '../parts/history.js';
import { Source, Undone, useSource } from '../parts/source.js';
import { AtStake, Consequences, wipedWith } from '../parts/volumes.js';
import { Configuration } from './configuration.js';
import { Deployments } from './deployments.js';
import { Edit } from './editor.js';
import { Endpoints, portsOf } from './endpoints.js';
import { Instances, Volumes } from './instances.js';
import { definition, detailsPath, isOnEveryNode, remove, restart, resume, scale } from './operations.js';
import { Overview } from './overview.js';
import { InstancesInput } from './scaling.js';
import { FilesTab, LogsTab, TerminalTab } from './tasks.js';
import { Waiting } from './waiting.js';

const Events = ({ service, query }) => html`<${Card}><${EventList} about=${service.id} older=${query.older} /><//>`;

const hasNone = service => service.status === 'stopped';

/** A tab that is `empty` is only shown while it is open. */
const tabsOf = (service, spec, open) => [
  { id: '', name: 'Overview', View: Overview },
  { id: 'instances', name: 'Instances', View: Instances, empty: hasNone(service) },
  { id: 'history', name: 'History', View: ServiceHistory },
  { id: 'waiting', name: 'Why it waits', View: Waiting, badge: service.waiting, empty: !service.queue && !service.waiting },
  { id: 'deployments', name: 'Deployments', View: Deployments, badge: service.deployments.length },
  { id: 'configuration', name: 'Configuration', View: Configuration },
  may.readFiles(service.id) && { id: 'logs', name: 'Logs', View: LogsTab, key: 'l' },
  may.readFiles(service.id) && { id: 'files', name: 'Files', View: FilesTab, empty: hasNone(service) },
  may.change(service.id) && { id: 'terminal', name: 'Terminal', View: TerminalTab, empty: hasNone(service) },
  { id: 'events', name: 'Events', View: Events },
  { id: 'endpoints', name: 'Endpoints', View: Endpoints, empty: !spec || portsOf(spec).length === 0 },
  (service.resident || service.mountsData) && { id: 'volumes', name: 'Volumes', View: Volumes },
].filter(tab => tab && (!tab.empty || tab.id === open)).map(tab => ({ ...tab, to: links.service(service.id, tab.id) }));

function Actions({ service, spec, source }) {
  const { id } = service;
  const instances = service.instances + service.ended;
  const stopped = instances === 0 && !service.coverage;
  const undone = !spec?.autoscale && html`<${Undone} of=${source} />`; // an apply leaves the number to the autoscaler
  const erase = values => remove(service, Boolean(values.wipe), values.force).then(() => go(groupCrumbs(id).at(-1)[1]));
  return html`
    ${!isOnEveryNode(spec) && html`<${Action} label="Scale" title="Scale ${id}" forcible done="Scaling ${id}."
      run=${values => scale(service, Number(values.instances), values.force)}>
      <${InstancesInput} services=${[service]} label="Instances" value=${instances}
        help=${spec?.autoscale && `The autoscaler keeps it between ${spec.autoscale.min} and ${spec.autoscale.max}.`} />
      ${undone}
    <//>`}
    ${instances > 0 && html`
      <${Action} label="Restart" title="Restart ${id}" forcible done="Restarting ${id}."
        run=${values => restart(service, values.force)}>
        <p>${count(instances, 'instance')} will be replaced${service.held
          ? '. The release keeps its versions and shares' : ', as its upgrade strategy says'}.</p>
      <//>`}
    ${stopped ? html`
      <${Action} key="resume" label="Resume" forcible done="Starting ${id}."
        run=${values => resume(service, values.force)} />` : html`
      <${Action} key="stop" label="Stop" title="Stop ${id}" kind="danger" forcible done="Stopping ${id}."
        run=${values => scale(service, 0, values.force)}>
        <p>${count(instances, 'instance')} will be stopped. The definition and volumes are kept.</p>${undone}
      <//>`}
    <${Action} label="Delete" title="Delete ${id}" kind="danger" forcible done="Deleting ${id}." run=${erase}
      typed=${(service.resident || service.mountsData) && id}>
      <p>Its instances are stopped and its definition is removed.</p><${Undone} of=${source} />
      <${Consequences} id=${id} />
      ${(service.resident || service.mountsData) && html`
        <${Input} type="checkbox" name="wipe" label="Delete the data in its volumes too"
          help="Otherwise a new service with this id gets them." />
        <${AtStake} app=${id} only=${wipedWith(id)} />`}
    <//>
    <a class="button primary" data-key="e" href=${links.service(id, 'edit')}>Edit</a>`;
}

export function Page({ parts, query }) {
  const end = parts.includes('-') ? parts.indexOf('-') : parts.length;
  const [id, tab = ''] = [`/${parts.slice(0, end).join('/')}`, parts[end + 1]];
  const state = useData(detailsPath(id), { watch: { services: id }, every: tab === 'waiting' ? 3000 : 15000 });
  const service = state.data;
  const load = signal => definition(service, service.version, signal);
  const spec = useData(service ? `${id} ${service.version}` : null, { load, once: true, keep: true }).data;
  const source = useSource('service', id, { services: id });
  if (service && tab === 'edit' && may.change(id)) return html`<${Edit} service=${service} source=${source} from=${query.from} />`;
  const tabs = service ? tabsOf(service, spec, tab) : [];
  const shown = tabs.find(one => one.id === tab) ?? tabs[0];
  return html`
    <${Heading} title=${parts[end - 1] ?? '/'} crumbs=${groupCrumbs(id)} status=${service?.status}>
      ${service?.serviceName && html`<a class="button" href=${links.site(service.serviceName)}>Open</a>`}
      ${service && may.change(id) && html`<${Actions} service=${service} spec=${spec} source=${source} />`}
    <//>
    <${Loaded} state=${state}>${() => html`
      <${Source} of=${source} />
      <${Tabs} of=${tabs} current=${shown.id} />
      ${shown === tabs[0] && html`<${ServiceProblems} id=${id} />`}
      ${spec && html`<${shown.View} service=${service} spec=${spec} query=${query} />`}`}
    <//>`;
}
