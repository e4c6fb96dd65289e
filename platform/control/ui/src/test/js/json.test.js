import assert from 'node:assert/strict';
import test from 'node:test';
import { merge, withValue } from '../../main/resources/io/slipway/ui/core/json.js';

test('merge keeps what each side has changed, added and removed', () => {
  const base = { mem: 32, instances: 1, env: { A: '1', B: '2' } };
  const theirs = { mem: 32, instances: 3, env: { A: '1', B: '2', C: '3' } };
  const mine = { mem: 64, instances: 1, env: { A: '1' } };
  assert.deepEqual(merge(base, theirs, mine), { merged: { mem: 64, instances: 3, env: { A: '1', C: '3' } }, conflicts: [] });
});

test('merge reports a field that one side removed and the other changed', () => {
  assert.deepEqual(merge({ env: { A: '1' } }, { env: { A: '2' } }, { env: {} }), {
    merged: { env: {} },
    conflicts: [{ path: ['env', 'A'], base: '1', theirs: '2', mine: undefined }],
  });
});

test('merge treats a list as one value', () => {
  const { merged, conflicts } = merge({ args: ['a', 'b'] }, { args: ['x', 'b'] }, { args: ['a', 'y'] });
  assert.deepEqual(merged, { args: ['a', 'y'] });
  assert.deepEqual(conflicts.map(conflict => conflict.path), [['args']]);
});

test('names that every object inherits are ordinary names', () => {
  const { merged, conflicts } = merge({}, { constructor: 'a' }, JSON.parse('{"__proto__":"b"}'));
  assert.equal(JSON.stringify(merged), '{"__proto__":"b","constructor":"a"}');
  assert.deepEqual(conflicts, []);
});

test('removing the last field of an object removes the object, in a copy', () => {
  const before = { id: '/a', env: { A: '1' } };
  const after = withValue(before, ['env', 'A'], undefined);
  assert.deepEqual(after, { id: '/a' });
  assert.deepEqual(before.env, { A: '1' });
});
