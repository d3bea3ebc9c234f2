package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.UserEntry;
import io.holdfast.access.UserToken;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens in the file of users, and the commands for them. */
class TokenCommandsTest {
  @TempDir
  Path directory;

  private Path file;

  @BeforeEach
  void addAna() throws Exception {
    file = directory.resolve("conf/users.json");
    users(0, "add", "ana", "--allow", "cart/*");
  }

  private Ended users(int code, String... arguments) throws Exception {
    Ended ended = CommandRun.run(directory, Map.of(), List.of("users"), arguments);
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return ended;
  }

  private Optional<UserToken> known(String token) {
    return new Users(UsersFile.read(file, "users")).claimWithToken(token).map(Users.TokenClaim::token);
  }

  @Test
  void aTokenIsPrintedOnceAndStoredAsAHash() throws Exception {
    Ended made = users(0, "token", "ana", "--name", "ci", "--expires", "90d");
    assertThat(made.out()).singleElement().asString().matches("holdfast_[0-9a-f]{64}");
    String token = made.out().get(0);
    users(0, "allow", "ana", "jobs", "put");
    UserToken stored = known(token).orElseThrow();
    assertThat(Duration.between(stored.created().get(), stored.expires().get())).hasDays(90);
    assertThat(users(0, "tokens").out().get(1)).matches("ana +ci +" + stored.created().get() + " +20.*Z");
    assertThat(new JsonObject(users(0, "tokens", "ana", "--json").out().get(0)).getString("name")).isEqualTo("ci");
    assertThat(Files.readString(file) + made.err()).doesNotContain(token.substring(UserToken.PREFIX.length()));
    users(0, "check", "ana", "cart/42", "add");
  }

  @Test
  void revokingAllTokensRestoresTheFile() throws Exception {
    String before = Files.readString(file);
    String first = users(0, "token", "ana", "--name", "first").out().get(0);
    String second = users(0, "token", "ana").out().get(0);
    String third = users(0, "token", "ana").out().get(0);
    users(0, "revoke", "ana", "first", second);
    assertThat(Stream.of(first, second, third).map(token -> known(token).isPresent()))
        .containsExactly(false, false, true);
    assertThat(users(1, "revoke", "ana", third, second).toString()).contains("nothing was revoked")
        .doesNotContain(second);
    users(0, "revoke", "ana", "--all");
    assertThat(file).hasContent(before);
  }

  @Test
  void whatCannotBeDoneMakesNoToken() throws Exception {
    users(0, "token", "ana", "--name", "ci");
    assertThat(List.of(users(1, "token", "ana", "--name", "ci"), users(1, "token", "bob"), users(1, "tokens", "bob"),
        users(2, "token", "ana", "--name", "a b"), users(2, "token", "ana", "--expires", "soon"),
        users(2, "revoke", "ana"), users(2, "revoke", "ana", "ci", "--all"))).allMatch(ended -> ended.out().isEmpty());
    UsersFile users = UsersFile.read(file, "users");
    assertThat(users.users().get("ana").tokens()).hasSize(1);
    users.with(withManyTokens(users.users().get("ana"))).write(file);
    assertThat(users(2, "token", "ana").onlyError()).contains("at most 100 tokens");
  }

  private static UserEntry withManyTokens(UserEntry user) {
    return user.withTokens(IntStream.range(0, UserEntry.MOST_ITEMS).mapToObj(i ->
        new UserToken("t" + i, UserToken.hash(user.name() + "/" + i), Optional.empty(), Optional.empty())).toList());
  }

  @Test
  void aFileThatWasEditedWronglyIsRefusedWithoutQuotingAToken() throws Exception {
    String token = users(0, "token", "ana", "--name", "ci").out().get(0);
    users(0, "token", "ana", "--name", "other", "--expires", "1d");
    String right = Files.readString(file);
    String hash = UserToken.hash(token);
    Map<String, String> edits = Map.of(right.replace(hash, token), "users.ana.tokens[0]: sha256 must be the hash",
        right.replace("\"ci\"", "\"" + token + "\""), "the name of a token",
        right.replace("\"other\"", "\"ci\""), "the same name",
        right.replaceAll("(\"sha256\" : \")\\w+", "$1" + hash), "already",
        right.replaceAll("(\"expires\" : \")[^\"]+", "$1never"), "tokens[1].expires: must be a time");
    for (Map.Entry<String, String> edit : edits.entrySet()) {
      Files.writeString(file, edit.getKey());
      assertThat(users(2, "tokens").onlyError()).contains(edit.getValue()).doesNotContain(token);
    }
  }
}
