package io.holdfast.undo;

import io.holdfast.overview.PastTurn;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows one part of an actor through its turns, and knows what takes it back. */
interface PartUndo {
  /** What a revert does to one turn. */
  final class TurnFate {
    final PastTurn turn;
    final boolean isFaulty;
    /** Whether what this turn changes goes back, if it is chosen. Otherwise only what an earlier one has begun with. */
    final boolean begins;
    /** The parts set these. */
    boolean undoesSome;
    boolean keepsSome;
    /** Whether it is the run of a reminder that a faulty change has set. */
    boolean followsFault;
    /** The key of the call that has set the reminder whose run it is; null for none. */
    String keyOfCause;

    private final boolean isWhole;

    TurnFate(PastTurn turn, RevertChoice choice) {
      this.turn = turn;
      isWhole = choice.isWhole();
      isFaulty = choice.isFaulty(turn);
      begins = isFaulty || isWhole || !choice.beforeFirst();
    }

    /**
     * Notes that the turn has changed something, and returns whether that goes back. What an actor was made with goes
     * only with the whole actor.
     */
    boolean undoes(boolean isChosen, boolean hasBegun) {
      boolean creates = turn.change().before().isEmpty() && turn.change().after().isPresent();
      boolean undoes = isChosen && (hasBegun || begins && (isWhole || !creates));
      undoesSome |= undoes;
      keepsSome |= !undoes;
      return undoes;
    }

    boolean isUndone() {
      return isWhole || undoesSome && !keepsSome;
    }

    boolean isRevert() {
      return turn.change().by().kind().equals("operator") && turn.change().operation().equals("revert_actor");
    }
  }

  /** Takes the next turn. The parts get it in the order of {@link ActorPart}. */
  void add(TurnFate fate);

  /** Whether this part alone is a reason to revert the actor. */
  boolean differs();

  /** The same just after a revert, which may have stored the values in another version. */
  default boolean differsAfterRevert() {
    return differs();
  }

  /** Says what the revert changes. */
  List<String> difference();

  /** Says why the actor will not be whole. */
  default Stream<String> shortfalls() {
    return Stream.empty();
  }

  /** Says why the part cannot be reverted at all. */
  default Optional<String> refusal() {
    return Optional.empty();
  }

  void writeTo(UndoTurns turns);
}
