'use strict';
const { inspect } = require('node:util');

/** A function that calls reading operations of an actor, and that can be asked again and again. */
class Question {
  #name;
  #function;
  #readOnly;
  #reading = new Set(); // the operations that have passed the host's check

  /**
   * @param {any} host the proxy of the host
   * @param {any} actor the proxy of the actor
   * @param {string} name of the actor
   * @param {(actor: any) => unknown} question
   */
  constructor(host, actor, name, question) {
    if (typeof question !== 'function') {
      throw new TypeError(`the question is a function such as (auction) => auction.highest(), not ${
        inspect(question)}`);
    }
    const call = async (operation, given) => {
      if (!this.#reading.has(operation)) await host.requireReading(name, operation);
      this.#reading.add(operation);
      return actor[operation](...given);
    };
    this.#name = name;
    this.#function = question;
    this.#readOnly = new Proxy({}, {
      get: (_, operation) => (typeof operation === 'string' && operation !== 'then' // else await would call it
        ? (...given) => call(operation, given) : undefined),
    });
  }

  async ask() {
    const answer = await this.#function(this.#readOnly);
    if (this.#reading.size === 0) {
      throw new TypeError(`the question for '${this.#name}' must call an operation of the proxy that it is given, and `
        + 'return its promise; write it as (auction) => auction.highest()');
    }
    return answer;
  }
}

module.exports = { Question };
