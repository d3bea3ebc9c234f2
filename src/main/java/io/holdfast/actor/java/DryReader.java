package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.preflight.NewCode;
import io.holdfast.actor.preflight.NewCode.Declared;
import io.holdfast.actor.preflight.NewCode.Sample;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads stored values as some deployed classes would, but without a host, and without running an operation. One thread
 * uses it at a time.
 */
@ApiStatus.Internal
public final class DryReader implements NewCode {
  /** Stands for an outcome that has not come yet. Readers know it by its identity. */
  private static final Value UNKNOWN = new ForeignValue("java", "outcome", Value.none());

  private final Map<String, JavaActorClass> classes = new LinkedHashMap<>();
  private final Map<String, ActorClass> ofKeys = new HashMap<>();
  private final Map<String, TaskClass> tasks = new LinkedHashMap<>();
  private final Map<String, DetachedInstance> instances = new HashMap<>();
  private final KnownSchemas known = new KnownSchemas();
  private final List<Declared> declared = new ArrayList<>();
  private Map<String, Object> handles = Map.of(); // by the names of their keys

  /** Makes one instance of each class of actors. Throws what a factory throws. */
  public DryReader(List<ActorClass> ofActors, List<TaskCode> ofTasks, LongSupplier wallMs) {
    ofActors.forEach(each -> classes.put(each.name(), (JavaActorClass) each));
    classes.forEach((name, each) -> {
      instances.put(name, new DetachedInstance(each, wallMs));
      Actor<?> actor = instances.get(name).forKey(""); // only an instance declares the entries
      declared.add(new Declared(name, true, true, each.state.version(), each.schema().map(ClassSchema::toValue),
          textKeys(ActorAccess.entriesOf(actor)), each.rules().changesTo().isPresent()));
    });
    ofTasks.forEach(this::add);
  }

  private void add(TaskCode code) {
    if (tasks.putIfAbsent(code.name, (TaskClass) code) == null) { // several deployments may have the same tasks
      declared.add(new Declared(code.name, true, false, 1, code.schema().map(ClassSchema::toValue), Map.of(), false));
    }
  }

  /** Adds a class of {@code perKey}, with its tasks. It reads the entries and calls of the keys, but not the states. */
  public void addKeys(ActorClass type) {
    ofKeys.put(type.name(), type);
    declared.add(new Declared(type.name(), true, true, versionOfKeys(type.name()), type.methodSchema(), Map.of(),
        false));
    type.tasks().forEach(this::add);
  }

  private long versionOfKeys(String type) {
    return ofKeys.get(type).revision().orElseThrow().version();
  }

  @Override
  public void useHandles(Map<String, Object> ofPage) {
    handles = ofPage;
  }

  @Override
  public Map<String, Boolean> textKeys(Declared type, String actor) {
    return handles.containsKey(actor) ? textKeys(ActorAccess.entriesOfHandle(handles.get(actor))) : type.textKeys();
  }

  private static Map<String, Boolean> textKeys(Map<String, EntryForm> entries) {
    return entries.values().stream().collect(Collectors.toMap(EntryForm::name, EntryForm::hasTextKeys));
  }

  @Override
  public List<Declared> declared() {
    return declared;
  }

  @Override
  public void remember(String type, List<Value> schemas) {
    schemas.forEach(each -> known.note(type, ClassSchema.parse(each)));
  }

  @Override
  public List<Trial> read(List<Sample> samples) {
    return samples.stream().map(this::read).toList();
  }

  private Trial read(Sample one) {
    return switch (one.reader()) {
      case "state" -> trials(one).ofState(new StateSet(one.version(), (DictValue) one.value()), SortedParts.NONE);
      case "entry" -> !ofKeys.containsKey(one.type()) ? trials(one).ofEntry(one.name(), one.version(), one.value())
          : Trials.ofEntry(ActorAccess.entriesOfHandle(handles.get(one.actor())), versionOfKeys(one.type()),
              one.name(), one.version(), one.value());
      case "task" -> Trial.of(Trials.objectionsTo(() ->
          readTask(one.type(), one.name(), argumentsOf(one))));
      default -> Trial.of(Trials.objectionsTo(() -> readCall(one)));
    };
  }

  private Trials trials(Sample one) {
    JavaActorClass code = classes.get(one.type());
    return new Trials(code, instances.get(one.type()).forKey(ActorNames.key(one.actor())), known.of(one.type()),
        code.state.version());
  }

  private static Value argumentsOf(Sample call) {
    Value args = call.value();
    if (call.slot().orElse(null) instanceof IntValue slot && args instanceof ListValue list) {
      List<Value> all = new ArrayList<>(list.items());
      all.set((int) slot.value(), UNKNOWN);
      args = Value.list(all);
    }
    return ParameterNames.attach(args, call.names().orElse(List.of()));
  }

  private void readCall(Sample call) {
    ActorClass code = ofKeys.getOrDefault(call.type(), classes.get(call.type()));
    TypeModel model = code.type().model();
    Value args = argumentsOf(call);
    OperationModel found = model.overloadOf(find(model, code.isPerKey() ? "method" : "operation", call.name()),
        Arguments.of(args));
    found.checkForActor(call.reader().equals("message") ? ParameterNames.strip(Arguments.of(args))
        : arguments(model, found, args, code.warnings()), UNKNOWN);
  }

  private void readTask(String name, String method, Value args) {
    TaskClass code = tasks.get(name);
    OperationModel found = find(code.model, "task", method);
    found.check(arguments(code.model, found, args, code.warnings));
  }

  private OperationModel find(TypeModel model, String what, String operation) {
    try {
      return model.among(() -> known.of(model.name())).operation(operation);
    } catch (NoSuchOperation gone) {
      throw new NoSuchOperation("the " + what + " '" + operation + "' is gone; keep it"
          + (what.equals("method") ? " (marked @Internal, if nothing refers to it any more)" : "") + ", or mark its "
          + "successor @Formerly(\"" + operation + "\")");
    }
  }

  private Arguments arguments(TypeModel model, OperationModel operation, Value args, Warnings warnings) {
    return operation.versions().arguments(Arguments.of(args), true, warnings, known.of(model.name()));
  }
}
