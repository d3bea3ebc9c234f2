package io.holdfast.cli;

import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Starts a host and calls it, so that the JVM loads the classes that most commands need. The launcher runs this once,
 * and lets the JVM make an archive of these classes.
 */
final class Rehearsal {
  private static final String READY = "READY ";
  private static final int ROUNDS_FOR_PROFILES = 2_000;
  private static final int LONGEST_JOIN_S = 300;
  private static final String KEY = UUID.randomUUID().toString();

  private Rehearsal() {
  }

  /**
   * Takes an existing directory, for the data of the host; {@code cluster} if the host shall begin one; and
   * {@code profiles} for so many calls that the JVM learns which methods to compile.
   */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]).toAbsolutePath();
    int rounds = List.of(arguments).contains("profiles") ? ROUNDS_FOR_PROFILES : 1;
    Optional<ClusterOptions> cluster = List.of(arguments).contains("cluster") ? Optional.of(newCluster(directory))
        : Optional.empty();
    ByteArrayOutputStream printed = new ByteArrayOutputStream() {
      @Override
      public void flush() {
        String text = toString(StandardCharsets.UTF_8);
        if (text.startsWith(READY) && text.endsWith("\n")) {
          reset();
          new Thread(() -> call(directory, new JsonObject(text.substring(READY.length())), rounds, cluster)).start();
        }
      }
    };
    List<String> serve = new ArrayList<>(List.of("serve", "--data", "data", "--bridge", "127.0.0.1:0", "--python",
        "127.0.0.1:0", "--http", "127.0.0.1:0"));
    cluster.ifPresent(options -> serve.addAll(List.of("--cluster", options.getSeeds().get(0), "--expect", "1",
        "--cluster-secret-file", "secret")));
    run(new PrintStream(printed, true, StandardCharsets.UTF_8), directory, serve);
  }

  /** Gives the options of a node that joins it. */
  private static ClusterOptions newCluster(Path directory) throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), UUID.randomUUID().toString());
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new ClusterOptions("127.0.0.1", 0, secret).addSeed("127.0.0.1:" + free.getLocalPort());
    }
  }

  /** A host alone loads nothing of TLS, of links, or of a follower. */
  private static void addVoter(Path directory, ClusterOptions options) throws Exception {
    Path data = directory.resolve("second");
    HostOptions voter = new HostOptions().setJournal(ClusterJournal.open(new JournalOptions(data),
        DiskJournal.Surroundings.of(data, Runnable::run, progress -> { }), options.getHost(), options.getIdentity()));
    Cluster.join(options).compose(vertx -> Host.start(vertx, voter)).await(LONGEST_JOIN_S, TimeUnit.SECONDS);
  }

  private static void call(Path directory, JsonObject addresses, int rounds, Optional<ClusterOptions> cluster) {
    String bridge = addresses.getString("bridge");
    try {
      RehearsedCalls calls = new RehearsedCalls(KEY, rounds);
      calls.overBridge(bridge);
      calls.asPython(addresses.getString("python"));
      if (cluster.isPresent()) {
        addVoter(directory, cluster.get());
      }
    } catch (Throwable failure) { // or the host would stay in the background
      failure.printStackTrace();
      System.exit(1);
    }
    run(new PrintStream(OutputStream.nullOutputStream()), directory, List.of("call", "--at", bridge, "--create",
        "counter", "rehearsals", "add", "1"));
  }

  private static void run(PrintStream out, Path directory, List<String> command) {
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, System.err, Map.of("HOLDFAST_AUTHKEY", KEY),
        directory, false);
    HoldfastCommand.run(terminal, command.toArray(String[]::new)).onSuccess(System::exit);
  }
}
