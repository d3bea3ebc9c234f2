'use strict';
// The host gives a batch to one object after the other, so a later call would overtake it. Such calls wait here.

const LONGEST_CLOSE_MS = 2_000;

/** A client's unanswered batches over several objects. */
class OpenBatches {
  #latest = new Map(); // by the name of an object, or by its target: its latest batch

  /**
   * Puts a call of that object in line. It has a promise of its own, because a race would cost it its place.
   *
   * @param {any} target
   * @returns {PromiseWithResolvers<void> | undefined} what the call has to wait for, and rejects to give up
   */
  turnAt(target) {
    const batch = this.#before(target);
    if (!batch) return undefined;
    const turn = Promise.withResolvers();
    if (batch.turns) batch.turns.push(turn);
    else turn.resolve();
    return turn;
  }

  /** @param {any} target */
  #before(target) {
    if (this.#latest.size === 0) return undefined;
    return this.#latest.get(target.name) ?? this.#latest.get(target);
  }

  /**
   * Sends a batch when the earlier ones of its objects are answered.
   *
   * @template T
   * @param {any[]} targets
   * @param {() => Promise<T>} send
   * @returns {Promise<T>}
   */
  run(targets, send) {
    const earlier = targets.map((target) => this.#before(target)?.ended).filter(Boolean);
    const answer = earlier.length === 0 ? send() : Promise.all(earlier).then(send);
    const end = () => {
      batch.turns.forEach((turn) => turn.resolve());
      batch.turns = undefined;
    };
    const batch = { turns: [], ended: answer.then(end, end) };
    const keys = targets.filter(({ name }) => name !== '').flatMap((target) => [target, target.name ?? target]);
    keys.forEach((key) => this.#latest.set(key, batch));
    batch.ended.then(() => keys.forEach((key) => this.#latest.get(key) === batch && this.#latest.delete(key)));
    return answer;
  }

  /**
   * Closes the client when the calls that wait here have left.
   *
   * @param {() => Promise<void>} close
   * @returns {Promise<void>}
   */
  closeAfter(close) {
    if (this.#latest.size === 0) return close();
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, LONGEST_CLOSE_MS);
      Promise.all(this.#latest.values().map(({ ended }) => ended)).then(() => {
        clearTimeout(timer);
        setImmediate(resolve);
      });
    }).then(close);
  }
}

module.exports = { OpenBatches };
