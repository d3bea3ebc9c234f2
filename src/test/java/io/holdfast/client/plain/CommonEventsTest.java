package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.plain.ListenersTest.Feed;
import io.holdfast.client.plain.ListenersTest.News;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Listeners that get the same event share the work of sending it, and cannot tell. */
class CommonEventsTest extends WithHost {
  private Heard heard;

  @BeforeEach
  void hearNothingYet() {
    heard = new Heard();
  }

  @Test
  void eachListenerGetsItsPartOfABurstInOrder() {
    interface Dealer {
      void deal(Consumer<Integer> one, Consumer<Integer> two, Consumer<Integer> three);
    }
    objects.existing(Dealer.class, share(new Object() {
      public void deal(Consumer<Integer> one, Consumer<Integer> two, Consumer<Integer> three) {
        for (int i = 0; i < 5_000; i++) {
          one.accept(i);
          (i % 3 == 0 ? two : three).accept(i);
        }
      }
    })).deal(i -> heard.add("one " + i), i -> heard.add("two " + i), i -> heard.add("three " + i));
    IntStream.range(0, 5_000).forEach(i -> heard.expect("one " + i, (i % 3 == 0 ? "two " : "three ") + i));
  }

  @Test
  void eachListenerGetsWhatAMutableEventWasAtItsCall() {
    interface Teller {
      void tell(Consumer<List<String>> one, Consumer<List<String>> other);
    }
    objects.existing(Teller.class, share(new Object() {
      public void tell(Consumer<List<String>> one, Consumer<List<String>> other) {
        List<String> event = new ArrayList<>(List.of("a"));
        one.accept(event);
        event.add("b");
        other.accept(event);
        event.clear();
      }
    })).tell(heard::add, heard::add);
    heard.expect(List.of("a"), List.of("a", "b"));
  }

  public interface Door {
    void opened(String by);

    void closed(String by);
  }

  @Test
  void theSameArgumentsForAnotherMethodAreAnotherEvent() {
    interface Porter {
      void pass(Door door);
    }
    objects.existing(Porter.class, share(new Object() {
      public void pass(Door door) {
        door.opened("Ann");
        door.closed("Ann");
      }
    })).pass(new Door() {
      @Override
      public void opened(String by) {
        heard.add("opened by " + by);
      }

      @Override
      public void closed(String by) {
        heard.add("closed by " + by);
      }
    });
    heard.expect("opened by Ann", "closed by Ann");
  }

  @Test
  void eachListenerReadsACommonEventAsItsOwnType() {
    interface Teller {
      void tell(Consumer<Integer> one, Consumer<Long> other);
    }
    objects.existing(Teller.class, share(new Object() {
      public void tell(Consumer<Integer> one, Consumer<Integer> other) {
        one.accept(7);
        other.accept(7);
      }
    })).tell(heard::add, heard::add);
    heard.expect(7, 7L);
  }

  @Test
  void commonEventsComeOnceThroughSmallFrames() {
    SharedObjects narrow = connect(await(Bridge.start(host(), new BridgeOptions(KEY).setAddress("127.0.0.1", 0)
        .setFrameBytes(1 << 16))).port());
    Feed feed = narrow.existing(Feed.class, share(new News()));
    await(Future.all(IntStream.range(0, 3).mapToObj(i -> feed.addListener(text -> heard.add(text.strip() + i)))
        .toList()));
    feed.flood(30, 5_000); // the host makes its answers shorter, and so divides events between two of them
    IntStream.range(0, 30).forEach(i -> heard.expect(i + "0", i + "1", i + "2"));
    await(narrow.close());
  }

  @Test
  void aCommonEventIsWrittenOnceOnlyForAClientThatAsksForThat() {
    OwnPolls polls = new OwnPolls();
    polls.tellBoth("a", 1);
    assertThat(polls.next(true)).hasToString("[[[1, 2], 'accept', ['a']]]");
    polls.tellBoth("b", 1);
    assertThat(polls.next(false)).hasToString("[[[1], 'accept', ['b']], [[2], 'accept', ['b']]]");
  }

  @Test
  void aListenerGetsAnEventThatHasAlreadyLeftForAnother() {
    OwnPolls polls = new OwnPolls();
    polls.listeners.get(0).accept("a");
    assertThat(polls.next(true)).hasToString("[[[1], 'accept', ['a']]]");
    polls.listeners.get(1).accept("a");
    assertThat(polls.next(true)).hasToString("[[[2], 'accept', ['a']]]");
  }

  @Test
  void aLargeEventCountsOnceHoweverManyGetIt() {
    OwnPolls polls = new OwnPolls();
    polls.tellBoth("x".repeat(1 << 20), 10_000);
    assertThat(polls.beginsWithGap()).isFalse();
  }

  @Test
  void anEventThatIsRepeatedWithoutEndFillsTheMailbox() {
    OwnPolls polls = new OwnPolls();
    polls.tellBoth("a", 200_000);
    assertThat(polls.beginsWithGap()).isTrue();
  }

  /** A client of the documented protocol, with the listeners 1 and 2 at an object of its own. */
  private final class OwnPolls {
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final String name = share(new Object() {
      public void add(Consumer<String> listener) {
        listeners.add(listener);
      }

      public void tell(String text, int times) {
        IntStream.range(0, times).forEach(i -> listeners.forEach(each -> each.accept(text)));
      }
    });
    private DictValue answer = DictValue.of("stream", "", "next", 0);

    OwnPolls() {
      next(true);
      List.of("1", "2").forEach(id -> call(name, "add", new RefValue(id, ReferenceNames.FUNCTION, 0)));
    }

    void tellBoth(String text, int times) {
      call(name, "tell", text, times);
    }

    ListValue next(boolean makesCopies) {
      answer = (DictValue) await(objects.call(name, ReferenceNames.EVENTS, answer.get("stream"), answer.get("next"),
          makesCopies));
      return (ListValue) answer.get("events");
    }

    boolean beginsWithGap() {
      return ((ListValue) next(true).items().get(0)).items().get(1) == Value.none();
    }
  }
}
