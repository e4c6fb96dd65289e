// Values over time, drawn by uPlot: stacked columns, or lines if the values cannot be added.
import uPlot from "./uplot.js";
import { MOST_GROUPS, color, html, number, tip } from "./charts.js";
import { slotOf, ticksOf, timeText } from "./times.js";

const TICK_PIXELS = 125, LEAST_DRAG_PIXELS = 5;
const exact = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 12 });
const compact = new Intl.NumberFormat(undefined, { notation: "compact", maximumSignificantDigits: 7 });

/** The first groups, and the others as one: their sum, or a band from their `lows` to their highest values. */
function strongest({ groups, stacked }) {
  if (groups.length <= MOST_GROUPS + 1) return groups;
  const rest = groups.slice(MOST_GROUPS), name = `${number.format(rest.length)} others`;
  const merged = combine => {
    const all = new Map();
    for (const group of rest) group.values.forEach((value, slot) => all.set(slot, all.has(slot) ? combine(all.get(slot), value) : value));
    return all;
  };
  return [...groups.slice(0, MOST_GROUPS),
    stacked ? { name, values: merged((a, b) => a + b) } : { name, values: merged(Math.max), lows: merged(Math.min) }];
}

/** The runs of empty intervals, as [first, last]. Points that always come less often than the interval leave no gaps. */
function gapsOf(filled) {
  const slots = [...filled].sort((a, b) => a - b), steps = slots.slice(1).map((slot, i) => slot - slots[i]);
  const usual = steps.length < 4 ? 1 : steps.toSorted((a, b) => a - b)[(steps.length - 1) >> 1];
  return steps.flatMap((step, i) => step > 1.5 * usual ? [[slots[i] + 1, slots[i + 1] - 1]] : []);
}

/** uPlot breaks a line at null, and goes on over undefined. */
function line(values, times) {
  const column = times.map((time, slot) => values.get(slot));
  for (const [first, last] of gapsOf(values.keys())) column.fill(null, first, last + 1);
  return column;
}

/** uPlot's data. The first series is drawn last, so it lies above the others, and covers the foot of their columns. */
function columns({ edges, stacked, series }) {
  const times = edges.slice(1).map((end, slot) => (edges[slot] + end) / 2);
  const above = times.map(() => 0), below = [...above];
  const stack = values => times.map((time, slot) => {
    const value = values.get(slot);
    return value === undefined ? null : (value < 0 ? below : above)[slot] += value;
  });
  const all = series.flatMap(one => one.lows ? [one.lows, one.values] : [one.values]);
  return [times, ...all.map(values => stacked ? stack(values) : line(values, times)).reverse()];
}

/** All values get a dot while there is room, else those that have no line. */
function dots(plot, index) {
  const column = plot.data[index], slots = [...column.keys()].filter(slot => column[slot] != null);
  return slots.length < 60 ? slots
    : slots.filter((slot, i) => (i === 0 || column[slot - 1] === null) && (i === slots.length - 1 || column[slot + 1] === null));
}

function gapText({ series, edges, zone, step }) {
  const gaps = gapsOf(new Set(series.flatMap(one => [...one.values.keys()])));
  if (!gaps.length) return series.length ? "" : "No points in this time range";
  const [first, last] = gaps.reduce((a, b) => b[1] - b[0] > a[1] - a[0] ? b : a), text = timeText(zone, step.length);
  return `No points from ${text(edges[first])} to ${text(edges[last + 1] - 1)}`
    + (gaps.length > 1 ? `, the longest of ${gaps.length} gaps` : "");
}

/** A chart with its legend. Those that can zoom share their cursor. */
export class Plot {
  #legend; #frame; #note; #onZoom; #plot; #form; #shown;

  /** @param onZoom gets the span of a drag, or null for a double click; without it, the chart does not zoom */
  constructor(parent, onZoom) {
    [this.#legend, this.#frame, this.#note] = ["legend", "plot", "note"].map(className => Object.assign(html("div", parent), { className }));
    this.#frame.role = "img";
    this.#onZoom = onZoom;
  }

  /**
   * @param chart a `title`; the axis of `zone`, `step` and `edges`; `groups` with a `name` and `values` by the number
   *   of the interval; whether these are `stacked`, and whether they are `complete`
   */
  show(chart) {
    const series = strongest(chart), shown = this.#shown = { ...chart, series };
    this.#frame.ariaLabel = chart.title;
    this.#note.textContent = chart.complete ? gapText(shown) : "";
    this.#legend.replaceChildren();
    series.forEach((one, i) => {
      const entry = html("span", this.#legend);
      html("i", entry).style.background = color(i);
      entry.append(one.lows ? `${one.name}, lowest to highest` : one.name);
    });
    // New values alone keep the plot, and with it a drag that is under way.
    const form = [series.length, !series.at(-1)?.lows, chart.stacked, this.#frame.clientWidth, this.#resolve("var(--soft)")].join();
    if (form === this.#form) return this.#plot.setData(columns(shown));
    this.destroy();
    this.#form = form;
    this.#plot = new uPlot(this.#options(), columns(shown), this.#frame);
    this.#plot.over.addEventListener("mousemove", event => this.#showTip(event));
    this.#plot.over.addEventListener("mouseleave", tip.hide);
    this.#plot.over.addEventListener("dblclick", () => this.#onZoom?.(null));
  }

  destroy() {
    this.#plot?.destroy();
    tip.hide();
  }

  /** A canvas knows neither variables nor `light-dark()`, so an element has to resolve them. */
  #resolve(css) {
    this.#frame.style.color = css;
    return getComputedStyle(this.#frame).color;
  }

  #options() {
    const { stacked, series } = this.#shown, zooms = Boolean(this.#onZoom);
    const styles = series.flatMap((one, i) => {
      const stroke = this.#resolve(color(i)), points = { show: false, filter: dots, size: 4, fill: stroke };
      if (stacked) return { fill: stroke, width: 0, paths: uPlot.paths.bars({ size: [0.85, Infinity, 1] }), points: { show: false } };
      return one.lows ? [0, 1].map(() => ({ stroke, width: 0.5, points: { ...points, size: 2 } })) : { stroke, width: 1.5, points };
    });
    const values = (plot, least, most) => least === null ? [0, 1]
      : uPlot.rangeNum(stacked ? Math.min(0, least) : least, stacked ? Math.max(0, most) : most, 0.1, true);
    return {
      width: this.#frame.clientWidth, height: this.#frame.clientHeight, padding: [8, 36, 0, 0],
      legend: { show: false },
      cursor: {
        y: false, points: { show: false }, drag: { x: zooms, setScale: false },
        sync: { key: zooms ? "time" : null, filters: { pub: type => type === "mousemove" } },
      },
      scales: { x: { time: false, range: () => [this.#shown.edges[0], this.#shown.edges.at(-1)] }, y: { range: values } },
      axes: this.#axes(),
      series: [{}, ...styles.reverse()],
      bands: series.at(-1)?.lows ? [{ series: [1, 2], fill: this.#resolve("var(--band)") }] : [],
      hooks: { setSelect: [plot => this.#zoom(plot)] },
    };
  }

  /** The ticks are the page's own, so that they fall on the edges of intervals in every time zone. */
  #axes() {
    const axis = {
      stroke: this.#resolve("var(--soft)"), grid: { stroke: this.#resolve("var(--grid)"), width: 1 }, ticks: { show: false },
      font: `11px ${getComputedStyle(this.#frame).fontFamily}`,
    };
    let ticks;
    const splits = (plot, index, start, end) => {
      ticks = ticksOf({ start, end: end - 1 }, this.#shown.zone, Math.max(2, Math.floor(plot.width / TICK_PIXELS)));
      return [...ticks.keys()];
    };
    return [
      { ...axis, size: 24, splits, values: () => [...ticks.values()] },
      { ...axis, size: 64, space: 40, values: (plot, values) => values.map(value => (Math.abs(value) < 1e6 ? exact : compact).format(value)) },
    ];
  }

  #zoom(plot) {
    const { left, width } = plot.select, time = x => Math.round(plot.posToVal(x, "x"));
    plot.setSelect({ width: 0, height: 0 }, false);
    tip.hide();
    if (width > LEAST_DRAG_PIXELS) this.#onZoom?.({ start: time(left), end: time(left + width) });
  }

  #showTip(event) {
    const { edges, series, zone, step } = this.#shown, slot = slotOf(edges, this.#plot.posToVal(event.offsetX, "x"));
    const lines = series.flatMap((one, i) => !one.values.has(slot) ? [] : {
      name: one.name, color: color(i),
      value: [one.lows, one.values].filter(Boolean).map(values => number.format(values.get(slot))).join(" to "),
    });
    tip.show(event, timeText(zone, step.length)(edges[slot]), lines.length ? lines : [{ name: "no points", value: "" }]);
  }
}
