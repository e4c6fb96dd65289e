// Numbers and times as text, in the language and time zone of the browser.
const numbers = new Intl.NumberFormat(undefined, { maximumFractionDigits: 2 });
const times = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'long' });
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium', hourCycle: 'h23' });

export const number = value => numbers.format(value);

export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

export function bytes(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  const step = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${number(Math.round(value / 1024 ** step * 10) / 10)} ${units[step]}`;
}

export const mebibytes = value => (value ? bytes(value * 2 ** 20) : '0');

export const RESOURCES = { cpus: 'CPUs', mem: 'Memory', disk: 'Disk', gpus: 'GPUs' };

export const amount = (resource, value) => (resource === 'mem' || resource === 'disk' ? mebibytes : number)(value);

export function duration(seconds) {
  if (seconds < 90) return `${number(seconds < 10 ? Math.round(seconds * 10) / 10 : Math.round(seconds))} s`;
  if (seconds < 5400) return `${Math.round(seconds / 60)} min`;
  return seconds < 172800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86400)} days`;
}

/** Milliseconds of an ISO time. The jobs API writes its offset without a colon. */
export const millis = time => Date.parse(time.replace(/([+-]\d\d)(\d\d)$/, '$1:$2'));

export const moment = time => times.format(millis(time));

export const timeOfDay = milliseconds => clock.format(milliseconds);

export const sentence = text => text.charAt(0).toUpperCase() + text.slice(1);

/** `rolled-back` and `IN_PROGRESS` as words. */
export const words = code => sentence(code.toLowerCase().replace(/[-_]/g, ' '))
  .replace(/\b(ci|cpu|dns|tls|vip)\b/gi, short => short.toUpperCase());
