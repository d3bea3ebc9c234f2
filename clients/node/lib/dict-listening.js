'use strict';
const { deliver } = require('./listeners.js');
const { SESSION, TERMS, WATCH, onAbort } = require('./shared-object.js');

/**
 * @param {{fact?: string, parts?: {keys: unknown[], values: unknown[]}}} event of a watch by key
 * @returns {object[]}
 */
function changesOf({ fact: kind, parts }) {
  if (!parts) return [{ kind: 'gap' }];
  return parts.keys.map((key, i) => (kind === 'set' ? { kind, key, value: parts.values[i] } : { kind, key }));
}

/**
 * Calls the listener with each later change of a dict.
 *
 * @param {any} dict its proxy
 * @param {(change: object) => unknown} listener
 * @returns {Promise<{close: () => void, ended: Promise<void>}>}
 */
async function listen(dict, listener) {
  if (typeof listener !== 'function') throw new TypeError('listen needs a function, such as (change) => …');
  const stop = new AbortController();
  const close = () => stop.abort();
  const isClosed = () => stop.signal.aborted || dict[SESSION].isClosing;
  const { signal } = dict[TERMS];
  signal?.throwIfAborted();
  const { name } = await dict.reference();
  const events = dict.with({ signal: stop.signal, timeout: undefined })[WATCH](0, true);
  await events.next(); // every watch begins with a gap
  signal?.throwIfAborted();
  const forget = signal && onAbort(signal, close);

  async function run() {
    try {
      for await (const event of events) {
        for (const change of changesOf(event)) {
          if (isClosed()) return;
          await deliver(name, () => listener(change));
        }
      }
    } catch (error) {
      if (!isClosed()) throw error;
    } finally {
      forget?.();
    }
  }

  const ended = run();
  ended.catch((error) => process.emitWarning(`a listener of the dict '${name}' has ended: ${error.message}`,
    { code: 'HOLDFAST_LISTENER' }));
  return { close, ended };
}

module.exports = { listen };
