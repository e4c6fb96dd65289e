// The page: queries the API with the values of the controls, repeatedly while it is live.
import { at, bars, heat as drawHeat, html, number } from "./charts.js";
import { FOLLOWING, MOST_METRICS, address, dayIn, options, recall, view, zones } from "./controls.js";
import { extentOf, kindOf } from "./metrics.js";
import { emptyPicture, fill, groupsOf, locate } from "./picture.js";
import { Plot } from "./plot.js";
import * as Reading from "./reading.js";
import * as Rollups from "./rollups.js";
import { DAY, INTERVALS, MINUTE, dayOf, edgesOf, endOfDay, finest, near, startOfDay, timeText } from "./times.js";

const MOST_SLOTS = 400, GOOD_SLOTS = 90, MANY_GROUPS = 100, MOST_BARS = 20;
const state = { live: true, busy: false, again: false, stop: new AbortController(), pictures: [], key: "", timer: 0 };
const panels = [];
const ask = path => Reading.ask(path, null, state.stop.signal);
const named = names => names.map(name => [name, name]);
const wholeDays = ({ start, end }, zone) => ({ start: startOfDay(dayOf(near(start), zone), zone), end: endOfDay(dayOf(near(end), zone), zone) });

/** The selected time range with the stray points that it leaves out, or null if there is no data. */
async function span(metrics, zone) {
  if (view.zoom) return view.zoom;
  const range = at("range").value;
  if (range !== "all" && range !== "dates") return { start: Date.now() - Number(range) * 1000, end: Date.now() };
  const chosen = {};
  if (range === "dates" && dayIn("from")) chosen.start = startOfDay(dayIn("from"), zone);
  if (range === "dates" && dayIn("to")) chosen.end = endOfDay(dayIn("to"), zone);
  if ("start" in chosen && "end" in chosen) return chosen;
  const extents = (await Promise.all(metrics.map(metric => metric.extent()))).filter(Boolean);
  if (!extents.length) return null;
  const all = { start: Math.min(...extents.map(one => one.start)), end: Math.max(...extents.map(one => one.end)) };
  const { start, end } = { ...wholeDays(all, zone), ...chosen };
  return { start, end, strays: extents.flatMap(one => one.strays).filter(stray => stray.end < start || stray.start > end) };
}

/** The time axis of all charts. A zoom grows to whole intervals, so that those at its ends are not too low. */
function axisOf(during, zone, fine) {
  const fitting = INTERVALS.filter(step => (during.end - during.start) / step.length <= MOST_SLOTS);
  options(at("interval"), [["auto", "automatic"], ...named(fitting.map(step => step.name))]);
  const step = fitting.find(one => one.name === at("interval").value) ?? finest(during, fine ? MOST_SLOTS : GOOD_SLOTS);
  const edges = edgesOf(during, step, zone);
  return { zone, step, edges, during: view.zoom ? { start: edges[0], end: edges.at(-1) - 1 } : during };
}

/** Until the viewer chooses, events are counted by type, and measurements averaged by their first tag. */
async function describe(metric, zone, signal) {
  let asked;
  const extent = () => asked ??= extentOf(metric, zone, signal), kind = await kindOf(metric, extent, signal);
  const names = [...kind.tags.keys()].filter(name => !["id", "case", "latitude", "longitude"].includes(name)).sort();
  const wanted = at("group").dataset.chosen ?? (names.includes("type") ? "type" : names[0]);
  const aggregator = at("aggregator").dataset.chosen ?? (kind.events ? "count" : "avg");
  return { metric, extent, kind, names, aggregator, tag: names.includes(wanted) ? wanted : "" };
}

function offerMetrics(names) {
  options(at("metric"), named(names));
  view.more = view.more.filter(name => names.includes(name) && name !== at("metric").value);
  const shown = [at("metric").value, ...view.more];
  options(at("more"), [["", "add a metric …"], ...named(names.filter(name => !shown.includes(name)))], "");
  at("more").disabled = shown.length >= Math.min(MOST_METRICS, names.length);
  return shown;
}

function offerTags({ names, tag, aggregator }) {
  at("aggregator").value = aggregator;
  options(at("group"), [["", "nothing"], ...named(names)], tag);
  options(at("filter-tag"), [["", "everything"], ...named(names)]);
  at("filter-value").parentElement.hidden = !at("filter-tag").value;
}

/** A filter applies to the metrics that have its tag. A few lines get finer intervals than columns do. */
function picturesOf(metrics, during, zone) {
  const fine = metrics.every(one => !["count", "sum"].includes(one.aggregator) && (one.kind.tags.get(one.tag) ?? 1) <= MANY_GROUPS);
  const axis = axisOf(during, zone, fine), filter = at("filter-tag").value, value = at("filter-value").value;
  return metrics.map(({ metric, aggregator, tag, names }, i) => {
    const filtered = value && names.includes(filter), word = [...at("aggregator").options].find(one => one.value === aggregator).text;
    const title = `${metric}: ${word} by ${axis.step.name.replace(/^1 /, "")}${filtered ? `, only ${filter} ${value}` : ""}`;
    return emptyPicture({ ...axis, metric, aggregator, tag, title, tags: filtered ? { [filter]: [value] } : {}, filter: i ? "" : filter });
  });
}

function newPanel(index) {
  const element = html("div", at("charts")), heading = html("h2", element), title = html("span", heading);
  if (index > 0) html("button", heading, "Remove").addEventListener("click", () => {
    view.more = view.more.filter(metric => metric !== state.pictures[index].metric);
    changed();
  });
  return { element, title, plot: new Plot(element, zoomTo) };
}

function show(pictures) {
  state.pictures = pictures;
  for (const panel of panels.splice(pictures.length)) {
    panel.plot.destroy();
    panel.element.remove();
  }
  pictures.forEach((made, i) => {
    const panel = panels[i] ??= newPanel(i), groups = groupsOf(made);
    panel.title.textContent = made.title;
    panel.plot.show({ ...made, groups, stacked: made.addable });
    if (i === 0) showSummary(groups, made);
  });
}

function showSummary(all, made) {
  const { zone, tag, heat, during } = made, day = timeText(zone, DAY), time = timeText(zone, made.step.length);
  at("chart-zone").textContent = `${time(during.start)} to ${time(during.end)}, time in ${zone}. Drag to zoom.`;
  showBars(all, made);
  at("tile-points").textContent = number.format(made.points);
  at("tile-groups").textContent = tag ? number.format(all.length) : "1";
  at("tile-groups-label").textContent = tag ? `values of ${tag}` : "group";
  at("tile-first").textContent = heat?.first ? day(heat.first) : "–";
  at("tile-last").textContent = heat?.last ? day(heat.last) : "–";
  showHeat(heat, made.rollups?.hotSpots ?? []);
  Rollups.show(made.rollups, timeText(zone, MINUTE));
}

function showBars(all, { metric, tag, addable }) {
  at("bars-title").textContent = (tag ? `By ${tag}` : "Total") + (view.more.length ? ` of ${metric}` : "");
  bars(at("bars"), all.slice(0, MOST_BARS));
  const rest = all.slice(MOST_BARS);
  const left = addable ? `: ${number.format(rest.reduce((sum, g) => sum + g.value, 0))}` : " are smaller";
  at("bars-rest").hidden = !rest.length;
  at("bars-rest").textContent = !rest.length ? ""
    : `${MOST_BARS} of ${number.format(all.length)} values of ${tag}; the other ${number.format(rest.length)}${left}`;
}

function showStrays(strays, zone) {
  const key = JSON.stringify([strays, zone]);
  if (at("strays").dataset.shown === key) return;
  at("strays").dataset.shown = key;
  at("strays").replaceChildren();
  for (const stray of strays) {
    const [first, last] = [stray.start, stray.end].map(timeText(zone, DAY));
    const remark = html("p", at("strays"), `Left out: ${number.format(stray.points)} point${stray.points === 1 ? "" : "s"} of ${stray.metric} `
      + `${first === last ? `on ${first}` : `from ${first} to ${last}`}, far from the others. Check the sender's clock and unit of time.`);
    if (near(stray.start) === stray.start) html("button", remark, "Show").addEventListener("click", () => zoomTo(wholeDays(stray, zone)));
  }
}

function showHeat(heat, spots) {
  at("heat-card").hidden = !heat?.points;
  if (!heat?.points) return;
  const cells = [...heat.counts].map(([cell, count]) => [cell % heat.grid.columns, Math.floor(cell / heat.grid.columns), count]);
  at("heat-most").textContent = number.format(drawHeat(at("heat"), { ...heat.grid, cells, spots }));
  at("heat-note").textContent = `${number.format(heat.points)} points with coordinates`
    + (heat.without ? `, ${number.format(heat.without)} without` : "");
}

function showProblem(text) {
  at("problem").hidden = !text;
  at("problem").textContent = text;
}

/** Shows the progress: a text and, if known, the completed share. Hidden without a text. */
function working(text, share) {
  at("work").classList.toggle("busy", Boolean(text));
  at("work-text").textContent = text;
  if (share === undefined) at("work-bar").removeAttribute("value"); else at("work-bar").value = share;
}

/** What is wrong with the programs that store new points. */
async function sinkProblems() {
  const answer = await ask("api/v1/sinks").catch(error => {
    if (state.stop.signal.aborted) throw error;
    return { problems: [] };
  });
  return answer.problems.join(" ");
}

/** An unchanged query keeps the old pictures until the new ones are complete; a new query is drawn part by part. */
async function read(pictures, signal) {
  const grows = state.key !== address() || state.pictures.some(made => !made.complete);
  state.key = address();
  if (grows) show(pictures);
  for (const [i, made] of pictures.entries()) {
    const { start, end } = made.during;
    await fill(made, signal, part => {
      working(`Reading ${made.metric}, newest first: ${number.format(made.points)} points back to ${timeText(made.zone, DAY)(part.start)}`,
        (i + (end + 1 - part.start) / (end + 1 - start)) / pictures.length);
      if (grows) show(pictures);
    });
  }
}

async function draw() {
  working("Reading");
  at("unzoom").hidden = !view.zoom;
  const { signal } = state.stop, zone = at("zone").value, names = (await ask("api/v1/metricnames")).results;
  if (!names.length) return showProblem(`There is no data yet. ${await sinkProblems()}`);
  const metrics = await Promise.all(offerMetrics(names).map(metric => describe(metric, zone, signal)));
  offerTags(metrics[0]);
  const during = await span(metrics, zone);
  showStrays(during?.strays ?? [], zone);
  if (!during) return showProblem("There is no data yet.");
  if (during.start > during.end) return showProblem("The day in “From” is after the day in “To”.");
  const pictures = picturesOf(metrics, during, zone), [made] = pictures, { kind } = metrics[0];
  await read(pictures, signal);
  const values = [...new Set([...made.values, at("filter-value").value])].filter(Boolean).sort();
  options(at("filter-value"), [["", "anything"], ...named(values)]);
  made.heat = await locate(made, kind.events || kind.tags.has("latitude"), signal, share => working("Reading locations", share));
  made.rollups = await Rollups.read(made.metric, signal);
  show(pictures);
  showProblem(await sinkProblems());
}

async function refresh() {
  if (state.busy) { state.again = true; state.stop.abort(); return; }
  state.busy = true;
  clearTimeout(state.timer);
  const started = performance.now();
  do {
    state.again = false;
    state.stop = new AbortController();
    try {
      await draw();
    } catch (error) {
      const part = state.pictures.some(made => !made.complete) ? " Only partial results are shown." : "";
      if (!state.again) showProblem(`Request failed: ${error.message}.${part}`);
    }
  } while (state.again);
  working("");
  state.busy = false;
  // A slow store is queried less often.
  const pause = Math.max(2000, 4 * (performance.now() - started));
  if (state.live && !document.hidden) state.timer = setTimeout(refresh, pause);
}

function changed() {
  history.replaceState(null, "", address());
  refresh();
}

/** Each zoom is an entry in the browser's history. Null ends it. */
function zoomTo(zoom) {
  if (!zoom && !view.zoom) return;
  view.zoom = zoom;
  at("interval").value = "auto";
  history.pushState(null, "", address());
  refresh();
}

/** Initialises the dates with the displayed ones. */
function offerDates() {
  at("dates").hidden = at("range").value !== "dates";
  const [shown] = state.pictures;
  if (at("dates").hidden || !shown || at("from").value || at("to").value) return;
  at("from").value = dayOf(shown.heat?.first ?? shown.during.start, shown.zone);
  at("to").value = dayOf(shown.heat?.last ?? shown.during.end, shown.zone);
}

at("controls").addEventListener("change", event => {
  if (FOLLOWING.includes(event.target.id)) event.target.dataset.chosen = event.target.value;
  if (event.target.id === "filter-tag") options(at("filter-value"), [["", "anything"]]);
  if (event.target.id === "range") offerDates();
  if (["range", "from", "to"].includes(event.target.id)) view.zoom = null;
  if (event.target.id === "more" && !view.more.includes(at("more").value)) view.more.push(at("more").value);
  changed();
});
at("unzoom").addEventListener("click", () => zoomTo(null));
at("controls").addEventListener("submit", event => event.preventDefault());
at("live").addEventListener("click", () => {
  state.live = !state.live;
  at("live").setAttribute("aria-pressed", state.live);
  at("live-text").textContent = state.live ? "live" : "paused";
  if (!state.live) clearTimeout(state.timer); else if (!state.busy) refresh();
});
document.addEventListener("visibilitychange", () => { if (!document.hidden && state.live && !state.busy) refresh(); });
const redraw = () => show(state.pictures);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
addEventListener("resize", redraw);
addEventListener("hashchange", () => { recall(); refresh(); });
zones();
recall();
refresh();
