package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.Replay;
import io.holdfast.overview.Who;
import io.holdfast.overview.Who.Holds;
import io.holdfast.overview.Who.Waits;
import io.holdfast.types.lock.ConditionObject;
import io.holdfast.types.lock.LockObject;
import io.holdfast.types.lock.RwLockObject;
import io.holdfast.types.queue.QueueObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@code who} says about objects of each type that can be held. */
class WhoTest extends KitPerTest {
  private static final String A = "aaaaaaaa0000000000";
  private static final String B = "bbbbbbbb0000000000";
  private static final String C = "cccccccc0000000000";

  private Who who() {
    return (Who) ObjectOperations.MODEL.operation("who").resultObject(kit.callAnonymously("who").result());
  }

  @Test
  void readersAndWriters() {
    kit = ObjectKit.of(RwLockObject.class);
    kit.call(A, "x", "acquire_read");
    kit.passTime(10);
    kit.call(B, "", "lease_read", 500);
    kit.call(C, "", "acquire_write", 1_000);
    kit.passTime(90);
    Who who = who();
    Optional<Long> token = who.holders().get(0).token();
    assertThat(who.holders()).containsExactly(
        new Holds("aaaaaaaa", "", "x", "read", 1, 100, Optional.empty(), token, Optional.empty()),
        new Holds("bbbbbbbb", "", "", "read", 1, 90, Optional.of(410L), token, Optional.empty()));
    assertThat(who.waiting()).containsExactly(
        new Waits(1, "cccccccc", "", "", "acquire_write", true, 90, Optional.of(910L)));
    kit.endSession(A);
    kit.endSession(B);
    assertThat(who().holders()).extracting(Holds::kind).containsExactly("write");
  }

  @Test
  void whoWaitsForASignalIsListedAndWhoOnlyWatchesIsNot() {
    kit = ObjectKit.of(ConditionObject.class);
    kit.call(A, "", "acquire");
    kit.call(A, "", "await");
    kit.passTime(5);
    KitCall lease = kit.call(B, "", "lease", 60_000);
    kit.call(B, "", "lost", who().holders().get(0).token().orElseThrow());
    kit.call(C, "", "facts", 100);
    kit.call(C, "", "acquire");
    assertThat(lease.isAnswered()).isTrue();
    assertThat(who().waiting()).extracting(Waits::operation).containsExactly("await", "acquire");
    assertThat(who().waiting()).extracting(Waits::blocked).containsExactly(false, true);
  }

  @Test
  void aLockThatBelongsToNobodyKnowsWhoLockedItUntilTheHostRestarts() {
    kit = ObjectKit.of(LockObject.class, "owned", false);
    kit.call(A, "", "acquire");
    kit.passTime(20);
    assertThat(who().holders()).extracting(Holds::client, Holds::heldMs).containsExactly(
        tuple("aaaaaaaa", 20L));
    kit.endSession(A);
    assertThat(who().held()).isEqualTo(1);
    kit = kit.restarted();
    assertThat(who().holders()).extracting(Holds::client).containsExactly("");
  }

  @Test
  void leasedItemsAreHeldSinceTheyWereDelivered() {
    kit = ObjectKit.of(QueueObject.class);
    kit.call(A, "", "put", "x");
    kit.call(B, "", "lease", 1_000);
    kit.passTime(600);
    kit.call(B, "", "extend", 1, 1_000);
    kit.passTime(100);
    kit.call(C, "", "get");
    assertThat(who().holders()).containsExactly(
        new Holds("bbbbbbbb", "", "", "item", 1, 700, Optional.of(900L), Optional.empty(), Optional.empty()));
    assertThat(who().waiting()).extracting(Waits::blocked).containsExactly(false);
  }

  @Test
  void watchersNeverSeeAWholeSessionId() {
    kit = ObjectKit.of(LockObject.class);
    KitCall watching = kit.call(C, "", "facts", 1);
    kit.call(A, "", "acquire");
    kit.passTime(1_000);
    String facts = watching.result() + " " + kit.callAnonymously("facts").result();
    assertThat(facts).contains("'session': 'aaaaaaaa'").doesNotContain(A);
    assertThat(kit.facts().toString()).contains(A); // the journal needs it
    assertThat(Replay.used(kit.runtime()).holdings()).extracting(one -> one.holder().session()).containsExactly(A);
  }
}
