/** Tells the kinds of findings apart, as `Finding.of` does for `holdfast top`. */
import { FINDINGS } from './labels.js';

/**
 * @param {{reason: string, objects: string[], text: string}} stuck
 * @returns {{kind: string, label: string, age: string, subject: string}}
 */
export function findingOf({ reason, objects, text }) {
  return FINDINGS.find(({ reasons, subject, beginning }) => reasons.includes(reason)
    && Boolean(subject) === (objects.length === 0) && text.search(beginning) === 0)
    ?? FINDINGS.find(({ kind }) => kind === reason);
}
