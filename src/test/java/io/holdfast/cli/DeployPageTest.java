package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java of {@code docs/deploy.md}. */
@LongTest
class DeployPageTest {
  @Test
  void theAccountGoesToItsSecondVersionAndBack(@TempDir Path classes) throws Exception {
    ShopExample.compile(classes, "Guide", String.join("\n", ShopExample.blocks("docs/deploy.md")) + """
        @StateVersion(1)
        @Strict
        class First extends Actor<First.State> implements Account {
          record State(String owner, long balance) {}
          private final Entries<String, Long> limits = entries("limits", String.class, Long.class);
          protected State initial() { return new State("Ann", 0); }
          public Future<Long> deposit(long euros) {
            setState(new State(state().owner(), state().balance() + euros));
            return limits.get("daily").map(limit -> {
              limits.put("daily", 4000L);
              return state().owner().equals("Ann") ? state().balance() + (limit == null ? 0 : limit) : -1;
            });
          }
        }
        public class Guide {
          public static Long run() {
            ActorKit<Account> kit = ActorKit.of(First.class, "ann");
            kit.actor().deposit(1);
            kit.restart(Actors.of(AccountActor.class)).actor().deposit(20);
            return kit.migrate().migrateTo(1).restart(Actors.of(First.class)).actor().deposit(300).await();
          }
        }
        """);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      assertThat(loader.loadClass("shop.Guide").getMethod("run").invoke(null)).isEqualTo(4321L);
    }
  }
}
