package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastProcess;
import io.holdfast.kit.HostJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java runtime that has only what every Java SE has, as some packages bring it. */
class SmallJavaIT {
  @TempDir
  Path directory;

  @Test
  void clientsNeedNoModuleBesideThoseOfJavaSe() throws Exception {
    Files.write(directory.resolve("key"), StockClient.KEY);
    List<String> command = new ArrayList<>(HostJvm.command("-Xshare:off", "--limit-modules=java.se,jdk.unsupported"));
    command.addAll(List.of("serve", "--bridge", "off", "--http", "off", "--python", "127.0.0.1:0", "--authkey-file",
        "key", "--in-memory"));
    try (HoldfastProcess host = HoldfastProcess.startCommand(directory, Map.of(), command)) {
      int port = Integer.parseInt(host.awaitLine("READY ").replaceAll(".*\"python\":\"[^\"]*:(\\d+)\".*", "$1"));
      assertThat(StockClient.create(port, "dict")).isNotEmpty();
      assertThat(host.terminate().ended().toString()).doesNotContain("NoClassDefFoundError");
    }
  }
}
