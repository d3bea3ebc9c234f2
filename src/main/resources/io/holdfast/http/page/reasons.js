/** Finds the words for a finding, as `Finding.of` does for `holdfast top`. */
import { FINDINGS } from './labels.js';

/**
 * @param {{kind: string, reason: string}} stuck
 * @returns {{kind: string, label: string, age: string, subject: string}}
 */
export function findingOf({ kind, reason }) {
  return FINDINGS.find(one => one.kind === kind) ?? FINDINGS.find(one => one.kind === reason);
}
