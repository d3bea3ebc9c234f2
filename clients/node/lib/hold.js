'use strict';
const { surely } = require('./session-life.js');

const LONGEST_TIMER_MS = 2 ** 31 - 1;

/**
 * What a holder of a lock knows without asking the host: how long its latest hold surely lasts, counted from when the
 * call was made that acquired or renewed it.
 */
class Hold {
  #session;
  #token;
  #tenure;
  #untilMs = Infinity;

  constructor(session) {
    this.#session = session;
  }

  /** Learns from what a call returned that was made at that time. */
  learn(result, madeMs) {
    if (Array.isArray(result)) result.forEach((each) => this.learn(each, madeMs)); // of a batch
    else if (result?.token !== undefined) this.#granted(result, madeMs);
  }

  #granted({ token, lease_ms: leaseMs, waited_ms: waitedMs }, madeMs) {
    const untilMs = leaseMs === 0 ? Infinity : madeMs + surely(waitedMs + leaseMs);
    this.#untilMs = token === this.#token ? Math.max(this.#untilMs, untilMs) : untilMs;
    if (token !== this.#token) this.#tenure = this.#session.tenure();
    this.#token = token;
  }

  /**
   * Completes with how the hold ended: the host's answer or, if the host is silent, what this process's clock says
   * before anybody else can have the lock.
   *
   * @param {Promise<void>} [asked] completes when the program itself wants to know; by default it does already
   */
  lost(token, answer, asked) {
    return new Promise((resolve, reject) => {
      let timer;
      let unwatch;
      let isSettled = false;
      const settle = (done) => (value) => {
        isSettled = true;
        unwatch?.();
        clearTimeout(timer);
        this.#session.lossHandlers.delete(sessionEnded);
        done(value);
      };
      const sessionEnded = () => settle(resolve)('session_ended');
      const look = () => { // the hold may have been renewed since
        const left = token === this.#token ? this.#untilMs - performance.now() : Infinity;
        if (left <= 0) settle(resolve)('expired');
        else if (left < Infinity) timer = setTimeout(look, Math.min(left, LONGEST_TIMER_MS));
      };
      this.#session.lossHandlers.add(sessionEnded);
      look();
      const tenure = token === this.#token ? this.#tenure : this.#session.tenure();
      Promise.resolve(asked).then(() => {
        if (!isSettled) unwatch = this.#session.watch(tenure, sessionEnded);
      });
      answer.then(settle(resolve), settle(reject));
    });
  }
}

module.exports = { Hold };
