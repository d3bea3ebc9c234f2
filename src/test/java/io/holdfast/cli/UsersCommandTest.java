package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.UsersFile;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Portable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersCommandTest {
  @TempDir
  Path directory;

  private Ended users(String... arguments) throws Exception {
    return CommandRun.run(directory, Map.of(), List.of("users"), arguments);
  }

  private List<String> done(String... arguments) throws Exception {
    return succeeded(users(arguments)).out();
  }

  private String failed(int code, String... arguments) throws Exception {
    Ended ended = users(arguments);
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return String.join("\n", ended.err());
  }

  private String key(String name) {
    return UsersFile.read(directory.resolve("conf/users.json"), "users").users().get(name).key().reveal();
  }

  @Test
  void anAddedUserHasARandomKeyThatIsShownNowhereButInTheKeyFile() throws Exception {
    Ended added = users("add", "ana", "--key-file", "ana.key");
    done("add", "bob");
    assertThat(key("ana")).hasSize(64).isNotEqualTo(key("bob"));
    assertThat(Files.readString(directory.resolve("ana.key"))).isEqualTo(key("ana") + "\n");
    Portable.assertMode(directory.resolve("ana.key"), "rw-------");
    assertThat(added.toString()).doesNotContain(key("ana")).contains("--authkey-file ana.key");
    assertThat(String.join("\n", done("ls"))).doesNotContain(key("ana"));
    assertThat(String.join("\n", done("ls", "--json"))).doesNotContain(key("ana"));
  }

  @Test
  void whatNoBuiltInTypeHasIsAllowedWithANote() throws Exception {
    done("add", "ana");
    assertThat(users("allow", "ana", "orders/*", "put", "reads", "*", "create", "describe", "stats", "--type", "queue")
        .err()).isEmpty();
    Ended misspelt = users("allow", "ana", "orders/*", "putt", "--type", "quue");
    assertThat(misspelt.code()).isZero();
    assertThat(String.join("\n", misspelt.err())).contains("note: no built-in type is called 'quue'; write 'queue'")
        .contains("note: no built-in type has an operation 'putt'");
  }

  @Test
  void aMethodInCamelCaseIsAllowedAndDeniedUnderBothItsNames() throws Exception {
    done("add", "ana");
    done("allow", "ana", "room/*", "checkIn", "putNowait:lateGuest");
    assertThat(succeeded(CommandRun.run(directory, Map.of(), "serve", "--check", "--users", "conf/users.json")).err())
        .isEmpty();
    for (String operation : List.of("check_in", "checkIn", "put_nowait:lateGuest")) {
      done("check", "ana", "room/1", operation, "--type", "room");
    }
    done("deny", "ana", "room/*", "checkIn", "putNowait:lateGuest");
    done("allow", "ana", "room/*", "revertActor", "mendState", "Drop");
    assertThat(done("ls")).endsWith("ana   revertActor, mendState, Drop on room/*");
    String[] many = IntStream.range(0, 60).mapToObj(i -> "checkIn" + i).toArray(String[]::new);
    assertThat(succeeded(CommandRun.run(directory, Map.of(), List.of("users", "allow", "ana", "desk"), many)).err())
        .first().asString().contains("no room for second spellings");
  }

  @Test
  void whatIsAllowedIsListedCheckedAndTakenBack() throws Exception {
    done("add", "ana", "--certificate", "CN=ana");
    done("allow", "ana", "orders/*", "put", "reads");
    done("allow", "ana", "orders/*", "get");
    done("allow", "ana", "jobs", "*", "--type", "queue");
    done("allow", "ana", "", "status");
    assertThat(done("ls")).containsExactly("NAME  MAY", "ana   put, reads, get on orders/*",
        "      * on jobs of type queue", "      status on '' (the host)", "      only with a certificate of CN=ana");
    assertThat(done("ls", "--json").get(0)).contains("\"operations\":[\"put\",\"reads\",\"get\"]");
    assertThat(done("check", "ana", "orders/1", "put"))
        .containsExactly("allowed: by the permission: put, reads, get on orders/*");
    assertThat(done("check", "ana", "orders/1", "size", "--type", "queue")).isNotEmpty();
    assertThat(done("check", "ana", "orders/1", "describe", "--type", "queue")).isNotEmpty();
    assertThat(done("check", "ana", "", "status")).isNotEmpty();
    assertThat(done("check", "ana", "", "list").get(0)).contains("every user");
    assertThat(users("check", "ana", "orders/1", "size").out().get(0)).contains("--type");
    assertThat(users("check", "ana", "orders/1", "total").out().get(0)).contains("unless the operation only reads");
    assertThat(users("check", "ana", "orders/1", "total", "--type", "orders").out().get(0)).contains("only reads");
    assertThat(users("check", "ana", "orders/1", "drop", "--type", "queue").code()).isEqualTo(1);
    assertThat(users("check", "ana", "jobs", "put", "--type", "dict").out().get(0))
        .isEqualTo("denied: no permission of 'ana' allows it on a dict");
    assertThat(users("check", "ana", "other", "put").out().get(0)).startsWith("denied: no permission of 'ana' names");
    done("deny", "ana", "orders/*", "put");
    assertThat(users("check", "ana", "orders/1", "put").code()).isEqualTo(1);
    done("deny", "ana", "orders/*", "*");
    done("deny", "ana", "", "status");
    assertThat(done("ls")).containsExactly("NAME  MAY", "ana   * on jobs of type queue",
        "      only with a certificate of CN=ana");
    done("rm", "ana");
    assertThat(done("ls")).containsExactly("NAME  MAY");
  }

  @Test
  void aFunctionOfTheWorkersIsAllowedByItsName() throws Exception {
    done("add", "ana");
    assertThat(users("allow", "ana", "workers", "call:score").err()).isEmpty();
    assertThat(done("check", "ana", "workers", "call:score")).containsExactly(
        "allowed: by the permission: call:score on workers");
    assertThat(users("check", "ana", "workers", "call:fire").out().get(0)).startsWith("denied: no permission");
    assertThat(users("check", "ana", "workers", "call").out().get(0)).contains("OPERATION:ARGUMENT");
    done("deny", "ana", "workers", "call:score");
    assertThat(users("check", "ana", "workers", "call:score").code()).isEqualTo(1);
  }

  @Test
  void denyingSaysWhatAnotherPermissionStillAllows() throws Exception {
    done("add", "ana");
    done("allow", "ana", "jobs", "get");
    done("allow", "ana", "*", "get");
    assertThat(String.join("\n", users("deny", "ana", "jobs", "get").err())).contains("may still get on jobs");
  }

  @Test
  void whatCannotBeDoneIsSaid() throws Exception {
    assertThat(failed(2, "ls")).contains("conf/users.json: the file does not exist").contains("holdfast users add");
    done("add", "ana");
    assertThat(failed(1, "add", "ana")).contains("user 'ana' exists already").contains("users rm ana");
    assertThat(failed(1, "rm", "bob")).contains("no user 'bob'");
    assertThat(failed(1, "allow", "bob", "a", "get")).contains("no user 'bob'");
    assertThat(failed(1, "deny", "ana", "a", "get")).contains("on exactly 'a'");
    assertThat(failed(1, "check", "bob", "a", "get")).contains("no user 'bob'");
    assertThat(failed(2, "check", "ana", "", "create")).contains("give the name to create");
    assertThat(failed(2, "add", "a b")).contains("is not a name for a user");
    assertThat(failed(2, "add", "bob", "--certificate", "bob")).contains("RFC 2253");
    assertThat(failed(2, "allow", "ana", "a*b", "get")).contains("'a*b'");
    assertThat(failed(2, "allow", "ana", "a")).contains("OPERATION");
    assertThat(failed(2)).contains("add, ls, rm, allow, deny, check, token, tokens or revoke");
    assertThat(failed(2, "ad")).contains("ad");
    Files.writeString(directory.resolve("taken"), "");
    assertThat(failed(2, "add", "bob", "--key-file", "taken")).contains("--key-file").contains("the file exists");
    assertThat(done("ls")).doesNotContain("bob");
  }

  @Test
  void aFileThatOthersCanReadIsRefused() throws Exception {
    Portable.assumeModes();
    done("add", "ana");
    Portable.setMode(directory.resolve("conf/users.json"), "rw-r--r--");
    assertThat(failed(2, "ls")).contains("chmod 600 conf/users.json");
  }

  @Test
  void aChangeSaysWhenItRemovesComments() throws Exception {
    done("add", "ana");
    done("allow", "ana", "orders/#1", "put");
    assertThat(users("allow", "ana", "jobs", "put").err()).isEmpty();
    Path file = directory.resolve("conf/users.json");
    for (String comment : List.of("// of the shop\n", "# of the shop\n", "/* of the shop */")) {
      Files.writeString(file, Files.readString(file) + comment);
      assertThat(users("allow", "ana", "jobs", "get").err()).singleElement().asString()
          .contains("conf/users.json", "without its comments");
    }
  }
}
