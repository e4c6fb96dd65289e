// A picture is what the page has read of one metric: its groups, each with a value for each interval.
import { ask, inParts } from "./reading.js";
import { DAY, slotOf } from "./times.js";

const add = (a, b) => a + b;
const COMBINE = { count: add, sum: add, min: Math.min, max: Math.max };
const sampled = (name, value, unit, align) => [{ name, sampling: { value, unit }, align_sampling: align, align_start_time: true }];
const by = tag => tag ? [{ name: "tag", tags: [tag] }] : [];
const groupOf = (result, tag) => result.group_by?.[0]?.group?.[tag];

/**
 * A picture without values. Averages cannot be added, so their sums and counts are kept.
 * @param choice `metric`, `aggregator`, the `tag` of the groups, the `tags` that points must have, the tag whose values
 *   the `filter` offers, and the axis: `zone`, `during`, `step` and `edges`
 */
export const emptyPicture = choice => ({
  ...choice,
  addable: ["count", "sum"].includes(choice.aggregator),
  kinds: choice.aggregator === "avg" ? ["sum", "count"] : [choice.aggregator],
  tables: [new Map(), new Map()],
  complete: false, points: 0, parts: [], values: new Set(), heat: null, rollups: null,
});

function request({ metric, zone, tag, tags, step, filter, kinds, during }, part) {
  // For days and longer intervals, the API uses the calendar, wherever a part starts.
  const align = step.length >= DAY || part.start === during.start;
  const metrics = kinds.map(kind => ({ name: metric, tags, exclude_tags: true, group_by: by(tag),
    aggregators: sampled(kind, step.value, step.unit, align) }));
  if (filter) metrics.push({ name: metric, exclude_tags: true, group_by: by(filter), aggregators: sampled("count", 100, "years", true) });
  return { time_zone: zone, metrics };
}

function addPart(made, part, queries) {
  const { metric, tag, filter, edges } = made;
  let first = Infinity, last = -1;
  made.kinds.forEach((kind, i) => {
    for (const result of queries[i].results.filter(one => one.values.length)) {
      const name = tag ? groupOf(result, tag) || "(none)" : metric;
      if (!made.tables[i].has(name)) made.tables[i].set(name, new Map());
      const slots = made.tables[i].get(name);
      for (const [ms, value] of result.values) {
        const slot = slotOf(edges, Math.max(ms, part.start));
        slots.set(slot, slots.has(slot) ? COMBINE[kind](slots.get(slot), value) : value);
        first = Math.min(first, slot);
        last = Math.max(last, slot);
      }
    }
  });
  if (filter) for (const result of queries.at(-1).results) if (groupOf(result, filter)) made.values.add(groupOf(result, filter));
  made.points += queries[0].sample_size;
  if (last >= 0) made.parts.push({ ...part, points: queries[0].sample_size, first, last });
}

/** Reads the values. `progress` gets each part that was added. */
export async function fill(made, signal, progress) {
  await inParts({
    span: made.during, edges: made.edges, signal,
    request: part => request(made, part),
    take(part, queries) {
      addPart(made, part, queries);
      progress(part);
    },
  });
  made.complete = true;
}

/** All groups with their values over time and in total. */
export function groupsOf({ kinds, tables }) {
  const whole = (values, kind) => [...values.values()].reduce(COMBINE[kind]);
  return [...tables[0]].flatMap(([name, values]) => {
    if (kinds.length === 1) return { name, values, value: whole(values, kinds[0]) };
    const counts = tables[1].get(name) ?? new Map();
    // Sums and counts are two queries, between which points can come and go.
    const known = [...values].filter(([slot]) => counts.has(slot));
    if (!known.length) return [];
    return { name, values: new Map(known.map(([slot, sum]) => [slot, sum / counts.get(slot)])), value: whole(values, "sum") / whole(counts, "count") };
  }).sort((a, b) => b.value - a.value || (a.name < b.name ? -1 : 1));
}

/** The part with the most points defines the grid, and the others are added. */
async function heatOf(made, parts, signal, progress) {
  const heat = { points: 0, without: 0, first: null, last: null, grid: undefined, counts: new Map() };
  let read = 0;
  for (const part of [...parts].sort((a, b) => b.points - a.points)) {
    progress(read / made.points);
    const grid = await ask("heat", { start_absolute: part.start, end_absolute: part.end, time_zone: made.zone, grid: heat.grid,
      metrics: [{ name: made.metric, tags: made.tags, exclude_tags: true }] }, signal);
    heat.points += grid.points;
    heat.without += grid.without;
    if (grid.first !== null) heat.first = Math.min(heat.first ?? Infinity, grid.first);
    if (grid.last !== null) heat.last = Math.max(heat.last ?? -Infinity, grid.last);
    if (grid.points) {
      const { south, west, north, east, rows, columns } = grid;
      heat.grid ??= { south, west, north, east, rows, columns };
      for (const [column, row, count] of grid.cells) {
        const cell = row * columns + column;
        heat.counts.set(cell, (heat.counts.get(cell) ?? 0) + count);
      }
    }
    read += part.points;
  }
  return heat;
}

/**
 * Reads the locations of the points, and the times of the first and the last. Unless the metric is `likely` to have
 * locations, the first and the last interval tell whether the others are worth reading.
 */
export async function locate(made, likely, signal, progress) {
  if (!likely && made.parts.length) {
    const oldest = made.parts.at(-1), newest = made.parts[0];
    const ends = await heatOf(made, [
      { ...oldest, end: Math.min(oldest.end, made.edges[oldest.first + 1] - 1) },
      { ...newest, start: Math.max(newest.start, made.edges[newest.last]) },
    ], signal, progress);
    if (!ends.points) return ends;
  }
  return heatOf(made, made.parts, signal, progress);
}
