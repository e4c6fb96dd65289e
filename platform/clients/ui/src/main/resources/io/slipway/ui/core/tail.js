// Follows a file of a task, and splits its text into lines.
import { ApiError } from './api.js';

const PIECE = 65536;
/** A line that grows beyond this is broken. */
const LINE_MAX = 8192;

/** Mesos' API puts the bytes of a file into JSON as they are, so the response is not UTF-8. */
async function read(path, signal) {
  const response = await fetch(path, { signal }).catch(() => {
    throw new ApiError(0, 'The master does not answer.');
  });
  if (!response.ok) throw new ApiError(response.status, (await response.text()).slice(0, 300));
  const text = Array.from(new Uint8Array(await response.arrayBuffer()), byte => String.fromCharCode(byte)).join('');
  return JSON.parse(text);
}

/** Starts with the last 64 KiB. If the file grows faster than it is read, the part in between is left out. */
export class Tail {
  #path;
  #offset;
  #decoder = new TextDecoder();
  #full = false;
  /** The beginning of a line whose end has not been written yet. */
  unfinished = '';

  /** @param path returns the path to read with some parameters */
  constructor(path) {
    this.#path = path;
  }

  /** Returns the new complete lines. */
  async next(signal) {
    let skipped = false;
    if (this.#offset === undefined || this.#full) {
      const size = (await read(this.#path({}), signal)).offset;
      skipped = size - PIECE > (this.#offset ?? 0);
      this.#offset = skipped ? size - PIECE : this.#offset ?? 0;
    }
    const piece = await read(this.#path({ offset: this.#offset, length: PIECE }), signal);
    this.#full = piece.data.length === PIECE;
    // A smaller offset than the requested one is the size of a file that has been rotated.
    this.#offset = piece.offset < this.#offset ? 0 : this.#offset + piece.data.length;
    const text = this.#decoder.decode(Uint8Array.from(piece.data, char => char.charCodeAt(0)), { stream: true });
    const lines = ((skipped ? '' : this.unfinished) + text).split('\n');
    this.unfinished = lines.at(-1).length > LINE_MAX ? '' : lines.pop();
    return skipped ? ['[earlier output is in the download]', ...lines.slice(lines.length > 1 ? 1 : 0)] : lines;
  }
}
