package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.call.ActorNames;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Keys of actors have the names that the contract gives them. The other clients read the same file. */
class ActorKeysTest {
  private static JsonObject vectors() throws IOException {
    return new JsonObject(Files.readString(Path.of("clients/contract/names/actor-keys.json")));
  }

  @Test
  void eachKeyHasItsNameAndIsReadFromIt() throws IOException {
    assertThat(vectors().getJsonArray("keys")).isNotEmpty().allSatisfy(item -> {
      JsonObject vector = (JsonObject) item;
      assertThat(ActorNames.of("cart", vector.getString("key"))).isEqualTo(vector.getString("name"));
      assertThat(ActorNames.key(vector.getString("name"))).isEqualTo(vector.getString("key"));
    });
  }

  /** A code point that names refuse and that is not escaped would make {@code of} throw. */
  @Test
  void everyCodePointIsAKeyAndOnlyTheListedOnesAreEscaped() throws IOException {
    List<Integer> listed = vectors().getJsonArray("escaped").stream().map(range -> ((String) range).split("-"))
        .flatMap(ends -> IntStream.rangeClosed(Integer.parseInt(ends[0], 16),
            Integer.parseInt(ends[ends.length - 1], 16)).boxed()).toList();
    List<Integer> escaped = IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
        .filter(point -> Character.getType(point) != Character.SURROGATE)
        .filter(point -> !ActorNames.of("cart", Character.toString(point)).equals("cart/" + Character.toString(point)))
        .boxed().toList();
    assertThat(escaped).isEqualTo(listed);
  }

  @Test
  void halfOfASurrogatePairIsNoKey() {
    assertThatThrownBy(() -> ActorNames.of("cart", Character.toString(Character.MIN_SURROGATE)))
        .isInstanceOf(BadArguments.class);
  }
}
