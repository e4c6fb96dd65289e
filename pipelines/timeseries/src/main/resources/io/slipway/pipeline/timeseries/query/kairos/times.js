// Days, intervals and their texts in a time zone. A span has a `start` and an `end` in ms, both included.
export const SECOND = 1000, MINUTE = 60 * SECOND, HOUR = 60 * MINUTE, DAY = 24 * HOUR;

/** From a day on, the `length` is approximate. */
export const INTERVALS = [
  ["second", SECOND, 1, 5, 15], ["minute", MINUTE, 1, 5, 15], ["hour", HOUR, 1, 3, 6],
  ["day", DAY, 1], ["week", 7 * DAY, 1], ["month", 30 * DAY, 1], ["year", 365 * DAY, 1],
].flatMap(([unit, length, ...counts]) => counts.map(value => (
  { name: `${value} ${unit}${value > 1 ? "s" : ""}`, value, unit: `${unit}s`, length: value * length })));
export const DAILY = INTERVALS.find(step => step.length === DAY);

/** The finest interval of which the span has at most `most`; else a year. */
export const finest = (span, most) => INTERVALS.find(step => (span.end - span.start) / step.length <= most) ?? INTERVALS.at(-1);

/** Times with a wrong unit can be thousands of years away. */
export const near = ms => Math.max(Date.UTC(1900, 0), Math.min(Date.UTC(2999, 0), ms));

const clocks = new Map();

/** The local time in `zone` at `ms`, as the milliseconds at which UTC has the same time. */
function clock(ms, zone) {
  if (!clocks.has(zone)) {
    clocks.set(zone, new Intl.DateTimeFormat("en-US", { timeZone: zone, hourCycle: "h23", year: "numeric", month: "numeric",
      day: "numeric", hour: "numeric", minute: "numeric", second: "numeric" }));
  }
  const part = Object.fromEntries(clocks.get(zone).formatToParts(ms).map(p => [p.type, Number(p.value)]));
  return Date.UTC(part.year, part.month - 1, part.day, part.hour, part.minute, part.second);
}

/** The day of `ms` in `zone`, as 2025-10-17. */
export const dayOf = (ms, zone) => new Date(clock(ms, zone)).toISOString().slice(0, 10);

/** The first millisecond of a day like 2025-10-17 in `zone`, also where clocks change at midnight. */
export function startOfDay(day, zone) {
  const midnight = Date.parse(`${day}T00:00:00Z`);
  const offsets = [midnight - DAY, midnight + DAY].map(ms => clock(ms, zone) - ms);
  const possible = offsets.map(offset => midnight - offset).sort((a, b) => a - b);
  return possible.find(ms => dayOf(ms, zone) === day) ?? possible[1];
}

/** The last millisecond of a day. */
export function endOfDay(day, zone) {
  const next = new Date(Date.parse(`${day}T00:00:00Z`) + DAY).toISOString().slice(0, 10);
  return startOfDay(next, zone) - 1;
}

export function isZone(name) {
  try { return Boolean(new Intl.DateTimeFormat("en-US", { timeZone: name })); } catch { return false; }
}

/** The starts of all intervals that the span touches, and of the one after them, as the API aligns them. */
export function edgesOf(span, step, zone) {
  const day = dayOf(span.start, zone), date = new Date(day), midnight = startOfDay(day, zone);
  const year = date.getUTCFullYear(), month = date.getUTCMonth(), ofMonth = date.getUTCDate();
  const local = (...parts) => startOfDay(new Date(Date.UTC(...parts)).toISOString().slice(0, 10), zone);
  const nth = {
    days: n => local(year, month, ofMonth + n),
    weeks: n => local(year, month, ofMonth - (date.getUTCDay() + 6) % 7 + 7 * n),
    months: n => local(year, month + n),
    years: n => local(year + n, 0),
  }[step.unit] ?? (n => span.start - (span.start - midnight) % step.length + n * step.length);
  const edges = [nth(0)];
  while (edges.at(-1) <= span.end) edges.push(nth(edges.length));
  return edges;
}

/** The number of the interval that has `ms`, or of the nearest. */
export function slotOf(edges, ms) {
  let low = 0, high = edges.length - 2;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (edges[middle] <= ms) low = middle; else high = middle - 1;
  }
  return low;
}

const format = (timeZone, options) => new Intl.DateTimeFormat(undefined, { timeZone, ...options }).format;
const DATE = { year: "numeric", month: "short", day: "numeric" };
const clockFor = length => length >= DAY ? {}
  : { hour: "2-digit", minute: "2-digit", second: length < MINUTE ? "2-digit" : undefined, hourCycle: "h23" };

/** Writes times as exactly as an interval of `length` needs. */
export const timeText = (zone, length) => format(zone, { ...DATE, ...clockFor(length) });

/** At most `most` round times for an axis, with their texts. */
export function ticksOf(span, zone, most) {
  const step = finest(span, Math.max(14, 4 * most)), { length } = step;
  const all = edgesOf(span, step, zone).filter(ms => ms >= span.start && ms <= span.end);
  const text = format(zone, step.unit === "years" ? { year: "numeric" } : step.unit === "months" ? { ...DATE, day: undefined }
    : { ...DATE, year: undefined, ...clockFor(length) });
  return new Map(all.filter((ms, i) => i % Math.ceil(all.length / most) === 0).map(ms => [ms, text(ms)]));
}
