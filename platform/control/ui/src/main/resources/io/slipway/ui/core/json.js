// Reads, changes and merges JSON documents. Nothing is changed in place. A path is a list of names.
export const isObject = value => value !== null && typeof value === 'object' && !Array.isArray(value);

const member = (value, name) =>
  (value !== null && typeof value === 'object' && Object.hasOwn(value, name) ? value[name] : undefined);

export const valueAt = (document, path) => path.reduce(member, document);

/** A copy with another value; `undefined` removes it, and the objects on the way that become empty. */
export function withValue(document, [name, ...rest], value) {
  const inner = rest.length ? withValue(member(document, name), rest, value) : value;
  const empty = inner === undefined || (value === undefined && isObject(inner) && !Object.keys(inner).length);
  if (typeof name === 'number') {
    const copy = Array.isArray(document) ? [...document] : [];
    if (inner === undefined) copy.splice(name, 1);
    else copy[name] = inner;
    return copy;
  }
  const copy = { ...(isObject(document) ? document : {}), [name]: inner };
  if (empty) delete copy[name];
  return copy;
}

const names = (...objects) => [...new Set(objects.flatMap(Object.keys))];

export function same(a, b) {
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((one, i) => same(one, b[i]));
  return isObject(a) && isObject(b) ? names(a, b).every(name => same(member(a, name), member(b, name))) : a === b;
}

/** Applies both sides' changes of `base`. Fields that both have changed are `conflicts`, and get the value of mine. */
export function merge(base, theirs, mine, path = []) {
  if (same(base, mine)) return { merged: theirs, conflicts: [] };
  if (same(base, theirs) || same(theirs, mine)) return { merged: mine, conflicts: [] };
  if (!isObject(theirs) || !isObject(mine)) return { merged: mine, conflicts: [{ path, base, theirs, mine }] };
  const parts = names(mine, theirs).map(name =>
    [name, merge(member(base, name), member(theirs, name), member(mine, name), [...path, name])]);
  const kept = parts.filter(([, part]) => part.merged !== undefined);
  return {
    merged: Object.fromEntries(kept.map(([name, part]) => [name, part.merged])),
    conflicts: parts.flatMap(([, part]) => part.conflicts),
  };
}

/** A path as the APIs write it in errors, after `normalPointer`. */
export const pointer = path => `/${path.join('/')}`;

/** Marathon writes `/fetch(0)/uri`. */
export const normalPointer = text => text.replace(/[([](\d+)[)\]]/g, '/$1');

export const pretty = value => JSON.stringify(value, null, 2);

/** Parses text that people have typed or pasted. Returns `value` or `problem`. */
export function parse(text) {
  try {
    return { value: JSON.parse(text.replace(/^\uFEFF/, '')) };
  } catch (error) {
    return { problem: error.message };
  }
}
