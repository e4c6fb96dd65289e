// The masters read and compare definitions, with the same code as the commands.
import { ApiError, exchange } from './api.js';

const post = async (what, body, signal) => (await exchange('POST', `/slipway/v1/definitions/${what}`, { body, signal })).data;

/** For each pair of `before` and `after`: its `summary`, its `differences`, and the changed lines of its `files`. */
export const compare = async (changes, signal) => (await post('compare', { changes }, signal)).changes;

export const isYaml = text => /^[^{]/.test(text.replace(/^\uFEFF/, '').trimStart());

/** The errors of a reading by their fields, whose names their messages begin with. */
const problems = reading => reading.findings.filter(one => one.severity === 'error').map(({ line, path, message }) =>
  ({ line, path, text: path && message.startsWith(`${path}: `) ? message.slice(path.length + 2) : message }));

/**
 * Has a file read, and passes the reading to `work`. A failure has the `reading` too, whose findings then include the
 * fields that the cluster has refused.
 *
 * @param file its `text`, the `files` that it names, and the definitions that are `running`
 */
export async function withReading(file, work, signal) {
  const read = refused => post('read', { ...file, name: isYaml(file.text) ? 'definition.yaml' : 'definition.json', refused }, signal);
  const reading = await read([]);
  for (const one of reading.findings) one.message = one.message.replace(/Set them with --var[^;]*/, 'Write their values into the text');
  if (!reading.valid) throw Object.assign(new ApiError(422, 'The definition has errors.', problems(reading)), { reading });
  try {
    return await work(reading);
  } catch (refusal) {
    if (!refusal.details?.length) throw Object.assign(refusal, { reading });
    const placed = await read(refusal.details).catch(() => reading);
    throw Object.assign(refusal, { reading: placed }, !placed.valid && { details: problems(placed) });
  }
}

/** The content of a file that the user has chosen, as `withReading` takes it. */
export const inBase64 = file => new Promise((resolve, reject) => {
  const reader = new FileReader();
  reader.onload = () => resolve(reader.result.split(',')[1] ?? '');
  reader.onerror = () => reject(reader.error);
  reader.readAsDataURL(file);
});
