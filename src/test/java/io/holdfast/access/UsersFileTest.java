package io.holdfast.access;

import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.Directories;
import io.holdfast.kit.Portable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UsersFileTest {
  private static final String KEY = "0123456789abcdef";

  @TempDir
  Path directory;

  private Path file() {
    return directory.resolve("users.json");
  }

  private static UserEntry user(String name, String key) {
    return UserEntry.of(name, new UserKey(key), Optional.empty());
  }

  private static UsersFile parse(String json) {
    return UsersFile.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void whatIsWrittenIsReadAgain() throws IOException {
    UserEntry ana = new UserEntry("ana", new UserKey(KEY), Optional.of("CN=ana,O=Example"),
        List.of(new Permission(List.of(new NamePattern("orders/*"), new NamePattern("")), List.of("queue"),
            List.of("put", "reads"))), List.of(new NamePattern("news.*")), List.of(new NamePattern("chat")));
    UsersFile users = UsersFile.EMPTY.with(ana).with(user("bob", KEY + "0"));
    users.write(file());
    assertThat(UsersFile.read(file(), "users.json")).isEqualTo(users);
    Portable.assertMode(file(), "rw-------");
    users.without("ana").write(file());
    assertThat(UsersFile.read(file(), "users.json").users()).containsOnlyKeys("bob");
    assertThat(Directories.list(directory)).containsExactly(file());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-rw----", "rw----r--", "rw--w----", "rwx--x---"})
  void aFileThatOthersHaveAccessToIsRefused(String mode) throws IOException {
    Portable.assumeModes();
    UsersFile.EMPTY.with(user("ana", KEY)).write(file());
    Portable.setMode(file(), mode);
    assertThatThrownBy(() -> UsersFile.read(file(), "conf/users.json")).isInstanceOf(BadUsersFile.class)
        .hasMessageContaining(mode).hasMessageContaining("chmod 600 conf/users.json");
  }

  private void give(int owner, int group, String mode) throws IOException {
    Portable.assumeModes();
    assumeMachine(System.getProperty("user.name").equals("root"), "only root can give files away");
    Files.setAttribute(file(), "unix:uid", owner);
    Files.setAttribute(file(), "unix:gid", group);
    Portable.setMode(file(), mode);
  }

  /** The first is a secret of Kubernetes in a pod with an fsGroup. */
  @Test
  void onlyRootMayLetAGroupRead() throws IOException {
    UsersFile.EMPTY.with(user("ana", KEY)).write(file());
    give(0, 1000, "r--r-----");
    assertThat(UsersFile.read(file(), "users.json").users()).containsOnlyKeys("ana");
    give(1000, 1000, "rw-r-----");
    assertThatThrownBy(() -> UsersFile.read(file(), "users.json")).hasMessageContaining("chmod 600");
  }

  @ParameterizedTest
  @CsvSource({"0, rw-r-----, rw-r-----", "1000, rw-------, rw-------", "1000, rw-r--r--, rw-------"})
  void aChangeByRootLocksNoHostOut(int owner, String before, String after) throws IOException {
    UsersFile.EMPTY.write(file());
    give(owner, 1000, before);
    UsersFile.EMPTY.with(user("ana", KEY)).write(file());
    assertThat(Files.getAttribute(file(), "unix:uid")).isEqualTo(owner);
    assertThat(Files.getAttribute(file(), owner == 0 ? "unix:gid" : "unix:uid")).isEqualTo(1000);
    Portable.assertMode(file(), after);
  }

  @Test
  void aFileThatIsNotThereIsNamedWithTheCommandThatMakesIt() {
    assertThatThrownBy(() -> UsersFile.read(file(), "conf/users.json"))
        .hasMessageContaining("conf/users.json: the file does not exist").hasMessageContaining("holdfast users add");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "{'users': {'ana': {'key': '0123456789abcdef', 'permissions': [{'objects': ['a'], 'operations': ['get'}]}}}"
          + "|line 1, column 10",
      "[]|the file: must be an object with users",
      "{}|users: must be an object",
      "{'users': {}, 'user': {}}|user: is not a known field; use users",
      "{'users': {'-ana': {}}}|users.-ana: '-ana' is not a name for a user",
      "{'users': {'ana': 1}}|users.ana: must be an object with",
      "{'users': {'ana': {}}}|users.ana.key: is missing",
      "{'users': {'ana': {'key': 'short'}}}|users.ana.key: a key must have 16 to 64",
      "{'users': {'ana': {'key': '0123456789abcdef', 'kye': 1}}}|users.ana.kye: is not a known field",
      "{'users': {'ana': {'key': '0123456789abcdef', 'certificate': 'ana'}}}|users.ana: 'ana' is not the subject",
      "{'users': {'ana': {'key': '0123456789abcdef', 'permissions': {}}}}|users.ana.permissions: must be a list",
      "{'users': {'ana': {'key': '0123456789abcdef', 'permissions': [{'objects': ['a'], 'operations': []}]}}}"
          + "|users.ana.permissions[0]: a permission must have 1 to 100 operations, not 0",
      "{'users': {'ana': {'key': '0123456789abcdef', 'permissions': [{'objects': ['b', 'a*b'], 'operations': ['x']}]}}}"
          + "|users.ana.permissions[0].objects[1]: 'a*b' has a *",
      "{'users': {'ana': {'key': '0123456789abcdef', 'inbound': [1]}}}|users.ana.inbound[0]: must be text",
      "{'users': {'ana': {'key': '0123456789abcdef'}, 'bob': {'key': '0123456789abcdef'}}}"
          + "|users.bob.key: 'ana' has the same key",
      "{'users': {'ana': {'key': '0123456789abcdef'}, 'ana': {'key': '0123456789abcdeg'}}}|line 1",
  })
  void whatIsWrongIsNamedWithItsPlaceAndNeverAKey(String json, String message) {
    assertThatThrownBy(() -> parse(json)).isInstanceOf(BadUsersFile.class).hasMessageStartingWith(message)
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("0123456789"));
  }

  @Test
  void aBrokenLineThatHoldsAKeyIsNotQuoted() {
    assertThatThrownBy(() -> parse("{'users': {'ana': {'key': 0123456789abcdef}}}"))
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("0123456789").contains("line 1"));
    assertThat(user("ana", KEY).toString()).doesNotContain(KEY);
  }

  @Test
  void aFileThatNoHostWouldReadIsNotWritten() {
    List<NamePattern> wide = Stream.generate(() -> new NamePattern("x".repeat(250))).limit(100).toList();
    List<Permission> many = Stream.generate(() -> new Permission(wide, List.of(), List.of("get"))).limit(100).toList();
    UsersFile users = UsersFile.EMPTY.with(user("ana", KEY).withPermissions(many))
        .with(user("bob", KEY + "b").withPermissions(many));
    assertThatThrownBy(() -> users.write(file())).hasMessageContaining("longer than 4194304 bytes");
    assertThat(file()).doesNotExist();
  }

  @Test
  void theFileIsOfBoundedLength() throws IOException {
    UsersFile.EMPTY.with(user("ana", KEY)).write(file());
    byte[] content = Files.readAllBytes(file());
    byte[] padded = new byte[UsersFile.MAX_BYTES];
    java.util.Arrays.fill(padded, (byte) ' ');
    System.arraycopy(content, 0, padded, 0, content.length);
    Files.write(file(), padded);
    assertThat(UsersFile.read(file(), "users.json").users()).hasSize(1);
    Files.write(file(), new byte[] {' '}, java.nio.file.StandardOpenOption.APPEND);
    assertThatThrownBy(() -> UsersFile.read(file(), "users.json")).hasMessageContaining("longer than 4194304 bytes");
  }

  @Test
  void thereIsAGreatestNumberOfUsers() {
    Map<String, UserEntry> users = new LinkedHashMap<>();
    IntStream.range(0, UsersFile.MOST_USERS).forEach(i -> users.put("u" + i, user("u" + i, KEY + i)));
    UsersFile full = new UsersFile(users);
    assertThatThrownBy(() -> full.with(user("one-more", KEY))).hasMessageContaining("10001")
        .hasMessageContaining("10000");
    String one = IntStream.range(0, 10_001).mapToObj(i -> "'u" + i + "':{}").collect(Collectors.joining(","));
    assertThatThrownBy(() -> parse("{'users':{" + one + "}}")).hasMessageContaining("10001");
  }

  @Test
  void aUserHasAGreatestNumberOfPermissionsAndAddressesAndAKeyOfBoundedLength() {
    List<Permission> many = new ArrayList<>();
    IntStream.range(0, 101).forEach(i -> many.add(new Permission(List.of(new NamePattern("a" + i)), List.of(),
        List.of("get"))));
    assertThatThrownBy(() -> user("ana", KEY).withPermissions(many)).hasMessageContaining("100 permissions, not 101");
    String addresses = IntStream.range(0, 101).mapToObj(i -> "'a'").collect(Collectors.joining(",", "[", "]"));
    for (String field : List.of("inbound", "outbound", "permissions")) {
      assertThatThrownBy(() -> parse("{'users':{'ana':{'key':'" + KEY + "','" + field + "':" + addresses + "}}}"))
          .hasMessageStartingWith("users.ana." + field + ": has 101 items");
    }
    assertThat(new UserKey("k".repeat(64)).bytes()).hasSize(64);
    assertThatThrownBy(() -> new UserKey("k".repeat(65))).hasMessageContaining("16 to 64");
    assertThatThrownBy(() -> new UserKey("k".repeat(15))).hasMessageContaining("16 to 64");
    assertThatThrownBy(() -> user("n".repeat(101), KEY)).hasMessageContaining("1 to 100");
    assertThatThrownBy(() -> UserEntry.of("ana", new UserKey(KEY), Optional.of("CN=" + "a".repeat(998))))
        .hasMessageContaining("1000");
  }
}
