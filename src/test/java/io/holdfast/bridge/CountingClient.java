package io.holdfast.bridge;

import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** A client in some language that uses ca.pem, own.pem and own.key, and adds to a counter when it is told to. */
record CountingClient(Callable<String> counter, Runnable end) implements AutoCloseable {
  private static final String PYTHON = """
      import asyncio, sys, holdfast
      from holdfast import aio, protocol, tls, witness
      kind, at, key = sys.argv[1:]
      names = "ca.pem", "own.pem", "own.key"
      files = tls.TlsFiles(*names)
      if kind == "worker":
          files = witness.Route(protocol.Settings((), b""), *names).settings().tls
      async def count():
          async with aio.Manager(at, key, tls=files) as manager:
              while await asyncio.to_thread(sys.stdin.readline):
                  print(await manager.named("calls").Counter().add(1), flush=True)
      if kind == "asyncio":
          asyncio.run(count())
      with holdfast.Manager(at, key, tls=files) as manager:
          while sys.stdin.readline():
              print(manager.named("calls").Counter().add(1), flush=True)
      """;
  private static final String NODE = """
      const [client, at, key] = process.argv.slice(1);
      const tls = { caFile: 'ca.pem', certFile: 'own.pem', keyFile: 'own.key' };
      require(client).connect(at, { key, tls }).then((holdfast) =>
        process.stdin.on('data', async () => console.log(String(await holdfast.counter('calls').add(1)))));
      """;

  static CountingClient start(String kind, Vertx vertx, String at, Path files) {
    String key = new String(RawClient.KEY, StandardCharsets.UTF_8);
    if (kind.equals("java")) {
      SharedObjects objects = SharedObjects.connect(vertx, BridgeAddress.of(at, key).withTrust(files + "/ca.pem")
          .withCertificate(files + "/own.pem", files + "/own.key")).await();
      return new CountingClient(() -> objects.counter("calls").add(1).await().toString(), objects::close);
    }
    Path clients = Path.of("clients").toAbsolutePath();
    ProcessBuilder command = kind.equals("node") ? new ProcessBuilder("node", "-e", NODE, clients + "/node", at, key)
        : new ProcessBuilder("python3", "-B", "-c", PYTHON, kind, at, key);
    command.directory(files.toFile()).redirectError(files.resolve("errors").toFile()).environment()
        .put("PYTHONPATH", clients + "/python");
    Process process;
    try {
      process = command.start();
    } catch (IOException missing) {
      return abort(command.command().get(0) + " is not installed");
    }
    return new CountingClient(() -> {
      process.outputWriter().append('\n').flush();
      String line = process.inputReader().readLine();
      return line != null ? line : Files.readString(files.resolve("errors"));
    }, () -> process.destroyForcibly().onExit().join());
  }

  String count() throws Exception {
    return counter.call();
  }

  @Override
  public void close() {
    end.run();
  }
}
