package io.holdfast.cli;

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
import java.util.UUID;

/**
 * Starts a host and calls it, so that the JVM loads the classes that most commands need. The launcher runs this once,
 * and lets the JVM make an archive of these classes.
 */
final class Rehearsal {
  private static final String READY = "READY ";

  private Rehearsal() {
  }

  /** Takes an existing directory, for the data of the host, and {@code cluster} if the host shall begin one. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]).toAbsolutePath();
    ByteArrayOutputStream printed = new ByteArrayOutputStream() {
      @Override
      public void flush() {
        String text = toString(StandardCharsets.UTF_8);
        if (text.startsWith(READY) && text.endsWith("\n")) {
          reset();
          call(directory, new JsonObject(text.substring(READY.length())).getString("bridge"));
        }
      }
    };
    List<String> serve = new ArrayList<>(List.of("serve", "--data", "data", "--bridge", "127.0.0.1:0", "--python",
        "127.0.0.1:0", "--http", "127.0.0.1:0"));
    if (List.of(arguments).contains("cluster")) {
      serve.addAll(clusterOfItsOwn(directory));
    }
    run(new PrintStream(printed, true, StandardCharsets.UTF_8), directory, serve);
  }

  private static List<String> clusterOfItsOwn(Path directory) throws IOException {
    Files.writeString(directory.resolve("secret"), UUID.randomUUID().toString());
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return List.of("--cluster", "127.0.0.1:" + free.getLocalPort(), "--expect", "1", "--cluster-secret-file",
          "secret");
    }
  }

  private static void call(Path directory, String bridge) {
    run(new PrintStream(OutputStream.nullOutputStream()), directory, List.of("call", "--at", bridge, "--create",
        "counter", "rehearsals", "add", "1"));
  }

  private static void run(PrintStream out, Path directory, List<String> command) {
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, System.err, Map.of(), directory, false);
    HoldfastCommand.run(terminal, command.toArray(String[]::new)).onSuccess(System::exit);
  }
}
