package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host whose file of users is unusable. ChecklistIT has hosts with users at work. */
@ReleaseTest
@Tag("lane:commands") @Tag("bridge") @Tag("cli")
class UsersIT {
  @TempDir
  Path directory;

  private Ended run(String... arguments) throws Exception {
    return CommandRun.run(directory, Map.of(), arguments);
  }

  private CommandRun serve() throws Exception {
    Files.writeString(directory.resolve("conf.json"), new JsonObject().put("access", new JsonObject()
        .put("users", "conf/users.json")).encode());
    return CommandRun.start(directory, Map.of(), "serve", "--bridge", "127.0.0.1:0", "--config", "conf.json",
        "--python", "off", "--http", "off", "--declare", "jobs=queue");
  }

  @Test
  void aFileOfUsersThatCannotBeUsedStopsTheStart() throws Exception {
    Ended missing = serve().ended();
    assertThat(missing.code()).isEqualTo(2);
    assertThat(missing.onlyError()).contains("conf.json: access.users").contains("the file does not exist");
    assertThat(run("users", "add", "ana").code()).isZero();
    Files.setPosixFilePermissions(directory.resolve("conf/users.json"), PosixFilePermissions.fromString("rw-r--r--"));
    Ended readable = serve().ended();
    assertThat(readable.code()).isEqualTo(2);
    assertThat(readable.onlyError()).contains("chmod 600 conf/users.json");
  }
}
