package io.holdfast.types.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Whatever happens to jobs with keys and groups, none is leased beside its like, and none is left behind. */
class QueueJobsRandomTest {
  private static final List<String> KINDS = List.of("fifo", "lifo", "priority");
  private static final int IDS = 40;

  private ObjectKit kit;
  private Random random;
  private long calls;
  private final List<Value> deliveries = new ArrayList<>();

  @Test
  void noJobIsLeasedBesideOneOfItsGroupOrKeyAndAllComeOutInTheEnd() {
    for (int round = 0; round < 30; round++) {
      random = Seeds.random(round);
      kit = ObjectKit.of(QueueObject.class, "kind", any(KINDS), "max_deliveries", 3, "max_dead_letters", 3);
      deliveries.clear();
      for (int step = 1; step <= 120; step++) {
        step();
        if (step % 15 == 0) {
          assertAlone("group");
          assertAlone("key");
        }
        if (step % 60 == 0) {
          kit.verify();
          kit = kit.restoredAfter(0);
        }
      }
      send("release_untried", deliveries).result();
      kit.passTime(1_000);
      int size = JavaValues.toJava(send("size").result(), Integer.class);
      assertThat(((ListValue) send("drain").result()).items()).hasSize(size);
      assertThat(((DictValue) send("describe").result()).entries()).containsAllEntriesOf(
          DictValue.of("size", 0, "leased", 0, "delayed", 0).entries());
      kit.verify();
    }
  }

  private void step() {
    String key = "k" + random.nextInt(4);
    Object job = random.nextBoolean() ? key : 1 + random.nextInt(IDS);
    String group = random.nextInt(3) == 0 ? null : "g" + random.nextInt(2);
    int delayMs = random.nextInt(4) == 0 ? 100 : 0;
    Object delivery = deliveries.isEmpty() ? 0 : deliveries.get(Math.max(0, deliveries.size() - 1 - random.nextInt(3)));
    switch (random.nextInt(20)) {
      case 0, 1 -> send("put_job", random.nextInt(9), null, group, delayMs);
      case 2, 3, 4, 5 -> send("put_job", random.nextInt(9), key, group, delayMs, any(List.of("again", "replace")));
      case 6, 7, 8 -> lease();
      case 9 -> send("acknowledge", delivery);
      case 10, 11 -> send("fail", delivery, "boom", random.nextInt(3) > 0, delayMs);
      case 12 -> send("release_untried", List.of(delivery));
      case 13 -> send("cancel_job", job);
      case 14 -> send("run_now", job);
      case 15 -> takeAndPutBack();
      case 16 -> kit.passTime(60);
      case 17 -> send("batch", List.of(Map.of("op", "cancel_job", "args", List.of(job)), Map.of("op", "drain"),
          Map.of("op", "job", "args", List.of(1)), Map.of("op", "release", "args", List.of(0)))).failure();
      case 18 -> send("change_options", Map.of("kind", any(KINDS))).result();
      default -> send(any(List.of("clear", "set_aside", "set_aside", "requeue_dead_letters", "requeue_dead_letters")));
    }
  }

  private void lease() {
    KitCall leased = send("lease", 60_000, 0);
    if (!leased.hasFailed()) {
      deliveries.add(((DictValue) leased.result()).get("id"));
    }
  }

  private void takeAndPutBack() {
    send("get_many", 2, 0);
    long taking = calls;
    if (random.nextBoolean()) {
      lease();
    }
    send("put_back", taking).result();
  }

  private void assertAlone(String entry) {
    assertThat(LongStream.rangeClosed(1, 2 * IDS).mapToObj(id -> send("job", id).result())
        .filter(Value::truth).map(DictValue.class::cast).filter(job -> job.get("state").equals(Value.of("leased")))
        .map(job -> job.get(entry)).filter(Value::truth)).doesNotHaveDuplicates();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private KitCall send(String operation, Object... arguments) {
    return kit.request(operation, arguments).as("s1", "h").numbered(++calls, Math.max(0, calls - 3)).send();
  }
}
