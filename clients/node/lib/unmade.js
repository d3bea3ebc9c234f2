'use strict';

/** A program may ask for any number of objects that it never uses. */
const MOST = 10_000;

/** The named objects that a client has asked for and not yet made. A job names its object, and needs it made. */
class Unmade {
  #targets = new Map();

  /**
   * @param {string} name
   * @param {import('./shared-object.js').Target} target
   */
  add(name, target) {
    this.#targets.delete(name);
    this.#targets.set(name, target);
    if (this.#targets.size > MOST) this.#targets.delete(this.#targets.keys().next().value);
  }

  /** @param {string} name */
  made(name) {
    this.#targets.delete(name);
  }

  /**
   * Makes the object if it is one of these. A failure is left to the job: its program may be allowed to call an object
   * that only others may make.
   *
   * @param {unknown} name
   * @returns {Promise<unknown> | undefined} undefined if there is nothing to wait for
   */
  make(name) {
    const target = this.#targets.get(name);
    return target && new Promise((resolve) => {
      target.use(resolve, resolve);
    });
  }
}

module.exports = { Unmade };
