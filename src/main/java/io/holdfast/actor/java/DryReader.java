package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.schema.Strictness;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads stored values as some deployed classes would, but without a host, and without running an operation. Each method
 * that reads throws if the class would decline the value. One thread uses it at a time.
 */
@ApiStatus.Internal
public final class DryReader {
  /** Stands for an outcome that has not come yet. Readers know it by its identity. */
  public static final Value UNKNOWN = new ForeignValue("java", "outcome", Value.none());

  private final Map<String, JavaActorClass> classes = new LinkedHashMap<>();
  private final Map<String, TaskClass> tasks = new LinkedHashMap<>();
  private final Map<String, Actor<?>> instances = new HashMap<>(); // they have the upgrades, and declare the entries
  private final KnownSchemas known = new KnownSchemas();

  /** Makes one instance of each class of actors. Throws what a factory throws. */
  public DryReader(List<ActorClass> ofActors, List<TaskCode> ofTasks) {
    ofActors.forEach(each -> classes.put(each.name(), (JavaActorClass) each));
    ofTasks.forEach(each -> tasks.put(each.name, (TaskClass) each));
    classes.forEach((name, each) -> instances.put(name, each.newInstance()));
  }

  public Collection<JavaActorClass> classes() {
    return classes.values();
  }

  public Collection<TaskClass> tasks() {
    return tasks.values();
  }

  public KnownSchemas schemas() {
    return known;
  }

  public Map<String, EntryForm> entriesOf(String type) {
    return ActorAccess.entriesOf(instances.get(type));
  }

  public void readState(String type, long version, DictValue state) {
    classes.get(type).read(instances.get(type), new StateSet(version, state), SortedParts.NONE, known.of(type));
  }

  public void readEntry(String type, String name, long version, Value value) {
    JavaActorClass code = classes.get(type);
    entriesOf(type).get(name).read(version, value, code.state.version(), code.strictness(), known.of(type));
  }

  public void readCall(String type, String operation, Value args) {
    JavaActorClass code = classes.get(type);
    OperationModel found = find(code.type().model(), operation);
    found.checkForActor(arguments(code.type().model(), found, args, code.strictness()), UNKNOWN);
  }

  /** @param sender the type of the actor that has made the task */
  public void readTask(String name, String method, Value args, String sender) {
    TaskClass code = tasks.get(name);
    OperationModel found = find(code.model, method);
    found.check(arguments(code.model, found, args, code.strictnessFor(classes.get(sender))));
  }

  private OperationModel find(TypeModel model, String operation) {
    return model.among(() -> known.of(model.name())).operation(operation);
  }

  private Arguments arguments(TypeModel model, OperationModel operation, Value args, Strictness strictness) {
    return operation.versions().arguments(Arguments.of(args), true, strictness, known.of(model.name()));
  }
}
