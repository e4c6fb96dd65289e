// The last result of the batch program, next to the live charts. Nothing of it is visible if there is none.
import { at, number } from "./charts.js";
import { Plot } from "./plot.js";
import { ask } from "./reading.js";
import { DAILY, DAY, edgesOf, finest, near, slotOf } from "./times.js";

const MAX_AGE = 30000, MOST_SLOTS = 400;
const plot = new Plot(at("batch-card"));
let last = { metric: null, time: 0, result: {} };

/** The result for a metric, read again after 30 s. Without an answer there is none, so that the live charts go on. */
export async function read(metric, signal) {
  if (last.metric !== metric || performance.now() - last.time > MAX_AGE) {
    const result = await ask(`api/v1/rollups?metric=${encodeURIComponent(metric)}`, null, signal).catch(error => {
      if (signal.aborted) throw error;
      return {};
    });
    last = { metric, time: performance.now(), result };
  }
  return last.result;
}

/** The counts by type. Days that are far apart are added up to longer intervals. */
function chartOf({ run, days }) {
  const times = days.length ? days.map(({ day }) => near(Date.parse(day))) : [run.finished];
  const span = { start: Math.min(...times), end: Math.max(...times) }, fitting = finest(span, MOST_SLOTS);
  const step = fitting.length > DAY ? fitting : DAILY, edges = edgesOf(span, step, "UTC"), types = new Map();
  days.forEach(({ points }, i) => {
    for (const [type, count] of Object.entries(points)) {
      if (!types.has(type)) types.set(type, { name: type || "(none)", values: new Map(), value: 0 });
      const group = types.get(type), slot = slotOf(edges, times[i]);
      group.values.set(slot, (group.values.get(slot) ?? 0) + count);
      group.value += count;
    }
  });
  const groups = [...types.values()].sort((a, b) => b.value - a.value || (a.name < b.name ? -1 : 1));
  return { title: `By ${step.name.replace(/^1 /, "")} and ${run.tag}`, zone: "UTC", step, edges, groups, stacked: true, complete: true };
}

/** time: formats a time of the viewer. */
export function show(result, time) {
  const { run, hotSpots } = result ?? {};
  at("batch-card").hidden = !run;
  at("spots-note").hidden = !run || !hotSpots.length;
  if (!run) return;
  const chart = chartOf(result);
  plot.show(chart);
  at("batch-title").textContent = chart.title;
  at("batch-note").textContent = `${number.format(run.points)} points counted by the batch job of ${time(run.finished)}, days in ${run.zone}`;
  at("spots-note").textContent = `Framed: ${hotSpots.length} hot spot${hotSpots.length === 1 ? "" : "s"} of the batch job, the largest with ${number.format(hotSpots[0]?.points ?? 0)} points`;
}
