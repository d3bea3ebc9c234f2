'use strict';
const { inspect } = require('node:util');

/** A function that calls reading operations of an actor, and that can be asked again and again. */
class Question {
  #name;
  #function;
  #readOnly;
  #hasCalled = false;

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
      await host.requireReading(name, operation); // each time: a deployment can make the operation write
      this.#hasCalled = true;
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
    if (!this.#hasCalled) {
      throw new TypeError(`the question for '${this.#name}' must call an operation of the proxy that it is given, and `
        + 'return its promise; write it as (auction) => auction.highest()');
    }
    return answer;
  }
}

module.exports = { Question };
