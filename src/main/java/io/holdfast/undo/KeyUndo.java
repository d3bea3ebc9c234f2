package io.holdfast.undo;

import io.holdfast.overview.ActorPart;
import io.holdfast.overview.PastTurn.KeyChange;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastTurn.TurnEventKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The idempotency keys. That of an undone call is free, unless the call has reached beyond its actor, or a part of
 * it stays. A repeat would do that twice, so it is told that the call was undone.
 */
final class KeyUndo implements PartUndo {
  private final LongSupplier clock;
  private final Map<String, FollowedKey> keys = new LinkedHashMap<>(); // by id
  private int reverts;
  private boolean wereDropped;

  private static final class FollowedKey {
    private KeyStatus wanted;
    private KeyChange now;
    private int revertsBefore;

    boolean differs(long nowMs) {
      return switch (now.status()) {
        case FREE -> wanted == KeyStatus.DONE;
        case UNDONE -> wanted == KeyStatus.DONE && now.untilMs() > nowMs;
        case DONE -> wanted != KeyStatus.DONE && now.untilMs() > nowMs;
        case FAILED -> false;
      };
    }
  }

  KeyUndo(LongSupplier clock) {
    this.clock = clock;
  }

  @Override
  public void add(TurnFate fate) {
    boolean isPartlyLost = !fate.isUndone() && fate.undoesSome && !fate.isFaulty && !fate.isRevert();
    boolean isUndone = fate.isUndone() || isPartlyLost;
    boolean sends = fate.turn.events().stream().anyMatch(event -> event.kind() == TurnEventKind.SENT);
    for (KeyChange change : fate.turn.keys()) {
      KeyStatus wanted = change.isOwn() ? change.status() == KeyStatus.DONE ? KeyStatus.FREE : null
          : !fate.isRevert() ? null : change.status() == KeyStatus.DONE ? KeyStatus.UNDONE : KeyStatus.DONE;
      if (isUndone && wanted != null && !keys.containsKey(change.id())) {
        keys.computeIfAbsent(change.id(), first -> new FollowedKey()).wanted = wanted;
      } else if (!isUndone && change.isOwn()) {
        keys.remove(change.id()); // it was freed, and its new call stays
      }
      Optional.ofNullable(keys.get(change.id())).ifPresent(key -> {
        key.now = change;
        key.revertsBefore = reverts + (fate.isRevert() ? 1 : 0);
      });
      if ((sends || isPartlyLost) && change.isOwn()) {
        mustNotRepeat(change.id());
      }
    }
    if (sends) {
      mustNotRepeat(fate.keyOfCause);
    }
    reverts += fate.isRevert() ? 1 : 0;
    wereDropped |= isUndone && fate.turn.events().stream().anyMatch(event -> event.part() == ActorPart.ANSWERS);
  }

  private void mustNotRepeat(String id) {
    Optional.ofNullable(keys.get(id)).filter(key -> key.wanted == KeyStatus.FREE)
        .ifPresent(key -> key.wanted = KeyStatus.UNDONE);
  }

  private Map<String, KeyStatus> differing() {
    Map<String, KeyStatus> all = new LinkedHashMap<>();
    keys.values().stream().filter(key -> key.differs(clock.getAsLong()))
        .forEach(key -> all.put(key.now.id(), key.wanted));
    return all;
  }

  /** Calls whose changes add up to nothing are not undone. But a revert may have ended before their keys. */
  @Override
  public boolean differs() {
    return !wereDropped
        && keys.values().stream().anyMatch(key -> key.revertsBefore < reverts && key.differs(clock.getAsLong()));
  }

  @Override
  public List<String> difference() {
    return TurnText.ofKeys(differing().values());
  }

  @Override
  public Stream<String> shortfalls() {
    return wereDropped ? Stream.of("its idempotency keys were dropped, so repeats of its earlier calls run again")
        : Stream.empty();
  }

  @Override
  public void writeTo(UndoTurns turns) {
    differing().forEach(turns::key);
  }
}
