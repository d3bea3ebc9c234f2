'use strict';

/** How many answers above the floor, which hosts keep, make the floor move past a call that waits. */
const MOST_BEHIND = 1_024;
const MOST_OPEN = 256;

/**
 * Numbers the calls of a session and tracks which are answered: all below `floor`, except those in `open`.
 *
 * Normally `floor` is the lowest number without an answer. When a call waits while many later ones are answered, the
 * floor moves past it and the call is listed in `open`, so that hosts need not keep the answers of all later ones.
 */
class CallNumbers {
  #next = 1;
  #unanswered = new Set(); // from the floor on. The answered ones have no limit while the floor is stuck
  #openText = '';
  floor = 1;
  open = []; // ascending

  /** `open` with commas. Every call carries it, and it seldom changes. */
  get openText() {
    return this.#openText ??= this.open.join();
  }

  next() {
    this.#unanswered.add(this.#next);
    return this.#next++;
  }

  answered(number) {
    if (number < this.floor) {
      this.open = this.open.filter((each) => each !== number);
      this.#openText = undefined;
    } else {
      this.#pass(number);
    }
    while (this.#next - this.floor - this.#unanswered.size > MOST_BEHIND && this.open.length < MOST_OPEN) {
      this.open.push(this.floor);
      this.#openText = undefined;
      this.#pass(this.floor);
    }
  }

  /** Lets the floor rise past this call. */
  #pass(number) {
    this.#unanswered.delete(number);
    while (this.floor < this.#next && !this.#unanswered.has(this.floor)) this.floor++;
  }
}

module.exports = { CallNumbers };
