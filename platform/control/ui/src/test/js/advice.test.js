import assert from 'node:assert/strict';
import test from 'node:test';
import { codeOf, inOwnWords } from '../../main/resources/io/slipway/ui/core/advice.js';

const shown = (status, body) => inOwnWords(codeOf(status, body), body.message);

test('advice for commands and the API is replaced, and the cause stays', () => {
  assert.equal(shown(409, { message: "role a uses cpus:2.5, above 1. Nothing was changed; use 'force' to set it anyway" }),
    'role a uses cpus:2.5, above 1. Nothing was changed.');
  assert.equal(shown(409, { code: 'ERR_SECRET_EXISTS', message: "there is a secret 'a' already; change it with PATCH" }),
    "there is a secret 'a' already. Choose another name, or use Change in its row.");
  assert.match(shown(409, { deployments: [], message: "App is locked. Override with the option '?force=true'." }), /^A deployment/);
});

test('other errors keep their words', () => {
  assert.equal(shown(422, { code: 'unprocessable', message: 'wrong; remove --privileged' }), 'wrong; remove --privileged');
});
