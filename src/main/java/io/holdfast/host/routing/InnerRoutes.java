package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.Participant;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.object.transaction.Joining;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Takes the calls of a transaction to their objects. One that is here decides itself whether it joins. For the others,
 * this decides whether the call stays outside or is refused. Thread-safe.
 */
final class InnerRoutes implements Consumer<Call> {
  private static final long ARRIVAL_POLL_MS = 10;

  private final Router router;
  private final LocalObjects objects;
  private final Directory directory;
  private final ObjectService host;
  private final Consumer<Call> outside;

  InnerRoutes(Router router, LocalObjects objects, Directory directory, ObjectService host, Consumer<Call> outside) {
    this.router = router;
    this.objects = objects;
    this.directory = directory;
    this.host = host;
    this.outside = outside;
  }

  /** Returns true if a transaction has taken the call, because one of its operations has made it. */
  boolean takes(Call call) {
    CallFrame caller = CallFrame.thatMade(call);
    if (caller == null) {
      return false;
    }
    String name = call.target().name();
    LocalObject local = objects.entry(name);
    if (name.isEmpty() || local != null && !local.lasts && caller.transaction.root.journal().durable()) {
      CallFrame.keepOutside(call);
      return false;
    }
    caller.take(call, this);
    return true;
  }

  @Override
  public void accept(Call call) {
    if (!(call instanceof InnerCall inner)) {
      outside.accept(call);
      return;
    }
    String name = call.target().name();
    Participant root = inner.frame.transaction.root;
    PartitionLayout layout = directory.layout();
    boolean isOfRevert = BatchRun.isOfRevert(call); // it follows transactions, which join all of one partition
    if (inner.isOfBatch() && !isOfRevert && !Objects.equals(layout.keyOf(name), layout.keyOf(inner.batchName()))) {
      call.fail(new BadArguments("'" + inner.batchName() + "' and '" + name + "' are not bound to be in the same "
          + "partition, so they cannot be in one batch; let both names begin with the same {tag}"));
    } else if (layout.partitionOf(name) != layout.partitionOf(root.name())) {
      inOtherPartition(inner, root);
    } else if (name.isEmpty()) {
      call.fail(new BadArguments("a batch takes calls of objects, each with the name of its 'object'"));
    } else if (call.operation().startsWith("$") && !BatchRun.isOne(call) && !isOfRevert) {
      inner.stayOutside(Joining.ONLY_OWN_OPERATIONS); // some are answered beside the turns
    } else if (!router.callHere(inner)) {
      notHere(inner, root);
    }
  }

  private void notHere(InnerCall call, Participant root) {
    String name = call.target().name();
    if (call.isOfBatch() && directory.expectsObjects()) { // it may be in a later shipment than the first
      root.resume(() -> root.clock().after(ARRIVAL_POLL_MS, () -> accept(call)));
    } else if (call.isOfBatch()) {
      objects.whenGone(name).onComplete(gone -> call.fail(directory.decides(name) && directory.placeOf(name).isEmpty()
          ? Missing.of(call.target(), Missing.noSuchObject(name))
          : new BadArguments("'" + name + "' does not live on the host of '" + root.name() + "', so they cannot be in "
              + "one batch; make both durable, or call them one by one")));
    } else if (root.journal().durable() && (!directory.decides(name) || objects.journalOf(name) != root.journal())) {
      // It may be a durable object that the next leader has, where the outermost call will run again.
      call.frame.transaction.takeBack(new Unavailable(call.frame.transaction.call + " had no effect: this host is no "
          + "longer the leader; repeat the call"));
    } else {
      call.stayOutside("it is not at this host");
    }
  }

  private void inOtherPartition(InnerCall call, Participant root) {
    String name = call.target().name();
    host.find(name).compose(found -> wouldJoin(call, found) ? isDurable(call, found) : Future.succeededFuture(false))
        .onComplete(isChange -> {
          if (isChange) {
            call.fail(new BadArguments(call + " did not run: '" + name + "' is in another partition than '"
                + root.name() + "', so the two cannot change together. Give both names the same {tag}, or send a "
                + "message. If the method changes nothing, declare it as reading"));
          } else {
            call.stayOutside("it is in another partition");
          }
        }, missing -> call.fail(HoldfastException.ofCallNotMade(missing)));
  }

  /** Whether the call may change its object, and would join if that were in this partition. */
  private boolean wouldJoin(Call call, Created found) {
    boolean isActor = found.incarnation() == CallTarget.ANY;
    TypeModel type = host.model(found);
    if (isActor ? !router.extension.classes().deployed().containsKey(found.type()) : host.isSingleton(found.name())) {
      return false;
    } else if (type == null || BatchRun.isOne(call)) {
      return true;
    }
    OperationModel operation = CommonNames.ownOperation(type, call.data());
    return operation != null && !type.overloadOf(operation, call.arguments()).reads() && !Joining.waits(type, call);
  }

  private Future<Boolean> isDurable(Call call, Created found) {
    if (found.incarnation() == CallTarget.ANY) {
      return Future.succeededFuture(true);
    }
    PromisedCall describe = new PromisedCall(new CallData(CallTarget.of(found.name()), CommonNames.DESCRIPTION,
        Arguments.none(), Caller.anonymous(), call.deadlineMs(), null, null));
    outside.accept(describe);
    return describe.answer().map(details -> Value.of("journal").equals(((DictValue) details).get("durability")));
  }
}
