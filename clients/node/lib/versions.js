'use strict';
const { version } = require('../package.json');
const { errors } = require('./errors.js');

// Only this file reads the sentences in a host's errors. An older host neither sends nor forwards `about` and `late`.
const CAME_LATE = /^this reference means an earlier object |' is gone; ask for the name|' was lost with its node, /;
const UNKNOWN = / has no (parameter|option|operation) |^no type is called /;

/**
 * @param {string} text such as 0.3.0 or holdfast/0.3.0
 * @returns {number[] | undefined}
 */
function numbers(text) {
  return /^(?:holdfast\/)?(\d{1,9})\.(\d{1,9})\.(\d{1,9})/.exec(text)?.slice(1).map(Number);
}

/**
 * The message of a refusal. If the host does not know a name, and is older than this client, it says so.
 *
 * @param {string} message
 * @param {string | undefined} server what the host calls itself
 * @returns {string}
 */
function explained(message, server) {
  const [theirs, ours] = [numbers(server), numbers(version)];
  if (!theirs || !UNKNOWN.test(message) || (theirs[0] - ours[0] || theirs[1] - ours[1]) >= 0) return message;
  return `${message}. If the name is right, the host is too old: it has version ${theirs.join('.')}, `
    + `and this client ${version}. Upgrade the host`;
}

/**
 * Only a host that cannot return children ends an error with these words.
 *
 * @param {string} message
 * @returns {string}
 */
function explainedFailure(message) {
  if (!String(message).endsWith('or add getters. The operation has run')) return message;
  return `${message}. To return an object by reference, upgrade the host to version 0.8 or later`;
}

/** Whether the object had ended before the call came. Other calls may have waited in it. */
function cameLate(error) {
  return error instanceof errors.ObjectGone && (error.late ?? CAME_LATE.test(error.message));
}

/** Whether the object has ended because its time to live was over. */
function hasExpired(error) {
  return error instanceof errors.ObjectGone && error.message.includes("' has expired");
}

module.exports = { cameLate, explained, explainedFailure, hasExpired };
