// The forms of apps, pods and jobs. See field.js for what a field can have.
import { valueAt, withValue } from '../core/json.js';

const at = path => (path === '' ? [] : path.split('.').map(name => (/^\d+$/.test(name) ? Number(name) : name)));
const field = type => (label, path, more = {}) => ({ type, label, path: at(path), ...more });
const [text, long, check, entries] = ['text', 'long', 'check', 'entries'].map(field);
const amount = (label, path, more) => field('number')(label, path, { min: 0, width: 'third', ...more });
const whole = (label, path, more) => amount(label, path, { whole: true, ...more });
const choice = (label, path, options, more) => text(label, path, { options, ...more });
const items = (label, path, blank, fields, more) => field('items')(label, path, { blank, fields, ...more });

const OPERATORS = ['UNIQUE', 'CLUSTER', 'GROUP_BY', 'LIKE', 'UNLIKE', 'MAX_PER', 'IS'];
const ID_HELP = 'A path of lower-case letters, digits and dashes, such as /shop/cart.';

/** An image needs the type DOCKER. Without one, a container that has nothing else is removed. */
function writeImage(app, image) {
  const next = withValue(app, at('container.docker.image'), image);
  if (image) return valueAt(app, at('container.docker')) ? next : withValue(next, at('container.type'), 'DOCKER');
  const rest = withValue(next, at('container.type'), undefined);
  return rest.container ? withValue(next, at('container.type'), next.container.docker ? 'DOCKER' : 'MESOS') : rest;
}

const writeVolumes = (app, volumes) => ({ ...app, container: { type: 'MESOS', ...app.container, volumes } });

const volumeFields = volume => [text('Path in the task', 'containerPath'), ...(volume?.named
  ? [text('Name', 'named.name', { keepEmpty: true }), whole('Size (MiB)', 'named.size')]
  : [whole('Size (MiB)', 'persistent.size'), text('Path on the host', 'hostPath')])];

/** The network of the host has `portDefinitions`, the others have `portMappings`. Ports move with the network. */
function writeNetwork(app, mode) {
  const next = withValue(app, at('networks.0.mode'), mode);
  const [from, to] = mode === 'host' ? ['container.portMappings', 'portDefinitions'] : ['portDefinitions', 'container.portMappings'];
  const old = valueAt(app, at(from));
  if (!Array.isArray(old)) return next;
  const moved = old.map(({ port, servicePort, containerPort, hostPort, ...rest }) =>
    (mode === 'host' ? { ...rest, port: servicePort ?? 0 } : { ...rest, containerPort: 0, hostPort: 0, servicePort: port }));
  return withValue(withValue(next, at(from), undefined), at(to), moved);
}

function ports(app) {
  const vip = text('Virtual IP', 'labels.VIP_0');
  const help = 'Instances get their ports in $PORT0, $PORT1 and so on. A virtual IP is a name with a port: /cart:80.';
  return (valueAt(app, at('networks.0.mode')) ?? 'host') === 'host'
    ? items('Ports', 'portDefinitions', { port: 0 }, [text('Name', 'name'), vip], { help })
    : items('Ports', 'container.portMappings', { containerPort: 80, hostPort: 0 },
      [text('Name', 'name'), whole('In the container', 'containerPort'), vip], { help });
}

const configFiles = path => items('Config files', path, { path: '' }, [
  text('Path of the file', 'path'), long('Content', 'content'), long('Or a template', 'template'),
  text('Or a secret', 'secret'), text('Mode', 'mode'), text('Owner', 'owner'),
], { help: 'An absolute path needs an image. A template can have {{secret.NAME}} and {{env.NAME}}.' });

export const appSections = (app, isNew) => [
  {
    name: 'General',
    fields: [
      isNew && text('Id', 'id', { required: true, help: ID_HELP }),
      long('Command', 'cmd', { help: 'Runs in a shell. With an image it can be empty.' }),
      text('Image', 'container.docker.image', { write: writeImage, help: 'Such as nginx:1.27. Without one it is a process.' }),
      whole('Instances', 'instances'), amount('CPUs', 'cpus'), amount('Memory (MiB)', 'mem'),
    ].filter(Boolean),
  },
  { name: 'Environment', fields: [entries('Variables', 'env'), entries('Labels', 'labels')] },
  {
    name: 'Networking',
    fields: [
      choice('Network', 'networks.0.mode', ['host', 'container/bridge', 'container'], { write: writeNetwork }),
      ports(app),
    ],
  },
  {
    name: 'Health checks',
    fields: [items('Checks', 'healthChecks', { protocol: 'MESOS_HTTP', path: '/', portIndex: 0 }, [
      choice('Protocol', 'protocol', ['MESOS_HTTP', 'MESOS_HTTPS', 'MESOS_TCP', 'COMMAND']),
      text('Path', 'path'), text('Command', 'command.value'), whole('Every (s)', 'intervalSeconds'),
    ], { help: 'HTTP checks need a path, COMMAND a command.' })],
  },
  {
    name: 'Placement',
    fields: [
      items('Constraints', 'constraints', ['hostname', 'UNIQUE'], [
        text('Field', '0', { keepEmpty: true }), choice('Operator', '1', OPERATORS), text('Value', '2'),
      ]),
      items('Preferences', 'preferences', { constraint: ['hostname', 'UNIQUE'], weight: 50 }, [
        text('Field', 'constraint.0', { keepEmpty: true }), choice('Operator', 'constraint.1', OPERATORS),
        text('Value', 'constraint.2'), whole('Weight', 'weight'),
      ], { help: 'Followed where possible. They never make an instance wait.' }),
      check('Run once on every node that matches', 'everyNode'),
      text('Role', 'role', { width: 'third' }), amount('Disk (MiB)', 'disk'), whole('GPUs', 'gpus'),
    ],
  },
  {
    name: 'Volumes',
    fields: [items('Volumes', 'container.volumes', { containerPath: 'data', mode: 'RW', persistent: { size: 1024 } }, volumeFields,
      { write: writeVolumes, help: 'One with a size is persistent: its instance stays on the node that has it.' })],
  },
  { name: 'Config files', fields: [configFiles('files')] },
  {
    name: 'Files to fetch',
    fields: [items('Files', 'fetch', { uri: '' }, [text('Address', 'uri')], { help: 'https:, file: or mvn: addresses.' })],
  },
  {
    name: 'Advanced',
    fields: [
      text('User', 'user', { width: 'third' }),
      whole('Time to stop (s)', 'taskKillGracePeriodSeconds'),
      amount('Share kept in updates', 'upgradeStrategy.minimumHealthCapacity', { max: 1 }),
      valueAt(app, at('container.docker')) && check('Pull the image at each start', 'container.docker.forcePullImage'),
    ].filter(Boolean),
  },
];

export const blankContainer = name => ({ name, resources: { cpus: 0.1, mem: 64 } });

function containerSection(i) {
  const own = path => `containers.${i}.${path}`;
  const write = (pod, id) =>
    withValue(pod, at(own('image')), id && { kind: 'DOCKER', ...valueAt(pod, at(own('image'))), id });
  return {
    name: `Container ${i + 1}`,
    fields: [
      long('Command', own('exec.command.shell')), text('Image', own('image.id'), { write }),
      amount('CPUs', own('resources.cpus')), amount('Memory (MiB)', own('resources.mem')),
      entries('Variables', own('environment')), configFiles(own('files')),
    ],
  };
}

export const podSections = (pod, isNew) => [
  {
    name: 'General',
    fields: [
      isNew && text('Id', 'id', { required: true, help: ID_HELP }),
      whole('Instances', 'scaling.instances'),
      items('Containers', 'containers', blankContainer('helper'), [text('Name', 'name')],
        { help: 'The containers of an instance run together on one node.' }),
    ].filter(Boolean),
  },
  ...(Array.isArray(pod.containers) ? pod.containers : []).map((_, i) => containerSection(i)),
  { name: 'Labels', fields: [entries('Labels', 'labels')] },
];

export const jobSections = isNew => [
  {
    name: 'General',
    fields: [
      isNew && text('Id', 'id', { required: true, help: 'Lower-case names with dots in between, such as reports.daily.' }),
      text('Description', 'description'), long('Command', 'run.cmd'), text('Image', 'run.docker.image'),
      amount('CPUs', 'run.cpus'), amount('Memory (MiB)', 'run.mem'), amount('Disk (MiB)', 'run.disk'),
      amount('Time limit (seconds)', 'run.timeoutSeconds'),
      items('Schedules', 'schedules',
        { id: 'default', cron: '0 3 * * *', timezone: Intl.DateTimeFormat().resolvedOptions().timeZone },
        [text('Name', 'id'), text('Cron', 'cron'), choice('Day fields', 'dayFields', ['EITHER', 'BOTH']),
          text('Time zone', 'timezone'), check('On', 'enabled', { fallback: true, written: true })],
        { help: 'Cron has minute, hour, day, month and weekday. If it names a day and a weekday, choose whether either '
          + 'or both must match. Without a schedule the job runs on request.' }),
    ].filter(Boolean),
  },
  { name: 'Environment', fields: [entries('Variables', 'run.env'), entries('Labels', 'labels')] },
  { name: 'Config files', fields: [configFiles('run.files')] },
];
