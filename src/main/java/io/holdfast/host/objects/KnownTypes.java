package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import io.holdfast.object.SharedObject;
import io.holdfast.object.instance.Recipes;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.types.BuiltInTypes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The types of which a host can make objects. Thread-safe. */
@ApiStatus.Internal
public final class KnownTypes {
  private final Map<String, ObjectType> types = new ConcurrentHashMap<>();
  /** The operations that take a call to make later, by name; several types may have one of that name. */
  private final Map<String, Set<OperationModel>> planning = new ConcurrentHashMap<>();
  private final Recipes recipes;

  public KnownTypes(Collection<ObjectType> types, Recipes recipes) {
    this.recipes = recipes;
    types.forEach(this::add);
  }

  public Recipes recipes() {
    return recipes;
  }

  /**
   * The type of a stored object; null if it is unknown. A recipe continues the object that a registered class with a
   * state form has left under its name.
   */
  public ObjectType of(Made made) {
    ObjectType known = find(made.type());
    Recipes.Deployed heir = known != null ? null : recipes.find(made.object());
    return HostNotes.isStanding(made) || heir != null && heir.recipe.hasForm() && heir.type.name().equals(made.type())
        ? ObjectType.ofStanding(made.type()) : known;
  }

  /** Makes a stored object without its facts. Throws what the constructor of its class throws. */
  SharedObject<?> create(Made made, ObjectType type) {
    return type.model().declaration() == StandingInstance.class ? new StandingInstance(recipes)
        : type.create(made.options());
  }

  /**
   * Adds a type.
   *
   * @return false if it is known already
   * @throws IllegalArgumentException if another class has declared a type of that name
   */
  public boolean add(ObjectType type) {
    notePlanning(type.model());
    ObjectType there = types.putIfAbsent(type.name(), type);
    if (there != null && there.model().declaration() != type.model().declaration()) {
      throw new IllegalArgumentException("the type '" + type.name() + "' is already declared by "
          + there.model().declaration().getName());
    }
    return there == null;
  }

  /** Notes the operations of a type that take a call to make later. */
  public void notePlanning(TypeModel model) {
    model.operations().stream().flatMap(each -> Stream.concat(Stream.of(each), each.overloads().stream()))
        .filter(operation -> operation.parameters().stream().anyMatch(parameter -> isOfCalls(parameter.type())))
        .forEach(operation -> planning.computeIfAbsent(operation.name(), first -> ConcurrentHashMap.newKeySet())
            .add(operation));
  }

  private static boolean isOfCalls(Type type) {
    return type == ObjectCall.class || type instanceof ParameterizedType list && list.getRawType() == List.class
        && list.getActualTypeArguments()[0] == ObjectCall.class;
  }

  /** The type with this name; null if it is unknown. */
  public ObjectType find(String name) {
    return types.get(name);
  }

  /**
   * The calls that this one asks an object to make later. Whoever makes it needs the permission for them, too.
   *
   * @throws BadArguments for a batch that is malformed
   */
  public List<ObjectCall> callsIn(Call call) {
    return !call.operation().equals("batch") ? callsIn(call.operation(), call.arguments())
        : ObjectOperations.callsOfBatch(call.arguments()).stream()
            .flatMap(one -> callsIn(one.op(), Arguments.of(one.args())).stream()).toList();
  }

  /** Whether a type has an operation of this name that takes a call to make later. */
  public boolean planCalls(String operation) {
    return planning.containsKey(operation);
  }

  private List<ObjectCall> callsIn(String name, Arguments arguments) {
    Set<OperationModel> operations = planning.get(name);
    return operations == null ? List.of()
        : operations.stream().flatMap(operation -> callsIn(operation, arguments)).toList();
  }

  private static Stream<ObjectCall> callsIn(OperationModel operation, Arguments arguments) {
    try {
      return Arrays.stream(operation.bind(arguments))
          .flatMap(each -> each instanceof List<?> list ? list.stream() : Stream.of(each))
          .filter(ObjectCall.class::isInstance).map(ObjectCall.class::cast);
    } catch (BadArguments ofAnotherType) { // which has an operation of that name, with other parameters
      return Stream.empty();
    }
  }

  /** All types, by name. */
  public List<ObjectType> sorted() {
    return types.values().stream().sorted(Comparator.comparing(ObjectType::name)).toList();
  }

  /** The types of durable objects that are not built in. */
  public Map<String, ClassRevision> ofUsers() {
    return types.values().stream().filter(type -> type.isReplicated()
        && !type.model().declaration().getPackageName().equals(BuiltInTypes.class.getPackageName()))
        .collect(Collectors.toMap(ObjectType::name,
            type -> type.facts().state() == null ? ClassRevision.NONE : type.facts().state().revision()));
  }

  /** The codecs for the facts of those types whose objects a journal can keep. */
  public Map<String, FactCodec> codecs() {
    Map<String, FactCodec> codecs = new HashMap<>();
    Extension.INSTALLED.storedType().ifPresent(type -> codecs.put(type.name(), type.facts()));
    types.forEach((name, type) -> {
      if (type.isReplicated()) {
        codecs.put(name, type.facts());
      }
    });
    return codecs;
  }
}
