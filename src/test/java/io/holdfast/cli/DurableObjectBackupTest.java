package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the application has the class of its durable object. The commands and the host that they copy lack it. */
@LongTest
class DurableObjectBackupTest {
  @TempDir
  private Path directory;
  @Closing
  private final Vertx application = Vertx.vertx();

  @Test
  void aBackupAndItsRestoreNeedNoClass() throws Exception {
    Path classes = directory.resolve("classes");
    SourceCode.compile(classes, "Employee", Files.readString(Path.of("examples/two-nodes/Employee.java")));
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      await(application.deployVerticle(bob(loader.loadClass("Employee"))));
      assertThat(raiseIn("data")).isEqualTo(Value.of(1100));
      backUp();
      assertThat(raiseIn("data")).isEqualTo(Value.of(1210));
      backUp();
      assertThat(raiseIn("data")).isEqualTo(Value.of(1331));

      succeeded(CommandRun.run(directory, Map.of(), "backup", "restore", "archive", "--data", "restored"));

      assertThat(raiseIn("restored")).isEqualTo(Value.of(1331));
    }
  }

  private static <T> SharedVerticle bob(Class<T> type) {
    return SharedVerticle.durable("bob", type, () -> {
      try {
        return type.getConstructor().newInstance();
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }).listenerRemoval(type, "removeListener");
  }

  private Value raiseIn(String data) {
    Host host = await(Host.start(application, new HostOptions().setData(directory.resolve(data))));
    return await(SharedObjects.connect(application).compose(objects -> objects.call("bob", "raise_salary", 10))
        .eventually(host::stop));
  }

  private void backUp() throws Exception {
    try (TestHost host = TestHost.serve(directory)) {
      succeeded(host.run("backup run", "archive", "--once"));
    }
  }
}
