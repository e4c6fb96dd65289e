// One chart of lines over time, drawn by uPlot. Its legend has the figures, for those who cannot see the lines.
import { html } from 'htm/preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { timeOfDay } from '../core/format.js';

const HEIGHT = 150;
const MARK_LINES_MAX = 25;
const TIME_STEPS = [10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400];
const BINARY_STEPS = Array.from({ length: 40 }, (_, i) => 2 ** (i + 14));
const WHOLE_STEPS = [1, 10, 100, 1e3, 1e4, 1e5].flatMap(power => [power, 2 * power, 5 * power]);

let library;

function loadLibrary() {
  const style = Object.assign(document.createElement('link'), {
    rel: 'stylesheet', href: new URL('../lib/uplot.css', import.meta.url),
  });
  const styled = new Promise(done => { style.onload = style.onerror = done; });
  document.head.append(style);
  return Promise.all([import(new URL('../lib/uplot.js', import.meta.url)), styled]).then(([module]) => module.default);
}

export const markColour = mark => ({ deployment: 'ok', scaling: 'idle' })[mark.kind] ?? 'bad';

/** A canvas knows neither variables nor `light-dark()`, so an element has to resolve them. */
function colour(frame, name) {
  frame.style.color = `var(--${name})`;
  return getComputedStyle(frame).color;
}

/** Only deployments get a line, and only while they are few, so that marks do not cover the chart. */
function drawMarks(plot, frame, marks) {
  const { ctx, bbox } = plot;
  const size = 4 * devicePixelRatio;
  const few = marks.filter(mark => mark.kind === 'deployment').length <= MARK_LINES_MAX;
  ctx.save();
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([size / 2, size / 2]);
  for (const mark of marks) {
    const x = Math.round(plot.valToPos(Date.parse(mark.time) / 1000, 'x', true));
    ctx.fillStyle = ctx.strokeStyle = colour(frame, markColour(mark));
    ctx.fill(new Path2D(`M${x} ${bbox.top}l${size} ${-1.6 * size}h${-2 * size}z`));
    if (few && mark.kind === 'deployment') ctx.stroke(new Path2D(`M${x} ${bbox.top}v${bbox.height}`));
  }
  ctx.restore();
}

/** A value between two gaps has no line, so it gets a dot. */
const lonely = (plot, series) => plot.data[series]
  .flatMap((value, i, all) => (value !== null && (all[i - 1] ?? null) === null && (all[i + 1] ?? null) === null ? [i] : []));

function seriesOptions(Plot, frame, line) {
  const stroke = () => colour(frame, line.colour);
  if (line.bars) return { stroke, fill: stroke, width: 0, paths: Plot.paths.bars({ size: [1, 12, 3] }), points: { show: false } };
  return {
    stroke,
    width: line.thin || line.dashed ? 1 : 2,
    dash: line.dashed ? [5 * devicePixelRatio, 4 * devicePixelRatio] : undefined,
    ...(line.stepped || line.dashed ? { paths: Plot.paths.stepped({ align: 1 }) } : {}),
    points: { show: false, filter: lonely, size: 4, fill: stroke },
  };
}

function options(Plot, frame, latest, setCursor) {
  const { unit, lines } = latest.current;
  const axis = {
    stroke: () => colour(frame, 'soft'),
    grid: { stroke: () => colour(frame, 'grid'), width: 1 },
    ticks: { show: false },
    font: `11px ${getComputedStyle(frame).fontFamily}`,
  };
  const clock = (plot, ticks, index, space, step) => ticks.map(time => timeOfDay(time * 1000).slice(0, step < 60 ? 8 : 5));
  const zoom = plot => {
    const { left, width } = plot.select;
    plot.setSelect({ width: 0, height: 0 }, false);
    if (width > 5) latest.current.onZoom(plot.posToVal(left, 'x'), plot.posToVal(left + width, 'x'));
  };
  return {
    width: frame.clientWidth,
    height: HEIGHT,
    padding: [10, 26, 0, 0],
    legend: { show: false },
    cursor: {
      y: false,
      points: { show: false },
      drag: { setScale: false },
      sync: { key: 'history', filters: { pub: type => type !== 'mousedown' && type !== 'mouseup' } },
    },
    scales: {
      x: { range: (plot, first, last) => [first, last + latest.current.history.stepSeconds] },
      y: { range: (plot, least, most) => [0, 1.08 * Math.max(most ?? 0, unit.least)] },
    },
    axes: [
      { ...axis, size: 24, space: 60, incrs: TIME_STEPS, values: clock },
      {
        ...axis, size: 62, space: 24, values: (plot, ticks) => ticks.map(unit.text),
        ...(unit.steps ? { incrs: unit.steps === 'binary' ? BINARY_STEPS : WHOLE_STEPS } : {}),
      },
    ],
    series: [{}, ...lines.map(line => seriesOptions(Plot, frame, line))],
    hooks: {
      draw: [plot => drawMarks(plot, frame, latest.current.history.marks)],
      setCursor: [plot => setCursor(plot.cursor.idx ?? null)],
      setSelect: [zoom],
    },
  };
}

const columns = ({ history, lines }) => [history.times, ...lines.map(line => line.values)];

function usePlot(frame, shown, setCursor) {
  const [{ Plot, failed }, setLibrary] = useState({});
  const [plot, latest] = [useRef(), useRef()];
  latest.current = shown;
  useEffect(() => {
    (library ??= loadLibrary()).then(loaded => setLibrary({ Plot: loaded }), () => setLibrary({ failed: true }));
  }, []);
  useEffect(() => {
    const element = frame.current;
    if (!Plot || !element) return undefined;
    const drawn = new Plot(options(Plot, element, latest, setCursor), columns(latest.current), element);
    plot.current = drawn;
    const redraw = () => drawn.redraw(false);
    const sizes = new ResizeObserver(() => element.clientWidth && drawn.setSize({ width: element.clientWidth, height: HEIGHT }));
    const themes = new MutationObserver(redraw);
    const system = matchMedia('(prefers-color-scheme: dark)');
    sizes.observe(element);
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    system.addEventListener('change', redraw);
    return () => {
      sizes.disconnect();
      themes.disconnect();
      system.removeEventListener('change', redraw);
      drawn.destroy();
    };
  }, [Plot, shown.lines.map(line => line.name).join()]);
  useEffect(() => { plot.current?.setData(columns(shown)); }, [shown.history]);
  return failed;
}

/** Without a cursor: the sum of bars, the highest of peaks, and else the last value. */
function summary({ values, bars, peak }) {
  const known = values.filter(value => value !== null);
  if (bars) return known.reduce((sum, value) => sum + value, 0);
  return peak ? Math.max(...known) : values.slice(-3).findLast(value => value !== null);
}

/**
 * @param unit `text` writes a value; the axis goes up to `least` or more, in `steps` that are `binary` or `whole`
 * @param lines each has a `name`, `values` and a `colour`; it may be `thin`, `dashed`, `stepped`, `bars` or a `peak`
 * @param onZoom gets the seconds that a drag has selected
 */
export function Chart({ title, unit, lines, history, onZoom }) {
  const frame = useRef();
  const [cursor, setCursor] = useState(null);
  const [hidden, setHidden] = useState({});
  const failed = usePlot(frame, { unit, lines: lines.filter(line => !hidden[line.name]), history, onZoom }, setCursor);
  const time = history.times[cursor];
  const text = value => (value === null || value === undefined ? '–' : unit.text(value));
  const reach = history.stepSeconds * Math.max(1, history.times.length / 80);
  const near = history.marks.filter(mark => Math.abs(Date.parse(mark.time) / 1000 - time) <= reach);
  return html`
    <figure class="chart">
      <figcaption><b>${title}</b><span class="soft">${time && timeOfDay(time * 1000)}</span></figcaption>
      <div class="plot" ref=${frame} role="img" aria-label="Chart: ${title}" />
      ${failed && html`<small>The chart could not be loaded. Reload the page.</small>`}
      <div class="legend">
        ${lines.map(line => html`
          <button type="button" aria-pressed=${!hidden[line.name]} title="Show or hide this line"
            onClick=${() => setHidden({ ...hidden, [line.name]: !hidden[line.name] })}>
            <i class=${line.dashed ? 'dashed' : line.thin ? 'thin' : ''} style=${{ color: `var(--${line.colour})` }} />
            ${line.name} <b>${text(time ? line.values[cursor] : summary(line))}</b>
          </button>`)}
      </div>
      ${near.length > 0 && html`
        <div class="near">${near.slice(-3).map(mark => html`<div>${mark.service} ${mark.text}</div>`)}</div>`}
    </figure>`;
}
