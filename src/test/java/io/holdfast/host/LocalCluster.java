package io.holdfast.host;

import static io.holdfast.kit.Await.await;

import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A cluster on loopback: several Vert.x instances in one JVM, at free ports and with a secret of their own. The first
 * host stores the objects in a temporary directory. The others have no vote unless they were started by {@link #voter}.
 */
public final class LocalCluster implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  private final byte[] secret = new byte[32];
  private final List<Vertx> started = new ArrayList<>();
  private final List<Path> directories = new ArrayList<>();
  private final VertxOptions ofNodes;
  private boolean begun;
  private int seedPort;

  public LocalCluster() {
    this(new VertxOptions());
  }

  public LocalCluster(VertxOptions ofNodes) {
    this.ofNodes = ofNodes;
    new SecureRandom().nextBytes(secret);
  }

  /** What a node of another JVM needs to join; {@link #options(String)} reads it. */
  public String invitation() {
    return seedPort + ":" + HexFormat.of().formatHex(secret);
  }

  /** How a node of another JVM joins. */
  public static ClusterOptions options(String invitation) {
    String[] parts = invitation.split(":");
    return options(Integer.parseInt(parts[0]), HexFormat.of().parseHex(parts[1]));
  }

  private static ClusterOptions options(int seedPort, byte[] secret) {
    ClusterOptions options = new ClusterOptions(LOOPBACK, 0, secret);
    return seedPort == 0 ? options : options.addSeed(LOOPBACK + ":" + seedPort);
  }

  /** A Vert.x instance of the cluster, without a host. */
  public Vertx vertx() {
    Vertx vertx = await(Cluster.join(options(seedPort, secret), new VertxOptions(ofNodes)),
        "a clustered Vert.x instance");
    if (seedPort == 0) {
      seedPort = Cluster.memberOf(vertx).orElseThrow().getCluster().getLocalMember().getAddress().getPort();
    }
    started.add(vertx);
    return vertx;
  }

  /** A host. The first one begins the cluster and owns the stored objects. The others have no vote. */
  public Host host(HostOptions options) {
    return begun ? await(Host.start(vertx(), options), "a host") : voter(options.setExpectedVoters(1));
  }

  /** A host with a vote, as far as the owner gives it one. */
  public Host voter(HostOptions options) {
    return voter(options, () -> Long.MAX_VALUE);
  }

  /** As above. @param room the free bytes of its disk */
  Host voter(HostOptions options, LongSupplier room) {
    return await(startVoter(vertx(), options, room), "a host with a journal");
  }

  /** As above, without waiting for it. */
  Future<Host> startVoter(Vertx vertx, HostOptions options, LongSupplier room) {
    begun = true;
    return Host.start(vertx, options.setJournal(journal(directory(), room)));
  }

  /** Starts a host with the data of the latest voter, which has stopped. */
  Host latestVoterAgain() {
    return await(Host.start(vertx(), new HostOptions().setJournal(journal(directories.get(directories.size() - 1),
        () -> Long.MAX_VALUE))), "the same voter again");
  }

  /** The journal of a voter, by the order of their starts. */
  Path directoryOf(int voter) {
    return directories.get(voter);
  }

  /** Has the owner end all sessions of such clients, as when it has lost sight of their node for too long. */
  public static void endSessions(Host owner, String language) {
    await(Future.all(owner.sessions().all().filter(session -> session.client().language().equals(language))
        .map(owner.sessions()::end).toList()), "the end of the sessions");
  }

  private ClusterJournal journal(Path directory, LongSupplier room) {
    return ClusterJournal.open(new JournalOptions(directory), new DiskJournal.Surroundings(System::currentTimeMillis,
        room, Runnable::run, progress -> { }), LOOPBACK, options(0, secret).getIdentity());
  }

  private Path directory() {
    try {
      Path directory = Files.createTempDirectory("voter");
      directories.add(directory);
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    await(Future.join(started.stream().map(Vertx::close).toList()), "the end of the cluster");
    directories.forEach(LocalCluster::delete);
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
