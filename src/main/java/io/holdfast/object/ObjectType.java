package io.holdfast.object;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Options;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.fields.CalledMethods;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.object.instance.DescribedInstance;
import io.holdfast.object.instance.HookMethods;
import io.holdfast.object.instance.OpaqueInstance;
import io.holdfast.object.instance.PlainObject;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StandIn;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.value.DictValue;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A type that a host can make objects of. Immutable. */
public final class ObjectType {
  private static final FactCodec STANDING_FACTS = new FactCodec(DescribedInstance.StateFact.class);

  private final TypeModel model;
  private final Options options;
  private final FactCodec facts;
  private final StateModel state; // null unless it is a plain class with a state form
  private final Lifetime lifetime;

  /** What the objects of a type can outlive. */
  private enum Lifetime {
    MEMORY, CHANGE_OF_OWNER, RESTART
  }

  private ObjectType(TypeModel model, Options options, FactCodec facts, StateModel state, Lifetime lifetime) {
    requireNoneOfEveryObject(model);
    this.model = model;
    this.options = options;
    this.facts = facts;
    this.state = state;
    this.lifetime = lifetime;
  }

  /**
   * Reads a type that has an interface marked {@link SharedType}.
   *
   * @param implementation extends {@link SharedObject} and implements the interface; the parameters of its only
   *     constructor are the type's options
   * @throws IllegalArgumentException when the class or its interface breaks a rule; the message says what to change
   */
  public static ObjectType of(Class<? extends SharedObject<?>> implementation) {
    return of(implementation, Lifetime.RESTART);
  }

  /**
   * As {@link #of}, for a program that makes the first object itself. Clients can call it by position, so its type may
   * lack the names of parameters: Java keeps none when it runs a source file.
   */
  public static ObjectType ofDeployed(Class<? extends SharedObject<?>> implementation) {
    TypeModel model = TypeModel.ofMarked(declarationOf(implementation));
    return new ObjectType(model, Options.of(model.name(), implementation), new FactCodec(factsOf(implementation)), null,
        Lifetime.RESTART);
  }

  /** As {@link #of}, for a type whose objects live in memory only: nothing of their state could outlive the host. */
  public static ObjectType inMemory(Class<? extends SharedObject<?>> implementation) {
    return of(implementation, Lifetime.MEMORY);
  }

  /**
   * As {@link #inMemory}, for a type whose state describes connected programs. They stay connected when the owner of a
   * cluster is lost, so the log of a cluster keeps such objects.
   */
  @ApiStatus.Internal
  public static ObjectType ofConnected(Class<? extends SharedObject<?>> implementation) {
    return of(implementation, Lifetime.CHANGE_OF_OWNER);
  }

  private static ObjectType of(Class<? extends SharedObject<?>> implementation, Lifetime lifetime) {
    Class<?> declaration = declarationOf(implementation);
    TypeModel model = TypeModel.ofHosted(declaration);
    return new ObjectType(model, Options.of(model.name(), implementation).named(),
        new FactCodec(factsOf(implementation)), null, lifetime);
  }

  /**
   * Makes a type of a plain class: those of its public methods that can work become operations. Its objects live in
   * memory, unless the class implements {@link StateForm}: then a journal can keep them.
   *
   * @param name the type's name
   * @param exposed the Java names of the methods to expose; empty for all public methods
   * @throws IllegalArgumentException when a method in {@code exposed} cannot be called, or the class breaks
   *     another rule; the message says what to change
   */
  public static ObjectType ofPlainClass(String name, Class<?> type, Set<String> exposed) {
    Options options = Options.ofPlainClass(name, type);
    // The journal has options by name, and arg0 would be gone if the class were compiled with its names later.
    return ofPlain(type, TypeModel.ofPlainClass(name, type, exposed),
        StateForm.class.isAssignableFrom(type) ? options.named() : options, true);
  }

  /**
   * Makes a type as {@link #ofPlainClass} does, for an instance that the program itself has made. Such objects have no
   * options. They live in memory, because the host could not make them again after a restart.
   */
  public static ObjectType ofPlainInstance(String name, Class<?> type, Set<String> exposed) {
    return ofPlain(type, TypeModel.ofPlainClass(name, type, exposed), Options.none(name), false);
  }

  /**
   * As {@link #ofPlainInstance}, with further interfaces that travel by reference, and with type arguments, which may
   * be null. The arguments of a collection get the classes of what it contains now.
   */
  @ApiStatus.Internal
  public static ObjectType ofInstance(String name, Object instance, Set<String> exposed, Set<Class<?>> remote,
      JavaType typed) {
    Class<?> type = instance.getClass();
    return ofPlain(type, TypeModel.ofPlainClass(name, type, new PlainClass(type, instance, exposed, remote, typed)),
        Options.none(name), false);
  }

  /** The type of a singleton or durable object while it has no instance, and so no operations. */
  @ApiStatus.Internal
  public static ObjectType ofStanding(String name) {
    return new ObjectType(new TypeModel(name, "", StandingInstance.class, List.of()), Options.none(name),
        STANDING_FACTS, null, Lifetime.RESTART);
  }

  /** The same with the operations of its class. Throws as {@link #ofPlainClass} does. */
  @ApiStatus.Internal
  public static ObjectType ofRecipe(String name, Recipe recipe) {
    PlainClass read = PlainClass.asDeclared(recipe.type(), recipe.exposed(), recipe.reading(), recipe.remote(),
        recipe.typed()).withoutHooks(HookMethods.of(recipe));
    return ofStanding(name).withModel(!recipe.isPerKey() ? TypeModel.ofPlainClass(name, recipe.type(), read)
        : TypeModel.ofKeys(name, recipe.type(), read.withInternal(recipe.hasHandle()
            ? CalledMethods.referredToBy(recipe.type()) : any -> false)));
  }

  private static ObjectType ofPlain(Class<?> type, TypeModel model, Options options, boolean canBeMade) {
    StateModel state = canBeMade ? StateModel.of(type) : StateModel.ofInstance(type);
    FactCodec facts = state == null ? new FactCodec(OpaqueInstance.OpaqueFact.class)
        : new FactCodec(DescribedInstance.StateFact.class, state);
    return new ObjectType(model, options, facts, state,
        canBeMade && state != null ? Lifetime.RESTART : Lifetime.MEMORY);
  }

  /**
   * Makes a type of a class whose objects live in other processes. A {@link StandIn} in this host stands for each. The
   * options {@code args} and {@code named} are the arguments of the class's constructor.
   *
   * @param operations see {@link OperationModel#passedOn}
   * @throws IllegalArgumentException when every object has an operation of that name
   */
  @ApiStatus.Internal
  public static ObjectType ofStandIns(String name, String doc, List<OperationModel> operations) {
    return new ObjectType(new TypeModel(name, doc, StandIn.class, operations),
        StandIn.options(name), new FactCodec(OpaqueInstance.OpaqueFact.class), null, Lifetime.MEMORY);
  }

  /**
   * A type with the facts of this one and other operations: all actors have the same facts.
   *
   * @throws IllegalArgumentException when every object has an operation of that name
   */
  @ApiStatus.Internal
  public ObjectType withModel(TypeModel other) {
    return new ObjectType(other, options, facts, state, lifetime);
  }

  private static void requireNoneOfEveryObject(TypeModel model) {
    for (OperationModel operation : Stream.concat(model.operations().stream(), model.internal().stream()).toList()) {
      // Only the method of a plain class gets an underscore: callers in other languages use a declared name as it is.
      String name = operation.method() == null || operation.plain() != null ? operation.name()
          : Names.snakeCase(operation.method().getName());
      // classes that are older than change_options may have one of their own
      if (ObjectOperations.MODEL.find(name) != null && !name.equals("change_options") && !CommonNames.isShared(name)) {
        String method = operation.method() == null ? model.name() + "." + operation.name()
            : model.declaration().getName() + "." + operation.method().getName();
        throw new IllegalArgumentException(method + " cannot be an operation: every object already has one called '"
            + name + "'; rename the method, or leave it out of those to expose");
      }
    }
  }

  private static Class<?> declarationOf(Class<?> implementation) {
    Class<?> declaration = TypeModel.declarationOf(implementation);
    if (declaration == null) {
      throw new IllegalArgumentException(implementation.getName() + " implements no interface marked @SharedType; "
          + "add one, or use ObjectType.ofPlainClass");
    }
    return declaration;
  }

  private static Class<?> factsOf(Class<?> implementation) {
    for (Class<?> type = implementation; type != null; type = type.getSuperclass()) {
      Type parent = type.getGenericSuperclass();
      if (parent instanceof ParameterizedType generic && generic.getActualTypeArguments()[0] instanceof Class<?> facts
          && SharedObject.class.isAssignableFrom((Class<?>) generic.getRawType())) {
        return facts; // a class between takes them as its first parameter, too
      }
    }
    throw new IllegalArgumentException(implementation.getName() + " must extend SharedObject<F>, "
        + "with F the interface of its facts");
  }

  /** Returns true if a journal can keep objects of this type. */
  public boolean canLast() {
    return lifetime == Lifetime.RESTART;
  }

  /** Returns true if the log of a cluster can have objects of this type. */
  @ApiStatus.Internal
  public boolean isReplicated() {
    return lifetime != Lifetime.MEMORY;
  }

  /** Returns true if the type has an interface marked {@link SharedType}, and false for a plain class. */
  public boolean isDeclared() {
    return model.declaration().isAnnotationPresent(SharedType.class);
  }

  /** The type's name. */
  public String name() {
    return model.name();
  }

  /** The type's operations. */
  @ApiStatus.Internal
  public TypeModel model() {
    return model;
  }

  /** The options that objects of the type are made with. */
  @ApiStatus.Internal
  public List<ParameterModel> options() {
    return options.models();
  }

  /** Whether any constructor has an option of this name. */
  @ApiStatus.Internal
  public boolean hasOption(String name) {
    return options.alternatives().stream().flatMap(each -> each.models().stream())
        .anyMatch(option -> option.name().equals(name));
  }

  /** Converts the type's facts to bytes and back. */
  @ApiStatus.Internal
  public FactCodec facts() {
    return facts;
  }

  /**
   * Checks options and adds the defaults of those that are missing.
   *
   * @throws BadArguments when an option is missing, unknown or of the wrong kind; the message says what is allowed
   */
  public DictValue completeOptions(DictValue given) {
    return options.complete(given);
  }

  /** Returns true if an option that every new object needs is not among these. */
  @ApiStatus.Internal
  public boolean lacksOptions(DictValue given) {
    return options.alternatives().stream().allMatch(each -> each.models().stream()
        .anyMatch(option -> option.absent() == null && given.get(option.name()) == null));
  }

  /** Makes a new object, with the options that {@link #completeOptions} returned. */
  public SharedObject<?> create(DictValue completeOptions) {
    Object made;
    try {
      made = options.create(HostNotes.without(completeOptions));
    } catch (Throwable failure) {
      throw Failures.of(failure);
    }
    return made instanceof SharedObject<?> object ? object : PlainObject.of(made, state);
  }

  /** The same for an object that a program asks for now, and that is neither restored nor moved. */
  public SharedObject<?> createNew(DictValue completeOptions) {
    SharedObject<?> made = create(completeOptions);
    made.isNew = true;
    return made;
  }
}
