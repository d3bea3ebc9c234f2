'use strict';
const { getHeapStatistics } = require('node:v8');
const { errors } = require('./errors.js');
const { rootOf } = require('./listeners.js');

const FEW_CALLS = 64; // an object that has fewer in flight may use the spare calls
const MOST_WAITING = 100_000;
const MOST_BYTES = Math.floor(getHeapStatistics().heap_size_limit / 4);
/** These free or keep what the program holds, or carry a worker's answers, so to refuse them would do harm. */
const BOOKKEEPING = new Set(['release', 'release_read', 'release_write', 'release_untried', 'renew', 'lost',
  'acknowledge', 'acknowledge_many', 'fail', 'task_done', 'take', 'leave', 'drop', '$events', '$listeners']);

/** A queue that an item can leave from any place. A Set gets slow at finding its first item after many have left. */
class Chain {
  next = this;
  previous = this;
  size = 0;

  get first() {
    return this.next.item;
  }

  /** Returns the place of the item. */
  push(item) {
    const place = { item, next: this, previous: this.previous };
    this.previous.next = place;
    this.previous = place;
    this.size++;
    return place;
  }

  remove({ next, previous }) {
    previous.next = next;
    next.previous = previous;
    this.size--;
  }
}

/**
 * Shares a connection among objects, so that a slow one holds up only its own callers. Up to the host's limit, the
 * oldest call is sent next. Beyond it, objects with few calls in flight take turns at the spare calls. The calls of one
 * object and its children, which are a lane, keep their order.
 */
class Lanes {
  #lanes = new Map(); // by the name of the root object
  #waiting = new Chain();
  #ready = new Chain(); // the lanes that wait for a spare call
  #flying = 0;
  #bytes = 0;
  #mostCalls = 0;
  #spareCalls = 0;

  /** Takes the limits of a handshake. */
  grant({ calls, spare_calls: spareCalls }) {
    this.#mostCalls = calls - 1; // beyond its limit the host would not read a cancel
    this.#spareCalls = spareCalls;
  }

  /**
   * Lets a call wait for its turn.
   *
   * @param {any} call gets the field `ticket`
   * @throws {Error} Unavailable, if there are too many unanswered calls
   */
  add(call) {
    const root = rootOf(call.name);
    const lane = this.#lanes.get(root) ?? { root, waiting: new Chain(), flying: 0, bytes: 0, place: undefined };
    const why = this.#whyFull(lane);
    if (why && !call.persists && !BOOKKEEPING.has(call.op)) {
      throw new errors.Unavailable(`${call.op} did not run: ${why}. Await earlier calls before you make more`);
    }
    const bytes = 2 * call.args.length + (call.tail?.size ?? 0); // a character may take two
    call.ticket = { lane, bytes, inAll: this.#waiting.push(call), inLane: lane.waiting.push(call) };
    this.#lanes.set(root, lane);
    this.#bytes += bytes;
    lane.bytes += bytes;
    this.#review(lane);
  }

  #whyFull(lane) {
    if (exceeds(MOST_WAITING, this.#waiting.size, lane.waiting.size)) return `${this.#waiting.size} calls wait already`;
    return exceeds(MOST_BYTES, this.#bytes, lane.bytes)
      && `unanswered calls take ${this.#bytes} bytes, and the limit is ${MOST_BYTES}, a quarter of the heap`;
  }

  /** The waiting call that may be sent now, if there is one. It then counts as in flight. */
  take() {
    const excess = this.#flying - this.#mostCalls;
    const call = excess < 0 ? this.#waiting.first : excess < this.#spareCalls && this.#ready.first?.waiting.first;
    if (!call) return undefined;
    const { lane } = call.ticket;
    this.#stopWaiting(call.ticket);
    this.#flying++;
    lane.flying++;
    this.#leaveReady(lane); // the others come first now
    this.#review(lane);
    return call;
  }

  /** The call has ended, whether it was sent or not. */
  remove(call) {
    if (!call.ticket) return;
    const { lane, bytes } = call.ticket;
    if (this.isWaiting(call)) {
      this.#stopWaiting(call.ticket);
    } else {
      this.#flying--;
      lane.flying--;
    }
    call.ticket = undefined;
    this.#bytes -= bytes;
    lane.bytes -= bytes;
    this.#review(lane);
  }

  isWaiting(call) {
    return call.ticket?.inAll !== undefined;
  }

  /** Visits the waiting calls, the oldest first. The visitor may remove the call that it gets. */
  forEachWaiting(visit) {
    for (let place = this.#waiting.next; place.item; place = place.next) visit(place.item);
  }

  #stopWaiting(ticket) {
    this.#waiting.remove(ticket.inAll);
    ticket.lane.waiting.remove(ticket.inLane);
    ticket.inAll = ticket.inLane = undefined;
  }

  #leaveReady(lane) {
    if (lane.place) this.#ready.remove(lane.place);
    lane.place = undefined;
  }

  #review(lane) {
    if (lane.waiting.size > 0 && lane.flying < FEW_CALLS) lane.place ??= this.#ready.push(lane);
    else this.#leaveReady(lane);
    if (lane.waiting.size === 0 && lane.flying === 0) this.#lanes.delete(lane.root);
  }
}

/** An object that has little of the total is not to blame for it, and may go somewhat beyond the limit. */
function exceeds(limit, total, own) {
  return total >= (own < limit / 64 ? limit * 1.25 : limit);
}

module.exports = { Lanes };
