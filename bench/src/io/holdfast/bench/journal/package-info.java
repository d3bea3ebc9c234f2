/** Hosts with a journal that run in the JVM of their callers: actors, their states, and snapshots. */
package io.holdfast.bench.journal;
