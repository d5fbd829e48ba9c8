import js from '@eslint/js';

// Names that are not defined are found by tsc, which knows the browser's.
export default [js.configs.recommended, { rules: { 'no-undef': 'off', eqeqeq: 'error', 'prefer-const': 'error' } }];
