const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  { rules: { eqeqeq: ['error', 'smart'], 'no-eval': 'error', 'no-var': 'error', 'prefer-const': 'error' } },
  { rules: { 'no-unused-vars': ['error', { ignoreRestSiblings: true }] } },
  { files: ['**/src/main/**'], languageOptions: { globals: globals.browser } },
  { files: ['**/src/test/**', '.ci/**'], languageOptions: { globals: globals.node } },
];
