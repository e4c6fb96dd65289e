// The viewer's choices: in the controls, and in the address of the page.
import { at } from "./charts.js";
import { isZone, near } from "./times.js";

const KEPT = ["metric", "aggregator", "group", "range", "from", "to", "zone", "interval", "filter-tag", "filter-value"];
const NAMES = [...KEPT, "start", "end"];
/** Until the viewer chooses these, they follow the metric. */
export const FOLLOWING = ["group", "aggregator"];
export const MOST_METRICS = 6;

/** What no control holds: the metrics after the first, the span that was dragged, and the mistakes of the address. */
export const view = { more: [], zoom: null, mistakes: [] };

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
  const mistake = (name, expected) => view.mistakes.push(
    `The address has ${name}=${given.get(name) ?? ""}, which is ignored; expected ${expected}.`);
  view.mistakes = [];
  at("controls").reset();
  if (!given.has("range") && (given.has("from") || given.has("to"))) given.set("range", "dates");
  for (const name of new Set(given.keys()).difference(new Set(NAMES))) mistake(name, `one of ${NAMES.join(", ")}`);
  if (given.get("filter-value") && !given.get("filter-tag")) mistake("filter-value", "filter-tag beside it");
  for (const id of KEPT) {
    const control = at(id), value = given.get(id);
    delete control.dataset.chosen;
    if (value === null) continue;
    const known = !control.options || [...control.options].some(o => o.value === value);
    if (id === "zone" ? !isZone(value) : !known && ["aggregator", "range"].includes(id)) {
      const values = [...control.options].map(o => o.value).join(", ");
      mistake(id, id === "zone" ? "a time zone such as Europe/Berlin" : `one of ${values}`);
      continue;
    }
    if (FOLLOWING.includes(id)) control.dataset.chosen = value;
    if (!known) {
      control.append(new Option(value, value));
      delete control.dataset.entries;
    }
    control.value = value;
    if (!control.options && dayIn(id) !== value) mistake(id, "a day such as 2026-01-31");
  }
  const [start, end] = ["start", "end"].map(name => near(Date.parse(given.get(name))));
  view.zoom = start <= end ? { start, end } : null;
  if (!view.zoom && (given.has("start") || given.has("end"))) {
    mistake("start", "a time such as 2026-01-31T00:00Z, and a later end");
  }
  const metrics = [...new Set(given.getAll("metric"))];
  view.more = metrics.slice(1, MOST_METRICS);
  if (metrics.length > MOST_METRICS) view.mistakes.push(`Only the first ${MOST_METRICS} metrics are shown.`);
  at("dates").hidden = at("range").value !== "dates";
}
