// Loads a file as `slipway pipeline load` does: uploads it, asks the pipeline's questions, and shows its preview.
import { at, html, number } from "./charts.js";
import { send } from "./reading.js";

const PART_BYTES = 8 * 1024 * 1024, POLL_MS = 300, MOST_CHOICES = 30;
const count = (amount, word) => `${number.format(amount)} ${word}${amount === 1 ? "" : "s"}`;
const say = text => { at("load-state").textContent = text; };
const forget = path => fetch(path, { method: "DELETE", keepalive: true })
  .catch(() => { /* It expires after an hour. */ });

function table(names, rows) {
  const made = html("table", at("load-body"));
  [names, ...rows].forEach((cells, i) => {
    const row = html("tr", made);
    for (const text of cells) html(i ? "td" : "th", row, text);
  });
}

/** Waits for one of the `choices`, or, if there is an `input`, for its text. */
function choose(choices, signal, input) {
  const form = html("form", at("load-body"));
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason));
    for (const choice of choices) {
      Object.assign(html("button", form, choice), { type: "button", onclick: () => resolve(choice) });
    }
    if (input) form.append(input, html("button", null, "Answer"));
    form.onsubmit = event => {
      event.preventDefault();
      resolve(input.value.trim());
    };
    form.elements[0].focus();
  });
}

function answer({ option, text, choices }, signal) {
  say(`${text[0].toUpperCase()}${text.slice(1)}`);
  const value = option === "zone" ? at("zone").value : "";
  const input = Object.assign(html("input"), { value, required: true, placeholder: option, ariaLabel: option });
  return choose(choices.slice(0, MOST_CHOICES), signal, input);
}

function preview({ kind, columns, remarks, options, result }) {
  const line = text => html("p", at("load-body"), text);
  const quoted = text => /^[\w./:=,@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
  say(`${kind}, ${count(result.rows, "row")}`);
  table(["Column", "Use", "Examples"], columns.map(({ name, use, examples }) => [name, use, examples.join(" | ")]));
  line(`${count(result.points, "point")} of ${result.metrics.join(", ")}, from ${result.start} to ${result.end}.`
    + ` The first ones:`);
  table(["Time", "Metric", "Value", "Tags"], result.first.map(({ time, metric, value, tags }) => (
    [time, metric, value, Object.entries(tags).map(tag => tag.join("=")).join(" ")])));
  if (result.rejected) {
    const some = result.rejected > result.rejections.length ? ", such as" : "";
    line(`${count(result.rejected, "row")} will be left out${some}:`);
    table(["Line", "Reason"], result.rejections.map(row => [row.line, row.reason]));
  }
  for (const note of [...remarks, ...result.warnings]) line(`Note: ${note}.`);
  const written = Object.entries(options).map(([name, text]) => `--${name} ${quoted(text)}`);
  line(`Options of the command: ${written.join(" ")}`);
}

async function run(path, work, options, signal) {
  at("load-body").replaceChildren();
  let file = await send(`${path}/${work}?${new URLSearchParams(options)}`, { method: "POST", signal });
  while (["checking", "loading"].includes(file.state)) {
    const percent = Math.floor(100 * file.bytesRead / Math.max(1, file.bytes));
    say(`${file.state === "loading" ? "Storing" : "Checking"}: ${percent} %`);
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
    file = await send(path, { signal });
  }
  if (file.state === "failed") throw new Error(file.errors.join("; "));
  return file;
}

/** An answer that the pipeline refuses is asked for again. */
async function check(path, options, signal) {
  let file = await run(path, "check", options, signal), refusal = "";
  while (file.state === "asking") {
    const [question] = file.questions;
    if (refusal) html("p", at("load-body"), refusal).className = "refusal";
    options[question.option] = await answer(question, signal);
    refusal = "";
    try {
      file = await run(path, "check", options, signal);
    } catch (error) {
      if (signal.aborted) throw error;
      refusal = error.message;
    }
  }
  return file;
}

async function load(file, signal, onLoaded) {
  const post = (path, offset) => send(path, { method: "POST", signal, body: file.slice(offset, offset + PART_BYTES) });
  say("Uploading");
  const path = `api/v1/files/${(await post(`api/v1/files?name=${encodeURIComponent(file.name)}`, 0)).id}`, options = {};
  addEventListener("pagehide", () => forget(path), { signal });
  try {
    for (let offset = PART_BYTES; offset < file.size; offset += PART_BYTES) {
      say(`Uploading: ${Math.floor(100 * offset / file.size)} %`);
      await post(`${path}?offset=${offset}`, offset);
    }
    const checked = await check(path, options, signal);
    preview(checked);
    await choose([`Store ${count(checked.result.points, "point")}`], signal);
    // Closing would end the load halfway, without a word.
    at("load-close").disabled = true;
    const { result } = await run(path, "load", options, signal);
    say(`Stored ${count(result.points, "point")}.`);
    onLoaded(result.metrics);
  } finally {
    at("load-close").disabled = false;
    forget(path);
  }
}

/** Takes a file that is dropped on the page or chosen with its button. `onLoaded` gets the names of its metrics. */
export function offerLoading(onLoaded) {
  const open = ([file, ...others]) => {
    if (!file || at("load").open) return;
    const stop = new AbortController();
    at("load").onclose = () => stop.abort();
    at("load-title").textContent = file.name;
    at("load-body").replaceChildren();
    at("load").showModal();
    if (others.length) return say(`These are ${others.length + 1} files; drop one at a time.`);
    load(file, stop.signal, onLoaded).catch(error => stop.signal.aborted || say(`Cannot load it: ${error.message}.`));
  };
  at("load").oncancel = event => { if (at("load-close").disabled) event.preventDefault(); };
  at("load-close").onclick = () => at("load").close();
  at("choose").onclick = () => at("file").click();
  at("file").onchange = () => {
    open(at("file").files);
    at("file").value = "";
  };
  addEventListener("dragover", event => event.preventDefault());
  addEventListener("drop", event => {
    event.preventDefault();
    open(event.dataTransfer.files);
  });
}
