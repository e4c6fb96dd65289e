// The services of a group, with its groups as folders. A filter searches everything below the group.
import { html } from 'htm/preact';
import { useRef, useState } from 'preact/hooks';
import { ApiError, escaped, get, OVERVIEW, send, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { count, mebibytes, number, sentence } from '../core/format.js';
import { go, links } from '../core/router.js';
import { may } from '../core/session.js';
import { Action, Input } from '../parts/actions.js';
import { Bar, Card, Folded, groupCrumbs, Heading, Status, Tabs, Time, tone } from '../parts/basics.js';
import { GroupVersions } from '../parts/groupversions.js';
import { Log } from '../parts/log.js';
import { SomeUndone } from '../parts/source.js';
import { List, QueryInput, useList } from '../parts/table.js';
import { Consequences, StoredData } from '../parts/volumes.js';
import { detailsPath, restart, scale } from '../service/operations.js';
import { InstancesInput } from '../service/scaling.js';

/** A service stops failing with time, which the stream does not report. */
const every = page => (page?.statuses.failing ? 15000 : 300000);

/** Goes on after a failure, and then reports all of them. Its status is 409 if other deployments are all that is in the way. */
async function forEach(services, operation) {
  const failures = [];
  for (const { id } of services) {
    await get(detailsPath(id)).then(operation).catch(error => {
      const locked = error.status === 409 && Boolean(error.data?.deployments);
      failures.push({ path: id, locked, text: locked ? 'A deployment is changing it together with other services.' : error.message });
    });
  }
  if (failures.length) {
    throw new ApiError(failures.every(one => one.locked) ? 409 : 0,
      `${failures.length} of ${count(services.length, 'service')} could not be changed:`, failures);
  }
}

function Selected({ services, onDone }) {
  const name = count(services.length, 'service');
  const refused = useRef([]); // a forced attempt leaves out what the first one has changed
  const all = operation => values => forEach(values.force ? refused.current : services, service => operation(service, values))
    .then(onDone, error => {
      refused.current = error.details.map(one => ({ id: one.path }));
      throw error;
    });
  const ids = html`<p><${Folded} text=${services.map(service => service.id).join(', ')} /></p>`;
  const undone = html`<${SomeUndone} ids=${services.map(service => service.id)} />`;
  return html`
    <span class="row">
      <b>${name}:</b>
      <${Action} label="Scale" title="Scale ${name}" forcible done="Scaling ${name}."
        run=${all((service, values) => scale(service, Number(values.instances), values.force))}>
        ${ids}<${InstancesInput} services=${services} label="Instances of each" />${undone}
      <//>
      <${Action} label="Restart" title="Restart ${name}" forcible done="Restarting ${name}."
        run=${all((service, values) => restart(service, values.force))}>${ids}<//>
      <${Action} label="Stop" title="Stop ${name}" kind="danger" forcible done="Stopping ${name}."
        run=${all((service, values) => scale(service, 0, values.force))}>${ids}${undone}<//>
    </span>`;
}

function Name({ row, group }) {
  const name = row.id.slice(group === '/' ? 1 : group.length + 1);
  if (row.kind === 'group') {
    const member = (one, i) => html`${i > 0 ? ', ' : ': '}<a href=${links.service(one.id)} title=${sentence(one.status)}
      class=${tone(one.status) === 'bad' && 'bad'}>${one.id.slice(row.id.length + 1)}</a>`;
    const others = row.services - row.members.length;
    return html`
      <a href=${links.group(row.id)}>${name}/</a>
      <small>
        Group with ${count(row.services, 'service')}${row.members.map(member)}${others > 0 && ` and ${others} more`}
      </small>`;
  }
  const about = [row.kind === 'pod' && 'Pod', row.source].filter(Boolean).join(' · ');
  return html`
    <a href=${links.service(row.id)}>${name}</a>
    <small><${Folded} text=${sentence(row.reason || row.progress || '') || about} length=${120} /></small>`;
}

function GroupActions({ group }) {
  const prefix = group === '/' ? '/' : `${group}/`;
  const remove = values => send('DELETE', withQuery(`/v2/groups${escaped(group)}`, { force: String(values.force) }))
    .then(() => go(groupCrumbs(group).at(-1)[1]));
  const create = ({ id }) => send('POST', '/v2/groups', { id });
  return html`
    ${group !== '/' && may.change(group) && html`
      <${Action} label="Delete group" kind="danger" typed=${group} forcible run=${remove} done="Deleting ${group}.">
        <p>All services in ${group} are stopped and deleted. Their persistent volumes are kept.</p>
        <${Consequences} id=${group} />
      <//>`}
    <${Action} label="New group" confirm="Create" run=${create} done="Created the group.">
      <${Input} name="id" label="Id" value=${prefix} required help="Lower-case letters, digits, dashes and slashes." />
    <//>
    <a class="button primary" data-key="c" href=${withQuery('/ui/create', { in: group === '/' ? '' : prefix })}>
      Create a service
    </a>`;
}

function Members({ group, query }) {
  const watch = { services: group === '/' ? '*' : group };
  const parameters = { group, label: query.label, flat: query.flat };
  const list = useList('services', { parameters, sort: 'id', watch, every });
  const below = useData(withQuery(`${OVERVIEW}/services`, { group, flat: true, limit: 1 }), { watch, every }).data;
  const [chosen, setChosen] = useState([]);
  const selectable = (list.state.data?.items ?? []).filter(row => row.kind !== 'group' && may.change(row.id));
  const selected = selectable.filter(row => chosen.includes(row.id));
  const toggle = id => setChosen(chosen.includes(id) ? chosen.filter(one => one !== id) : [...chosen, id]);
  const columns = [
    selectable.length > 0 && {
      name: 'Select',
      unnamed: true,
      cell: row => selectable.includes(row) && html`
        <input type="checkbox" aria-label="Select ${row.id}" checked=${chosen.includes(row.id)}
          onChange=${() => toggle(row.id)} />`,
    },
    { name: 'Name', sort: 'id', cell: row => html`<${Name} row=${row} group=${group} />` },
    {
      name: 'Status',
      sort: '-severity',
      cell: row => html`
        <${Status} is=${row.status} />
        ${row.withStatus < row.services && html`<small>${number(row.withStatus)} of ${number(row.services)}</small>`}`,
    },
    {
      name: 'Ready',
      sort: '-instances',
      cell: row => html`
        <span class="meter">
          ${number(row.ready)} of ${number(row.instances)}<${Bar} parts=${[[row.ready, 'ok']]} total=${row.instances} />
        </span>`,
    },
    { name: 'CPUs', sort: '-cpus', numeric: true, minor: true, cell: row => number(row.cpus) },
    { name: 'Memory', sort: '-mem', numeric: true, minor: true, cell: row => mebibytes(row.mem) },
    { name: 'Disk', sort: '-disk', numeric: true, minor: true, cell: row => mebibytes(row.disk) },
    { name: 'Changed', sort: '-changed', numeric: true, minor: true, cell: row => html`<${Time} at=${row.changed} />` },
  ];
  const tools = html`
    <${QueryInput} name="label" label="Label, such as team==shop" />
    ${selected.length > 0 && selected.length < selectable.length && html`
      <button type="button" class="link" onClick=${() => setChosen(selectable.map(row => row.id))}>
        Select all on this page
      </button>`}
    ${selected.length > 0 && html`<${Selected} services=${selected} onDone=${() => setChosen([])} />`}`;
  return html`
    <${Card}>
      <${List} list=${list} label="Services" columns=${columns} tools=${tools} statuses=${below?.statuses ?? {}}
        none="There are no services here." />
    <//>
    ${group !== '/' && html`<${StoredData} app=${group} />`}`;
}

export function Page({ parts, query }) {
  const end = parts.includes('-') ? parts.indexOf('-') : parts.length;
  const group = `/${parts.slice(0, end).join('/')}`;
  const tabs = [
    { id: '', name: 'Members', view: html`<${Members} group=${group} query=${query} />` },
    { id: 'versions', name: 'Versions', view: html`<${GroupVersions} group=${group} />` },
    may.readFiles(group) && { id: 'logs', name: 'Logs', key: 'l', view: html`<${Card}><${Log} of=${{ group }} /><//>` },
  ].filter(Boolean).map(tab => ({ ...tab, to: `${links.group(group)}${tab.id && `/-/${tab.id}`}` }));
  const shown = tabs.find(tab => tab.id === parts[end + 1]) ?? tabs[0];
  return html`
    <${Heading} title=${group === '/' ? 'Services' : parts[end - 1]} crumbs=${group === '/' ? [] : groupCrumbs(group)}>
      ${may.develop() && html`<${GroupActions} group=${group} />`}
    <//>
    ${group !== '/' && html`<${Tabs} of=${tabs} current=${shown.id} />`}
    ${shown.view}`;
}
