package io.holdfast.actor;

import static io.holdfast.actor.Shelf.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.holdfast.actor.Shelf.Post;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What users do with entries, and their slips. {@link EntriesRandomTest} has disks and crashes. */
class EntriesTest {
  private final Map<String, Function<Shelf, Future<?>>> steps = new HashMap<>();
  private final ActorKit<Script> kit = ActorKit.of(Actors.of(Shelf.class, () -> new Shelf(steps)), Script.class, "one");

  private String step(Function<Shelf, Future<?>> step) {
    steps.put("step " + steps.size(), step);
    return "step " + (steps.size() - 1);
  }

  private Future<Object> run(Function<Shelf, Future<?>> step) {
    return kit.actor().run(step(step));
  }

  private Future<Object> let(Consumer<Shelf> step) {
    return run(shelf -> {
      step.accept(shelf);
      return Future.succeededFuture();
    });
  }

  private void done(Consumer<Shelf> step) {
    assertThat(let(step).cause()).isNull();
  }

  private Object keys(Function<Shelf, Future<? extends List<? extends Map.Entry<?, ?>>>> range) {
    Future<Object> keys = run(shelf -> range.apply(shelf).map(all -> all.stream().map(Map.Entry::getKey).toList()));
    assertThat(keys.cause()).isNull();
    return keys.result();
  }

  private Map<Long, String> numbered() {
    return kit.entries("numbered", Long.class, String.class);
  }

  private Map<String, Post> posts() {
    return kit.entries("posts", String.class, Post.class);
  }

  @Test
  void numbersSortByTheirValuesAndTextByItsCodePoints() {
    List<Long> numbers = List.of(Long.MIN_VALUE, -65_537L, -257L, -256L, -2L, -1L, 0L, 1L, 255L, 256L, Long.MAX_VALUE);
    List<String> texts = List.of("", "\0", "a", "a\0", "ab", "b", "\uFFFD", "😀");
    done(shelf -> {
      numbers.forEach(number -> shelf.numbered.put(number, "n"));
      texts.forEach(text -> shelf.posts.put(text, post(text)));
    });
    assertThat(kit.restart().entries("numbered", Long.class, String.class).keySet()).containsExactlyElementsOf(numbers);
    assertThat(posts().keySet()).containsExactlyElementsOf(texts);
    assertThat(keys(shelf -> shelf.posts.startingWith("a").descending(9))).isEqualTo(List.of("ab", "a\0", "a"));
    assertThat(keys(shelf -> shelf.numbered.after(-2L).through(1L).ascending(9))).isEqualTo(List.of(-1L, 0L, 1L));
    assertThat(keys(shelf -> shelf.numbered.from(5L).before(1L).ascending(9))).isEqualTo(List.of());
  }

  @Test
  void entriesKeepTheirActorUntilItDeletesItself() {
    done(shelf -> shelf.numbered.put(1L, "one"));
    assertThat(kit.advance(Duration.ofMinutes(5)).state(Shelf.State.class)).isPresent();
    done(shelf -> {
      shelf.posts.put("lost", post("x"));
      shelf.delete();
      shelf.numbered.put(2L, "two");
    });
    assertThat(numbered()).containsExactly(entry(2L, "two"));
    assertThat(posts()).isEmpty();
    done(Shelf::delete);
    assertThat(kit.isDeleted()).isTrue();
    assertThat(numbered()).isEmpty();
    done(shelf -> shelf.numbered.remove(2L).clear());
    assertThat(kit.use().actors()).isZero();
  }

  @Test
  void aChangeInsideAValueCountsUnlessTheOperationFails() {
    done(shelf -> {
      Post first = post("first");
      shelf.posts.put("a", first).put("b", post("second"));
      first.likes().add("after the put");
    });
    run(shelf -> shelf.posts.get("a").compose(one -> shelf.posts.ascending(2).map(all -> {
      assertThat(all.get(0).getValue()).isSameAs(one);
      return all.get(1).getValue().likes().add("in a range");
    })));
    run(shelf -> shelf.posts.get("a").map(one -> one.likes().add("never")).compose(added -> Future.failedFuture("no")));
    assertThat(posts()).containsExactly(entry("a", post("first", "after the put")),
        entry("b", post("second", "in a range")));
    assertThat(kit.actor().look(step(shelf -> shelf.posts.get("a").map(one -> one.likes().add("x")))).cause())
        .hasMessageContaining("reads = true");
    assertThat(kit.actor().look(step(shelf -> shelf.posts.get("a").map(Post::text))).result()).isEqualTo("first");
  }

  @Test
  void aReadGivesWhatWasThereWhenItWasMade() {
    done(shelf -> shelf.numbered.put(1L, "old"));
    Future<Object> seen = run(shelf -> {
      Future<String> one = shelf.numbered.get(1L);
      Future<Long> size = shelf.numbered.put(1L, "new").put(2L, "new").size();
      shelf.numbered.clear().put(3L, "last");
      return Future.all(one, size).map(all -> all.list());
    });
    assertThat(seen.result()).isEqualTo(List.of("old", 2L));
    assertThat(numbered()).containsExactly(entry(3L, "last"));
  }

  @Test
  void anOperationThatDoesNotWaitForItsReadFailsAlsoWhileAllIsInTheHeap() {
    assertThat(let(shelf -> shelf.numbered.get(1L).onSuccess(none -> shelf.numbered.put(1L, "lost"))).cause())
        .isInstanceOf(Failed.class).hasMessageContaining("has ended before its read");
    assertThat(numbered()).isEmpty();
  }

  @Test
  void aRefusalFailsTheOperationAlthoughVertxSwallowsIt() {
    assertThat(run(shelf -> shelf.numbered.put(1L, "half").get(1L).onSuccess(one -> shelf.numbered.put(2L, null)))
        .cause()).hasMessageContaining("call remove()");
    assertThat(numbered()).isEmpty();
  }

  @Test
  void aHelperThatIsMadeOnFirstUseWorksInEachOperation() {
    record Helper(Entries<Long, String> entries) {
    }

    kit.restart(Actors.of(Shelf.class, () -> new Shelf(steps) {
      private transient Helper helper;

      @Override
      public Future<Object> run(String step) {
        helper = helper == null ? new Helper(numbered) : helper;
        return helper.entries().put(Long.valueOf(step), step).size().map(size -> size);
      }
    }));
    assertThat(Stream.of("1", "2", "3").map(step -> kit.actor().run(step).result())).containsExactly(1L, 2L, 3L);
  }

  @Test
  void codeOfAnEarlierOperationCannotChangeTheEntriesOfTheNext() {
    List<Runnable> late = new ArrayList<>();
    done(shelf -> late.add(() -> shelf.numbered.put(1L, "late")));
    done(shelf -> assertThatThrownBy(late.get(0)::run).hasMessageContaining("runs that this code belongs to"));
    assertThat(numbered()).isEmpty();
  }

  @Test
  void whatIsBeyondALimitIsRefusedAndChangesNothing() {
    String large = "x".repeat(EntryBytes.LARGEST_VALUE - 2);
    Object deep = Stream.<Object>iterate("x", List::of).skip(EntryBytes.DEEPEST + 1).findFirst().orElseThrow();
    Map<String, Consumer<Shelf>> beyond = Map.of(
        "bytes as UTF-8", shelf -> shelf.posts.put("é".repeat(513), post("")),
        "bytes as JSON", shelf -> shelf.numbered.put(1L, large + "x"),
        "levels deep", shelf -> shelf.any.put(1, deep),
        "changes at most", shelf -> LongStream.range(1, 10).forEach(key -> shelf.numbered.put(key, large)),
        "changes at most 100000", shelf -> LongStream.rangeClosed(1, 100_000).forEach(shelf.numbered::remove),
        "0 to 10000 entries", shelf -> shelf.numbered.ascending(10_001));
    beyond.forEach((why, slip) -> assertThat(let(shelf -> {
      shelf.numbered.put(0L, "before");
      slip.accept(shelf);
    }).cause()).isInstanceOf(TooLarge.class).hasMessageContaining(why));
    assertThat(kit.isDeleted()).isTrue();

    LongStream.range(0, 9).forEach(key -> done(shelf -> shelf.numbered.put(key, large)));
    assertThat(run(shelf -> shelf.numbered.ascending(9)).cause()).isInstanceOf(TooLarge.class)
        .hasMessageContaining("only the first 7");
    assertThat(run(shelf -> shelf.numbered.getAll(LongStream.range(0, 9).boxed().toList())).cause())
        .isInstanceOf(TooLarge.class).hasMessageContaining("ask for fewer");
  }

  @Test
  void onlyAnOperationThatReadsMayGoThroughAnyNumberOfValuesThatItCouldChange() {
    String large = "x".repeat(1_000_000);
    IntStream.range(0, 17).forEach(key -> done(shelf -> shelf.posts.put("" + key, post(large))));
    String all = step(shelf -> Future.all(IntStream.range(0, 17).mapToObj(key -> shelf.posts.get("" + key)).toList())
        .map(CompositeFuture::size));
    assertThat(kit.actor().run(all).cause()).isInstanceOf(TooLarge.class).hasMessageContaining("reads = true");
    assertThat(kit.actor().look(all).result()).isEqualTo(17L);
  }

  @Test
  void whatWouldNotComeBackIsRefusedWhereItIsPut() {
    Map<String, Consumer<Shelf>> slips = Map.of(
        "cannot be kept", shelf -> shelf.any.put(1, new Thread()),
        "the entry 2 in 'any' of 'script/one'", shelf -> shelf.any.put(2, post("comes back as a map")),
        "without a name", shelf -> shelf.any.put(3, new RefValue("~a1", "list", 1)),
        "come back unsorted", shelf -> shelf.any.put(4, new TreeMap<>(Map.of("a", "b"))),
        "surrogate", shelf -> shelf.posts.remove("\uD83D"),
        "call remove()", shelf -> shelf.numbered.put(1L, null),
        "are numbers", shelf -> shelf.numbered.startingWith("1"),
        "declare entries in a field", shelf -> shelf.entries("late", Long.class, String.class));
    slips.forEach((why, slip) -> assertThat(let(slip).cause()).hasMessageContaining(why));
    assertThatThrownBy(() -> EntryForm.of("a b", Long.class, String.class)).hasMessageContaining("letters, digits");
    assertThatThrownBy(() -> EntryForm.of("a", Double.class, String.class)).hasMessageContaining("String, Long");
  }

  @Test
  void aHandlerOfRefusalsIsToldHowToUseEntries() {
    kit.restart(Actors.of(Shelf.class, () -> new Shelf(steps) {
      @Override
      protected void refused(ObjectCall call, HoldfastException error) {
        numbered.put(1L, "refused");
      }
    })).stub("jobs", call -> Integer.parseInt("no"));
    done(shelf -> shelf.send(ObjectCall.of("jobs", "put", 1)));
    assertThat(kit.failed()).singleElement().asString().contains("send this actor a message");
  }

  // ---------------------------------------------------------------- other versions of the class

  @SharedType("script")
  interface Later {
    Future<String> text(String key);

    Future<Void> write(String key);
  }

  /** Its posts have lost a component, and the other entries are not declared. */
  static class Forgetful extends Actor<Shelf.State> implements Later {
    record Note(String text) {
    }

    final Entries<String, Note> posts = entries("posts", String.class, Note.class);

    @Override
    protected Shelf.State initial() {
      return new Shelf.State(0);
    }

    @Override
    public Future<String> text(String key) {
      return posts.get(key).map(Note::text);
    }

    @Override
    public Future<Void> write(String key) {
      return Future.succeededFuture(posts.put(key, new Note("new"))).mapEmpty();
    }
  }

  @StateVersion(2)
  static final class Upgrading extends Forgetful {
    Upgrading() {
      posts.upgradeWith((version, old) -> new Note(((Map<?, ?>) old).get("text") + " of version " + version));
    }

    @Override
    protected Shelf.State upgrade(long version, Map<String, Object> parts) {
      return new Shelf.State(2);
    }
  }

  static final class OtherKeys extends Actor<Shelf.State> implements Later {
    private final Entries<Long, String> posts = entries("posts", Long.class, String.class);

    @Override
    protected Shelf.State initial() {
      return new Shelf.State(0);
    }

    @Override
    public Future<String> text(String key) {
      return posts.get(Long.valueOf(key));
    }

    @Override
    public Future<Void> write(String key) {
      return Future.succeededFuture(posts.clear().put(Long.valueOf(key), "new")).mapEmpty();
    }
  }

  @Test
  void aClassThatWouldLoseOrMissEntriesIsRefusedUntilItsVersionIsRaised() {
    done(shelf -> shelf.posts.put("a", post("old", "ana")).put("b", post("old")));
    Later later = kit.restart(Actors.of(Forgetful.class)).actor(Later.class, "one");
    assertThat(later.text("a").cause()).isInstanceOf(Unavailable.class).hasMessageContaining("component 'likes'");
    kit.restart(Actors.of(Shelf.class, () -> new Shelf(steps)));
    done(shelf -> shelf.numbered.put(1L, "one"));
    kit.restart(Actors.of(Forgetful.class));
    assertThat(later.write("c").cause()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("does not declare the entries 'numbered'");

    kit.restart(Actors.of(Upgrading.class));
    later.write("b");
    kit.restart();
    assertThat(List.of(later.text("a").result(), later.text("b").result())).containsExactly("old of version 1", "new");
    assertThat(numbered()).hasSize(1);
    kit.restart(Actors.of(Shelf.class, () -> new Shelf(steps)));
    assertThat(let(shelf -> shelf.posts.remove("b")).cause()).hasMessageContaining("older than the state");
  }

  @Test
  void keysOfAnotherKindAreRefusedUntilTheEntriesAreCleared() {
    done(shelf -> shelf.posts.put("1", post("old")));
    Later later = kit.restart(Actors.of(OtherKeys.class)).actor(Later.class, "one");
    assertThat(later.text("1").cause()).isInstanceOf(Unavailable.class).hasMessageContaining("are text");
    later.write("1");
    assertThat(later.text("1").result()).isEqualTo("new");
  }

  @Test
  void theFactsKeepTheirForm() {
    FactCodec codec = FactObject.STORED.facts();
    Map.of(new EntriesCounted("seats", 7, false, 1, 2, 30), "[\"entries_counted\",{\"name\":\"seats\",\"space\":7,"
            + "\"text_keys\":false,\"version\":1,\"size\":2,\"bytes\":30}]",
        new EntriesWritten(7, 1, List.of(Value.of(4)), List.of(List.of(Value.of(5), Value.of("ana")))),
        "[\"entries_written\",{\"space\":7,\"version\":1,\"removed\":[4],\"put\":[[5,\"ana\"]]}]")
        .forEach((fact, golden) -> {
          assertThat(codec.encode(fact)).asString().isEqualTo(golden);
          assertThat(codec.decode(golden.getBytes(StandardCharsets.UTF_8))).isEqualTo(fact);
        });
  }
}
