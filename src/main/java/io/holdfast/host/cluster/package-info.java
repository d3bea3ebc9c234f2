/**
 * The core of a cluster, which decides who leads and where calls go.
 *
 * <p>{@code ClusterDirectory} is the entry point. Other threads post events to the core's thread. The core has one
 * state for each partition, the {@code Role} in {@code Leadership}, which calls read without a lock. In place of I/O
 * and a clock, it uses these interfaces:
 *
 * <ul>
 *   <li>{@code ReplicatedLog} gives the log, and elections. A real host has {@code ClusterJournal}, which uses Ratis,
 *       and the simulation has {@code SimulatedLog}.
 *   <li>{@code Membership} gives the nodes that this node can find. In {@code ClusterNetwork}, these are the nodes with
 *       a link, and the members of Hazelcast. The simulation has {@code SimulatedNetwork}.
 *   <li>{@code Transport} carries messages between nodes. {@code ClusterNetwork} uses a {@code Link}, or else the event
 *       bus. The simulation has {@code SimulatedNetwork}.
 *   <li>{@code Scheduler} gives the thread, and time. A real host has {@code CoreThread}, or without links
 *       {@code ContextClock}. The simulation has {@code SimulatedThread}.
 * </ul>
 *
 * <p>The first hosts agree on the first voters with Paxos ({@code Founding}). {@code FirstVoters} gives later hosts a
 * vote until there are enough voters.
 *
 * <h2>Who is alive</h2>
 *
 * <p>{@code Peers} decides which nodes are alive. In every cluster, a node counts as gone when it says goodbye, when
 * its port refuses a connection, or when another node has taken its address. It is also gone when a message cannot be
 * sent to it, and neither a link nor Hazelcast finds it. The rest depends on the kind of cluster:
 *
 * <ul>
 *   <li><b>With a log</b>, a node also counts as gone after 10 s without an answer, even if Hazelcast still lists it.
 *       The voter that Raft elects leads.
 *   <li><b>Without any log</b>, as on a plain clustered Vert.x, a node also counts as gone when Hazelcast drops it
 *       ({@code ClusterMembers}), but never for its silence alone. The oldest host leads ({@code OldestLeads}). After a
 *       network split, both halves keep working. {@code MemoryPlaces} announces objects that move, and
 *       {@code Forwarder} keeps their calls in order meanwhile.
 * </ul>
 *
 * <h2>Failovers</h2>
 *
 * <p>In a failover, the new leader's {@code Partition} turns the state that it has replayed into running
 * objects. {@code Succession} asks each node for its sessions and its objects in memory, and only then lets calls run.
 * A leader that steps down may have uncommitted changes. So it discards all durable objects, and reads the log again
 * from its checkpoint. {@code LogRepair} does the same after a failed write or a lost scratch file.
 *
 * <h2>Partitions</h2>
 *
 * <p>Each node has a {@code PartitionCore} for each partition, so all of the above holds for each partition.
 *
 * <ul>
 *   <li><b>Which partition has a name?</b> {@code PartitionLayout}, a record in the log of partition 0.
 *       {@code Division} changes it, and {@code Layouts} tells all nodes.
 *   <li><b>Where are the copies?</b> Each node announces its {@code Share}, and {@code Census} combines the shares into
 *       a {@code Placement}. {@code OwnCopy} opens and deletes a host's copy.
 *   <li><b>What moves next?</b> {@code Placement} alone decides. {@code Balancer}, at the leader of partition 0, orders
 *       the move.
 *   <li><b>When is a host ready?</b> When {@code PartitionCores} has replayed each of its copies that has a quorum, and
 *       no copy is being moved to the host.
 *   <li><b>Who may lead?</b> {@code ClassCheck}. If a host lacks a class that other hosts have, it hands over the
 *       leadership before it runs a call. This holds with a single partition, too.
 *   <li><b>What do operators see?</b> {@code Survival} derives the status from a {@code Placement}.
 *       {@code QuotaExchange} asks the other hosts how much of each quota they use.
 *   <li><b>How does a backup capture one moment?</b> {@code ClusterBackups} has each leader pause its log, for two
 *       seconds at most, until all leaders have opened their files.
 * </ul>
 */
package io.holdfast.host.cluster;
