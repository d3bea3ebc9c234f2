package io.holdfast.contract;

import io.holdfast.kit.CommandRun;
import io.vertx.core.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code holdfast serve} in this JVM for each connection from {@code tests/borrowed_host.py}, until that
 * connection ends. A JVM of its own would cost each host two processor seconds.
 */
final class HostLender {
  record Request(String directory, Map<String, String> environment, String[] arguments) {
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  HostLender(Path socket) throws IOException {
    server.bind(UnixDomainSocketAddress.of(socket));
    threads.submit(() -> {
      while (true) { // until stop() makes accept() throw
        SocketChannel borrower = server.accept();
        threads.execute(() -> lend(borrower));
      }
    });
  }

  private static void lend(SocketChannel borrower) {
    try (BufferedReader lines = new BufferedReader(Channels.newReader(borrower, StandardCharsets.UTF_8))) {
      Request request = Json.decodeValue(lines.readLine(), Request.class);
      try (CommandRun host = CommandRun.start(Path.of(request.directory), request.environment, request.arguments)) {
        borrower.write(StandardCharsets.UTF_8.encode(host.awaitLine("READY ") + "\n"));
        lines.readLine();
      }
    } catch (IOException killed) {
      // Its host has stopped all the same.
    }
  }

  /** Returns false if a host has outlived its test. */
  boolean stop() throws IOException, InterruptedException {
    server.close();
    threads.shutdown();
    return threads.awaitTermination(1, TimeUnit.MINUTES);
  }
}
