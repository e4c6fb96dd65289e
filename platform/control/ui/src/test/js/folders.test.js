import assert from 'node:assert/strict';
import test from 'node:test';
import { commonPath, pageOf, pathOf, shortCommit, sourcesIn } from '../../main/resources/io/slipway/ui/core/folders.js';

const folder = (name, ...keys) => ({ name, objects: keys.map(key => key.split(' ')).map(([kind, id]) => ({ kind, id })) });

test('a service has its own record, else that of the nearest package or project', () => {
  const find = sourcesIn([folder('a', 'compose /shop', 'pod /shop/own', 'secret /bank/x'), folder('b', 'package /shop/db')]);
  const found = id => find('service', id) && `${find('service', id).kind} ${find('service', id).folder.name}`;
  assert.deepEqual(['/shop/own', '/shop/db', '/shop/db/node', '/shop/db2', '/shopping/web', '/bank/x'].map(found),
    ['pod a', 'package b', 'package b', 'compose a', undefined, undefined]);
  assert.equal(find('volume', '/shop/data'), undefined);
});

test('one path covers all the objects of a page', () => {
  assert.equal(commonPath([pathOf('job', 'shop.report')]), '/shop/report');
  assert.equal(commonPath([pathOf('secret', 'shop/a.pem'), '/shop/a.pem/b']), '/shop/a.pem');
  assert.equal(commonPath(['/shop/a/b', '/shop/a', '/shop/ab']), '/shop');
  assert.equal(commonPath(['/shop/a', '/bank/a']), '/');
});

test('only whole hashes are shortened', () => {
  assert.equal(shortCommit(`${'0123456789'.repeat(4)}-dirty`), '0123456789-dirty');
  assert.equal(shortCommit('20270101120000'), '20270101120000');
});

test('rows are searched, filtered, sorted and paged', () => {
  const rows = Array.from({ length: 250 }, (_, n) => ({ n, text: `Row ${n}`, status: n % 2 ? 'odd' : 'even' }));
  const page = request => pageOf(rows, { q: '', status: '', sort: 'n', after: '', ...request });
  const place = after => (({ offset, previous, next }) => [offset, previous, next])(page({ after }));
  assert.deepEqual(['', 'x', '-5', '100', '9000'].map(place),
    [[0, null, 100], [0, null, 100], [0, null, 100], [100, 0, 200], [200, 100, null]]);
  const found = page({ q: 'row 24', status: 'odd', sort: '-n' });
  assert.deepEqual(found.items.map(row => row.n), [249, 247, 245, 243, 241]);
  assert.deepEqual(found.statuses, { even: 6, odd: 5 });
});
