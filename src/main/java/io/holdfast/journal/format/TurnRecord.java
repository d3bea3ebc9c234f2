package io.holdfast.journal.format;

import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The result of one turn. It is stored as a whole or not at all.
 *
 * @param object the object's name
 * @param incarnation the incarnation of the object
 * @param firstNumber the number of the first fact; the facts of one object are numbered from 1 without gaps
 * @param facts the facts in the order in which they were applied; empty if only an answer must be stored
 * @param codec the codec of the facts
 * @param sessions the sessions whose calls made facts in this turn; they may hold something here, or repeat a call
 * @param answers the answers of the calls that made facts in this turn and may be repeated
 * @param stamp null unless the turn has changed the state or the entries of an actor
 */
@ApiStatus.Internal
public record TurnRecord(String object, long incarnation, long firstNumber, List<Object> facts, FactCodec codec,
    List<Progress> sessions, List<Answer> answers, TurnStamp stamp) implements JournalRecord {
}
