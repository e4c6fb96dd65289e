// The page: queries the API with the values of the controls, repeatedly while it is live.
import { at, bars, heat as drawHeat, html, number } from "./charts.js";
import { FOLLOWING, MOST_METRICS, address, dayIn, options, recall, view, zones } from "./controls.js";
import { save } from "./csv.js";
import { offerLoading } from "./loading.js";
import { extentOf, forgetMetrics, kindOf, paceOf, valuesOf } from "./metrics.js";
import { emptyPicture, fill, groupsOf, locate } from "./picture.js";
import { Plot } from "./plot.js";
import * as Reading from "./reading.js";
import * as Rollups from "./rollups.js";
import { report, watchStore } from "./status.js";
import { DAY, INTERVALS, MINUTE, dayOf, edgesOf, endOfDay, finest, near, startOfDay, timeText } from "./times.js";

const MOST_SLOTS = 2000, FINE_SLOTS = 400, GOOD_SLOTS = 90, MANY_GROUPS = 100, MOST_BARS = 20;
const state = {
  live: true, busy: false, again: false, stop: new AbortController(), pictures: [], key: "", timer: 0, switched: false,
};
const panels = [];
const ask = path => Reading.ask(path, null, state.stop.signal);
const named = names => names.map(name => [name, name]);
const andChosen = (names, id) => named([...new Set([...names, at(id).value])].filter(Boolean));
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

/** The time axis of all charts. */
function axisOf(during, zone, fine, remarks) {
  const fitting = INTERVALS.filter(step => (during.end - during.start) / step.length <= MOST_SLOTS);
  const offered = andChosen(["auto", ...fitting.map(step => step.name)], "interval");
  options(at("interval"), [["auto", "automatic"], ...offered.slice(1)]);
  const wanted = at("interval").value;
  const step = fitting.find(one => one.name === wanted) ?? finest(during, fine ? FINE_SLOTS : GOOD_SLOTS);
  if (![step.name, "auto"].includes(wanted)) {
    const cause = INTERVALS.some(one => one.name === wanted)
      ? `gives more than ${MOST_SLOTS} steps; choose a shorter time` : "is not on the list";
    remarks.push(`The interval is ${step.name}, because “${wanted}” ${cause}.`);
  }
  return { zone, step, edges: edgesOf(during, step, zone), during };
}

/** Until the viewer chooses, events are counted by type, and measurements averaged by their first tag. */
async function describe({ metric, extent }, during, signal) {
  const kind = await kindOf(metric, extent, signal), chosen = at("group").dataset.chosen;
  // The newest points need not have all tags.
  for (const tag of [chosen, at("filter-tag").value].filter(name => name && !kind.tags.has(name))) {
    const values = await valuesOf(metric, tag, during, signal);
    if (values) kind.tags.set(tag, values);
  }
  const names = [...kind.tags.keys()].filter(name => !["id", "case", "latitude", "longitude"].includes(name)).sort();
  const wanted = chosen ?? (names.includes("type") ? "type" : names.find(name => name !== "_db") ?? names[0]);
  const aggregator = at("aggregator").dataset.chosen ?? (kind.events ? "count" : "avg");
  return { metric, kind, names, aggregator, tag: kind.tags.has(wanted) ? wanted : "" };
}

function offerMetrics(names) {
  options(at("metric"), andChosen(names, "metric"));
  view.more = view.more.filter(name => name !== at("metric").value);
  const shown = [at("metric").value, ...view.more], others = names.filter(name => !shown.includes(name));
  options(at("more"), [["", "add a metric …"], ...named(others)], "");
  at("more").disabled = shown.length >= MOST_METRICS || !others.length;
  return shown;
}

/** A tag that the metric lacks is given up if the viewer has just switched to that metric, and else remarked on. */
function offerTags({ metric, kind, names, tag, aggregator }, remarks) {
  const lacking = name => name && !kind.tags.has(name);
  if (state.switched) {
    if (lacking(at("group").dataset.chosen)) at("group").dataset.chosen = "";
    if (lacking(at("filter-tag").value)) at("filter-tag").value = at("filter-value").value = "";
    history.replaceState(null, "", address());
    state.switched = false;
  }
  for (const name of new Set([at("group").dataset.chosen, at("filter-tag").value].filter(lacking))) {
    remarks.push(`No point of ${metric} in this time has the tag “${name}”.`);
  }
  at("aggregator").value = aggregator;
  options(at("group"), [["", "nothing"], ...named([...new Set([...names, tag])].filter(Boolean))], tag);
  options(at("filter-tag"), [["", "everything"], ...andChosen(names, "filter-tag")]);
  at("filter-value").parentElement.hidden = !at("filter-tag").value;
}

/** A filter applies to the first metric, and to others that have its tag. A few lines get finer intervals. */
function picturesOf(metrics, during, zone, remarks) {
  const fine = metrics.every(one => !["count", "sum"].includes(one.aggregator) && (one.kind.tags.get(one.tag) ?? 1) <= MANY_GROUPS);
  const axis = axisOf(during, zone, fine, remarks), filter = at("filter-tag").value, value = at("filter-value").value;
  return metrics.map(({ metric, aggregator, tag, kind }, i) => {
    const filtered = filter && value && (i === 0 || kind.tags.has(filter));
    const word = [...at("aggregator").options].find(one => one.value === aggregator).text;
    const title = `${metric}: ${word} by ${axis.step.name.replace(/^1 /, "")}${filtered ? `, only ${filter} ${value}` : ""}`;
    return emptyPicture({ ...axis, metric, aggregator, tag, title, tags: filtered ? { [filter]: [value] } : {}, filter: i ? "" : filter });
  });
}

/** What stands for "live" if the time that is shown has ended, or a metric has missed three points; else empty. */
async function silenceOf(pictures, signal) {
  const [{ during, zone }] = pictures;
  if ((view.zoom || at("range").value === "dates" && dayIn("to")) && during.end < Date.now()) return "showing the past";
  for (const made of pictures) {
    const name = pictures.length > 1 ? ` of ${made.metric}` : "";
    if (!made.parts.length) return `no data${name} in this time`;
    const { first, last } = made.heat ?? await locate(made, false, signal, () => {});
    // A point in the future would hide that the data has stopped.
    if (last - Date.now() > 5 * MINUTE) return `data${name} in the future, up to ${timeText(zone, MINUTE)(last)}`;
    if (Date.now() - last <= MINUTE) continue;
    const slots = new Set([...made.tables[0].values()].flatMap(values => [...values.keys()])).size;
    const pace = await paceOf(made.metric, last, signal) ?? (last - first) / Math.max(1, slots - 1);
    if (Date.now() - last > 3 * pace) return `no data${name} since ${timeText(zone, MINUTE)(last)}`;
  }
  return "";
}

function newPanel(index) {
  const element = html("div", at("charts")), heading = html("h2", element), title = html("span", heading);
  if (index > 0) html("button", heading, "Remove").addEventListener("click", () => {
    view.more = view.more.filter(metric => metric !== state.pictures[index].metric);
    changed();
  });
  return { element, title, plot: new Plot(element, dragged) };
}

function show(pictures) {
  state.pictures = pictures;
  at("save").disabled = !pictures.length || pictures.some(made => !made.complete);
  document.body.classList.toggle("empty", !pictures.length);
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

function showNothing(reason) {
  show([]);
  report({ failure: "", silence: "no data", remarks: [...view.mistakes, reason] });
}

/** Shows the progress: a text and, if known, the completed share. Hidden without a text. */
function working(text, share) {
  at("work").classList.toggle("busy", Boolean(text));
  at("work-text").textContent = text;
  if (share === undefined) at("work-bar").removeAttribute("value"); else at("work-bar").value = share;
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
  if (!names.length) {
    return showNothing("There is no data yet. Drop a CSV or JSON file on this page, or send lines such as "
      + `“temp,site=north value=21.5” to ${new URL("write", location.href)}.`);
  }
  const shown = offerMetrics(names), unknown = shown.filter(name => !names.includes(name));
  const missing = `There is no metric “${unknown.join("” and no “")}”; choose one from the list.`;
  if (unknown.includes(shown[0])) return showNothing(missing);
  const remarks = [...view.mistakes, unknown.length ? missing : ""], sources = shown.map(metric => {
    let asked;
    return { metric, extent: () => asked ??= extentOf(metric, zone, signal) };
  });
  const during = await span(sources, zone);
  showStrays(during?.strays ?? [], zone);
  if (!during) return showNothing(`There are no points of ${shown.join(" or ")}.`);
  if (during.start > during.end) return showNothing("The day in “From” is after the last day.");
  const metrics = await Promise.all(sources.map(source => describe(source, during, signal)));
  offerTags(metrics[0], remarks);
  const pictures = picturesOf(metrics, during, zone, remarks), [made] = pictures, { kind } = metrics[0];
  report({ remarks });
  await read(pictures, signal);
  const values = [...new Set([...made.values, at("filter-value").value])].filter(Boolean).sort();
  options(at("filter-value"), [["", "anything"], ...named(values)]);
  made.heat = await locate(made, kind.events || kind.tags.has("latitude"), signal, share => working("Reading locations", share));
  made.rollups = await Rollups.read(made.metric, signal);
  show(pictures);
  report({ failure: "", silence: await silenceOf(pictures, signal) });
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
      if (state.again) continue;
      if (state.key !== address()) show([]);
      report({ failure: `Request failed: ${error.message}.${part}` });
    }
  } while (state.again);
  working("");
  state.busy = false;
  // A slow store is queried less often.
  const pause = Math.max(2000, 4 * (performance.now() - started));
  if (state.live && !document.hidden) state.timer = setTimeout(refresh, pause);
}

function changed() {
  view.mistakes = [];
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

/** A drag grows to whole intervals, so that those at its ends are not too low. */
function dragged(span) {
  const edges = span && edgesOf(span, finest(span, GOOD_SLOTS), at("zone").value);
  zoomTo(span && { start: edges[0], end: edges.at(-1) - 1 });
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
  if (event.target.id === "metric") state.switched = true;
  if (event.target.id === "range") offerDates();
  if (["range", "from", "to"].includes(event.target.id)) view.zoom = null;
  if (event.target.id === "more" && !view.more.includes(at("more").value)) view.more.push(at("more").value);
  changed();
});
at("unzoom").addEventListener("click", () => zoomTo(null));
at("controls").addEventListener("submit", event => event.preventDefault());
at("live").addEventListener("click", () => {
  state.live = !state.live;
  report({ paused: !state.live });
  if (!state.live) clearTimeout(state.timer); else if (!state.busy) refresh();
});
document.addEventListener("visibilitychange", () => { if (!document.hidden && state.live && !state.busy) refresh(); });
const redraw = () => show(state.pictures);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
addEventListener("resize", redraw);
addEventListener("hashchange", () => { recall(); refresh(); });
at("save").addEventListener("click", () => save(state.pictures));
offerLoading(metrics => {
  forgetMetrics();
  const chosen = metrics.slice(0, MOST_METRICS).map(metric => ["metric", metric]);
  history.pushState(null, "", `#${new URLSearchParams([...chosen, ["zone", at("zone").value]])}`);
  recall();
  refresh();
});
zones();
recall();
watchStore();
refresh();
