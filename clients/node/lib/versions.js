'use strict';
const { errors } = require('./errors.js');

/** The release whose protocol this client follows. */
const OF_CLIENT = '1.0';
const OLDEST_HOST = '0.9';

/**
 * @param {string} text such as 0.9 or holdfast/1.0.0
 * @returns {number[] | undefined}
 */
function numbers(text) {
  return /^(?:holdfast\/)?(\d{1,9})\.(\d{1,9})/.exec(text)?.slice(1).map(Number);
}

/** @param {string} server what the host calls itself. One without a number is not too old */
function requireRecentHost(server) {
  const [theirs, oldest] = [numbers(server), numbers(OLDEST_HOST)];
  if (theirs && (theirs[0] - oldest[0] || theirs[1] - oldest[1]) < 0) {
    throw new errors.Unavailable(`the host runs ${server.slice(0, 60)}, which is too old for this client: `
      + `upgrade the host to Holdfast ${OLDEST_HOST} or later`);
  }
}

module.exports = { OF_CLIENT, requireRecentHost };
