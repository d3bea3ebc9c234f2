package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program mends a state with classes that lack some of its fields. */
class OlderMendTest {
  @Closing
  private KeptHost kept;
  private SharedObjects objects;

  @SharedType("tenant")
  interface Tenant {
    Future<Void> moveIn();
  }

  record Flat(String city, int floor) { }

  record Lease(int rent, Flat flat, List<Flat> earlier) { }

  record OldFlat(String city) { }

  record OldLease(int rent, OldFlat flat, List<OldFlat> earlier) { }

  static class OldLeaseBean {
    public OldFlat flat;
    public List<OldFlat> earlier;
  }

  static class TenantActor extends Actor<Lease> implements Tenant {
    @Override
    protected Lease initial() {
      return new Lease(0, null, List.of());
    }

    @Override
    public Future<Void> moveIn() {
      setState(leaseIn("Ulm"));
      return Future.succeededFuture();
    }
  }

  private static Lease leaseIn(String city) {
    return new Lease(900, new Flat(city, 3), List.of(new Flat("Kiel", 5)));
  }

  @BeforeEach
  void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    await(kept.host().vertx().deployVerticle(Actors.of(TenantActor.class)));
    objects = await(SharedObjects.connect(kept.host().vertx()));
    await(objects.actor(Tenant.class, "ann").moveIn());
  }

  private Lease stored() {
    return await(objects.state("tenant/ann", Lease.class)).state();
  }

  @Test
  void aBeanKeepsUnknownFieldsAtAnyDepth() {
    await(objects.mend("tenant/ann", OldLeaseBean.class, lease -> {
      lease.flat = new OldFlat("Bonn");
      return lease;
    }));
    assertThat(stored()).isEqualTo(leaseIn("Bonn"));
  }

  @Test
  void aRecordThatLacksANestedFieldChangesNothing() {
    assertThatThrownBy(() -> await(objects.mend("tenant/ann", OldLease.class,
        was -> new OldLease(was.rent, new OldFlat("Bonn"), was.earlier)))).hasMessageContaining("mend it as a Map");
    assertThat(stored()).isEqualTo(leaseIn("Ulm"));
  }
}
