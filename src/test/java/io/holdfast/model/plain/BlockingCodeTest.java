package io.holdfast.model.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockingCodeTest {
  static class WithClient {
    public int count() {
      return 1;
    }

    static void main(SharedObjects objects) {
      List.of("a").forEach(name -> objects.blocking().lock(name).lock());
      lock(objects);
    }

    static void lock(SharedObjects objects) {
      objects.blocking().lock("b").lock();
    }
  }

  static class WithHelper extends WithClient {
    public void work(SharedObjects objects) {
      List.of(objects).forEach(each -> prepare(each));
    }

    private static void prepare(SharedObjects objects) {
      lock(objects);
    }
  }

  @Test
  void staticCodeIsSuspectOnlyIfACallReachesIt() {
    assertThat(new BlockingCode(WithClient.class, false).isSuspect(null)).isFalse();
    assertThat(new BlockingCode(WithHelper.class, false).isSuspect(null)).isTrue();
  }
}
