package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.plain.Parcels.Courier;
import io.holdfast.client.plain.Parcels.CourierActor;
import io.holdfast.client.plain.Parcels.Parcel;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.types.SharedSchedule;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call that is made later reaches the key that was meant, or is refused at once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlannedNamesTest {
  @Closing
  private KeptHost kept;
  private SharedObjects objects;
  private SharedSchedule plans;

  @SharedType("parcel")
  public interface Notes {
    Future<String> note(String what);

    Future<List<String>> ran();
  }

  @BeforeAll
  void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    Vertx vertx = kept.host().vertx();
    await(vertx.deployVerticle(SharedVerticle.perKey("parcel", Parcel.class, key -> new Parcel())));
    await(vertx.deployVerticle(Actors.of(CourierActor.class)));
    objects = await(SharedObjects.connect(vertx));
    plans = objects.schedule("plans");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann", "d'arcy", "o%27hara", "50%", "a/b*", "\"\\\n", ""})
  void aCallOfAViewAndAKeyReachesThatKey(String key) {
    await(plans.after("job", Duration.ZERO, ObjectCall.of(Notes.class, key, parcel -> parcel.note(key))));
    until("the job has run", () -> await(objects.actor(Notes.class, key).ran()).equals(List.of(key)));
    assertThat(await(objects.actor(Notes.class, "o'hara").ran())).isEmpty();
  }

  @Test
  void theFunctionMakesOneCallAndNothingElse() {
    assertThat(ObjectCall.of(Notes.class, "d'arcy", Notes::ran)).isEqualTo(ObjectCall.of("parcel/d%27arcy", "ran"));
    Stream.<Function<Notes, Future<?>>>of(parcel -> Future.succeededFuture(), parcel -> parcel.ran().map(List::size),
        parcel -> parcel.ran().onSuccess(List::clear), parcel -> Future.all(parcel.ran(), parcel.ran()))
        .forEach(wrong -> assertThatThrownBy(() -> ObjectCall.of(Notes.class, "ann", wrong))
            .isInstanceOf(BadArguments.class).hasMessageContaining("must call one method of Notes"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"parcel/d'arcy", "parcel/50%", "parcel/%41", "parcel/a\n", "undeployed/d'arcy", "d'arcy"})
  void aMalformedNameIsRefusedWhenTheCallIsPlanned(String name) {
    ObjectCall call = ObjectCall.of(name, "ran");
    Courier courier = objects.actor(Courier.class, "1");
    Stream.of(plans.after("wrong", Duration.ofDays(1), call), plans.at("wrong", 1, call),
        plans.every("wrong", 1_000, call), plans.cron("wrong", "@daily", call, "UTC"),
        courier.tellByName(name, "ran"), courier.orderByName(name, "ran"))
        .forEach(planned -> assertThat(failureOf(planned))
            .hasMessageContaining(name.contains("/") ? "from its type and key" : "a name has"));
    assertThat(await(plans.remove("wrong"))).isFalse();
  }

  @Test
  void anObjectThatIsNoActorMayHaveASlashAndAPercentSign() {
    await(plans.after("sale", Duration.ofDays(1), ObjectCall.of("prices/50%", "put", 1)));
    await(objects.queue("prices/50%", Long.class).size());
    await(objects.actor(Courier.class, "2").tellByName("prices/50%", "size"));
  }
}
