// Queries the API in parts whose results are added. Independent of the page.
import { DAY, SECOND, slotOf } from "./times.js";

/** How long a part should take: long enough for speed, short enough to show progress. */
const GOOD_MS = 1.5 * SECOND;
/** A part that follows an empty time can be far too large. It is given up after this time. */
const PATIENCE_MS = 15 * SECOND;
/** With many series even a short part is slow, so a part may take a multiple of the fastest, up to this time. */
const LONGEST_MS = 30 * SECOND;
const GOOD_VALUES = 400000, MOST_GROWTH = 8;

export function ask(path, body, signal) {
  const post = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
  return send(path, { signal, ...(body ? post : {}) });
}

export async function send(path, request) {
  const response = await fetch(path, request);
  if (response.ok) return response.json();
  const { errors = [`status ${response.status}`], maxPoints } = await response.json().catch(() => ({}));
  throw Object.assign(new Error(errors.join("; ")), { status: response.status, maxPoints });
}

/**
 * Reads a span in parts, the newest first. A part starts at one of the `edges` or with the span, or is between two
 * edges. One that the API refuses for its size, or that takes too long, is read again in smaller ones.
 * @param request makes the query of a part, without its times
 * @param take gets each part with its answers
 */
export async function inParts({ span, edges, signal, request, take }) {
  let end = span.end, length = DAY, growth = MOST_GROWTH, patience = PATIENCE_MS, fastest = Infinity;
  while (end >= span.start) {
    const wanted = Math.max(span.start, end + 1 - Math.max(1, Math.round(length)));
    const edge = wanted === span.start ? Infinity : edges[slotOf(edges, wanted - 1) + 1];
    const part = { start: edge <= end ? edge : wanted, end }, taken = end + 1 - part.start;
    const started = performance.now(), late = AbortSignal.timeout(patience);
    const answer = await ask("api/v1/datapoints/query", { ...request(part), start_absolute: part.start, end_absolute: end },
      AbortSignal.any([signal, late])).catch(error => {
      if (signal.aborted || taken === 1 || !(error.maxPoints || late.aborted)) throw error;
    });
    if (!answer) {
      if (late.aborted) patience *= 2;
      length = taken / MOST_GROWTH;
      growth = 2;
      continue;
    }
    const elapsed = Math.max(1, performance.now() - started);
    const values = answer.queries.flatMap(query => query.results).reduce((sum, result) => sum + result.values.length, 0);
    if (values) fastest = Math.min(fastest, elapsed);
    const good = Math.min(LONGEST_MS, Math.max(GOOD_MS, 3 * fastest)), byTime = values ? good / elapsed : Infinity;
    if (values) patience = Math.max(patience, Math.ceil(3 * good));
    if (taken >= length / 2) length = taken * Math.min(growth, byTime, Math.max(1, GOOD_VALUES / values));
    take(part, answer.queries);
    end = part.start - 1;
  }
}
