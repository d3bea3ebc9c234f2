package io.holdfast.http;

import static io.holdfast.kit.Await.await;

import io.holdfast.kit.HostPerClass;
import io.holdfast.value.DictValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** A host with an HTTP entrance for the tests of a class, and programs that are closed after each test. */
abstract class HttpHost extends HostPerClass {
  private HttpEntrance http;

  HttpOptions options() {
    return new HttpOptions(Program.KEY.getBytes()).setAddress("127.0.0.1", 0);
  }

  @BeforeAll
  void start() {
    http = await(HttpEntrance.start(host(), options()));
  }

  @AfterAll
  void stop() {
    await(http.stop());
  }

  @Override
  protected long openConnections() {
    return http.connections();
  }

  HttpEntrance http() {
    return http;
  }

  void make(String type, String name, Object... options) {
    await(host().create(type, name, DictValue.of(options)));
  }

  /** A program that has not signed in. */
  Program stranger() {
    return stranger(http);
  }

  Program stranger(HttpEntrance entrance) {
    return closing(new Program(vertx(), entrance.port()));
  }

  Program program() {
    return stranger().signedIn();
  }

  /** Another entrance of the same host. */
  HttpEntrance entrance(HttpOptions options) {
    HttpEntrance entrance = await(HttpEntrance.start(host(), options));
    closing(() -> await(entrance.stop()));
    return entrance;
  }
}
