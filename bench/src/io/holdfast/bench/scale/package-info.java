/** What a cluster with partitions gains from more hosts. */
package io.holdfast.bench.scale;
