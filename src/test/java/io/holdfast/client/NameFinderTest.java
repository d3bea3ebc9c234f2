package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.HostOperations.Created;
import io.holdfast.model.CallTarget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NameFinderTest {
  private final List<Promise<Created>> questions = new ArrayList<>();
  private final NameFinder finder = new NameFinder(name -> Future.future(questions::add));

  private static Created key(String name) {
    return new Created(name, "account", CallTarget.ANY, false);
  }

  @Test
  void theHostIsAskedOnlyUntilItHasSaidThatATypeHasKeys() {
    finder.find("account/ann");
    questions.getFirst().complete(key("account/ann"));

    assertThat(finder.find("account/bob").result()).isEqualTo(key("account/bob"));
    assertThat(questions).hasSize(1);
  }

  @Test
  void aSlashInTheNameOfAnotherObjectMeansNothing() {
    finder.find("shop/jobs");
    questions.getFirst().complete(new Created("shop/jobs", "queue", 7, false));

    assertThat(finder.find("shop/jobs").isComplete()).isFalse();
  }

  @Test
  void aProxyDoesNotOvertakeOneThatStillWaitsForTheSameKey() {
    finder.find("account/ann");
    finder.find("account/bob");
    questions.getFirst().complete(key("account/ann"));

    assertThat(finder.find("account/bob").isComplete()).isFalse();
  }
}
