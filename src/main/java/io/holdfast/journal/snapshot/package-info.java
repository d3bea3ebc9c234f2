/** When and how a running journal writes snapshots. */
package io.holdfast.journal.snapshot;
