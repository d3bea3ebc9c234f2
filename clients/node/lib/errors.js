'use strict';
const { ERRORS } = require('./generated.js');

/**
 * An error of a call on a shared object. `code` is its name in the table of docs/bridge-protocol.md; `mayHaveRun` is
 * false if the call surely had no effect.
 */
class HoldfastError extends Error {
  constructor(message, options) {
    super(message, options);
    this.code = this.constructor.name;
  }

  get name() {
    return this.constructor.name;
  }

  get mayHaveRun() {
    return ERRORS[this.code]?.mayHaveRun ?? true;
  }
}

/** One class for each code. */
const errors = Object.create(null);
for (const code of Object.keys(ERRORS)) {
  errors[code] = { [code]: class extends HoldfastError {} }[code];
}

/** What the code of a shared object threw. `type` is its class, such as KeyError, and `remoteStack` its stack there. */
errors.Failed = class Failed extends HoldfastError {
  constructor(message, { type = 'Exception', arguments: given = [], stack = '', attributes } = {}) {
    super(message);
    this.type = type;
    this.arguments = given;
    Object.defineProperty(this, 'remoteStack', { value: stack }); // not enumerable, so that a log stays short
    const fields = Object.entries(attributes ?? {}).filter(([name]) => name !== '__class__'); // only Python needs that
    Object.defineProperty(this, 'attributes', { value: Object.fromEntries(fields), writable: true });
  }
};

module.exports = { HoldfastError, errors };
