// What the page says about itself: in the button "live", and above the charts.
import { at } from "./charts.js";
import { ask } from "./reading.js";
import { SECOND } from "./times.js";

const CHECK_MS = 5 * SECOND, PATIENCE_MS = 8 * SECOND;
const seen = { paused: false, outage: "", failure: "", remarks: [], sinks: [], silence: "reading" };

/**
 * Takes what has changed: whether the page is `paused`, the `failure` of the last reading, `remarks` on what it could
 * not show as asked, and the `silence` that stands for "live" while no points arrive.
 */
export function report(news) {
  const { paused, outage, failure, remarks, sinks, silence } = Object.assign(seen, news);
  at("live").setAttribute("aria-pressed", !paused);
  at("live").className = paused ? "" : outage || failure ? "bad" : silence ? "silent" : "fresh";
  at("live-text").textContent = paused ? "paused" : outage ? "store is down" : failure ? "failing" : silence || "live";
  const text = [outage || failure, ...remarks, ...sinks].filter(Boolean).join(" ");
  at("problem").hidden = !text;
  if (at("problem").textContent !== text) at("problem").textContent = text;
}

/** Asks the store a small question again and again, because a query waits a minute before it fails. */
export async function watchStore() {
  if (!seen.paused && !document.hidden) {
    const late = AbortSignal.timeout(PATIENCE_MS);
    report(await ask("api/v1/sinks", null, late).then(({ problems }) => ({ outage: "", sinks: problems }), error => ({
      sinks: [],
      outage: error.status < 500 ? "" : "The pipeline or its Cassandra is down, so the charts are not up to date: "
        + `${late.aborted ? `no answer for ${PATIENCE_MS / SECOND} s` : error.message}. See 'slipway health'.`,
    })));
  }
  setTimeout(watchStore, CHECK_MS);
}
