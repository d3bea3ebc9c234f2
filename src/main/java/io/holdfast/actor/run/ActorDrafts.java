package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.run.Commit.Change;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.object.transaction.Drafts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the calls of a transaction want of one actor. None of it is a fact before the commit, so snapshots, searches and
 * readers of the state need not know of it, and to take a call back is to forget it.
 */
final class ActorDrafts implements Drafts {
  /**
   * One call that has changed the actor, or has sent events.
   *
   * @param all the changes up to this call; null for none, and once no failure can lead back here
   * @param answer null unless it is kept for an idempotency key
   * @param firstEvent the number of its first event
   */
  private record Draft(Call call, Change all, long bytes, KeyedCall.Kept answer, long firstEvent) {
  }

  private final LoadedActor home;
  private final Runnable ended;
  private final List<Draft> drafts = new ArrayList<>(1);
  private Runnable revert; // commits the only draft, if that is of a revert; else null
  private Consumer<HoldfastException> outermostFailed = failure -> { };

  ActorDrafts(LoadedActor home, Runnable ended) {
    this.home = home;
    this.ended = ended;
  }

  private Change all() {
    return drafts.isEmpty() ? null : drafts.getLast().all;
  }

  /** Null if no call has changed anything. */
  Effects latest() {
    return all() == null ? null : all().activation().effects();
  }

  /** Those that are to be kept for idempotency keys. */
  Stream<KeyedCall.Kept> answers() {
    return drafts.stream().map(Draft::answer).filter(Objects::nonNull);
  }

  /**
   * A call has succeeded.
   *
   * @param change null if it has made none
   */
  void add(Call call, Change change) {
    InstanceReferences references = home.listeners() == null ? null : home.listeners().references;
    long firstEvent = firstEvent();
    if (change != null) {
      forgetNeedless(call);
      drafts.add(new Draft(call, change, change.facts().stream().mapToLong(ActorData::weigh).sum(), change.answer(),
          firstEvent));
    } else if (references != null && references.eventsSoFar() > firstEvent) {
      drafts.add(new Draft(call, all(), bytes(), null, firstEvent));
    }
  }

  void addAnswer(Call call, Function<LoadedActor, KeyedCall.Kept> answer) {
    drafts.add(new Draft(call, all(), bytes(), answer.apply(home), firstEvent()));
  }

  void addRevert(Call call, List<ActorFact> facts, Runnable commit) {
    drafts.add(new Draft(call, null, facts.stream().mapToLong(ActorData::weigh).sum(), null, firstEvent()));
    revert = commit;
  }

  private long firstEvent() {
    return home.listeners() == null ? 0 : home.listeners().references.firstEventOfCall();
  }

  /** Each draft has a copy of the earlier changes, so a long row of them would fill the heap. */
  private void forgetNeedless(Call now) {
    int at = drafts.size() - 2;
    Draft older = at < 0 ? null : drafts.get(at);
    if (older != null && !CallFrame.mayGoBackBetween(older.call, drafts.getLast().call, now)) {
      drafts.set(at, new Draft(older.call, null, 0, older.answer, older.firstEvent));
    }
  }

  void whenOutermostFails(Consumer<HoldfastException> then) {
    outermostFailed = then;
  }

  @Override
  public int count() {
    return drafts.size();
  }

  @Override
  public void keepFirst(int count) {
    if (count < drafts.size()) {
      if (home.listeners() != null) {
        home.listeners().references.keepEvents(drafts.get(count).firstEvent);
      }
      drafts.subList(count, drafts.size()).clear();
      revert = null;
      Optional.ofNullable(home.code()).ifPresent(ActorCode::forget);
    }
  }

  @Override
  public long bytes() {
    return drafts.isEmpty() ? 0 : drafts.getLast().bytes;
  }

  @Override
  public void commit() {
    if (revert != null) {
      revert.run();
    } else if (all() != null) {
      Commit.of(home, all(), answers().toList());
    } else if (answers().findAny().isPresent()) {
      new Commit(home, null, null).add(answers().map(KeyedCall.Kept::fact).toList());
    }
  }

  @Override
  public void end(HoldfastException failure) {
    ended.run();
    if (home.code() != null) {
      home.code().afterTransaction();
    }
    if (failure != null) {
      outermostFailed.accept(failure);
    }
  }
}
