package io.holdfast.object.reference;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.ClientId;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceForms;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.ObjectOperations;
import io.holdfast.system.GarbageCollection;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The children and listeners of one instance. Call it on the object's context; its scopes are thread-safe. */
@ApiStatus.Internal
public final class InstanceReferences {
  private static final JavaType CHORES = TypeFactory.defaultInstance().constructType(ReferenceChores.class);
  private static final String DROP = "drop";
  /** After a garbage collection that has made little room, listeners are refused for so long without another. */
  private static final long FUTILE_MS = 30_000;
  /** Of the clients and objects that listen. */
  private static final int MOST_DESCRIBED = 100;

  final ReferenceOwner owner;
  final Children children;
  final ListenerTable listeners;
  final EndedListeners ended;
  private final TypeModel model;
  private volatile Supplier<Object> instance;
  private final ChildRule rule;
  private long nextCollectionMs = Long.MIN_VALUE;

  /** What becomes of a local object that is returned as a remote interface. */
  public enum ChildRule {
    SHARE,
    /** A child would not outlive the instance, unlike the rest of the object. */
    REFUSE
  }

  /** What the host itself does in a turn of the instance. */
  interface ReferenceChores {
    void removeEndedListeners();

    void dropChild();
  }

  public InstanceReferences(ReferenceOwner owner, TypeModel model, Supplier<Object> instance, ChildRule rule) {
    this.owner = owner;
    this.model = model;
    this.instance = instance;
    this.rule = rule;
    children = new Children(owner);
    ended = new EndedListeners(owner);
    listeners = new ListenerTable(owner, new InstanceScope(this, null, false), ended::add);
  }

  /** Whether the object is a listener of any instance that has ended. */
  public static boolean hasEnded(Object listener) {
    return RemoteListener.hasEnded(listener);
  }

  public ReferenceScope scopeOf(Call call) {
    return new InstanceScope(this, call, false);
  }

  public ReferenceScope scopeOfState() {
    return new InstanceScope(this, null, true);
  }

  // ---------------------------------------------------------------- calls that need no turn

  /** Answers the call, now or later, if it runs none of the user's code. Returns whether it does. */
  public boolean answers(Call call) {
    String id = ReferenceNames.childCalledBy(call.operation());
    try {
      switch (ReferenceNames.methodOf(call.operation())) {
        case ReferenceNames.EVENTS -> poll(call);
        case ReferenceNames.LISTENERS ->
            call.succeed(listenerParameters(id == null ? List.of(model) : children.require(id).models));
        case ReferenceNames.FIND -> call.succeed(description(children.require(id), "created", false));
        case CommonNames.DESCRIBE -> {
          return id != null && describes(children.require(id), call);
        }
        default -> {
          return false;
        }
      }
    } catch (HoldfastException refused) {
      call.fail(refused);
    }
    return true;
  }

  private void poll(Call call) {
    Arguments given = call.arguments();
    if (given.positionalCount() < 2 || !(given.value(0) instanceof StringValue stream)
        || !(given.value(1) instanceof IntValue next)) {
      throw new BadArguments(ReferenceNames.EVENTS + " takes the stream and the next number from its last answer; "
          + "begin with \"\" and 0");
    }
    PolledMailbox mailbox = listeners.mailboxOf(call);
    if (given.size() > 3 && given.value(3) instanceof ListValue abandoned) {
      abandoned.items().stream().filter(IntValue.class::isInstance)
          .forEach(id -> listeners.abandon(mailbox, ((IntValue) id).value()));
    }
    mailbox.poll(call, stream, next.value(), given.size() > 2 && Value.of(true).equals(given.value(2)));
  }

  private boolean describes(Children.Child child, Call call) {
    boolean isMeant = CommonNames.ownOperation(child.modelWith(CommonNames.DESCRIBE), atChild(call)) == null;
    if (isMeant) {
      call.succeed(description(child, "operations", child.models.stream().flatMap(each -> each.operations().stream())
          .map(OperationModel::name).distinct().sorted().toList()));
    }
    return isMeant;
  }

  private static DictValue description(Children.Child child, String key, Object more) {
    return DictValue.of("name", child.reference.name(), "type", child.reference.type(), "incarnation",
        child.reference.incarnation(), key, more);
  }

  private static DictValue listenerParameters(List<TypeModel> models) {
    Map<String, List<Value>> all = new TreeMap<>();
    models.stream().flatMap(each -> each.operations().stream())
        .flatMap(each -> Stream.concat(Stream.of(each), each.overloads().stream())).forEach(operation -> {
          for (int i = 0; i < operation.parameters().size(); i++) {
            ParameterModel parameter = operation.parameters().get(i);
            JavaType listener = ReferenceForms.listenerOf(parameter.conversion());
            if (listener != null) {
              all.computeIfAbsent(operation.name(), first -> new ArrayList<>()).add(DictValue.of("position", i,
                  "name", parameter.name(), "methods", ListenerType.of(listener).methods()));
            }
          }
        });
    return (DictValue) JavaValues.toValue(all);
  }

  // ---------------------------------------------------------------- calls in a turn

  private static CallData atChild(Call call) {
    return call.data().asking(call.target(), ReferenceNames.methodOf(call.operation()), call.arguments());
  }

  /** The method of a child or the chore that the call means; null if it means neither. */
  public OperationModel operationOf(Call call) {
    String id = ReferenceNames.childCalledBy(call.operation());
    if (id == null) {
      return call.operation().equals(EndedListeners.OPERATION) ? chore("remove_ended_listeners") : null;
    }
    Children.Child child = children.find(id);
    if (child == null) { // the call may repeat the one that has closed it, and otherwise fails when it begins
      return chore("drop_child");
    }
    CallData asked = atChild(call);
    TypeModel its = child.modelWith(asked.operation());
    CommonNames.requireUnmistaken(its, asked);
    return asked.operation().equals(DROP) ? chore("drop_child")
        : !CommonNames.mayMeanMethod(asked) ? ObjectOperations.MODEL.find(asked.operation())
        : its.overloadOf(its.operation(asked.operation()), call.arguments());
  }

  private OperationModel chore(String name) {
    return model.children().modelOf(CHORES).operation(name);
  }

  /** Gets ready for the listeners that a call may pass. Returns null unless the call has to wait for that. */
  public Future<?> prepare(Call call) {
    Arguments given = call.arguments();
    int passed = 0;
    for (int i = 0; i < given.size(); i++) {
      passed += given.value(i) instanceof RefValue ? 1 : 0;
    }
    return passed == 0 ? null : makeRoom(call.caller().session(), passed);
  }

  /** Only a garbage collection shows which listeners the instance has let go of, so one runs before a refusal. */
  private Future<?> makeRoom(String session, int passed) {
    if (listeners.room(session) >= passed || owner.host().clock().nowMs() < nextCollectionMs) {
      return null;
    }
    long enough = Math.max(passed, ListenerTable.MOST_OF_CLIENT / 10);
    return OwnThreads.HOST.run(owner.host().codeContext(), () -> {
      listeners.prune();
      if (listeners.room(session) < enough) {
        listeners.stopKeeping(session);
        GarbageCollection.run();
        listeners.prune();
      }
      nextCollectionMs = listeners.room(session) < enough ? owner.host().clock().nowMs() + FUTILE_MS : Long.MIN_VALUE;
      return null;
    });
  }

  /** The instance or its child. */
  Object targetOf(Call call) {
    String id = ReferenceNames.childCalledBy(call.operation());
    return id == null ? instance.get() : children.require(id).instance;
  }

  /** The call is about to run. Returns the object that has its method. */
  public Object begin(Call call, OperationModel operation) {
    listeners.callBegins();
    String id = ReferenceNames.childCalledBy(call.operation());
    Object target = targetOf(call);
    if (id != null) {
      children.calledBy(id, call.caller().session());
    }
    if (operation.plain().returnsReference() && !operation.plain().shape().mayBeItself()) {
      children.requireRoom(ClientId.of(call.caller().session()));
    }
    return operation.method().getDeclaringClass() != ReferenceChores.class ? target : choresOf(target, id);
  }

  /** @param id of the child that is called; null for the instance */
  ReferenceChores choresOf(Object target, String id) {
    return new ReferenceChores() {
      @Override
      public void removeEndedListeners() {
        ended.sweep(target);
      }

      @Override
      public void dropChild() {
        children.end(id);
      }
    };
  }

  /** The changes of the latest call were taken back, so its events are not true. */
  public void takeBack() {
    listeners.takeBack();
  }

  /**
   * From now on, an event leaves only after {@link #eventsAreStored}.
   *
   * @param askToStore runs on the object's context when events wait for that
   */
  public void holdEvents(Runnable askToStore) {
    listeners.holdEvents(askToStore);
  }

  /** The number of the next event. Callable from any thread. */
  public long eventsSoFar() {
    return listeners.eventsSoFar();
  }

  /** The number of the first event that is taken back with the running call. */
  public long firstEventOfCall() {
    return listeners.firstOfCall();
  }

  /** The turns so far have the state of which the events below this number tell. */
  public void eventsAreStored(long below) {
    listeners.eventsAreStored(below);
  }

  /** If the running call is taken back, so are the events from this number on, whoever has sent them. */
  public void keepEvents(long below) {
    listeners.keepEvents(below);
  }

  /** The instance ends because a call was taken back. Its listeners miss nothing, if {@link #of} follows. */
  public void leaveInstance() {
    ended.forget();
    listeners.leaveInstance();
  }

  /** Continues with the instance that takes the stored state after {@link #leaveInstance}. */
  public InstanceReferences of(Supplier<Object> next) {
    instance = next;
    return this;
  }

  /** Converts the result of a call that has succeeded. */
  public Value resultOf(Call call, OperationModel operation, Object result) {
    String id = ReferenceNames.childCalledBy(call.operation());
    Value value = result == PlainMethod.ITSELF ? id == null ? owner.reference() : children.require(id).reference
        : operation.resultValue(result, scopeOf(call));
    if (id != null && operation.name().equals("close")) {
      children.end(id);
    }
    return value;
  }

  /** Why the result of this method must not leave the instance; null if it may. */
  public String refusalOf(PlainMethod method, Object result) {
    return rule == ChildRule.REFUSE && isChild(method, result, instance.get()) ? noChildren(method.shape().awaited())
        : null;
  }

  /** Whether the result of this method of the instance would become its child. */
  public static boolean isChild(PlainMethod method, Object result, Object parent) {
    return method.returnsReference() && result != null && !(result instanceof Value) && result != parent
        && ReferenceHandler.behind(result) == null;
  }

  private String noChildren(JavaType type) {
    return noChildren(owner.reference().name(), type);
  }

  /** Why a durable object of this name must not return a child of this type. */
  public static String noChildren(String name, JavaType type) {
    return "'" + name + "' is durable, so it cannot return its own "
        + type.getRawClass().getSimpleName() + " by reference: that would not survive a takeover. Let its methods "
        + "take a key instead, or deploy it with SharedVerticle.singleton";
  }

  /** Returns null if the object travels as a copy. */
  RefValue export(Object local, JavaType type, String session) {
    if (!model.children().include(type.getRawClass())) {
      return null;
    } else if (local == instance.get()) {
      return owner.reference();
    } else if (rule == ChildRule.REFUSE) {
      throw new IllegalArgumentException(noChildren(type));
    }
    return children.export(local, model.children().modelOf(type), session);
  }

  /** Returns the instance or the child that the reference means; null if it means another object. */
  Object instanceOf(RefValue reference) {
    RefValue own = owner.reference();
    if (!ReferenceNames.rootOf(reference.name()).equals(own.name())
        || reference.incarnation() != CallTarget.ANY && reference.incarnation() != own.incarnation()) {
      return null;
    }
    String id = ReferenceNames.childIn(reference.name());
    Children.Child child = id == null ? null : children.find(id);
    return id == null ? instance.get() : child == null ? null : child.instance;
  }

  // ---------------------------------------------------------------- the rest of its life

  public void describe(BiConsumer<String, Value> details) {
    Map<Mailbox, Long> owners = listeners.active();
    long active = owners.values().stream().mapToLong(Long::longValue).sum();
    if (active > 0 || children.size() > 0 || !listenerParameters(List.of(model)).entries().isEmpty()) {
      details.accept("listeners", Value.of(active));
      details.accept("children", Value.of(children.size()));
    }
    if (active > 0) {
      details.accept("listeners_of", Value.list(owners.entrySet().stream().limit(MOST_DESCRIBED)
          .map(each -> describe(each.getKey(), each.getValue())).toList()));
    }
    if (ended.remaining() > 0) {
      details.accept("ended_listeners", Value.of(ended.remaining()));
    }
  }

  /** A client has no name here from a takeover until it is back. */
  private Value describe(Mailbox mailbox, long count) {
    return mailbox instanceof PushedMailbox pushed ? DictValue.of("object", pushed.receiver.name(), "listeners", count)
        : DictValue.of("client", mailbox.key, "name", owner.host().sessions().client(mailbox.session).name(),
            "listeners", count);
  }

  public void dropIdleChildren(long sinceMs) {
    listeners.prune();
    children.endIdle(sinceMs);
  }

  /** @param why the object has ended; null if only this instance has */
  public void end(HoldfastException why) {
    ended.stop();
    listeners.endAll(why != null ? why : new Unavailable("the instance of '" + owner.reference().name() + "' has "
        + "ended; poll again"), rule != ChildRule.SHARE && !(why instanceof ObjectGone));
    children.endAll();
  }
}
