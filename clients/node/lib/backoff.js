'use strict';

/** With more, the factor would be Infinity, and a first pause of 0 would become NaN. */
const MOST_DOUBLINGS = 1_023;

/**
 * Exponential backoff: the pause between two attempts doubles from `firstMs` until it reaches `longestMs`.
 *
 * @param {number} firstMs
 * @param {number} longestMs
 * @param {number} earlier how many pauses came before this one
 * @returns {number}
 */
function backoffMs(firstMs, longestMs, earlier) {
  return Math.min(longestMs, firstMs * 2 ** Math.min(earlier, MOST_DOUBLINGS));
}

module.exports = { backoffMs };
