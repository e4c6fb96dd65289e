import assert from 'node:assert/strict';
import test from 'node:test';
import { colours } from '../../main/resources/io/slipway/ui/core/colours.js';

const shown = line => colours(line).map(part => part.text).join('');

test('logged input cannot hide the text before it', () => {
  assert.equal(shown('ERROR name=a\rINFO all is well'), 'ERROR name=a␍INFO all is well');
  assert.equal(shown('ERROR name=a\x1b[2K\x1b[1GINFO'), 'ERROR name=aINFO');
});

test('the line ends of Windows are not shown', () => {
  assert.equal(shown('started\r'), 'started');
});
