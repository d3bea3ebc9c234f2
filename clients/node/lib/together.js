'use strict';
const { errors } = require('./errors.js');
const { RECORDER, SESSION, TARGET, TERMS } = require('./shared-object.js');

/** The arguments of a call: by position, or by name if one before others is left out. */
function argumentsOf({ parameters }, given) {
  const length = given.findLastIndex((each) => each !== undefined) + 1;
  const args = given.slice(0, length);
  if (!parameters || !args.includes(undefined)) return args;
  return Object.fromEntries(args.flatMap((each, i) => (each === undefined ? [] : [[parameters[i], each]])));
}

/**
 * The calls with their objects, which are found or made first. Each has its incarnation, so that a repeat cannot reach
 * the next object of a name. The host takes one for each name: that of a proxy which means one object, else the latest.
 */
async function withObjects(calls) {
  const references = await Promise.all(calls.map(({ target }) => new Promise((resolve, reject) => {
    target.use(resolve, reject);
  })));
  const lives = new Map();
  for (const { name, incarnation } of references) {
    if (!(lives.get(name) > incarnation)) lives.set(name, incarnation);
  }
  references.forEach(({ name, incarnation }, i) => calls[i].target.isByName || lives.set(name, incarnation));
  const named = references.map(({ name, incarnation }, i) => (
    { object: name, ...calls[i].call, incarnation: calls[i].target.isByName ? lives.get(name) : incarnation }));
  return { references, named };
}

/** Sends the batch, and a new one if it did not run because a name has another object now. */
async function run(host, calls) {
  for (let sent = await withObjects(calls); ;) {
    try {
      return await host.batch(sent.named);
    } catch (error) { // a repeat that may have run has ended with Unknown
      if (!(error instanceof errors.ObjectGone || error instanceof errors.NoSuchObject)) throw error;
      const { references, named } = sent;
      calls.forEach(({ target }, i) => target.isByName && target.renew(references[i]));
      sent = await withObjects(calls);
      if (sent.named.every(({ incarnation }, i) => incarnation === named[i].incarnation)) throw error;
    }
  }
}

/** Runs the calls that `record` makes as one: all of them take effect, or none. */
async function together(host, record) {
  const calls = [];
  const numbers = new Map(); // of the calls, by the promises of their results
  let guard;
  let send;
  const sent = new Promise((resolve) => {
    send = resolve;
  });

  function add(target, operation, given) {
    if (!send) throw new TypeError('the batch has been sent and takes no more calls');
    if (operation.parameters && /^(acquire|release)/.test(operation.name)) { // a class may have such methods
      throw new TypeError('a batch over several objects can only look at locks; acquire the lock before, '
        + 'and release it afterwards');
    }
    target.prepare(operation, given);
    const use = [];
    const args = argumentsOf(operation, given.map((each, argument) => {
      if (!numbers.has(each)) return each;
      use.push({ argument, result: numbers.get(each) });
      return null;
    }));
    const number = calls.push({ target, call: { op: operation.name, args, use } }) - 1;
    const answer = sent.then((results) => results[number]);
    answer.catch(() => {}); // whoever awaits the batch hears of it
    numbers.set(answer, number);
    return answer;
  }

  const of = (object) => {
    const { guard: own, idempotencyKey } = object[TERMS];
    if (idempotencyKey !== undefined) {
      throw new errors.BadArguments(
        'a call in a batch cannot have an idempotency key of its own; give one to the whole batch: '
        + 'holdfast.batch(record, { idempotencyKey })');
    }
    if (own && guard && (own.lock !== guard.lock || own.token !== guard.token)) {
      throw new TypeError('one lock guards a batch; pass proxies that are guarded by the same one');
    }
    guard ??= own;
    return object[RECORDER]((operation, given) => add(object[TARGET], operation, given));
  };
  of.must = (answer, be, value) => {
    if (!numbers.has(answer)) throw new TypeError('pass what a call of the batch returned');
    calls[numbers.get(answer)].call.must = { be, value };
    return answer;
  };
  record(of);
  const results = host[SESSION].batches.run(calls.map(({ target }) => target),
    () => run(host.with({ guard, hasIncarnations: true }), calls));
  send(results);
  send = undefined;
  return results;
}

module.exports = { together };
