// Requests to the master that has served the page.
import { codeOf, inOwnWords } from './advice.js';
import { store } from './store.js';

export const OVERVIEW = '/slipway/v1/overview';

/** Whether the master has said that the login has ended. */
export const loggedOut = store(false);

/** What the masters have warned of since the user last began an action. */
export const warned = store([]);

/** Headers with which a change is refused if its object exists, or no longer has the version that was read. */
export const IF_NEW = { 'If-None-Match': '*' };
export const ifStill = version => (version ? { 'If-Match': `"${version}"` } : {});

/** `status` is 0 without a response. `details` are problems by the path of a field. */
export class ApiError extends Error {
  constructor(status, message, details = [], requestId = '') {
    super(message);
    Object.assign(this, { status, details, requestId });
  }
}

let clockOffset = 0;

/** The time of the server in milliseconds: that of the browser can be wrong. */
export const now = () => Date.now() + clockOffset;

/**
 * Sends a request. Returns `data`, its `version` and `warnings`, or throws an ApiError.
 * A request with a `signal` only loads or tries something, so its warnings are left to the caller.
 */
export async function exchange(method, path, { body, raw, headers, signal } = {}) {
  let response;
  let text;
  try {
    response = await fetch(path, {
      method,
      signal,
      // A team's service could otherwise send this request, with the user's login, on to the API.
      redirect: path.startsWith('/service/') ? 'error' : 'follow',
      body: raw ?? (body === undefined ? undefined : JSON.stringify(body)),
      headers: {
        Accept: 'application/json',
        'X-Requested-With': 'slipway-ui',
        'X-Slipway-Fields': 'all',
        'X-Slipway-Refuse': 'harmful',
        ...(body === undefined ? {} : { 'Content-Type': 'application/json' }),
        ...headers,
      },
    });
    text = await response.text();
  } catch {
    throw new ApiError(0, method === 'GET'
      ? 'The master does not answer.'
      : 'The master did not answer. The request may have taken effect; check that before you repeat it.');
  }
  const data = parsed(text);
  const warnings = response.headers.get('X-Slipway-Warning') ?? '';
  if (warnings && !signal) warned.set([...new Set([...warned.get(), warnings])]);
  if (response.status === 401 && !path.endsWith('/auth/password')) loggedOut.set(true);
  if (!response.ok) throw failure(response, data, text);
  if (path.startsWith(OVERVIEW) && data?.now) clockOffset = Date.parse(data.now) - Date.now();
  return { data, warnings, version: response.headers.get('ETag')?.replace(/^W\/|"/g, '') };
}

function parsed(text) {
  try { return JSON.parse(text); } catch { return null; }
}

/** Marathon, Cosmos, Mesos and the login each have their own form of errors. */
function failure(response, data, text) {
  const message = data?.message ?? data?.description ?? (text.trim().slice(0, 500) || `Status ${response.status}`);
  // Cosmos passes on those of Marathon.
  const details = (data?.details ?? data?.data?.errors ?? []).map(one => (one.errors
    ? { path: one.path, text: (one.hints ?? one.errors).join('; ') }
    : { path: one.instance?.pointer ?? '', text: one.message }));
  const requestId = response.headers.get('X-Request-Id') ?? '';
  const code = codeOf(response.status, data);
  return Object.assign(new ApiError(response.status, inOwnWords(code, message), details, requestId), { data, code });
}

export const get = async (path, signal) => (await exchange('GET', path, { signal })).data;

export const send = async (method, path, body, headers) => (await exchange(method, path, { body, headers })).data;

/** A call of Mesos' operator API, such as `DRAIN_AGENT`. */
export const operate = (type, body, headers) => send('POST', '/mesos/api/v1', { type, [type.toLowerCase()]: body }, headers);

/** A call of the package API, such as `package/search`, with the version of its response. */
export async function cosmos(call, body, version = 1, conditions = {}) {
  const [kind, verb] = call.split('/');
  const type = (message, number) =>
    `application/vnd.dcos.${kind}.${verb}-${message}+json;charset=utf-8;version=v${number}`;
  const headers = { 'Content-Type': type('request', 1), Accept: type('response', version), ...conditions };
  const { data, warnings } = await exchange('POST', kind === 'service' ? `/cosmos/${call}` : `/${call}`, { body, headers });
  return { ...data, warnings };
}

/** A path with those parameters that have a value. */
export function withQuery(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value != null && value !== '');
  return given.length ? `${path}?${new URLSearchParams(given)}` : path;
}

/** An id with slashes, for use in a path. */
export const escaped = id => id.split('/').map(encodeURIComponent).join('/');
