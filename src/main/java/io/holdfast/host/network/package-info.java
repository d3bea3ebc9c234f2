/** The sockets between nodes: TLS links at the port of the log, and the event bus for pairs that have none. */
package io.holdfast.host.network;
