/**
 * Actors as the extension of a host. {@code ActorExtension} is the only class that the host names, and
 * {@code HostedActors} keeps a table for each partition that the host leads. The services are the host's own operations
 * on actors. Their messages between hosts are all here, so the other packages of actors need no cluster.
 *
 * <p><b>Remembered schemas.</b> They are records in the log of partition 0, and each host exchanges them with the
 * leader of that partition. The version that a type stores before a rollback is recorded in the same way. Start at
 * {@code SchemaRegistry} and {@code Migrations}.
 */
package io.holdfast.actor.host;
