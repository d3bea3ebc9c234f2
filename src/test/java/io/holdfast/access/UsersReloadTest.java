package io.holdfast.access;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.Portable;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersReloadTest {
  @TempDir
  Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final UserEntry ana = UserEntry.of("ana", new UserKey("0123456789abcdef"), Optional.empty());
  private final UserEntry bob = UserEntry.of("bob", new UserKey("0123456789abcdeg"), Optional.empty());
  private final AtomicInteger anaRevoked = new AtomicInteger();
  private Path file;
  private Users users;
  private Principal principal;
  private UsersReload reload;
  @Closing
  private final LogLines lines = new LogLines(Users.class);

  @BeforeEach
  void open() throws IOException {
    file = directory.resolve("users.json");
    UsersFile.EMPTY.with(ana).write(file);
    reload = new UsersReload(file, "users.json");
    users = reload.users();
    reload.start(vertx, 5);
    principal = users.claim("ana").proved(Optional.empty(), "here", anaRevoked::incrementAndGet).orElseThrow();
  }

  @AfterEach
  void close() throws Exception {
    reload.stop();
    await(vertx.close());
  }

  private static Permission everything() {
    return new Permission(List.of(new NamePattern("*")), List.of(), List.of(Permission.ALL));
  }

  @Test
  void changedPermissionsApplyToTheNextCallOfAConnectionThatStays() throws Exception {
    assertThat(principal.decide("jobs", "get")).isEqualTo(Decision.DENIED);
    UsersFile.EMPTY.with(ana.withPermissions(List.of(everything()))).with(bob).write(file);
    until("the new permission", () -> principal.decide("jobs", "get") == Decision.ALLOWED);
    assertThat(users.size()).isEqualTo(2);
    assertThat(anaRevoked).hasValue(0);
  }

  @Test
  void theConnectionsOfAUserWhoIsTakenOutAreTold() throws Exception {
    UsersFile.EMPTY.with(bob).write(file);
    until("ana being told", () -> anaRevoked.get() == 1);
    assertThat(users.claim("ana").proved(Optional.empty(), "here", () -> { })).isEmpty();
  }

  @Test
  void aUserWithANewKeyHasToProveIt() throws Exception {
    Users.UserClaim withOldKey = users.claim("ana");
    UsersFile.EMPTY.with(UserEntry.of("ana", new UserKey("another-key-of-ana"), Optional.empty())).write(file);
    until("ana being told", () -> anaRevoked.get() == 1);
    assertThat(withOldKey.proved(Optional.empty(), "here", () -> { })).isEmpty();
    assertThat(users.claim("ana").key()).isEqualTo("another-key-of-ana".getBytes());
  }

  @Test
  void theWholeFileIsInForceWhenAConnectionEnds() throws Exception {
    CompletableFuture<List<Users.UserClaim>> claims = new CompletableFuture<>();
    users.claim("ana").proved(Optional.empty(), "here",
        () -> claims.complete(List.of(users.claim("ana"), users.claim("bob"))));
    UserKey newKey = new UserKey("another-key-of-ana");

    UsersFile.EMPTY.with(UserEntry.of("ana", newKey, Optional.empty())).with(bob).write(file);

    assertThat(claims.get(60, TimeUnit.SECONDS)).extracting(Users.UserClaim::key)
        .containsExactly(newKey.bytes(), bob.key().bytes());
  }

  @Test
  void aWatcherSeesEachVersion() throws Exception {
    List<Integer> sizes = new java.util.concurrent.CopyOnWriteArrayList<>();
    reload.watch(version -> sizes.add(version.users().size()));
    UsersFile.EMPTY.with(ana).with(bob).write(file);
    until("both versions", () -> sizes.containsAll(List.of(1, 2)));
  }

  @Test
  void aFileThatCannotBeUsedChangesNothing() throws Exception {
    UsersFile.EMPTY.with(ana.withPermissions(List.of(everything()))).write(file);
    until("the new permission", () -> principal.decide("jobs", "get") == Decision.ALLOWED);
    Files.writeString(file, "{\"users\": {");
    until("the log saying where it breaks off", () -> lines.messages().stream()
        .anyMatch(line -> line.contains("users are as before") && line.contains("line 1")));
    assertThat(principal.decide("jobs", "get")).isEqualTo(Decision.ALLOWED);
    Portable.assumeModes();
    UsersFile later = UsersFile.EMPTY.with(ana).with(bob);
    Path open = directory.resolve("open.json");
    later.write(open);
    Portable.setMode(open, "rw-r--r--");
    Files.move(open, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    until("the log saying what is wrong", () -> lines.messages().stream()
        .anyMatch(line -> line.contains("users are as before") && line.contains("rw-r--r--")));
    assertThat(users.size()).isEqualTo(1);
    assertThat(principal.decide("jobs", "get")).isEqualTo(Decision.ALLOWED);
    Portable.setMode(file, "rw-------"); // now it is as it should be
    until("the file that has been mended", () -> users.size() == 2);
    assertThat(principal.decide("jobs", "get")).isEqualTo(Decision.DENIED);
    assertThat(anaRevoked).hasValue(0);
  }
}
