"use strict";

/** The page: queries the API with the values of the controls, repeatedly while it is live. */
(() => {
  const MINUTE = 60000, HOUR = 60 * MINUTE, DAY = 24 * HOUR;
  const INTERVALS = [
    ["1 minute", 1, "minutes", MINUTE], ["5 minutes", 5, "minutes", 5 * MINUTE], ["15 minutes", 15, "minutes", 15 * MINUTE],
    ["1 hour", 1, "hours", HOUR], ["3 hours", 3, "hours", 3 * HOUR], ["6 hours", 6, "hours", 6 * HOUR],
    ["1 day", 1, "days", DAY], ["1 week", 1, "weeks", 7 * DAY], ["1 month", 1, "months", 30 * DAY], ["1 year", 1, "years", 365 * DAY],
  ];
  const MOST_SLOTS = 400, GOOD_SLOTS = 90, MOST_GROUPS = 6, MOST_BARS = 20;
  const KEPT = ["metric", "aggregator", "group", "range", "from", "to", "zone", "interval", "filter-tag", "filter-value"];
  const at = id => document.getElementById(id);
  const state = { live: true, busy: false, again: false, stop: new AbortController(), picture: null, timer: 0 };
  const ask = (path, body) => Reading.ask(path, body, state.stop.signal);

  function options(select, entries, keep) {
    const wanted = keep ?? select.value;
    const key = JSON.stringify(entries);
    if (select.dataset.entries !== key) {
      select.dataset.entries = key;
      select.replaceChildren(...entries.map(([value, text]) => new Option(text, value)));
    }
    select.value = entries.some(entry => entry[0] === wanted) ? wanted : entries[0]?.[0] ?? "";
  }

  /** The viewer's time zone comes first and is the default. */
  function zones() {
    const viewers = Intl.DateTimeFormat().resolvedOptions().timeZone, own = Reading.isZone(viewers) ? viewers : "UTC";
    const names = new Set([own, "UTC", "America/Chicago", ...(Intl.supportedValuesOf?.("timeZone") ?? [])]);
    options(at("zone"), [...names].map(name => [name, name === own ? `${name} (yours)` : name]), own);
  }

  /** The day in an input; empty outside of 1900 to 2999, for example while a year is being typed. */
  const dayIn = id => at(id).checkValidity() ? at(id).value : "";

  /** The selected time range, or null if there is no data. */
  async function span(metric, zone) {
    const range = at("range").value, from = dayIn("from"), to = dayIn("to");
    if (range !== "all" && range !== "dates") return { start: Date.now() - Number(range) * 1000, end: Date.now() };
    if (range === "dates" && from && to) return { start: Reading.startOfDay(from, zone), end: Reading.endOfDay(to, zone) };
    const all = await ask(`extent?metric=${encodeURIComponent(metric)}`);
    if (all.start === undefined) return null;
    // Times with a wrong unit can be thousands of years away.
    const near = ms => Math.max(Date.UTC(1900, 0), Math.min(Date.UTC(2999, 0), ms));
    const first = range === "dates" && from || Reading.dayOf(near(all.start), zone);
    const last = range === "dates" && to || Reading.dayOf(near(all.end), zone);
    return { start: Reading.startOfDay(first, zone), end: Reading.endOfDay(last, zone) };
  }

  function interval(span) {
    const length = span.end - span.start;
    const fitting = INTERVALS.filter(i => length / i[3] <= MOST_SLOTS);
    options(at("interval"), [["auto", "automatic"], ...fitting.map(i => [i[0], i[0]])]);
    return INTERVALS.find(i => i[0] === at("interval").value) ?? fitting.find(i => length / i[3] <= GOOD_SLOTS) ?? INTERVALS[INTERVALS.length - 1];
  }

  /** The tags of a metric, and whether its points count events, as far as the newest points tell. */
  async function kindOf(metric) {
    if (state.kind?.metric === metric) return state.kind;
    const { end } = await ask(`extent?metric=${encodeURIComponent(metric)}`);
    if (end === undefined) return { tags: [], events: true };
    const newest = { start_absolute: end - 2 * HOUR, end_absolute: end, metrics: [{ name: metric, limit: 3 }] };
    const answer = await ask("api/v1/datapoints/query", newest).catch(error => {
      if (!error.maxPoints) throw error;
    });
    // With so many series, all tags are offered.
    if (!answer) return state.kind = { metric, tags: (await ask("api/v1/tagnames")).results, events: true };
    const results = answer.queries[0].results;
    return state.kind = {
      metric,
      tags: [...new Set(results.flatMap(result => Object.keys(result.tags ?? {})))].sort(),
      events: results.every(result => result.values.every(([, value]) => value === 1)),
    };
  }

  /** Offers the tags of the metric. Until the viewer chooses, events are counted by type, and measurements averaged by their first tag. */
  async function tags() {
    const kind = await kindOf(at("metric").value);
    const names = kind.tags.filter(name => !["id", "case", "latitude", "longitude"].includes(name));
    const first = names.includes("type") ? "type" : names[0] ?? "";
    at("aggregator").value = at("aggregator").dataset.chosen ?? (kind.events ? "count" : "avg");
    options(at("group"), [["", "nothing"], ...names.map(n => [n, n])], at("group").dataset.chosen ?? first);
    options(at("filter-tag"), [["", "everything"], ...names.map(n => [n, n])]);
    at("filter-value").parentElement.hidden = !at("filter-tag").value;
  }

  const add = (a, b) => a + b;
  const COMBINE = { count: add, sum: add, min: Math.min, max: Math.max };
  const sampled = (name, value, unit, align) => [{ name, sampling: { value, unit }, align_sampling: align, align_start_time: true }];

  /** The data to draw, without values yet. Averages cannot be added, so their sums and counts are kept. */
  async function picture() {
    const metric = at("metric").value, zone = at("zone").value, aggregator = at("aggregator").value;
    const during = await span(metric, zone);
    if (!during || during.start > during.end) return { during };
    const step = interval(during), filter = at("filter-tag").value, value = at("filter-value").value;
    return {
      metric, zone, during, step, filter,
      title: `${metric}: ${at("aggregator").selectedOptions[0].text} by ${step[0].replace(/^1 /, "")}`,
      tag: at("group").value,
      tags: filter && value ? { [filter]: [value] } : {},
      addable: aggregator === "count" || aggregator === "sum",
      kinds: aggregator === "avg" ? ["sum", "count"] : [aggregator],
      tables: [new Map(), new Map()],
      // For days and longer intervals, the API uses the calendar, wherever a part starts.
      slot: step[3] < DAY ? { origin: Reading.startOfDay(Reading.dayOf(during.start, zone), zone), length: step[3] } : { origin: 0, length: 1 },
      complete: false, points: 0, parts: [], values: new Set(), heat: null, rollups: null,
    };
  }

  const by = tag => tag ? [{ name: "tag", tags: [tag] }] : [];
  const groupOf = (result, tag) => result.group_by?.[0]?.group?.[tag];

  /** Reads one part of the time range and adds it to the picture. */
  async function addPart(made, part) {
    const { metric, zone, tag, step, filter, slot } = made;
    const align = step[3] >= DAY || part.start === made.during.start;
    const metrics = made.kinds.map(kind => ({ name: metric, tags: made.tags, exclude_tags: true, group_by: by(tag),
      aggregators: sampled(kind, step[1], step[2], align) }));
    if (filter) metrics.push({ name: metric, exclude_tags: true, group_by: by(filter), aggregators: sampled("count", 100, "years", true) });
    const { queries } = await ask("api/v1/datapoints/query", { start_absolute: part.start, end_absolute: part.end, time_zone: zone, metrics });
    made.kinds.forEach((kind, i) => {
      for (const result of queries[i].results) {
        if (!result.values.length) continue;
        const name = tag ? groupOf(result, tag) || "(none)" : metric;
        if (!made.tables[i].has(name)) made.tables[i].set(name, new Map());
        const slots = made.tables[i].get(name);
        for (const [ms, v] of result.values) {
          const start = slot.origin + Math.floor((ms - slot.origin) / slot.length) * slot.length;
          slots.set(start, slots.has(start) ? COMBINE[kind](slots.get(start), v) : v);
        }
      }
    });
    if (filter) for (const result of queries[made.kinds.length].results) if (groupOf(result, filter)) made.values.add(groupOf(result, filter));
    const points = queries[0].sample_size;
    made.points += points;
    if (points) made.parts.push({ ...part, points });
    return Math.max(...queries.map(query => query.sample_size));
  }

  /** All groups with their values over time and in total. */
  function groupsOf({ kinds, tables }) {
    const whole = (values, kind) => [...values.values()].reduce(COMBINE[kind]);
    return [...tables[0]].map(([name, values]) => {
      if (kinds.length === 1) return { name, values, value: whole(values, kinds[0]) };
      const counts = tables[1].get(name);
      return { name, values: new Map([...values].map(([slot, sum]) => [slot, sum / counts.get(slot)])), value: whole(values, "sum") / whole(counts, "count") };
    }).sort((a, b) => b.value - a.value || (a.name < b.name ? -1 : 1));
  }

  /** The largest groups, and the sum of the others if they can be added. */
  function strongest(all, addable) {
    if (all.length <= MOST_GROUPS + 1) return all;
    const groups = all.slice(0, MOST_GROUPS), rest = all.slice(MOST_GROUPS);
    if (addable) {
      const values = new Map();
      for (const group of rest) for (const [slot, v] of group.values) values.set(slot, (values.get(slot) ?? 0) + v);
      groups.push({ name: `${rest.length} others`, values });
    }
    return groups;
  }

  function slotsOf(groups, length) {
    const slots = new Set(groups.flatMap(group => [...group.values.keys()]));
    // Days and longer intervals depend on the calendar: their starts are only known from the points.
    if (slots.size && length < DAY) {
      const known = [...slots].sort((a, b) => a - b);
      for (let slot = known[0]; slot <= known[known.length - 1]; slot += length) slots.add(slot);
    }
    return [...slots].sort((a, b) => a - b);
  }

  const format = (timeZone, options) => { const f = new Intl.DateTimeFormat(undefined, { timeZone, ...options }); return ms => f.format(ms); };
  const CLOCK = { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit", hourCycle: "h23" };
  const longDate = zone => format(zone, { year: "numeric", ...CLOCK });
  const dayDate = zone => format(zone, { year: "numeric", month: "short", day: "numeric" });
  const axisFor = (zone, length) => format(zone, length < DAY ? CLOCK
    : length < 28 * DAY ? { month: "short", day: "numeric" } : { year: "numeric", month: "short" });

  function show(made) {
    const { zone, tag, step, addable, heat } = made;
    const all = groupsOf(made), groups = strongest(all, addable);
    const left = all.length > groups.length && !addable ? `, ${groups.length} of ${all.length} values of ${tag}` : "";
    at("chart-title").textContent = made.title + left;
    at("chart-zone").textContent = `time in ${zone}`;
    Charts.legend(at("legend"), groups.map(g => g.name));
    Charts.overTime(at("chart"), { series: groups, slots: slotsOf(groups, step[3]), stacked: addable,
      label: (step[3] < DAY ? longDate : dayDate)(zone), axisLabel: axisFor(zone, step[3]) });
    showBars(all, made);
    at("tile-points").textContent = Charts.number.format(made.points);
    at("tile-groups").textContent = tag ? Charts.number.format(all.length) : "1";
    at("tile-groups-label").textContent = tag ? `values of ${tag}` : "group";
    at("tile-first").textContent = heat?.first ? dayDate(zone)(heat.first) : "–";
    at("tile-last").textContent = heat?.last ? dayDate(zone)(heat.last) : "–";
    showHeat(heat, made.rollups?.hotSpots ?? []);
    Rollups.show(made.rollups, longDate(zone));
  }

  function showBars(all, { tag, addable }) {
    at("bars-title").textContent = tag ? `By ${tag}` : "Total";
    Charts.bars(at("bars"), all.slice(0, MOST_BARS).map((g, i) => ({ name: g.name, value: g.value,
      index: all.length <= MOST_GROUPS + 1 ? i : Math.min(i, MOST_GROUPS) })));
    const rest = all.slice(MOST_BARS);
    const left = addable ? `: ${Charts.number.format(rest.reduce((sum, g) => sum + g.value, 0))}` : " are smaller";
    at("bars-rest").hidden = !rest.length;
    at("bars-rest").textContent = !rest.length ? ""
      : `${MOST_BARS} of ${Charts.number.format(all.length)} values of ${tag}; the other ${Charts.number.format(rest.length)}${left}`;
  }

  /** Reads the locations of the points. The part with the most points defines the grid, and the others are added. */
  async function locate(made) {
    const heat = { points: 0, without: 0, first: null, last: null, grid: undefined, counts: new Map() };
    let read = 0;
    for (const part of [...made.parts].sort((a, b) => b.points - a.points)) {
      working("Reading locations", read / made.points);
      const grid = await ask("heat", { start_absolute: part.start, end_absolute: part.end, time_zone: made.zone, grid: heat.grid,
        metrics: [{ name: made.metric, tags: made.tags, exclude_tags: true }] });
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
    made.heat = heat;
  }

  function showHeat(heat, spots) {
    at("heat-card").hidden = !heat?.points;
    if (!heat?.points) return;
    const cells = [...heat.counts].map(([cell, count]) => [cell % heat.grid.columns, Math.floor(cell / heat.grid.columns), count]);
    at("heat-most").textContent = Charts.number.format(Charts.heat(at("heat"), { ...heat.grid, cells, spots }));
    at("heat-note").textContent = `${Charts.number.format(heat.points)} points with coordinates`
      + (heat.without ? `, ${Charts.number.format(heat.without)} without` : "");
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

  async function draw() {
    working("Reading");
    const metrics = await ask("api/v1/metricnames");
    options(at("metric"), metrics.results.map(m => [m, m]), at("metric").value || undefined);
    if (!metrics.results.length) return showProblem(`There is no data yet. ${await sinkProblems()}`);
    await tags();
    const made = await picture(), { during } = made;
    if (!during) return showProblem("There is no data yet.");
    if (during.start > during.end) return showProblem("The day in “From” is after the day in “To”.");
    // An unchanged query keeps the old picture until the new one is complete; a new query is drawn part by part.
    const key = KEPT.map(id => at(id).value).join("\n"), grows = state.picture?.key !== key || !state.picture.complete;
    made.key = key;
    await Reading.inParts(during, made.slot, async part => {
      const points = await addPart(made, part);
      working(`Reading, newest first: ${Charts.number.format(made.points)} points back to ${dayDate(made.zone)(part.start)}`,
        (during.end - part.start) / (during.end - during.start));
      if (grows) show(state.picture = made);
      return points;
    });
    if (made.filter) {
      const chosen = at("filter-value").value;
      const values = [...new Set([...made.values, ...(chosen ? [chosen] : [])])].sort();
      options(at("filter-value"), [["", "anything"], ...values.map(v => [v, v])]);
    }
    await locate(made);
    made.rollups = await Rollups.read(made.metric, state.stop.signal);
    made.complete = true;
    show(state.picture = made);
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
        const part = state.picture && !state.picture.complete ? " Only partial results are shown." : "";
        if (!state.again) showProblem(`Request failed: ${error.message}.${part}`);
      }
    } while (state.again);
    working("");
    state.busy = false;
    // A slow store is queried less often.
    const pause = Math.max(2000, 4 * (performance.now() - started));
    if (state.live && !document.hidden) state.timer = setTimeout(refresh, pause);
  }

  function remember() {
    const kept = new URLSearchParams();
    for (const id of KEPT) {
      const isDefault = ["group", "aggregator"].includes(id) && at(id).dataset.chosen === undefined;
      if (at(id).value && !isDefault) kept.set(id, at(id).value);
    }
    history.replaceState(null, "", `#${kept}`);
  }

  function recall() {
    for (const [id, value] of new URLSearchParams(location.hash.slice(1))) {
      if (!KEPT.includes(id) || id === "zone" && !Reading.isZone(value)) continue;
      const control = at(id), known = !control.options || [...control.options].some(o => o.value === value);
      if (!known && ["aggregator", "range"].includes(id)) continue;
      if (["group", "aggregator"].includes(id)) control.dataset.chosen = value;
      if (!known) control.append(new Option(value, value));
      control.value = value;
    }
    at("dates").hidden = at("range").value !== "dates";
  }

  /** Initialises the dates with the displayed ones. */
  function offerDates() {
    at("dates").hidden = at("range").value !== "dates";
    const shown = state.picture;
    if (at("dates").hidden || !shown || at("from").value || at("to").value) return;
    at("from").value = Reading.dayOf(shown.heat?.first ?? shown.during.start, shown.zone);
    at("to").value = Reading.dayOf(shown.heat?.last ?? shown.during.end, shown.zone);
  }

  at("controls").addEventListener("change", event => {
    if (["group", "aggregator"].includes(event.target.id)) event.target.dataset.chosen = event.target.value;
    if (event.target.id === "filter-tag") options(at("filter-value"), [["", "anything"]]);
    if (event.target.id === "range") offerDates();
    remember();
    refresh();
  });
  at("controls").addEventListener("submit", event => event.preventDefault());
  at("live").addEventListener("click", () => {
    state.live = !state.live;
    at("live").setAttribute("aria-pressed", state.live);
    at("live-text").textContent = state.live ? "live" : "paused";
    if (!state.live) clearTimeout(state.timer); else if (!state.busy) refresh();
  });
  document.addEventListener("visibilitychange", () => { if (!document.hidden && state.live && !state.busy) refresh(); });
  const redraw = () => { if (state.picture) show(state.picture); };
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
  addEventListener("resize", redraw);
  addEventListener("hashchange", () => { recall(); refresh(); });
  zones();
  recall();
  refresh();
})();
