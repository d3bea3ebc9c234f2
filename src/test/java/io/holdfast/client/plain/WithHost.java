package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerClass;
import io.holdfast.model.JavaValues;
import io.vertx.core.VertxOptions;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;

/** Gives the tests of a class a host, and a client at its bridge. */
@Timeout(120)
abstract class WithHost extends HostPerClass {
  static final byte[] KEY = "key".getBytes(StandardCharsets.UTF_8);

  int port;
  SharedObjects objects;
  private int shared;

  @Override
  protected VertxOptions vertxOptions() {
    return new VertxOptions().setEventLoopPoolSize(1); // whatever blocks it stops all calls
  }

  @BeforeAll
  void startBridge() {
    port = await(Bridge.start(host(), new BridgeOptions(KEY).setAddress("127.0.0.1", 0))).port();
    objects = connect(port);
  }

  SharedObjects connect(int to) {
    return await(SharedObjects.connect(vertx(), BridgeAddress.of("127.0.0.1", to, KEY)));
  }

  String share(Object instance, String... exposed) {
    return share(instance, UnaryOperator.identity(), exposed);
  }

  String share(Object instance, UnaryOperator<SharedVerticle> options, String... exposed) {
    String name = "shared-" + ++shared;
    await(vertx().deployVerticle(options.apply(SharedVerticle.ofPlain(name, instance, exposed))));
    return name;
  }

  Object call(String name, String operation, Object... arguments) {
    return JavaValues.toJava(await(objects.call(name, operation, arguments)));
  }

  Object detail(String name, String detail) {
    return JavaValues.toJava(await(objects.describe(name)).get(detail));
  }
}
