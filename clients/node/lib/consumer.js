'use strict';
const { setMaxListeners } = require('node:events');
const { setTimeout: pause } = require('node:timers/promises');
const { inspect } = require('node:util');
const { backoffMs } = require('./backoff.js');
const { errors } = require('./errors.js');
const { SESSION } = require('./shared-object.js');

const LONGEST_MS = 24 * 86_400_000; // timers take little more
const MOST_AT_ONCE = 1_000;
const MOST_ERROR = 4_000; // characters that a queue keeps
const RETRY_MS = 1_000;
const DEFAULTS = {
  lease: 30_000, timeLimit: null, backoff: 1_000, maxBackoff: 300_000, wait: null, concurrency: 1,
  stopOnSigterm: true, signal: undefined, onError: (error) => console.error('holdfast consumer:', error),
};

const isOutage = (error) => ['Unavailable', 'Unknown', 'Timeout'].includes(error.code);
const isTakenAway = (error) => ['NotOwner', 'ObjectGone', 'NoSuchObject'].includes(error.code);

function optionsOf(given) {
  const options = { ...DEFAULTS };
  for (const [name, value] of Object.entries(given)) {
    if (!Object.hasOwn(DEFAULTS, name)) {
      throw new TypeError(`consume has no option '${name}'; it has ${Object.keys(DEFAULTS).join(', ')}`);
    }
    if (value !== undefined) options[name] = value;
  }
  const check = (name, least, most = LONGEST_MS) => {
    if (!(Number.isInteger(options[name]) && options[name] >= least && options[name] <= most)) {
      throw new TypeError(`'${name}' is a whole number from ${least} to ${most}, not ${inspect(options[name])}`);
    }
  };
  check('lease', 1);
  check('backoff', 0);
  check('maxBackoff', 0);
  check('concurrency', 1, MOST_AT_ONCE);
  if (options.timeLimit !== null) check('timeLimit', 1);
  if (options.wait !== null) check('wait', 0);
  return options;
}

/** Short, and without lone surrogates, so that it can be sent. */
function textOf(error) {
  const text = typeof error === 'string' ? error : String(error?.stack ?? inspect(error));
  const short = text.length <= 2 * MOST_ERROR ? text : text.slice(0, MOST_ERROR) + text.slice(-MOST_ERROR);
  return Buffer.from(short).toString();
}

/** What stops each loop. They share one listener, for the first SIGTERM: the second ends the process. */
const stops = new Set();
const stopAll = () => stops.forEach((stop) => stop());

function onSigterm(stop) {
  stops.add(stop);
  if (!process.listeners('SIGTERM').includes(stopAll)) process.once('SIGTERM', stopAll);
}

/** Awaits the call that ends a delivery. If the host does not take it, the end of the lease does the rest. */
async function settle(call, { onError }, job) {
  try {
    await call;
  } catch (error) {
    if (!isOutage(error) && !isTakenAway(error)) throw error;
    onError(error, job);
  }
}

/** Runs one job. A function cannot be ended from outside, so nobody waits for one whose job is lost. */
async function run(queue, { id, item, count }, work, options) {
  const { lease, timeLimit, backoff, maxBackoff } = options;
  const lost = new AbortController();
  const usualDelay = backoffMs(backoff, maxBackoff, count - 1);
  let settled;
  const fail = (error, { retry = true, delay = usualDelay } = {}) => {
    if (!settled) {
      settled = error === lost.signal.reason && lost.signal.aborted && isTakenAway(error) ? Promise.resolve()
        : settle(queue.fail(id, textOf(error), retry, retry ? delay : 0), options, job);
      settled.catch(() => {}); // it is awaited when the function has ended
      options.onError(error, job);
    }
    return settled;
  };
  const tenure = queue[SESSION].tenure();
  let unwatch;
  const sessionEnded = () => settled || lost.abort(new errors.NotOwner(`delivery ${id} has ended with the session of `
    + 'this client, which was closed or could not reach its cluster; stop the work, as the job is delivered again'));
  const job = {
    id,
    item,
    count,
    get signal() { // a job that never looks at it keeps its delivery through an outage of the cluster
      if (!settled) unwatch ??= queue[SESSION].watch(tenure, sessionEnded);
      return lost.signal;
    },
    fail,
  };
  const third = Math.ceil(lease / 3);
  const extending = setInterval(() => queue.with({ timeout: third }).extend(id, lease).catch((error) => {
    if (!isOutage(error) && !settled) lost.abort(error);
  }), third);
  const limit = timeLimit === null ? undefined : setTimeout(() => lost.abort(
    new DOMException(`the job ran for longer than its timeLimit of ${timeLimit} ms`, 'TimeoutError')), timeLimit);
  try {
    await new Promise((resolve, reject) => {
      lost.signal.addEventListener('abort', () => reject(lost.signal.reason));
      Promise.resolve(work(job)).then(resolve, reject);
    });
    settled ??= settle(queue.acknowledge(id), options, job);
  } catch (error) {
    fail(error);
  } finally {
    unwatch?.();
    clearInterval(extending);
    clearTimeout(limit);
  }
  await settled;
}

/** The next delivery; undefined if the loop ends. */
async function next(queue, { lease, wait, onError }, signal) {
  while (!signal.aborted) {
    try {
      return await queue.with({ signal }).lease(lease, wait);
    } catch (error) {
      if (signal.aborted || error instanceof errors.Empty || error.type === 'ShutDown') break;
      if (!isOutage(error) || wait !== null || error.message === 'this client is closed') throw error;
      onError(error);
      await pause(RETRY_MS, undefined, { signal }).catch(() => {});
    }
  }
  return undefined;
}

/** The worker loop: see Consumed in index.d.ts. */
async function consume(queue, work, given = {}) {
  if (typeof work !== 'function') throw new TypeError('consume takes a function: consume(async (job) => { … })');
  const options = optionsOf(given);
  if (options.signal?.aborted) return;
  const stopping = new AbortController();
  setMaxListeners(0, stopping.signal);
  const stop = () => stopping.abort();
  options.signal?.addEventListener('abort', stop);
  if (options.stopOnSigterm) onSigterm(stop);

  async function loop() {
    for (let delivery; (delivery = await next(queue, options, stopping.signal));) {
      // The next queue of the name has the same ids for other jobs.
      const same = queue.with({ pinned: true, signal: undefined });
      if (stopping.signal.aborted) await settle(same.releaseUntried([delivery.id]), options);
      else await run(same, delivery, work, options);
    }
  }
  const failures = [];
  await Promise.all(Array.from({ length: options.concurrency }, () => loop().catch((error) => {
    failures.push(error);
    stop();
  })));
  options.signal?.removeEventListener('abort', stop);
  stops.delete(stop);
  if (stops.size === 0) process.off('SIGTERM', stopAll);
  if (failures.length > 0) throw failures[0];
}

module.exports = { consume };
