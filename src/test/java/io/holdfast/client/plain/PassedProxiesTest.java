package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A proxy is its reference, wherever a value can be. */
class PassedProxiesTest extends WithHost {
  public interface Ear {
    Future<Integer> hear(String sound);
  }

  public record Listening(String who, List<Ear> ears) {
  }

  public record Marked(@JsonProperty("left") Ear ear) {
  }

  public static class Head {
    public Ear ear;
  }

  public static class Eardrum {
    private int heard;

    public int hear(String sound) {
      return ++heard;
    }

    public Future<Integer> callBack(BellView bell) {
      return bell.rung();
    }
  }

  public interface Echo {
    Future<Integer> callBack(BellView bell);
  }

  public interface BellView {
    Future<Integer> ringFor(Ear ear);

    Future<Integer> rung();

    Future<Listening> gather(Set<Ear> some, Map<Ear, Optional<Ear>> more, Marked marked, Head head);

    Future<Void> fill(SharedQueue<Long> queue);

    Future<Integer> circle(Echo echo, BellView self);

    Future<String> kind(Ear ear);
  }

  public static class Bell {
    private int rung;

    public Future<Integer> ringFor(Ear ear) {
      rung++;
      return ear.hear("ding");
    }

    public int rung() {
      return rung;
    }

    public Listening gather(Set<Ear> some, Map<Ear, Optional<Ear>> more, Marked marked, Head head) {
      List<Ear> all = List.of(more.get(some.iterator().next()).orElseThrow(), marked.ear(), head.ear);
      all.forEach(each -> each.hear("ding"));
      return new Listening("all", all);
    }

    public Future<Void> fill(SharedQueue<Long> queue) {
      return queue.put(7L);
    }

    public Future<Integer> circle(Echo echo, BellView self) {
      return echo.callBack(self);
    }

    public String kind(Object any) {
      return "released";
    }

    public String kind(Ear ear) {
      return "new";
    }
  }

  private String ear;
  private String bellName;
  private BellView bell;

  @BeforeEach
  void shareBoth() {
    ear = share(new Eardrum());
    bellName = share(new Bell());
    bell = objects.existing(BellView.class, bellName);
  }

  private Ear unused() {
    return objects.existing(Ear.class, ear);
  }

  @Test
  void aProxyThatWasNeverUsedIsAnArgumentAndKeepsTheOrderOfCalls() {
    await(bell.rung());
    Future<Integer> heard = bell.ringFor(unused());
    assertThat(await(bell.rung())).isEqualTo(1);
    assertThat(await(heard)).isEqualTo(1);
    objects.call(bellName, "ring_for", unused());
    assertThat(call(bellName, "rung")).isEqualTo(2L);
  }

  @Test
  void aProxyOfANameMeansItsPresentObject() {
    Ear byName = unused();
    Ear pinned = objects.pinned(byName);
    await(pinned.hear("first"));
    await(objects.drop(ear));
    assertThat(failureOf(bell.ringFor(unused()))).isInstanceOf(NoSuchObject.class).hasMessageContaining(ear);
    assertThat(await(bell.rung())).isZero();

    await(host().deployPlain(ear, new Eardrum()));
    assertThat(await(bell.ringFor(byName))).isEqualTo(1);
    assertThat(pinned).isNotEqualTo(objects.at(Ear.class, await(objects.reference(unused()))));
  }

  @Test
  void proxiesTravelInsideCollectionsRecordsAndBeans() {
    Head head = new Head();
    head.ear = unused();
    Listening back = await(bell.gather(Set.of(unused()), Map.of(unused(), Optional.of(unused())),
        new Marked(unused()), head));
    assertThat(back).isEqualTo(new Listening("all", List.of(unused(), unused(), unused())));
    assertThat(await(back.ears().get(0).hear("dong"))).isEqualTo(4);
  }

  @Test
  void aDictHasProxiesAsKeysAndValues() {
    SharedDict<Ear, Ear> dict = objects.dict(ear + "-dict", Ear.class, Ear.class);
    dict.set(unused(), unused());
    objects.batch(dict, calls -> calls.set(unused(), unused()));
    await(objects.together(calls -> calls.of(dict).set(unused(), unused())));
    assertThat(await(dict.copy())).isEqualTo(Map.of(unused(), unused()));
    assertThat(await(dict.length())).isEqualTo(1);
    assertThat(await(objects.blocking().map(ear + "-dict", Ear.class, Ear.class).get(unused()).hear("a"))).isEqualTo(1);
  }

  @Test
  void aBuiltInObjectIsAnArgument() {
    SharedQueue<Long> queue = objects.queue(ear + "-queue", Long.class);
    bell.fill(queue);
    assertThat(await(queue.get())).isEqualTo(7);
  }

  @Test
  void aCallBackIntoTheWaitingObjectFailsAtOnce() {
    assertThat(failureOf(bell.circle(objects.existing(Echo.class, ear), bell))).isInstanceOf(Denied.class)
        .hasMessageContaining("would wait for ever");
  }

  @Test
  void aLocalObjectThatAnswersIsRefusedWithTheRemedy() {
    assertThat(failureOf(bell.ringFor(sound -> Future.succeededFuture(0)))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("share it with SharedVerticle");
  }

  @Test
  void aClientOfTheBridgeThatFollowsTheAdviceIsCalledBack() {
    assertThat(failureOf(bell.ringFor(sound -> Future.succeededFuture(0))))
        .hasMessageContainingAll("offer its class with Workers", "references.md#callbacks-that-return-a-value");
    Workers workers = Workers.attach(objects);
    await(workers.offer("Eardrum", Eardrum.class));
    await(objects.host().create("Eardrum", Optional.of("own-ear"), DictValue.of()));
    assertThat(await(bell.ringFor(objects.existing(Ear.class, "own-ear")))).isEqualTo(1);
    assertThat(await(bell.ringFor(objects.existing(Ear.class, "own-ear")))).isEqualTo(2);
    await(workers.close());
  }

  @Test
  void aReleasedOverloadWinsUnlessTheCallerNamesTheOther() {
    assertThat(call(bellName, "kind", await(objects.reference(unused())))).isEqualTo("released");
    assertThat(call(bellName, "kind", (Object) null)).isEqualTo("released");
    assertThat(await(bell.kind(unused()))).isEqualTo("new");
  }

  @Test
  void proxiesOfOtherHostsAndOfLocksStayDistinct() {
    Vertx other = Vertx.vertx();
    try {
      assertThat(unused()).isEqualTo(unused()).isEqualTo(connect(port).existing(Ear.class, ear))
          .isNotEqualTo(await(SharedObjects.connect(other)).existing(Ear.class, ear));
      assertThat(objects.lock("a")).isNotEqualTo(objects.lock("a"));
    } finally {
      await(other.close());
    }
  }
}
