package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.FirstAnswer;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.ShownResults;
import io.holdfast.object.UserObject.Replay;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A call with an idempotency key, in its turn. It either finds the answer of the first call with that key, or runs, and
 * its answer is committed with its facts. A repeat that comes meanwhile needs nothing special: it waits for its turn.
 */
final class KeyedCall {
  final Call call;
  private final LoadedActor home;
  private final boolean isOwn;
  private final boolean reads;
  private final String operation;
  private final CallSchema declared;
  private final String id;
  private final String fingerprint;

  /** @param isOwn false if the actor only keeps the answer, and the operation is none of its class */
  KeyedCall(LoadedActor home, Call call, OperationModel operation, boolean isOwn) {
    this.isOwn = isOwn;
    this.home = home;
    this.call = call;
    reads = operation.reads();
    id = CallFingerprint.idOf(call.author() == null ? "" : call.author().user(), call.idempotencyKey());
    this.operation = operation.name();
    declared = (isOwn ? home.actorClass().schema() : Optional.<ClassSchema>empty())
        .map(schema -> schema.call(operation.name()))
        .orElseGet(() -> operation.plain() == null ? CallSchema.UNTYPED
            : new CallSchema(operation.versions().parameters(), Type.ANYTHING, List.of()));
    fingerprint = CallFingerprint.of(operation.name(), call.arguments(), declared.parameters());
  }

  /** Gives the first answer, or else nothing when there is room to keep this one. Completes on any thread. */
  Future<Optional<Replay>> lookUp(Stream<Kept> ofTransaction) {
    Optional<Kept> drafted = ofTransaction.filter(each -> each.call.id.equals(id)).findAny();
    if (drafted.isPresent()) {
      return replay(drafted.get().answer);
    }
    long wallMs = home.clock().wallMs();
    return home.data().answers().find(id, wallMs, home.incarnation(), home.entries())
        .compose(own -> own.isPresent() ? Future.succeededFuture(own)
            : home.cell.shard.table.erasedKeys.find(home, id, wallMs))
        .compose(found -> found.isPresent() ? replay(found.get()) : room(),
            e -> Future.failedFuture(e instanceof HoldfastException known ? known : home.unreadable(e)));
  }

  private Future<Optional<Replay>> replay(FirstAnswer first) {
    String kept = first.fingerprint();
    if (!CallFingerprint.match(kept, fingerprint) && versions().noneMatch(each -> matchesIn(each, kept))) {
      return Future.failedFuture(IdempotencyKey.reusedBy(call));
    }
    if (first.failure() instanceof Failed failed && first.suspectedCode().filter(this::isReplaced).isPresent()) {
      home.cell.shard.table.oldExceptions.repeated(home.cell.counts.type, operation, String.valueOf(failed.type()),
          home.clock().nowMs());
    }
    ReadPolicy reader = new ReadPolicy(ReadFor.KEPT_ANSWER,
        () -> versions().map(each -> each.getValue().result()).toList());
    // A Java class has left out what it does not declare before its answer was kept.
    boolean isOfWorker = isOwn && home.actorClass().fingerprint() == null;
    Value result = first.result() != null && isOfWorker && ShownResults.areNarrowed(call)
        ? ShownResults.narrowed(first.result(), declared.result(), Encoder.Undeclared.HIDDEN) : first.result();
    return Future.succeededFuture(Optional.of(new Replay(result == null ? null
        : ShownResults.forCall(call, result, form -> reader.read(form, declared.result())), first.failure())));
  }

  private boolean isReplaced(long code) {
    return home.actorClass().rules().fingerprint().filter(running -> running != code).isPresent();
  }

  /** The operation in each known version of the class, with the name that it has there. */
  private Stream<Map.Entry<String, CallSchema>> versions() {
    return (isOwn ? home.knownSchemas().stream() : Stream.<ClassSchema>empty())
        .flatMap(each -> each.operations().entrySet().stream())
        .filter(each -> each.getKey().equals(operation) || declared.formerly().contains(each.getKey())
            || each.getValue().formerly().contains(operation));
  }

  /** The first call may have met this version, with its names and defaults. */
  private boolean matchesIn(Map.Entry<String, CallSchema> version, String kept) {
    Fields parameters = version.getValue().parameters();
    Value renamed = new ReadPolicy(ReadFor.RENAMING, () -> List.of(declared.parameters()))
        .read(CallFingerprint.named(call.arguments(), declared.parameters()), parameters);
    return CallFingerprint.matches(kept, version.getKey(), call.arguments(), (DictValue) renamed, parameters);
  }

  private Future<Optional<Replay>> room() {
    if (reads) {
      return Future.succeededFuture(Optional.empty());
    }
    HoldfastException refusal = home.refusalOfAnswer();
    return refusal != null ? Future.failedFuture(refusal) : home.entries().room().map(Optional.empty());
  }

  /** Whether its answer is kept. An operation that only reads may as well run again. */
  boolean keepsAnswer() {
    return !reads;
  }

  /** An answer that is about to be kept. Its fact depends on the actor's facts before it. */
  record Kept(KeyedCall call, FirstAnswer answer, Value stored) {
    ActorFact fact() {
      return call.fact(stored);
    }
  }

  /** @throws HoldfastException if the result is too large to keep */
  Kept succeeded(Value result) {
    try {
      return kept(new FirstAnswer(fingerprint, result, null));
    } catch (TooLarge inBothForms) {
      return kept(new FirstAnswer(fingerprint, ShownResults.whole(result), null));
    }
  }

  /** The same, or else the error if that is not null. */
  Kept kept(Value result, HoldfastException failure) {
    return failure == null ? succeeded(result) : kept(new FirstAnswer(fingerprint, null, failure, Optional.empty()));
  }

  private Kept kept(FirstAnswer answer) {
    return new Kept(this, answer, answer.storable());
  }

  /** Whether the error is the operation's own answer. Other errors may pass, so a repeat runs the operation again. */
  static boolean isKept(HoldfastException failure) {
    return failure instanceof Failed || failure instanceof Empty || failure instanceof Full;
  }

  /** Returns the fact that keeps the error. */
  ActorFact failed(HoldfastException failure, Optional<Long> suspectedCode) {
    return fact(new FirstAnswer(fingerprint, null, failure, suspectedCode).storable());
  }

  private ActorFact fact(Value answer) {
    return home.data().answers().keep(id, answer, home.clock().wallMs(),
        home.limits().getIdempotencyMs(), home.runtime.factNumber());
  }
}
