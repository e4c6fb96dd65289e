// What the page must know of a metric before it can choose a chart.
import { ask, inParts } from "./reading.js";
import { DAY, HOUR, MINUTE } from "./times.js";

/** More than between yearly values. */
const STRAY_GAP = 400 * DAY;
const known = new Map();

async function cached(key, read) {
  if (!(known.get(key)?.until > performance.now())) known.set(key, { value: await read(), until: performance.now() + MINUTE });
  return known.get(key).value;
}

/** Where seconds end up that were sent as milliseconds. */
const isEpoch = ms => ms >= -HOUR && ms < 31 * DAY;

/** For each day with points: the time of the first, and their number. */
async function daysOf(name, { start, end }, zone, signal) {
  const metrics = [{ name, exclude_tags: true, aggregators: [{ name: "count", sampling: { value: 1, unit: "days" }, align_sampling: true }] }];
  let days = [];
  // The past starts with a short part again: they have grown long over the empty years.
  const now = Date.now();
  for (const span of [{ start: Math.max(start, now + 1), end }, { start, end: Math.min(end, now) }]) {
    await inParts({
      span, edges: [span.start, span.end + 1], signal,
      request: () => ({ time_zone: zone, metrics }),
      take: (part, [{ results }]) => { days = results.flatMap(result => result.values).concat(days); },
    });
  }
  return days;
}

/**
 * Times on the first and the last day with points; null without points. It leaves out `strays`: points that a long gap
 * separates from the rest, in the future or in January 1970.
 */
export async function extentOf(metric, zone, signal) {
  const all = await ask(`extent?metric=${encodeURIComponent(metric)}`, null, signal);
  if (all.start === undefined) return null;
  const suspect = all.end - all.start > STRAY_GAP && (isEpoch(all.start) || all.end > Date.now() + DAY);
  const days = suspect ? await cached(`days ${zone} ${metric}`, () => daysOf(metric, all, zone, signal)) : [];
  const gaps = [...days.keys()].filter(i => i > 0 && days[i][0] - days[i - 1][0] > STRAY_GAP);
  const from = gaps.find(i => isEpoch(all.start) && isEpoch(days[i - 1][0])) ?? 0;
  const to = gaps.find(i => i > from && days[i][0] > Date.now() + DAY) ?? days.length;
  const strays = [days.slice(0, from), days.slice(to)].filter(some => some.length)
    .map(some => ({ metric, start: some[0][0], end: some.at(-1)[0], points: some.reduce((sum, day) => sum + day[1], 0) }));
  return { start: from ? days[from][0] : all.start, end: to < days.length ? days[to - 1][0] : all.end, strays };
}

/** Forgets what it has learned, after a file was loaded. */
export const forgetMetrics = () => known.clear();

/** A span that follows the clock keeps its key for a while. */
const keyOf = (name, tag, { start, end }) => JSON.stringify([name, tag, Math.round(start / MINUTE), end - start]);

/** The number of values that a tag has in a span. */
export const valuesOf = (name, tag, span, signal) => cached(keyOf(name, tag, span), async () => {
  const values = new Set(), aggregators = [{ name: "count", sampling: { value: 100, unit: "years" } }];
  await inParts({
    span, edges: [span.start, span.end + 1], signal,
    request: () => ({ metrics: [{ name, exclude_tags: true, group_by: [{ name: "tag", tags: [tag] }], aggregators }] }),
    take: (part, [{ results }]) => results.forEach(result => values.add(result.group_by?.[0]?.group?.[tag] ?? "")),
  });
  values.delete("");
  return values.size;
});

/** The usual distance between points in the two hours up to `last`; undefined if they are rarer. */
export const paceOf = (name, last, signal) => cached(`pace ${name}`, async () => {
  const sampling = { value: 30, unit: "seconds" };
  const aggregators = [{ name: "count", sampling, align_sampling: true, align_start_time: true }];
  let times = [];
  await inParts({
    span: { start: last - 2 * HOUR, end: last }, edges: [last - 2 * HOUR, last + 1], signal,
    request: () => ({ metrics: [{ name, exclude_tags: true, aggregators }] }),
    take: (part, [{ results }]) => {
      times = results.flatMap(result => result.values.map(([ms]) => ms)).concat(times);
    },
  });
  const gaps = times.slice(1).map((ms, i) => ms - times[i]).sort((a, b) => a - b);
  return gaps[gaps.length >> 1];
});

/** The `tags` of a metric with their numbers of values, and whether its points count `events`, as far as the newest tell. */
export async function kindOf(metric, extent, signal) {
  const key = `kind ${metric}`, { end } = known.has(key) ? {} : await extent() ?? {};
  if (end !== undefined) {
    const newest = { start_absolute: end - 2 * HOUR, end_absolute: end, metrics: [{ name: metric, limit: 3 }] };
    const answer = await ask("api/v1/datapoints/query", newest, signal).catch(error => {
      if (error.status !== 400) throw error;
    });
    const results = answer?.queries[0].results ?? [];
    // With too many series for an answer, all tags are offered.
    const tags = answer ? results.flatMap(result => Object.entries(result.tags ?? {})).map(([name, values]) => [name, values.length])
      : (await ask("api/v1/tagnames", null, signal)).results.map(name => [name, Infinity]);
    known.set(key, { tags: new Map(tags), events: results.every(result => result.values.every(([, value]) => value === 1)) });
  }
  return known.get(key) ?? { tags: new Map(), events: true };
}
