// Saves what the charts show, in the form of the pipeline's exports.
import { html } from "./charts.js";
import { groupsOf } from "./picture.js";

/** Spreadsheets would run a text such as =1+1. Loading removes the apostrophe. */
function cell(text) {
  const safe = /^-\d+(\.\d+)?$/.test(text) ? text
    : text.replace(/(^|[;\t\r\n])(?=['"\p{Zs}]*[-=+@\uFF0D\uFF1D\uFF0B\uFF20])/gu, "$1'");
  return /[",;\r\n]|^ | $/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** A row for each group and interval, with the time at which that begins. It also has the groups drawn as one. */
export function save(pictures) {
  const tagsOf = (made, name) => ({ ...made.tags, ...made.tag && { [made.tag]: [name] } });
  const tags = [...new Set(pictures.flatMap(made => Object.keys(tagsOf(made))))];
  const rows = pictures.flatMap(made => groupsOf(made).flatMap(({ name, values }) => [...values]
    .sort(([a], [b]) => a - b).map(([slot, value]) => [
      cell(made.metric), new Date(Math.max(made.edges[slot], made.during.start)).toISOString(), value,
      made.aggregator, made.step.name, ...tags.map(tag => cell(tagsOf(made, name)[tag]?.[0] ?? "")),
    ])));
  const own = ["metric", "time", "value", "aggregator", "interval"];
  const header = [...own, ...tags.map(tag => cell(own.includes(tag) || tag.startsWith("tag") ? `tag.${tag}` : tag))];
  const lines = [header, ...rows].map(row => `${row.join(",")}\r\n`);
  const href = URL.createObjectURL(new Blob(lines, { type: "text/csv" }));
  Object.assign(html("a"), { href, download: `${pictures[0].metric}.csv` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}
