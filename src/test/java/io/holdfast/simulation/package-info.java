/**
 * Whole hosts of a cluster on one thread, with a simulated log, network and clock. A seed decides everything that
 * happens, so a run can be repeated exactly. CONTRIBUTING.md says how to use it.
 */
package io.holdfast.simulation;
