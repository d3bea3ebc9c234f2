package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.random.RandomGenerator;

/** Step 4 of {@code docs/deploy.md}. */
final class Migrate implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    assertThat(drill.operator.run("top --once @production")).contains("Versions of wallet");
    for (String type : List.of("order/", "event/", "wallet/")) {
      drill.operator.run("migrate @production " + type);
    }
    assertThat(drill.operator.run("top --once @production")).doesNotContain("Versions of");
  }
}
