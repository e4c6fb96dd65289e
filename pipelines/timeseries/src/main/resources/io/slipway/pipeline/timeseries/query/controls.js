// The viewer's choices: in the controls, and in the address of the page.
import { at } from "./charts.js";
import { isZone, near } from "./times.js";

const KEPT = ["metric", "aggregator", "group", "range", "from", "to", "zone", "interval", "filter-tag", "filter-value"];
/** Until the viewer chooses these, they follow the metric. */
export const FOLLOWING = ["group", "aggregator"];
export const MOST_METRICS = 6;

/** The choices that no control holds: the metrics after the first, and the span that was dragged. */
export const view = { more: [], zoom: null };

export function options(select, entries, keep) {
  const wanted = keep ?? select.value;
  const key = JSON.stringify(entries);
  if (select.dataset.entries !== key) {
    select.dataset.entries = key;
    select.replaceChildren(...entries.map(([value, text]) => new Option(text, value)));
  }
  select.value = entries.some(entry => entry[0] === wanted) ? wanted : entries[0]?.[0] ?? "";
}

/** The viewer's time zone comes first and is the default. */
export function zones() {
  const viewers = Intl.DateTimeFormat().resolvedOptions().timeZone, own = isZone(viewers) ? viewers : "UTC";
  const names = new Set([own, "UTC", "America/Chicago", ...(Intl.supportedValuesOf?.("timeZone") ?? [])]);
  options(at("zone"), [...names].map(name => [name, name === own ? `${name} (yours)` : name]), own);
}

/** The day in an input; empty outside of 1900 to 2999, for example while a year is being typed. */
export const dayIn = id => at(id).checkValidity() ? at(id).value : "";

/** All choices, as the fragment of an address. */
export function address() {
  const kept = new URLSearchParams();
  for (const id of KEPT) {
    const value = FOLLOWING.includes(id) ? at(id).dataset.chosen : at(id).value || undefined;
    if (value !== undefined) kept.set(id, value);
    if (id === "metric") view.more.forEach(metric => kept.append(id, metric));
  }
  for (const [name, ms] of Object.entries(view.zoom ?? {})) kept.set(name, new Date(ms).toISOString());
  return `#${kept}`;
}

/** Takes the choices from the address. What it lacks gets its default. */
export function recall() {
  const given = new URLSearchParams(location.hash.slice(1));
  at("controls").reset();
  for (const id of KEPT) {
    const control = at(id), value = given.get(id);
    delete control.dataset.chosen;
    if (value === null || id === "zone" && !isZone(value)) continue;
    const known = !control.options || [...control.options].some(o => o.value === value);
    if (!known && ["aggregator", "range"].includes(id)) continue;
    if (FOLLOWING.includes(id)) control.dataset.chosen = value;
    if (!known) {
      control.append(new Option(value, value));
      delete control.dataset.entries;
    }
    control.value = value;
  }
  const [start, end] = ["start", "end"].map(name => near(Date.parse(given.get(name))));
  view.zoom = start <= end ? { start, end } : null;
  view.more = [...new Set(given.getAll("metric"))].slice(1, MOST_METRICS);
  at("dates").hidden = at("range").value !== "dates";
}
