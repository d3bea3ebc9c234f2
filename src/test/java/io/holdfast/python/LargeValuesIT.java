package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.RawClient;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.value.BytesValue;
import io.holdfast.value.Value;
import io.holdfast.wire.AuthProof;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several clients fill a small heap with large values, through both entrances, and then take all of them out. */
@ReleaseTest
@Tag("lane:clients") @Tag("value") @Tag("python")
class LargeValuesIT {
  /** Another one: {@code -Dholdfast.large.heap=200m}. */
  private static final String HEAP = System.getProperty("holdfast.large.heap", "100m");
  private static final int SIZE = 2_000_000;
  private static final int CLIENTS = 2; // at each entrance
  private static final int REFUSALS = 3; // then a client takes the heap for full
  /** The named queue of the bridge's clients goes to disk, so they may never be refused. */
  private static final int MOST_OVER_BRIDGE = 25;
  private static final long DEADLINE_S = 60;

  /** One end of a queue. */
  private interface Client extends AutoCloseable {
    /** @return why the value was refused; null when it was taken */
    String put(String tag) throws Exception;

    /** @return the tag of the next value; null when there is none */
    String get() throws Exception;

    @Override
    void close() throws IOException;
  }

  private static String padded(String tag) {
    return tag + "x".repeat(SIZE - tag.length());
  }

  private static String tag(String text) {
    assertThat(text).hasSize(SIZE);
    return text.substring(0, text.indexOf('x'));
  }

  private record BridgeClient(RawClient raw) implements Client {
    static BridgeClient connect(int port) {
      RawClient raw = new RawClient(port);
      byte[] challenge = raw.challenge();
      byte[] nonce = new byte[AuthProof.CHALLENGE_BYTES];
      raw.prove(new JsonObject(), challenge, nonce, AuthProof.client(StockClient.KEY, challenge, nonce));
      return new BridgeClient(raw);
    }

    private JsonObject call(String operation, Object... arguments) {
      return raw.ask("holdfast.object.large", new JsonObject().put("op", operation).put("args",
          new JsonArray(Arrays.asList(arguments))));
    }

    void create() {
      raw.ask("holdfast.objects", new JsonObject().put("op", "create").put("args",
          new JsonObject().put("type", "queue").put("name", "large")));
    }

    @Override
    public String put(String tag) {
      JsonObject answer = call("put", padded(tag));
      return answer.getString("type").equals("message") ? null : answer.getString("message");
    }

    @Override
    public String get() {
      JsonObject answer = call("get", 0);
      if (answer.getString("type").equals("message")) {
        return tag(answer.getJsonObject("body").getString("result"));
      }
      assertThat(answer.getString("message")).startsWith("Empty:");
      return null;
    }

    @Override
    public void close() {
      raw.close();
    }
  }

  private record PythonClient(StockClient stock, String queue) implements Client {
    @Override
    public String put(String tag) throws Exception {
      byte[] bytes = padded(tag).getBytes(StandardCharsets.US_ASCII);
      StockClient.Answer answer = stock.ask(queue, "put", new BytesValue(bytes));
      return answer.kind().equals("#RETURN") ? null : answer.toString();
    }

    @Override
    public String get() throws Exception {
      StockClient.Answer answer = stock.ask(queue, "get", Value.of(false));
      if (answer.kind().equals("#RETURN")) {
        return tag(new String(((BytesValue) answer.payload()).value(), StandardCharsets.US_ASCII));
      }
      assertThat(answer.toString()).contains("Empty");
      return null;
    }

    @Override
    public void close() throws IOException {
      stock.close();
    }
  }

  @Test
  void everyCallIsAnsweredAndAllThatWasTakenInComesOutAgain(@TempDir Path directory) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (CommandRun host = CommandRun.program(Path.of("."),
        Map.of("HOLDFAST_AUTHKEY", new String(StockClient.KEY, StandardCharsets.US_ASCII)),
        List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx" + HEAP,
            "-Dio.netty.jfr.enabled=false", "-cp", System.getProperty("java.class.path"), "io.holdfast.Main", "serve",
            "--data", directory.toString(), "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0",
            "--http", "off"))) {
      JsonObject ready = host.awaitReady();
      List<Client> clients = connect(port(ready, "bridge"), port(ready, "python"));

      Queue<String> taken = new ConcurrentLinkedQueue<>();
      Queue<String> refusals = new ConcurrentLinkedQueue<>();
      together(host, threads, clients, client -> fill(client, clients.indexOf(client), taken, refusals));
      assertThat(refusals).allSatisfy(refusal -> assertThat(refusal).contains("memory"));
      assertThat(taken).as("so many were taken in that the heap was nearly full").hasSizeGreaterThan(10);

      Queue<String> found = new ConcurrentLinkedQueue<>();
      together(host, threads, clients, client -> drain(client, found));
      assertThat(found).containsExactlyInAnyOrderElementsOf(taken);
      assertThat(host.endsWithin(0)).as("the host has ended").isFalse();
      for (Client client : clients) {
        client.close();
      }
      CommandRun.Ended ended = host.terminate().ended();
      assertThat(ended.err()).noneMatch(line -> line.contains("OutOfMemoryError"));
    } finally {
      threads.shutdownNow();
    }
  }

  private static int port(JsonObject ready, String entrance) {
    String address = ready.getString(entrance);
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  private static List<Client> connect(int bridge, int python) throws Exception {
    List<Client> clients = new ArrayList<>();
    String queue = StockClient.create(python, "Queue");
    for (int i = 0; i < CLIENTS; i++) {
      BridgeClient client = BridgeClient.connect(bridge);
      client.create();
      clients.add(client);
      clients.add(new PythonClient(StockClient.lasting(python), queue));
    }
    return clients;
  }

  private interface Part {
    void play(Client client) throws Exception;
  }

  private static void together(CommandRun host, ExecutorService threads, List<Client> clients, Part part)
      throws Exception {
    List<Future<?>> parts = new ArrayList<>();
    for (Client client : clients) {
      Callable<Void> play = () -> {
        part.play(client);
        return null;
      };
      parts.add(threads.submit(play));
    }
    for (Future<?> one : parts) {
      try {
        one.get(DEADLINE_S, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        host.signal("QUIT"); // the JVM prints its threads and its heap
        host.awaitLine("Heap");
        throw new AssertionError(clients.get(parts.indexOf(one)) + " did not finish; " + host.kill().ended(), e);
      }
    }
  }

  private static void fill(Client client, int number, Queue<String> taken, Queue<String> refusals) throws Exception {
    int refused = 0;
    int most = client instanceof BridgeClient ? MOST_OVER_BRIDGE : Integer.MAX_VALUE;
    for (int i = 0; refused < REFUSALS && i < most; i++) {
      String tag = number + "-" + i;
      String refusal = client.put(tag);
      if (refusal == null) {
        taken.add(tag);
      } else {
        refusals.add(refusal);
        refused++;
      }
    }
  }

  private static void drain(Client client, Queue<String> found) throws Exception {
    for (String tag = client.get(); tag != null; tag = client.get()) {
      found.add(tag);
    }
  }
}
