package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code --declare} and {@code --deploy} mean for Python clients. */
@ReleaseTest
@Tag("lane:clients") @Tag("python")
class TypeidsIT {
  @TempDir
  Path directory;

  @Test
  void declarationsOfTheCommandLineOverrideTheBuiltInTypeids() throws Exception {
    Files.write(directory.resolve("key"), StockClient.KEY);
    try (TestHost host = TestHost.serve(directory, "--authkey-file", "key", "--in-memory",
        "--declare", "Lock=lock", "--declare", "dict()=dict", "--declare", "get_event({0})=event",
        "--deploy", "Till()=" + Till.class.getName() + ",count=3")) {
      int port = Integer.parseInt(host.at("python").substring(host.at("python").lastIndexOf(':') + 1));
      assertThat(StockClient.create(port, "Lock")).startsWith("Lock*");
      assertThat(StockClient.create(port, "dict")).isNotEqualTo(StockClient.create(port, "dict"));
      assertThat(StockClient.create(port, "get_event", Value.of("level one"))).isEqualTo("get_event/level one");
      String till = StockClient.create(port, "Till");
      assertThat(till).isNotEqualTo(StockClient.create(port, "Till"));
      try (StockClient client = StockClient.lasting(port)) {
        assertThat(client.ask(till, "count").payload()).isEqualTo(Value.of(3));
      }
    }
  }

  /** A class of the user's own. */
  public static final class Till {
    private final int count;

    public Till(int count) {
      this.count = count;
    }

    public int count() {
      return count;
    }
  }
}
