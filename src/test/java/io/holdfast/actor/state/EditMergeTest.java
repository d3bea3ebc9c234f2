package io.holdfast.actor.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import org.junit.jupiter.api.Test;

class EditMergeTest {

  private static Value json(String text) {
    return ValueJson.fromText(text.replace('\'', '"'));
  }

  @Test
  void whatTheEditDoesNotTouchKeepsItsDetailAndItsTime() {
    assertThat(EditMerge.of(json("{'at': 1, 'cents': {'a': 155, 'b': 255, 'c': 5}, 'tags': ['x']}"),
        json("{'at': 7, 'cents': {'a': 100, 'b': 200, 'c': 0}, 'tags': ['x']}"),
        json("{'at': 9, 'cents': {'a': 100, 'b': 200, 'c': 0}, 'tags': ['x']}"),
        json("{'at': 8, 'cents': {'a': 100, 'b': 300, 'd': 400}, 'tags': ['x', 'y']}")))
        .isEqualTo(json("{'at': 1, 'cents': {'a': 155, 'b': 300, 'd': 400}, 'tags': ['x', 'y']}"));
  }

  @Test
  void aListThatWouldLoseDetailIsRefused() {
    assertThatThrownBy(() -> EditMerge.of(json("[155]"), json("[100]"), json("[100]"), json("[100, 200]")))
        .isInstanceOf(BadArguments.class).hasMessageContaining("would lose");
  }
}
