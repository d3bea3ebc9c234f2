/** How a node joins its cluster: Hazelcast, which finds the other nodes, and the ports at which they meet. */
package io.holdfast.host.hazelcast;
