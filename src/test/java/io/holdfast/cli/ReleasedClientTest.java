package io.holdfast.cli;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The classes of a released Java client call the present host. See {@code src/test/released/README.md}. */
class ReleasedClientTest {

  /** Has the present libraries, and nothing of the present Holdfast. */
  private static final class Libraries extends ClassLoader {
    Libraries() {
      super(ReleasedClientTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("io.holdfast.")) {
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }
  }

  @Test
  @Timeout(60)
  void theFirstJavaClientUsesEverythingThatWaits(@TempDir Path directory) throws Exception {
    Path key = Files.writeString(directory.resolve("authkey"), "the key");
    URL jar = Path.of("src/test/released/25e2062/client.jar").toUri().toURL();
    Vertx vertx = Vertx.vertx();
    try (URLClassLoader released = new URLClassLoader(new URL[] {jar}, new Libraries())) {
      BridgeOptions options = new BridgeOptions(Files.readAllBytes(key)).setAddress("127.0.0.1", 0);
      Bridge bridge = await(Host.start(vertx, new HostOptions()).compose(host -> Bridge.start(host, options)), "host");
      released.loadClass("Locks").getMethod("main", String[].class)
          .invoke(null, (Object) new String[] {"127.0.0.1:" + bridge.port(), key.toString()});
    } finally {
      await(vertx.close(), "the end");
    }
  }
}
