'use strict';
const { createHmac, randomBytes, timingSafeEqual } = require('node:crypto');
const net = require('node:net');
const tls = require('node:tls');
const { HoldfastError, errors } = require('./errors.js');
const { parseFrame } = require('./opaque.js');
const { withFiles } = require('./tls-files.js');
const { decode, withoutTail } = require('./values.js');
const { OF_CLIENT, requireRecentHost } = require('./versions.js');

const LONGEST_FRAME = 16 << 20; // until the host says its own limit
const HANDSHAKE_MS = 5_000;
/** This client sends something at least this often, so that the host notices when the client's machine dies. */
const SILENCE_MS = 15_000;
const MOST_UNSENT_BYTES = 16 << 20;
const SILENT_HOST = ' before the host said anything; it may require TLS, or a client certificate: see the option tls';
const NO_SESSION = ". In a cluster, a session needs the leader, or that of partition 0; see 'holdfast cluster status'";
const NOBODY = { pong() {}, answered() {}, drained() {}, broken() {} };
const tlsFailures = new WeakSet();

/** A connection that only closes during the TLS handshake has ECONNRESET: a proxy does that while its host starts. */
function isOfNetwork(error) {
  if (error.code === 'EPROTO') return false; // a TLS failure that a write has met
  return error.syscall !== undefined || error instanceof AggregateError || error.code === 'ECONNRESET';
}

/** Whether Link.open has failed for a reason that may pass when the host has started. */
function mayPass(refused) {
  return refused instanceof errors.Unavailable && !tlsFailures.has(refused);
}

/**
 * One connection to a host: the handshake, then frames both ways. It is never used again once it is broken; a Session
 * has one after the other.
 */
class Link {
  #socket;
  #at;
  #owner;
  #handshake = new Map(); // the answers it waits for, by reply address
  #chunks = [];
  #size = 0;
  #needed = 4;
  #longest = LONGEST_FRAME;
  #unsent = [];
  #reason;

  /** What the host said when it accepted the session. */
  welcome;
  /** When this client sent what opened or resumed the session. */
  provedMs;
  /** Whether anything has come since this was last set to false. */
  heard = true;

  constructor(socket, at, owner) {
    this.#socket = socket;
    this.#at = at;
    this.#owner = owner;
    socket.on('data', (chunk) => this.#read(chunk));
    socket.on('error', (error) => {
      const what = this.#handshake.has('hello') ? `no connection to ${at}` : `the connection to ${at} broke`;
      const isFirst = this.#reason === undefined;
      this.close(`${what}: ${error.message || error.code}`);
      if (isFirst && socket.encrypted && !isOfNetwork(error)) tlsFailures.add(this.#reason);
    });
    socket.on('drain', () => owner.drained());
    socket.on('close', () => {
      this.close(`the connection to ${at} broke${this.#handshake.has('hello') ? SILENT_HOST : ''}`);
      for (const { reject } of this.#handshake.values()) reject(this.#reason);
      this.#handshake.clear();
      owner.broken(this, this.#reason);
    });
  }

  /**
   * Connects, and proves that both sides have the key.
   *
   * @param {{host: string, port: number}} place
   * @param {object} options those of connect()
   * @param {object | undefined} before the welcome of the session to resume
   * @param {object} owner is told of what happens: pong(frame), answered(replyAddress, frame), drained(),
   *     broken(link, why). Its `mark` says how far the host's log has reached, and is kept up to date
   */
  static open(place, options, before, owner) {
    const link = Link.#connect(place, options, owner);
    return link.#begin(() => link.#authenticate(options, before));
  }

  /**
   * Asks a host whether this client should move there. That has no effect at the host.
   *
   * @param {{node: string, leader?: false}} own the client's host, and what that says; nothing if it is silent
   * @returns {{advice: Promise<boolean>, cancel: () => void}} the advice is false if there is no answer
   */
  static advise(place, options, own) {
    const link = Link.#connect(place, options, NOBODY);
    let move = false;
    const asked = link.#begin(async () => {
      move = (await link.#prove(options, () => ({ op: 'advise', ...own }))).move === true;
    });
    const end = () => {
      link.close();
      return move;
    };
    return { advice: asked.then(end, end), cancel: end };
  }

  static #connect({ host, port }, options, owner) {
    const at = `${host.includes(':') ? `[${host}]` : host}:${port}`;
    const to = {
      host, port, autoSelectFamily: true, noDelay: true, keepAlive: true, keepAliveInitialDelay: SILENCE_MS,
    };
    const servername = net.isIP(host) ? undefined : host;
    const socket = options.tls ? tls.connect({ servername, ...withFiles(options.tls), ...to }) : net.connect(to);
    return new Link(socket, at, owner);
  }

  async #begin(handshake) {
    const at = this.#at;
    const late = setTimeout(() => this.close(`${at} did not answer within ${HANDSHAKE_MS} ms`
      + (this.#handshake.has('prove') ? NO_SESSION : '')), HANDSHAKE_MS);
    try {
      await handshake();
      if (this.#reason) throw new errors.Unavailable(this.#reason.message); // after the welcome, so no wrong key
      return this;
    } catch (refused) {
      this.close();
      throw refused instanceof HoldfastError ? refused
        : new errors.Unavailable(`${at} does not speak the protocol of a bridge: ${refused.message}`);
    } finally {
      clearTimeout(late);
    }
  }

  /** Proves the key with a request, and returns the answer if that proves it, too. */
  async #prove({ key, user }, request) {
    const hello = await this.#ask('hello', { op: 'hello' });
    const challenge = Buffer.from(hello.challenge, 'base64');
    if (hello.protocol !== 1) throw new Error(`it has version ${hello.protocol}, and this client version 1`);
    requireRecentHost(String(hello.server));
    const nonce = randomBytes(32);
    const proof = (secret, who) => createHmac('sha256', secret).update(who).update(challenge).update(nonce).digest();
    this.provedMs = performance.now();
    const answer = await this.#ask('prove', {
      ...request(proof), user, nonce: nonce.toString('base64'),
      proof: proof(key, 'holdfast client 1').toString('base64'),
    });
    const theirs = Buffer.from(String(answer.proof), 'base64');
    const expected = proof(key, 'holdfast server 1');
    if (theirs.length !== expected.length || !timingSafeEqual(theirs, expected)) {
      throw new errors.Denied(`${this.#at} does not have the key, so it is not your host`);
    }
    return answer;
  }

  async #authenticate(options, before) {
    const welcome = await this.#prove(options, (proof) => ({
      op: 'prove', lease: options.lease, idle: SILENCE_MS, confirms: true, version: OF_CLIENT, mark: this.#owner.mark,
      name: `${(process.argv[1] ?? 'node').split(/[\\/]/).pop()} ${process.pid}`, language: 'node', binary: true,
      resume: before && {
        session: before.session,
        proof: proof(Buffer.from(before.secret, 'base64'), 'holdfast resume 1').toString('base64'),
      },
    }));
    for (const number of ['lease', 'frame', 'calls']) {
      if (!Number.isSafeInteger(welcome[number]) || welcome[number] < 0) throw new Error(`it has no '${number}'`);
    }
    if (typeof welcome.secret !== 'string') throw new Error("it has no 'secret'");
    this.#longest = welcome.frame;
    this.#keepMark(welcome);
    this.welcome = welcome;
  }

  #keepMark({ mark }) {
    if (typeof mark === 'string') this.#owner.mark = mark;
  }

  #ask(replyAddress, body) {
    return new Promise((resolve, reject) => {
      this.#handshake.set(replyAddress, { resolve, reject });
      this.send(frame('holdfast.auth', replyAddress, JSON.stringify(body)));
    });
  }

  /** Ends the connection. The first reason counts. */
  close(reason = 'this client was closed') {
    this.#reason ??= new errors.Unavailable(reason);
    this.#socket.destroy();
  }

  // ---------------------------------------------------------------- output

  /** Whether the socket takes nothing more for now; drained() follows. */
  get isFull() {
    return this.#socket.writableLength > MOST_UNSENT_BYTES;
  }

  /**
   * Sends the frame of a call, unless the host would refuse it.
   *
   * @param {string} text
   * @param {import('./tail.js').Tail} [tail]
   * @returns {string | undefined} why it was not sent
   */
  sendCall(text, tail) {
    const size = tail?.size && Buffer.byteLength(text) + 1 + tail.size;
    if (size && size <= this.#longest && this.welcome.binary === true) {
      this.send(text, tail);
      return undefined;
    }
    const whole = size ? withoutTail(text, Buffer.concat(tail.parts)) : text; // the digits of floats may be shorter
    if (3 * whole.length <= this.#longest || Buffer.byteLength(whole) <= this.#longest) {
      this.send(whole);
      return undefined;
    }
    return `it takes ${this.welcome.binary && size || Buffer.byteLength(whole)} bytes, and a frame has at most `
      + `${this.#longest}. Send less, or raise the host's setting limits.bridge.frameBytes`;
  }

  /** Sends a frame, together with all others of this turn of the event loop. */
  send(text, tail = undefined) {
    if (this.#unsent.push({ text, tail }) === 1) process.nextTick(() => this.#flush());
  }

  #flush() {
    const frames = this.#unsent;
    this.#unsent = [];
    let size = 0;
    for (const { text, tail } of frames) size += 4 + Buffer.byteLength(text) + (tail ? 1 + tail.size : 0);
    const bytes = Buffer.allocUnsafe(size);
    let at = 0;
    for (const { text, tail } of frames) {
      let end = at + 4 + bytes.write(text, at + 4);
      if (tail) {
        bytes[end++] = 0;
        for (const part of tail.parts) end += part.copy(bytes, end);
      }
      bytes.writeUInt32BE(end - at - 4, at);
      at = end;
    }
    this.#socket.write(bytes);
  }

  // ---------------------------------------------------------------- input

  #read(chunk) {
    this.heard = true;
    this.#chunks.push(chunk);
    this.#size += chunk.length;
    if (this.#size < this.#needed) return;
    const bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    let at = 0;
    this.#needed = 4;
    while (bytes.length - at >= 4 && !this.#reason) {
      const length = bytes.readUInt32BE(at);
      if (length > this.#longest) {
        this.close(`${this.#at} sent a frame of ${length} bytes, and ${this.#longest} are allowed`);
      } else if (bytes.length - at < 4 + length) {
        this.#needed = 4 + length;
        break;
      } else {
        this.#hear(bytes, at + 4, at + 4 + length);
        at += 4 + length;
      }
    }
    this.#chunks = at < bytes.length ? [bytes.subarray(at)] : [];
    this.#size = bytes.length - at;
  }

  #hear(bytes, begin, end) {
    const zero = bytes.indexOf(0, begin); // or in the length of a later frame
    const tail = zero < 0 || zero >= end ? undefined : bytes.subarray(zero + 1, end);
    try {
      const heard = parseFrame(bytes.toString('utf8', begin, tail ? zero : end),
        tail && ((foreign) => withoutTail(foreign, tail)));
      if (tail) heard.tail = tail;
      this.#take(heard);
    } catch (unreadable) {
      this.close(`${this.#at} does not speak the protocol of a bridge: ${unreadable.message}`);
    }
  }

  #take(frame) {
    const asked = this.#handshake.get(frame.address);
    if (asked) {
      if (frame.type === 'err') asked.reject(errorOf(frame));
      else asked.resolve(frame.body);
      this.#handshake.delete(frame.address);
    } else if (frame.type === 'pong') {
      this.#keepMark(frame);
      this.#owner.pong(frame);
    } else if (frame.address !== undefined) {
      this.#owner.answered(frame.address, frame);
    } else if (frame.type === 'err') {
      this.#reason ??= errorOf(frame); // the host closes the connection
    }
  }
}

/** The text of a frame that asks for an answer, or for none if there is no reply address. */
function frame(address, replyAddress, body) {
  const reply = replyAddress === undefined ? '' : `"replyAddress":"${replyAddress}",`;
  return `{"type":"send","address":${JSON.stringify(address)},${reply}"body":${body}}`;
}

/** The error that a frame of the type err has. */
function errorOf({ error, message }) {
  const type = errors[error?.code] ?? errors.Unknown;
  if (type === errors.Failed) return new type(error.message ?? error.type, decode(error));
  const made = new type(error?.message ?? message);
  if (type !== errors.ObjectGone) return made;
  return Object.defineProperties(made, {
    late: { value: error.late === true, writable: true }, // the object had ended before the call came
    expired: { value: error.expired === true, writable: true },
  });
}

module.exports = { Link, SILENCE_MS, errorOf, frame, mayPass };
