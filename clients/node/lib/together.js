'use strict';
const { CALL, TARGET } = require('./shared-object.js');

/** The arguments of a call: by position, or by name if one before others is left out. */
function argumentsOf({ parameters }, given) {
  const length = given.findLastIndex((each) => each !== undefined) + 1;
  const args = given.slice(0, length);
  if (!args.includes(undefined)) return args;
  return Object.fromEntries(args.flatMap((each, i) => (each === undefined ? [] : [[parameters[i], each]])));
}

/** Runs the calls that `record` makes as one: all of them take effect, or none. */
async function together(host, record) {
  const calls = [];
  const numbers = new Map(); // of the calls, by the promises of their results
  let send;
  const sent = new Promise((resolve) => {
    send = resolve;
  });

  function add(target, operation, given) {
    if (!send) throw new TypeError('the batch has been sent and takes no more calls');
    if (/^(acquire|release)/.test(operation.name)) {
      throw new TypeError('a batch over several objects can only look at locks; acquire the lock before, '
        + 'and release it afterwards');
    }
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

  const of = (object) => Object.create(object, {
    [CALL]: { value: (operation, given) => add(object[TARGET], operation, given) },
  });
  of.must = (answer, be, value) => {
    if (!numbers.has(answer)) throw new TypeError('pass what a call of the batch returned');
    calls[numbers.get(answer)].call.must = { be, value };
    return answer;
  };
  record(of);
  const results = Promise.all(calls.map(({ target, call }) => new Promise((resolve, reject) => {
    target.use(({ name, incarnation }) => {
      resolve({ object: name, ...call, ...(target.isByName ? {} : { incarnation }) });
    }, reject);
  }))).then((named) => host.batch(named));
  send(results);
  send = undefined;
  return results;
}

module.exports = { together };
