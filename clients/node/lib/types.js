'use strict';
const { consume } = require('./consumer.js');
const { listen } = require('./dict-listening.js');
const { errors } = require('./errors.js');
const { TYPES } = require('./generated.js');
const { camel } = require('./listeners.js');
const { WHOLE_READS, inPages } = require('./pages.js');
const { map } = require('./pool-map.js');
const { BLOCK, CALL, Operation, RECORDER, SIGNAL, SharedObject, TERMS } = require('./shared-object.js');

/** The class of the proxies of each built-in type, by the type's name. */
const PROXIES = Object.create(null);
for (const [type, operations] of Object.entries(TYPES)) {
  PROXIES[type] = { [camel(`_shared_${type}`)]: class extends SharedObject {} }[camel(`_shared_${type}`)];
  for (const [name, parameters] of Object.entries(operations)) {
    const operation = new Operation(name, parameters === '' ? [] : parameters.split(' '));
    define(type, camel(name), function call(...given) {
      return this[CALL](operation, given);
    });
  }
}

for (const [type, names] of Object.entries(WHOLE_READS)) {
  for (const name of names) {
    const atOnce = PROXIES[type].prototype[name];
    define(type, name, function read(...given) {
      const answer = atOnce.apply(this, given);
      const isInBatch = Object.hasOwn(this, CALL);
      return isInBatch ? answer : answer.catch((failure) => inPages(this, type, name, failure));
    });
  }
}

// Not a method of all proxies: a class of a worker may have one of this name.
const CHANGE_OPTIONS = new Operation('change_options', ['options']);
for (const type of Object.keys(TYPES).filter((name) => name !== 'host')) {
  define(type, 'changeOptions', function changeOptions(options) {
    return this[CALL](CHANGE_OPTIONS, [options]);
  });
}

function define(type, name, value) {
  Object.defineProperty(PROXIES[type].prototype, name, { value, configurable: true, writable: true });
}

// ---------------------------------------------------------------- what JavaScript expects besides the operations

for (const type of ['queue', 'joinable_queue']) {
  /** Takes items until the queue is shut down and empty. */
  define(type, Symbol.asyncIterator, async function* items() {
    for (;;) {
      let item;
      try {
        item = await this.get();
      } catch (error) {
        if (error instanceof errors.Failed && error.type === 'ShutDown') return;
        throw error;
      }
      yield item;
    }
  });

  define(type, 'consume', function consumeWith(work, options) {
    return consume(this, work, options);
  });

  /** Also takes what a `catch` has caught. */
  const { fail } = PROXIES[type].prototype;
  define(type, 'fail', function failWith(id, error, ...rest) {
    return fail.call(this, id, error instanceof Error ? error.stack ?? String(error) : error, ...rest);
  });
}

define('dict', 'listen', function listenWith(listener) {
  if (Object.hasOwn(this, CALL)) throw new TypeError('listen is not possible in a batch; call it outside');
  return listen(this, listener);
});

define('pool', 'map', function mapWith(name, items, options) {
  return map(this, name, items, options);
});

/**
 * The messages of a topic from that number on, or those that are published from now on. With the name of a subscription
 * those after its position, which moves past a message when the loop asks for the next one. With `skipLost` it
 * goes on after messages that the topic has dropped.
 */
define('topic', 'follow', async function* follow(from, { skipLost } = {}) {
  const rest = skipLost ? [undefined, undefined, true] : [];
  let next = from ?? (await this.range()).next;
  for (;;) {
    const page = await (typeof from === 'string' ? this.next(from, ...rest) : this.read(next, ...rest));
    let done;
    try {
      for (const [i, message] of page.messages.entries()) {
        yield message;
        done = page.first + i;
      }
    } finally {
      if (typeof from === 'string' && done !== undefined) await this.acknowledge(from, done);
    }
    next = page.next;
  }
});

/** Resolves as soon as the holder may not have the hold with this token any more, and never rejects. */
function whenEnded(token) {
  return this.lost(token).catch((error) => (
    error instanceof errors.ObjectGone || error instanceof errors.NoSuchObject ? 'dropped' : 'unknown'));
}

/**
 * Runs `work` while it holds the lock. It gets the lock's name and fencing token, for `with({ guard })`, and a signal
 * that is aborted when the lock is lost. Rejects with NotOwner if that happened.
 */
function using(leaseName, releaseName) {
  const lease = new Operation(leaseName, ['wait']);
  const release = new Operation(releaseName, []);
  async function run(work) {
    const { token } = await this[CALL](lease, [], '{"lease_ms":0}'); // for as long as the session lives
    const { name } = await this.reference();
    const holder = this.with({ signal: undefined, timeout: undefined }); // an aborted user must still release it
    const releaser = holder.with({ timeout: Math.max(this[TERMS].timeout ?? 0, release.timeout([])) });
    const lost = new AbortController();
    let ask;
    const asked = new Promise((resolve) => {
      ask = resolve;
    });
    let end;
    holder.with({ asked, pinned: true }).whenEnded(token).then((how) => {
      end = how;
      if (how !== 'released') lost.abort(new errors.NotOwner(`the lock '${name}' was lost: ${how}`));
    });
    const hold = {
      lock: name,
      token,
      get signal() {
        ask();
        return lost.signal;
      },
    };
    Object.defineProperty(hold, SIGNAL, { value: lost.signal });
    let result;
    try {
      result = await work(hold);
    } catch (error) {
      await releaser[CALL](release, []).catch(() => {}); // the first error counts
      throw error;
    }
    if (end === 'unknown') await releaser[CALL](release, []).catch(() => {}); // it may still be held
    lost.signal.throwIfAborted();
    await releaser[CALL](release, []);
    return result;
  }
  return function block(work) {
    return this[BLOCK](leaseName === 'lease_read', () => run.call(this, work));
  };
}

for (const type of ['lock', 'rlock', 'condition', 'semaphore', 'bounded_semaphore']) {
  define(type, 'using', using('lease', 'release'));
  define(type, 'whenEnded', whenEnded);
}
define('rwlock', 'whenEnded', whenEnded);
define('rwlock', 'usingRead', using('lease_read', 'release_read'));
define('rwlock', 'usingWrite', using('lease_write', 'release_write'));

// ---------------------------------------------------------------- classes of others

/** An object of a class that the host does not know: its methods have the names that they have there. */
class HostedObject extends SharedObject {
  constructor(...given) {
    super(...given);
    return new Proxy(this, { get: member });
  }

  [RECORDER](call) {
    return new Proxy(super[RECORDER](call), { get: member });
  }

  describe(...given) {
    return this[CALL](methodOfClass('describe'), given);
  }

  /** The host refuses this if the class has a method `drop`, whose caller does not mean to remove the object. */
  drop() {
    return this[CALL](methodOfClass('drop'), []);
  }

  expireAfter(ttlMs, idle) {
    return this[CALL](methodOfClass('expire_after'), [ttlMs, idle]);
  }

  neverExpire() {
    return this[CALL](methodOfClass('never_expire'), []);
  }

  with(...given) {
    return typeof given[0] === 'string' || typeof given[0] === 'number' ? this[CALL](methodOfClass('with'), given)
      : super.with(given[0]);
  }
}

/** Every object has these operations. Only a call with `overload` surely means a class's method of such a name. */
const AMBIGUOUS = new Set(['cancel', 'who', 'facts', 'put_back', 'drop', 'expire_after', 'never_expire']);

const methodOfClass = (name) => new Operation(name, undefined, AMBIGUOUS.has(name) ? '*' : undefined);

function member(target, name) {
  if (name === 'then') return undefined; // else await would call it
  if (typeof name === 'string' && !(name in target)) return (...given) => target[CALL](methodOfClass(name), given);
  return typeof target[name] === 'function' && name !== 'constructor' ? target[name].bind(target) : target[name];
}

module.exports = { HostedObject, PROXIES, camel };
