/**
 * What a person can do here. An action says what it will do and to whom, so that the page can ask before it acts:
 * {verb, question, effects, run, done}, and what `needing` adds.
 */
import { callHost, callOn } from './host.js';
import { html } from './preact.js';
import { Name, ObjectName, calledOr } from './names.js';
import { needing } from './permitted.js';
import { counted } from './words.js';

export const ABORT = 'abort_operation';
const MOST = 5; // effects that are listed one by one

function released({ name, who }, client) {
  const next = who.waiting.find(waiting => waiting.client !== client);
  const heir = next && html`, and <${Name} text=${calledOr(next.name, next.client)} /> is next`;
  return html`It loses <${ObjectName} name=${name} />${heir}.`;
}

/** Ends the session of a client, given its id. */
export function endSession(client, { held, clients }, names, { may }) {
  const name = names.get(client) ?? client;
  const holds = held.filter(({ who }) => who.holders.some(holder => holder.client === client));
  const waits = held.filter(({ who }) => who.waiting.some(waiting => waiting.client === client));
  const others = (clients.find(one => one.client === client)?.holds ?? 0) - Math.min(holds.length, MOST);
  return {
    verb: html`End <${Name} text=${name} />`,
    question: html`End the session of <${Name} text=${name} />?`,
    effects: [
      ...holds.slice(0, MOST).map(object => released(object, client)),
      ...others > 0 ? [`It loses ${counted(others, 'other hold', 'other holds')}.`] : [],
      ...waits.slice(0, MOST).map(object => html`Its call that waits for <${ObjectName} name=${object.name} /> fails.`),
      'The program itself keeps running.',
    ],
    run: () => callHost('end_session', { client }),
    done: html`The session of <${Name} text=${name} /> has ended.`,
    ...needing(new Set(may), 'end_session'),
  };
}

const MOST_REQUEUED = 10_000;

/** One call may requeue only a part. Counting down ends the loop even if the jobs keep failing. */
async function requeue(queue, dead) {
  for (let left = dead, moved = 1; left > 0 && moved > 0; left -= moved) {
    moved = await callOn(queue, 'requeue_dead_letters', { most: Math.min(left, MOST_REQUEUED) });
  }
}

/** Delivers the dead letters of a queue again. */
export function requeueDeadLetters(queue, dead, may) {
  const { name } = queue;
  const letters = counted(dead, 'dead letter', 'dead letters');
  return {
    verb: `Requeue ${letters}`,
    question: html`Requeue ${letters} of <${ObjectName} name=${name} />?`,
    effects: ['They go to the end of the queue and are delivered again, as new items.'],
    run: () => requeue(queue, dead),
    done: html`The dead letters of <${ObjectName} name=${name} /> are in the queue again.`,
    ...needing(may, 'requeue_dead_letters'),
  };
}

/**
 * Pauses a queue, or ends its pause.
 *
 * @param {object} queue
 * @param {boolean} paused whether it is paused now
 * @param {Set<string>} may the operations that this user may call
 */
export function pauseQueue(queue, paused, may) {
  return pauseOrResume(html`<${ObjectName} name=${queue.name} />`, paused, may, operation => callOn(queue, operation),
    paused ? ['Its items are delivered again.']
      : ['Nobody gets items from it until it is resumed.', 'Items can still be put, and leased ones be finished.']);
}

/**
 * The same for a job of a schedule.
 *
 * @param {object} schedule
 * @param {{name: string, paused: boolean}} job
 * @param {Set<string>} may
 */
export function pauseJob(schedule, { name, paused }, may) {
  return pauseOrResume(html`<${Name} text=${name} />`, paused, may, operation => callOn(schedule, operation, { name }),
    paused ? ['It runs again. Runs whose time has passed meanwhile count as missed.']
      : ['It does not run until it is resumed. A run that has begun goes on.']);
}

function pauseOrResume(subject, paused, may, run, effects) {
  const [verb, operation, done] = paused ? ['Resume', 'resume', 'goes on'] : ['Pause', 'pause', 'is paused'];
  return {
    verb,
    question: html`${verb} ${subject}?`,
    effects,
    run: () => run(operation),
    done: html`${subject} ${done}.`,
    ...needing(may, operation),
  };
}

/**
 * Ends the operation that an object runs.
 *
 * @param {string} actor
 * @param {?Set<string>} may the host's operations that this user may call on it
 */
export function abort(actor, may) {
  return {
    verb: 'Abort',
    question: html`Abort the operation of <${ObjectName} name=${actor} />?`,
    effects: ['Its call fails, and the next one runs. A stored state stays as it was before.',
      'The method of a plain object may have had effects, and its thread is interrupted. Other code runs on.'],
    run: async () => {
      if (await callHost(ABORT, { actor }) === null) {
        throw new Error('It has finished meanwhile.');
      }
    },
    done: html`<${ObjectName} name=${actor} /> goes on.`,
    ...needing(may, ABORT),
  };
}

/** Removes an object with all that it contains. */
export function drop(object, waits, may) {
  const { name } = object;
  return {
    verb: 'Drop',
    question: html`Drop <${ObjectName} name=${name} />?`,
    effects: [
      'The object and everything in it are deleted. This cannot be undone.',
      ...waits ? [`${counted(waits, 'call that waits', 'calls that wait')} in it will fail.`] : [],
    ],
    run: () => callOn(object, '$drop'),
    done: html`<${ObjectName} name=${name} /> is deleted.`,
    ...needing(may, 'drop'),
  };
}
