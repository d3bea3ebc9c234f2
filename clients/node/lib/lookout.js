'use strict';
const { Link } = require('./link.js');

const PING_EVERY_MS = 500;
/** A host that has left a ping unanswered for so long, and has sent nothing else, is silent. */
const SILENT_MS = 1_000;
const ASK_EVERY_MS = 1_000; // at most, if a host cannot be reached

/**
 * Looks for a better host while that of a connection is silent or reaches no leader. The client cannot tell a lost host
 * from a busy one, nor one that is cut off from an election. So it keeps its connection and asks the other hosts, all
 * at once, because any of them may be silent too.
 */
class Lookout {
  #places;
  #options;
  #node;
  #move;
  #others = []; // empty while there is no trouble
  #trouble; // 'silent', 'no leader' or undefined
  #missesLeader = false;

  /**
   * @param {{host: string, port: number}[]} places the other hosts
   * @param {string} node what the connection's host is called in its cluster
   * @param {(place: object) => void} move gets the better one
   */
  constructor(places, options, node, move) {
    this.#places = places;
    this.#options = options;
    this.#node = node;
    this.#move = move;
  }

  ponged(reachesLeader) {
    this.#missesLeader = !reachesLeader;
    if (reachesLeader) this.stop();
  }

  tick(isSilent, now) {
    let trouble;
    if (isSilent) trouble = 'silent';
    else if (this.#missesLeader) trouble = 'no leader';
    if (trouble !== this.#trouble) {
      this.stop();
      this.#trouble = trouble;
      if (trouble) this.#others = this.#places.map((place) => ({ place, nextMs: now }));
    }
    for (const other of this.#others) {
      if (!other.request && now >= other.nextMs) {
        other.nextMs = now + ASK_EVERY_MS;
        this.#ask(other);
      }
    }
  }

  async #ask(other) {
    const leader = this.#trouble === 'no leader' ? false : undefined;
    other.request = Link.advise(other.place, this.#options, { node: this.#node, leader });
    const shouldMove = await other.request.advice;
    other.request = undefined;
    if (shouldMove && this.#others.includes(other)) {
      this.stop();
      this.#move(other.place);
    }
  }

  /** Withdraws the questions: their answers would be about a trouble that is over. */
  stop() {
    for (const { request } of this.#others) request?.cancel();
    this.#others = [];
    this.#trouble = undefined;
  }
}

module.exports = { Lookout, PING_EVERY_MS, SILENT_MS };
