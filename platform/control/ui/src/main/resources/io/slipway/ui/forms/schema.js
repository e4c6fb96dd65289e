// The form for the options of a package, from the JSON schema in its config.json.
import { isObject } from '../core/json.js';

const LONG = 80;

const isText = schema => [schema.type].flat()[0] === 'string';

function typeOf(schema) {
  if (schema.type === 'boolean') return 'check';
  if (schema.type === 'integer' || schema.type === 'number') return 'number';
  if (!isText(schema) && !schema.enum) return 'json';
  return schema.media || String(schema.default ?? '').length > LONG ? 'long' : 'text';
}

const SIMPLE = ['string', 'integer', 'number'];

function fieldOf(schema, path, label, required) {
  const field = {
    label, path, required,
    type: typeOf(schema),
    help: schema.description,
    fallback: schema.default,
    keepEmpty: isText(schema) && Boolean(schema.default),
    options: schema.enum,
    whole: schema.type === 'integer',
    min: schema.minimum,
    max: schema.maximum,
  };
  if (schema.type !== 'array' || !SIMPLE.includes(schema.items?.type)) return field;
  const item = { ...fieldOf(schema.items, [], 'Value'), keepEmpty: true };
  delete item.fallback;
  return { ...field, type: 'items', fields: [item], blank: schema.items.type === 'string' ? '' : 0 };
}

const members = schema => Object.entries(isObject(schema.properties) ? schema.properties : {});

/** Options in nested objects get labels such as "tls.enabled". */
const fieldsOf = (schema, path, from) => members(schema).flatMap(([name, one]) => {
  const own = [...path, name];
  const required = Array.isArray(schema.required) && schema.required.includes(name);
  return members(one).length ? fieldsOf(one, own, from) : [fieldOf(one, own, own.slice(from).join('.'), required)];
});

/** One section for each object of the first level, and one for the options that are in none. */
export function optionSections(schema = {}) {
  const plain = Object.fromEntries(members(schema).filter(([, one]) => !members(one).length));
  return [
    ...members(schema).map(([name, one]) => ({ name, help: one.description, fields: fieldsOf(one, [name], 1) })),
    { name: 'other options', fields: fieldsOf({ ...schema, properties: plain }, [], 0) },
  ].filter(section => section.fields.length);
}
