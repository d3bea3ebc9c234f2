package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.value.DictValue;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** A host with an HTTP entrance for the tests of a class, and programs that are closed after each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class HttpHost {
  private final Vertx vertx = Vertx.vertx();
  private final List<AutoCloseable> closing = new ArrayList<>();
  private Host host;
  private HttpEntrance http;

  HttpOptions options() {
    return new HttpOptions(Program.KEY.getBytes()).setAddress("127.0.0.1", 0);
  }

  @BeforeAll
  void start() {
    host = await(Host.start(vertx, new HostOptions()));
    http = await(HttpEntrance.start(host, options()));
  }

  @AfterAll
  void stop() {
    await(http.stop());
    await(vertx.close());
  }

  @AfterEach
  void closePrograms() throws Exception {
    for (AutoCloseable each : closing) {
      each.close();
    }
    closing.clear();
    until("the entrance noticing that all programs have gone", () -> http.connections() == 0);
  }

  Vertx vertx() {
    return vertx;
  }

  Host host() {
    return host;
  }

  HttpEntrance http() {
    return http;
  }

  void make(String type, String name, Object... options) {
    await(host.create(type, name, DictValue.of(options)));
  }

  /** A program that has not signed in. */
  Program stranger() {
    return stranger(http);
  }

  Program stranger(HttpEntrance entrance) {
    Program program = new Program(vertx, entrance.port());
    closing.add(program);
    return program;
  }

  Program program() {
    return stranger().signedIn();
  }

  /** Another entrance of the same host. */
  HttpEntrance entrance(HttpOptions options) {
    HttpEntrance entrance = await(HttpEntrance.start(host, options));
    closing.add(() -> await(entrance.stop()));
    return entrance;
  }
}
