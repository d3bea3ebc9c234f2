'use strict';
const { backoffMs } = require('./backoff.js');
const { CallNumbers } = require('./call-numbers.js');
const { errors } = require('./errors.js');
const { Lanes } = require('./lanes.js');
const { Link, SILENCE_MS, errorOf, frame, mayPass } = require('./link.js');
const { Listeners } = require('./listeners.js');
const { Lookout, PING_EVERY_MS, SILENT_MS } = require('./lookout.js');
const { Outbox } = require('./outgoing.js');
const { Replacements } = require('./replacements.js');
const { SessionLife } = require('./session-life.js');
const { decode } = require('./values.js');

const GRACE_MS = 2_000; // for an answer that was sent before the deadline
const GOODBYE_MS = 2_000;
const LONGEST_TICK_MS = 100;
const LONGEST_PING_MS = 5_000;
const FIRST_RETRY_MS = 20;
const LONGEST_RETRY_MS = 2_000;
const REPEAT_MS = 100; // until a call that was refused is sent again
const CONFIRMATION_MS = 2_000; // after an outage, a call may be granted before a pong says that the outage is over
const SAYS_NOTHING_OF_EARLIER = new Set(['Unavailable', 'Denied', 'ObjectGone', 'NoSuchObject']);

/**
 * Carries the calls of one client. Its session survives broken connections: it connects again, to the next host if it
 * knows several, resumes the session and repeats the unanswered calls. Their numbers let the host run each only once.
 * It breaks the connection itself when its Lookout has found a better host.
 *
 * A call that was not sent waits for a connection, for `patience` at most. The session is lost when a host refuses to
 * resume it, or when none could be reached for too long: see #isLost. Then calls that were sent fail with Unknown, and
 * a new session begins.
 */
class Session {
  #places;
  #options;
  #link; // undefined while there is no connection
  #lookout; // of that connection; undefined if the session cannot go on at another host
  #welcome; // undefined when the session is lost
  #life;
  #inCluster; // counts only the pongs of a host that reaches a leader
  mark; // see Link.open
  #missesLeader = false; // the host, as its latest pong has said
  #watched = new Set(); // the tenures whose holders have asked to hear of a loss
  #losses = 0;
  #numbers = new CallNumbers();
  #sent = new Map(); // calls without an answer, by number
  #receipts = []; // the numbers of answers that the program has, as far as the host may not know, and when it was told
  #lanes = new Lanes(); // has the calls that were not sent yet
  #holds = false; // whether the session holds a lock or something else
  #inDoubt = false; // whether users were told that it is lost
  #trouble; // why there is no connection
  #pings = []; // when those were sent that are not answered
  #lastPingMs;
  #lastTickMs;
  #lastHeardMs;
  #ticker;
  #goodbye; // tells what the program had received when the session was lost or closed
  #closed; // what close() returns
  #closing; // a promise, from when the outbox is empty
  #finish; // completes it
  #isClosed = false; // it is complete
  #dismissed = false; // the host has ended the session, as asked
  #wake = () => {}; // ends the pause before the next attempt to connect

  /** Functions to call when the session is lost, or may be: what it held may belong to others. */
  lossHandlers = new Set();

  listeners = new Listeners(this);
  outbox = new Outbox(this);
  replacements = new Replacements();

  /** What the program gets for a reference in a result. */
  revive = (reference) => reference;

  /** @param {{host: string, port: number}[]} places @param {object} options those of connect(), complete */
  constructor(places, options) {
    this.#places = places;
    this.#options = options;
  }

  /**
   * Connects to the first host that answers. Rejects when one refuses the key, or when each of them was tried and the
   * time is over.
   *
   * @param {number} waitMs how long to try again while no host answers
   */
  async open(waitMs = 0) {
    const untilMs = performance.now() + waitMs;
    let lasting; // a failure that waiting would not end
    for (let tried = 1; ; tried++) {
      try {
        this.#adopt(await this.#connect());
        break;
      } catch (refused) {
        this.#nextPlace();
        if (refused.code === 'Denied') throw refused;
        if (!mayPass(refused)) lasting ??= refused;
        if (tried % this.#places.length !== 0) continue;
        if (waitMs === 0) throw refused;
        if (lasting) throw lasting;
        const leftMs = untilMs - performance.now();
        if (leftMs <= 0) {
          throw new errors.Unavailable(`no host answered within ${waitMs} ms. The last attempt failed: `
            + `${refused.message}. Start the host, check the address, or raise 'waitForHost'`);
        }
        await this.#pause(Math.min(leftMs, this.#retryMs(tried / this.#places.length - 1)));
      }
    }
    const { lease } = this.#welcome;
    this.#ticker = setInterval(() => this.#tick(), this.#tickMs(lease)).unref();
    return this;
  }

  #connect() {
    return Link.open(this.#places[0], this.#options, this.#welcome, this);
  }

  #nextPlace() {
    this.#places = [...this.#places.slice(1), this.#places[0]];
  }

  #tickMs(lease) {
    return lease === 0 ? LONGEST_TICK_MS : Math.max(1, Math.min(LONGEST_TICK_MS, lease / 16));
  }

  #adopt(link) {
    this.#link = link;
    this.#trouble = undefined;
    this.#inDoubt = false;
    this.#welcome = link.welcome;
    this.#life = new SessionLife(link.welcome.lease, link.provedMs);
    this.#inCluster = SessionLife.inCluster(link.welcome.lease, link.provedMs);
    this.#missesLeader = false;
    const { node, lease } = link.welcome;
    if (typeof node === 'string' && lease > 0 && this.#places.length > 1) {
      this.#lookout = new Lookout(this.#places.slice(1), this.#options, node, (place) => this.#moveTo(place));
    }
    this.#lanes.grant(link.welcome);
    this.#pings = [];
    this.#lastPingMs = this.#lastTickMs = this.#lastHeardMs = performance.now();
    if (link.welcome.resumed) this.#repeatReceipts(link);
    else this.#receipts = [];
    for (const call of this.#sent.values()) {
      if (call.returns) continue; // it was answered, and its answer is on its way back
      call.repeatedMs ??= performance.now();
      call.moved = link.welcome.cluster; // another host has run it, perhaps
      this.#transmit(call);
    }
    this.#sendWaiting();
  }

  // ---------------------------------------------------------------- calls

  /** Whether close() was called. */
  get isClosing() {
    return this.#closed !== undefined || this.#closing !== undefined;
  }

  /** How long calls wait for a host, in milliseconds. */
  get patience() {
    return this.#options.patience;
  }

  /** Names the present session and time, for a holder that has just got something. */
  tenure() {
    return { losses: this.#losses, grantedMs: performance.now() };
  }

  /**
   * Calls `lost` when the session of that tenure is lost, or may be. Meanwhile the session is also given up if its host
   * reaches no leader for too long, although it would survive if the whole cluster had none.
   *
   * @returns {() => void} ends the watch
   */
  watch(tenure, lost) {
    const watched = { ...tenure };
    const end = () => {
      this.#watched.delete(watched);
      this.lossHandlers.delete(tell);
    };
    const tell = () => {
      end();
      lost();
    };
    this.#watched.add(watched);
    this.lossHandlers.add(tell);
    if (tenure.losses !== this.#losses) tell();
    else if (this.#welcome && this.#holds && this.#isLost(performance.now())) this.#tellLoss();
    return end;
  }

  /**
   * Makes a call.
   *
   * @param {{name: string, op: string, args: string, holder?: string, incarnation?: number, guard?: object,
   *     idempotencyKey?: string, timeout?: number, holds?: boolean, persists?: boolean}} call `name` is empty for the
   *     host itself, `args` is JSON, and `tail` has its long values. With `holds` the session may hold something
   *     after it. With `persists` it goes on after its deadline, until the host has it or the session has ended. Gets
   *     `repeatedMs` when it is sent again
   * @returns {Promise<unknown>} the result
   */
  call(call) {
    if (this.#closing) return Promise.reject(new errors.Unavailable('this client is closed'));
    this.replacements.called(call);
    call.madeMs = performance.now();
    call.deadlineMs = call.timeout === undefined ? Infinity : call.madeMs + call.timeout;
    return new Promise((resolve, reject) => {
      call.resolve = resolve;
      call.reject = reject;
      this.#lanes.add(call);
      this.#sendWaiting(call);
    });
  }

  /** The fields that a call has for the trace in which the calling code runs; undefined outside a trace. */
  traceFields() {
    if (!this.#options.trace) return undefined;
    const headers = {};
    this.#options.trace(headers);
    const { traceparent, tracestate, baggage } = headers;
    return traceparent && `,${JSON.stringify({ traceparent, tracestate, baggage }).slice(1, -1)}`;
  }

  /** Cancels a call: it rejects with Cancelled, or has run already and keeps its answer. */
  cancel(call) {
    if (this.#lanes.isWaiting(call)) {
      this.#lanes.remove(call);
      call.reject(new errors.Cancelled(`${call.op} was cancelled before it was sent`));
    } else if (this.#sent.get(call.number) === call && !call.cancelled) {
      call.cancelled = true;
      this.#sendCancel(call);
    }
  }

  #sendCancel({ number }) {
    this.#link?.send(frame('holdfast.cancel', undefined, `{"replyAddress":"${number}"}`));
  }

  /** The link has room again. */
  drained() {
    this.#sendWaiting();
  }

  /**
   * @param {object} [fresh] a call that has not waited, so that the host judges its deadline
   */
  #sendWaiting(fresh) {
    while (this.#link && this.#welcome && !this.#link.isFull) {
      const call = this.#lanes.take();
      if (!call) return;
      if (call !== fresh && !call.persists && call.deadlineMs < Infinity && performance.now() >= call.deadlineMs) {
        this.#lanes.remove(call);
        call.reject(tooLate(call.op));
        continue;
      }
      call.number = this.#numbers.next();
      this.#sent.set(call.number, call);
      this.#transmit(call);
    }
  }

  #transmit(call) {
    call.sentMs = performance.now();
    const { floor, openText } = this.#numbers;
    let body = `{"op":${JSON.stringify(call.op)},"args":${call.args},"call":${call.number},"floor":${floor}`;
    if (openText) body += `,"open":[${openText}]`;
    if (call.holder) body += `,"holder":${JSON.stringify(call.holder)}`;
    if (call.incarnation) body += `,"incarnation":${call.incarnation}`;
    if (call.guard) body += `,"guard":${JSON.stringify(call.guard)}`;
    if (call.idempotencyKey !== undefined) body += `,"idempotency_key":${JSON.stringify(call.idempotencyKey)}`;
    if (call.overload) body += `,"overload":"${call.overload}"`;
    if (call.trace) body += call.trace;
    if (call.deadlineMs < Infinity) body += `,"timeout":${Math.max(0, Math.ceil(call.deadlineMs - call.sentMs))}`;
    const address = call.name === '' ? 'holdfast.objects' : `holdfast.object.${call.name}`;
    const refusal = this.#link.sendCall(frame(address, call.number, `${body}}`), call.tail);
    if (refusal) {
      this.#end(call).reject(new errors.TooLarge(`${call.op} cannot be sent: ${refusal}`));
      return;
    }
    if (call.cancelled) this.#sendCancel(call);
  }

  /** An answer came. */
  answered(replyAddress, answer) {
    const call = this.#sent.get(Number(replyAddress));
    if (replyAddress === 'close') this.#dismissed = true;
    if (!call || call.returns) return;
    if (this.#isLost(performance.now())) this.#tellLoss(); // after a pause of this process, that is told first
    this.#proved(call.sentMs);
    const confirm = answer.body?.confirm === true;
    try {
      if (answer.type === 'err') this.#refused(call, errorOf(answer));
      else if (typeof answer.body !== 'object') throw new TypeError(`its body is ${answer.body}`);
      else this.#give(call, decode(answer.body.result ?? null, this.revive, answer.tail), confirm);
    } catch (unreadable) {
      const error = new errors.Unknown(
        `${call.op} was answered, but the answer cannot be read: ${unreadable.message}`);
      if (confirm) this.#putBack(call, error);
      else this.#end(call).reject(error);
    }
    this.#sendWaiting();
  }

  #give(call, result, confirm) {
    if (confirm && this.#closing) {
      this.#end(call).reject(new errors.Unavailable(
        `${call.op} had no effect: this client was closed, so its result goes back`));
      return;
    }
    if (confirm && call.isOver) {
      this.#putBack(call);
      return;
    }
    if (confirm) { // it is sent before the program goes on
      this.#receipts.push({ number: call.number, sentMs: performance.now() });
      this.#link.send(receipt(call));
    }
    if (call.holds && result) this.#holds = true;
    this.#end(call).resolve(result);
  }

  #refused(call, error) {
    const { code } = error;
    if (code === 'ObjectGone' && error.expired) this.replacements.ends(call.name);
    const now = performance.now();
    if ((call.persists && (code === 'Unavailable' || code === 'Timeout')) // after a change of the owner, for a moment:
      || (code === 'Unavailable' && call.moved && now - call.repeatedMs < this.#options.patience)) {
      if (code === 'Timeout') this.#tellLate(call);
      setTimeout(() => {
        if (this.#link && this.#sent.get(call.number) === call) this.#transmit(call);
      }, REPEAT_MS).unref();
      return;
    }
    this.#end(call).reject(call.moved && SAYS_NOTHING_OF_EARLIER.has(code) ? new errors.Unknown(
      `${call.op} may have run: its answer was lost, and it could not be repeated: ${error.message}`) : error);
  }

  /** Nobody gets what the call removed, so the object takes it back. Until then the call counts as unanswered. */
  async #putBack(call, error) {
    call.returns = true;
    const { name, incarnation, holder, number } = call;
    await this.call({ name, incarnation, holder, op: 'put_back', args: `[${number}]`, persists: true }).catch(() => {});
    if (this.#sent.get(number) === call) this.#end(call);
    call.reject(error);
    this.#sendWaiting();
  }

  /** The host has heard what was sent before that time. */
  #proved(sentMs) {
    this.#life.answered(sentMs);
    while (this.#receipts[0]?.sentMs < sentMs) this.#receipts.shift();
  }

  /** On another connection: the earlier one may have broken before the host had read them. */
  #repeatReceipts(link) {
    for (const each of this.#receipts) link.send(receipt(each));
  }

  #end(call) {
    this.#sent.delete(call.number);
    this.#lanes.remove(call);
    this.#numbers.answered(call.number);
    return call;
  }

  // ---------------------------------------------------------------- connections

  pong({ leader }) {
    if (this.#pings.length === 0) return;
    this.#missesLeader = leader === false;
    if (!this.#missesLeader) this.#inCluster.answered(this.#pings[0]);
    if (this.#lookout) {
      this.#life.answered(this.#pings.shift()); // receipts stay: a host that is cut off cannot pass them on
      this.#lookout.ponged(leader !== false);
    } else {
      this.#proved(this.#pings.shift());
    }
  }

  #moveTo(place) {
    while (this.#places[1] !== place) this.#nextPlace(); // broken() takes the last step
    this.#link.close('the host is cut off from its cluster');
  }

  /** A connection has ended. */
  broken(link, reason) {
    if (link !== this.#link) return; // it was never adopted
    this.#link = undefined;
    this.#lookout?.stop();
    this.#lookout = undefined;
    this.#trouble = reason;
    if (this.#welcome?.lease === 0) this.#lose(); // the host may not have noticed yet, and would resume it
    this.#nextPlace(); // most likely its host is gone
    this.#reconnect();
  }

  async #reconnect() {
    let pauses = 0;
    for (let tried = 1; !this.#isOver(); tried++) {
      const before = this.#welcome;
      try {
        if (this.#resumes(await this.#connect(), before)) return;
      } catch (refused) {
        this.#trouble = refused;
        this.#nextPlace();
        if (refused.code === 'Denied' && this.#welcome) this.#lose(); // another key: the session is out of reach
      }
      if (tried % this.#places.length === 0) await this.#pause(this.#retryMs(pauses++));
    }
    this.#finish();
  }

  /** The pause after each host was tried. It is random, so that not all clients of a host return at once. */
  #retryMs(earlier) {
    const lease = this.#welcome?.lease || Infinity; // while it can be resumed, there are several attempts
    const longest = Math.min(LONGEST_RETRY_MS, Math.max(FIRST_RETRY_MS, lease / 8));
    return backoffMs(FIRST_RETRY_MS, longest, earlier) * (0.5 + Math.random());
  }

  /** Goes on with a new connection. Returns false if its session is of no use. */
  #resumes(link, before) {
    if (this.#isOver()) {
      link.close();
      return false;
    } else if (this.#closing) {
      this.#link = link;
      this.#repeatReceipts(link);
      this.#sayGoodbye();
      return true;
    }
    if (this.#welcome && this.#isLost(performance.now())) this.#lose();
    if (!this.#welcome && before && link.welcome.resumed) { // its loss was told: nobody would give back what it holds
      this.#repeatReceipts(link);
      link.send(this.#goodbye);
      return false;
    }
    if (this.#welcome && !link.welcome.resumed) {
      this.#trouble = new errors.Unavailable('the host has ended the session');
      this.#lose();
    }
    this.#adopt(link);
    return true;
  }

  #pause(ms) {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      if (this.#isClosed) timer.unref();
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  /**
   * Whether the session counts as lost by then. What it holds may belong to others when its lease is over. If it holds
   * nothing there is more time: a host that was restarted may still resume it.
   */
  #isLost(ms) {
    const { lease } = this.#welcome;
    if (this.#holds) return this.#inDoubt || this.#life.mayHaveEnded(ms) || this.#isCutOff(ms);
    return lease > 0 && this.#life.silentFor(ms) >= Math.max(lease, this.#options.patience);
  }

  #isCutOff(ms) {
    return this.#missesLeader && this.#inCluster.mayHaveEnded(ms)
      && [...this.#watched].some(({ grantedMs }) => grantedMs + CONFIRMATION_MS <= ms);
  }

  /** The host does not repeat the answers of a session that has ended, so nobody knows what became of sent calls. */
  #lose() {
    this.#welcome = undefined;
    this.#losses++;
    this.#goodbye = goodbye(this.#numbers);
    this.#tellLoss();
    this.#failSent(`its session was lost: ${this.#trouble.message}`);
    if (this.#holds) { // they may rely on a lock that is lost
      this.#failWaiting(() => new errors.Unavailable('the call did not run: its session was lost before it was sent'));
    }
    this.#holds = false;
    this.#numbers = new CallNumbers();
  }

  #tellLoss() {
    this.#inDoubt = true;
    for (const handler of this.lossHandlers) handler();
  }

  #failSent(why) {
    for (const call of [...this.#sent.values()]) {
      this.#end(call).reject(new errors.Unknown(`${call.op} was sent, and may have run: ${why}`));
    }
  }

  /** @param {(call: object) => Error | undefined} why undefined for calls that go on waiting */
  #failWaiting(why) {
    this.#lanes.forEachWaiting((call) => {
      const error = why(call);
      if (error) {
        if (!call.persists || !this.#welcome || this.#closing) this.#lanes.remove(call);
        call.reject(error);
      }
    });
  }

  #tick() {
    const now = performance.now();
    if (this.#link?.heard) {
      this.#link.heard = false;
      this.#lastHeardMs = now;
      this.#life.heardSince(this.#lastTickMs);
    }
    this.#lastTickMs = now;
    this.#lookAtSession(now);
    this.#lookAtDeadlines(now);
  }

  #lookAtSession(now) {
    const lease = this.#welcome?.lease ?? 0;
    if (this.#welcome && !this.#closing && this.#isLost(now + this.#tickMs(lease))) {
      this.#trouble ??= new errors.Unavailable(
        `the host has ${this.#missesLeader ? 'reached no leader' : 'been silent'} for too long`);
      this.#lose();
      this.#link?.close(this.#trouble.message);
      return;
    }
    const silence = lease === 0 ? SILENCE_MS : Math.max(1_000, Math.min(SILENCE_MS, lease / 2));
    const pingEvery = lease === 0 ? LONGEST_PING_MS
      : Math.min(this.#lookout ? PING_EVERY_MS : LONGEST_PING_MS, lease / 8);
    this.#lookout?.tick(now - Math.max(this.#lastHeardMs, this.#pings[0] ?? now) >= SILENT_MS, now);
    if (this.#link && now - this.#lastHeardMs >= silence) {
      this.#link.close(`nothing was heard from the host for ${silence} ms`);
    } else if (this.#link && now - this.#lastPingMs >= pingEvery) {
      this.#lastPingMs = now;
      this.#pings.push(now);
      this.#link.send('{"type":"ping"}');
    }
  }

  #lookAtDeadlines(now) {
    for (const call of this.#sent.values()) {
      if (now >= call.deadlineMs + (this.#link ? GRACE_MS : 0)) this.#tellLate(call);
    }
    const { patience } = this.#options;
    this.#failWaiting(({ op, madeMs, deadlineMs }) => {
      if (now >= deadlineMs) return tooLate(op);
      if (now < madeMs + patience) return undefined;
      const why = this.#link ? `${this.#sent.size} earlier calls were not answered` : this.#trouble.message;
      return new errors.Unavailable(`${op} did not run, and was not sent for ${patience} ms: ${why}`);
    });
  }

  /** The program does not wait any longer. A late answer may contain what must go back. */
  #tellLate(call) {
    if (call.isOver) return;
    call.isOver = true;
    if (call.persists) call.deadlineMs = Infinity;
    call.reject(new errors.Unknown(`${call.op} was not answered before its deadline; it ${call.persists
      ? 'goes on until the host has it or the session has ended' : 'may have run'}`));
  }

  // ---------------------------------------------------------------- the end

  /** Ends the session: the host releases what it holds, and cancels its waiting calls. */
  close() {
    this.#closed ??= this.outbox.isEmpty || !this.#link ? this.#leave()
      : this.outbox.flush(GOODBYE_MS).then(() => this.#leave());
    return this.#closed;
  }

  #leave() {
    if (!this.#closing) {
      this.#goodbye = goodbye(this.#numbers);
      this.#closing = new Promise((resolve) => {
        const late = setTimeout(() => this.#finish(), GOODBYE_MS);
        this.#finish = () => { // without an answer, the goodbye is repeated until the lease is over
          this.#finish = () => {};
          clearTimeout(late);
          clearInterval(this.#ticker);
          this.#link?.close();
          this.#tellLoss();
          this.#failSent('this client was closed');
          this.#isClosed = true;
          resolve();
        };
      });
      this.#failWaiting(() => new errors.Unavailable('this client is closed'));
      if (this.#link) this.#sayGoodbye();
      this.#wake(); // without a goodbye the host would keep what the session holds until its lease is over
    }
    return this.#closing;
  }

  #sayGoodbye() {
    this.#link.send(this.#goodbye);
  }

  #isOver() {
    return this.#closing !== undefined && (this.#dismissed || !this.#welcome || this.#welcome.lease === 0
      || this.#life.mayHaveEnded(performance.now()));
  }
}

/** Ends the session. What the program has not received goes back to its place. */
function goodbye({ floor, open }) {
  return frame('holdfast.auth', 'close', `{"op":"close","floor":${open[0] ?? floor}}`);
}

function tooLate(op) {
  return new errors.Timeout(`the deadline of ${op} passed before it could be sent`);
}

function receipt({ number }) {
  return frame('holdfast.received', undefined, `{"call":${number}}`);
}

module.exports = { Session };
