'use strict';
// The host lets the holder of a reentrant lock in again. So each `using` block that runs beside another one of its
// proxy is a holder of its own, and what runs inside a block acts for that block.
const { AsyncLocalStorage } = require('node:async_hooks');
const { errors } = require('./errors.js');
const { Hold } = require('./hold.js');

const REENTRANT = new Set(['rlock', 'condition', 'rwlock']);

/** The innermost block around the running code. */
const storage = new AsyncLocalStorage();
let openBlocks = 0;

/** The holders behind one proxy. */
class Holders {
  #session;
  #own;
  #isReentrant;
  #blocks = 0;
  #lentTo; // the open block that has the proxy's own holder
  #refused = 0; // acquisitions, whose releases must not end that block's hold

  /**
   * @param {any} session
   * @param {string} name
   * @param {string} type
   */
  constructor(session, name, type) {
    this.#session = session;
    this.#own = { name, hold: new Hold(session) };
    this.#isReentrant = REENTRANT.has(type);
  }

  #around() {
    let block = storage.getStore();
    while (block && !(block.isOpen && block.of === this)) block = block.outer;
    return block;
  }

  /**
   * The holder for a call of the running code.
   *
   * @param {{name: string, holds: boolean, releases: boolean}} operation
   * @returns {{name: string, hold: Hold}}
   */
  of(operation) {
    const block = this.#around();
    if (block) return block.holder;
    const excludes = this.#lentTo && !(this.#lentTo.isRead && operation.name.endsWith('_read'));
    if (excludes && (operation.holds || (operation.releases && this.#refused > 0))) {
      this.#refused += operation.holds ? 1 : -1;
      throw new errors.NotOwner(`${operation.name} was not sent: a using block of another task holds this reentrant `
        + 'lock through the same proxy, so both would be inside. Write a using block here, too, or get another proxy');
    }
    return this.#own;
  }

  /**
   * Runs a block, from its acquisition to its release.
   *
   * @template T
   * @param {boolean} isRead
   * @param {() => Promise<T>} run
   * @returns {Promise<T>}
   */
  async inBlock(isRead, run) {
    if (!this.#isReentrant || this.#around()) return run();
    const holder = this.#lentTo ? { name: `${this.#own.name}.${++this.#blocks}`, hold: new Hold(this.#session) }
      : this.#own;
    let outer = storage.getStore();
    while (outer && !outer.isOpen) outer = outer.outer; // a loop of timers must not keep all its blocks
    const block = { of: this, holder, isRead, isOpen: true, outer };
    this.#lentTo ??= block;
    openBlocks++;
    try {
      return await storage.run(block, run);
    } finally {
      block.isOpen = false;
      if (this.#lentTo === block) [this.#lentTo, this.#refused] = [undefined, 0];
      if (--openBlocks === 0) storage.disable(); // it slows down every promise of the program
    }
  }
}

module.exports = { Holders };
