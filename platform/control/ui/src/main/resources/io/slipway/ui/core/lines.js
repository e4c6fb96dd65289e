// Which charts an answer of the history API gives, and their lines.
import { bytes, number } from './format.js';

const digits = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 3 });
const short = value => digits.format(value);

const CPUS = { text: short, least: 0.01 };
const BYTES = { text: bytes, least: 2 ** 20, steps: 'binary' };
const RATE = { text: value => `${short(value)}/s`, least: 0.1 };
const PERCENT = { text: value => `${short(value)} %`, least: 1 };
const MILLIS = { text: value => (value < 1000 ? `${short(value)} ms` : `${short(value / 1000)} s`), least: 1 };
const COUNT = { text: number, least: 1, steps: 'whole' };

const PEAK = { thin: true, peak: true };
const BOUND = { dashed: true, colour: 'soft' };
const LIMIT = { dashed: true, colour: 'bad' };

const line = (name, values, style) => ({ name, values, colour: 'accent', ...style });

/** Lines without a value are left out, and so are charts without a line. */
const charts = all => all
  .map(([title, unit, ...lines]) => ({ title, unit, lines: lines.filter(one => one.values?.some(value => value !== null)) }))
  .filter(chart => chart.lines.length > 0);

/** Of a service, a node or the cluster. */
export const chartsOf = ({ id, series: of }) => charts([
  ['CPUs', CPUS, line('Used', of.cpus), line('Peak', of.cpusPeak, PEAK), line('Booked', of.cpusBooked, BOUND),
    line('Total', of.cpusTotal, LIMIT)],
  ['Memory', BYTES, line('Used', of.memoryBytes), line('Peak', of.memoryPeakBytes, PEAK),
    line('Booked', of.memoryBookedBytes, BOUND), line('Total', of.memoryTotalBytes, LIMIT)],
  ['Memory of the fullest task', BYTES, line('Peak', of.taskMemoryPeakBytes, { peak: true }),
    line('Limit', of.taskMemoryLimitBytes, LIMIT)],
  [id === 'cluster' ? 'Busiest machine' : 'Whole machine', { ...PERCENT, least: 100 }, line('CPU', of.machineCpuPeakPercent),
    line('Memory', of.machineMemoryPeakPercent, { colour: 'wait' })],
  ['Requests', RATE, line('All', of.requestsPerSecond), line('Errors', of.errorsPerSecond, { colour: 'bad' })],
  ['Errors', PERCENT, line('Of requests', of.errorPercent, { colour: 'bad' })],
  ['Latency', MILLIS, line('Mean', of.latencyMs), line('Slowest 10 s', of.latencyPeakMs, PEAK)],
  ['Instances', COUNT, line('Ready', of.ready, { stepped: true }), line('Running', of.running, { stepped: true, thin: true }),
    line('Wanted', of.wanted, BOUND),
    line('Not measured', of.unmeasured?.map(value => value || null), { stepped: true, colour: 'wait' })],
  ['Restarts', COUNT, line('Tasks', of.restarts, { bars: true, colour: 'bad' })],
]);

/** Of a release. A canary has fewer instances and requests, so most figures are per instance or per request. */
export function comparisonOf({ old, series }) {
  const both = (values, style) => [line('Old', values(old), { ...style, colour: 'wait' }), line('New', values(series), style)];
  const cpus = of => of.cpus?.map((value, i) => (value === null || !of.running[i] ? null : value / of.running[i]));
  return charts([
    ['Requests', RATE, ...both(of => of.requestsPerSecond)],
    ['Errors', PERCENT, ...both(of => of.errorPercent)],
    ['Latency', MILLIS, ...both(of => of.latencyMs)],
    ['CPUs per instance', CPUS, ...both(cpus)],
    ['Memory of the fullest task', BYTES, ...both(of => of.taskMemoryPeakBytes, { peak: true }),
      line('New limit', series.taskMemoryLimitBytes, LIMIT)],
    ['Ready instances', COUNT, ...both(of => of.ready, { stepped: true })],
    ['Restarts', COUNT, ...both(of => of.restarts, { bars: true })],
  ]);
}
