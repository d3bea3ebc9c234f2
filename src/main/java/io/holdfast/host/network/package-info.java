/**
 * The sockets between nodes: TLS links at the port of the log, and the event bus for all other pairs.
 *
 * <p>A {@code Link} is a TLS connection between two nodes, on the port of the log ({@code LinkSocket}). Each node dials
 * all voters that it knows of ({@code Links}). Links run on the core's thread, so heartbeats continue while objects are
 * busy. After 1.25 s of silence, a link opens a new connection, and continues where the old one stopped.
 *
 * <p>Hazelcast joins in the background ({@code HazelcastMember}). Two nodes without a link talk over the event bus
 * ({@code BusTransport}, {@code LinksOnTheBus}). That happens if neither node has a log, and for a moment
 * when only Hazelcast has found a voter. When such a pair gets a link, new messages wait up to 2 s for those that are
 * still on the event bus.
 *
 * <p>A {@code HostVerticle} on an application's own Vert.x has only links, and starts no Hazelcast. If that Vert.x is
 * clustered, voters publish the addresses of their links on its event bus ({@code BusDiscovery}).
 *
 * <p>A node of that Vert.x cluster that has no host is a client of a bridge. It finds one by a {@code CallerOffer}, and
 * connects to the port of the log, or with a {@code BusChannel}.
 *
 * <p>A node that has a host but not the secret is a <em>guest</em> ({@code GuestNetwork}), such as one that shares an
 * object in its memory. It has a {@code Link} to each host with the secret, whose connections consist of event-bus
 * messages ({@code BusLinks}, {@code BusConnection}). So the core treats a guest as any node without a log, but takes
 * only the messages of {@code GuestRights} from it, and never believes that it is a voter or leads.
 *
 * <p><b>Links share the log's port</b>, so firewalls need no further rule. Netty cannot take over the TLS of Raft's
 * blocking connections, so a link identifies itself before its handshake. Each link has its own connection, which
 * snapshots cannot delay. Ports have the fixed offsets 330 and 660, so that one number describes a host. Round offsets
 * would collide with other hosts on the same machine.
 *
 * <p>The event bus reads all its sockets on one loop, and writes each on the loop that has first used it. If that were
 * an object's loop, a slow method would hold up its whole node.
 */
package io.holdfast.host.network;
