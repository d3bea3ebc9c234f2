package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.plain.ChildTypes;
import io.holdfast.model.plain.MethodList;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.plain.Signatures;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** A shared type: its name and operations, read from its declaration once. Immutable. */
@ApiStatus.Internal
public final class TypeModel {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();

  private final String name;
  private final String doc;
  private final String python;
  private final Class<?> declaration;
  private final Map<String, OperationModel> operations;
  private final List<OperationModel> internal;
  private final boolean storesAnnotatedRecords;
  private final Map<String, OperationModel> byOtherName;
  private final Map<Method, OperationModel> byMethod;
  private final Supplier<List<ClassSchema>> versions;
  private final MethodList methods;
  private final ChildTypes children; // null unless it is a plain class

  private TypeModel(String name, Class<?> declaration, List<OperationModel> all, MethodList methods,
      boolean storesAnnotatedRecords, ChildTypes children) {
    this.children = children;
    SharedType declared = declaration.isInterface() ? declaration.getAnnotation(SharedType.class) : null;
    this.name = name;
    this.declaration = declaration;
    this.methods = methods;
    this.storesAnnotatedRecords = storesAnnotatedRecords;
    doc = declared == null ? "" : declared.doc();
    python = declared == null ? "" : declared.python();
    byOtherName = new HashMap<>();
    byMethod = new HashMap<>();
    versions = List::of;
    Map<String, OperationModel> byName = new LinkedHashMap<>();
    all.stream().collect(Collectors.groupingBy(OperationModel::name, LinkedHashMap::new, Collectors.toList()))
        .forEach((its, same) -> byName.put(its, same.get(0).plain() == null
            || same.size() == 1 && methods.explain(its).isEmpty()
            ? same.get(0) : OperationModel.overloaded(name, same, methods.explain(its))));
    for (OperationModel operation : all) {
      operation.formerly().forEach(former -> byOtherName.put(former, operation));
      byMethod.put(operation.method(), operation);
    }
    internal = all.stream().filter(OperationModel::isInternal).toList();
    internal.forEach(operation -> byOtherName.put(operation.name(), byName.remove(operation.name())));
    operations = Collections.unmodifiableMap(byName);
  }

  /**
   * A class of other processes, whose objects have stand-ins here.
   *
   * @param standIn the class of the stand-ins
   * @param passedOn its operations. Each is also found by its name in snake case, which Java's typed proxies use
   * @param unlisted operations that are only found by their names
   */
  public TypeModel(String name, String doc, Class<?> standIn, List<OperationModel> passedOn,
      OperationModel... unlisted) {
    byOtherName = new HashMap<>();
    byMethod = new HashMap<>();
    versions = List::of;
    methods = MethodList.NONE;
    children = null;
    Arrays.stream(unlisted).forEach(operation -> byOtherName.put(operation.name(), operation));
    internal = Arrays.stream(unlisted).filter(OperationModel::isInternal).toList();
    this.name = name;
    this.doc = doc;
    python = "";
    storesAnnotatedRecords = false;
    declaration = standIn;
    Map<String, OperationModel> byName = new LinkedHashMap<>();
    for (OperationModel operation : passedOn) {
      byName.put(operation.name(), operation);
      byOtherName.put(Names.snakeCase(operation.name()), operation);
    }
    operations = Collections.unmodifiableMap(byName);
  }

  private TypeModel(TypeModel same, String name, Supplier<List<ClassSchema>> versions, MethodList methods) {
    this.versions = versions;
    this.methods = methods;
    this.name = name;
    children = same.children;
    doc = same.doc;
    python = same.python;
    declaration = same.declaration;
    operations = same.operations;
    internal = same.internal;
    storesAnnotatedRecords = same.storesAnnotatedRecords;
    byOtherName = same.byOtherName;
    byMethod = same.byMethod;
  }

  /** Returns a model that also finds its operations by the names that later versions of the class have given them. */
  public TypeModel among(Supplier<List<ClassSchema>> known) {
    return new TypeModel(this, name, known, methods);
  }

  /** Returns a model with what a Java worker says about the methods of its class. */
  public TypeModel with(MethodList known) {
    return new TypeModel(this, name, versions, known);
  }

  /** Returns the model for an object that was made when its class had another name. */
  public TypeModel named(String stored) {
    return stored.equals(name) ? this : new TypeModel(this, stored, versions, methods);
  }

  /**
   * Reads an interface. If it is not marked {@link SharedType} it is a view of a plain class, and each of its abstract
   * methods is an operation.
   *
   * @param valueTypes the user's classes for the type variables of the interface, in their order. Variables without one
   *     are {@link Value}, as a host has them
   * @throws IllegalArgumentException when a method is no operation, or takes or returns what can never be a value; the
   *     message names the method and says what to change
   */
  public static TypeModel of(Class<?> declaration, Type... valueTypes) {
    return ofFutures(declaration, false, ReferenceScope.NONE, valueTypes).withoutOverloads();
  }

  /** As {@link #of}, for a client's proxy. Its view of a plain class may have overloads and fluent methods. */
  public static TypeModel ofProxy(Class<?> declaration, ReferenceScope client, Type... valueTypes) {
    // No declared type takes a listener, so a marked interface with one is the view of a key.
    boolean isView = !declaration.isAnnotationPresent(SharedType.class) || !isBuiltIn(declaration)
        && methodsOf(declaration).stream().flatMap(each -> Arrays.stream(each.getParameterTypes()))
            .anyMatch(RemoteTypes::isListener);
    return isView ? ofFutures(declaration, true, client, valueTypes)
        : ofFutures(declaration, false, isBuiltIn(declaration) ? client : ReferenceScope.NONE, valueTypes)
            .withoutOverloads();
  }

  /** Reads any interface for a blocking proxy. Methods whose arguments or results cannot travel are left out. */
  public static TypeModel ofBlockingProxy(Class<?> declaration, ReferenceScope client, Predicate<Class<?>> isReference,
      Type... valueTypes) {
    return ofBlocking(bound(declaration, Object.class, valueTypes), client, isReference);
  }

  /** The same for the public methods of a class. */
  public static TypeModel ofSubclassProxy(Class<?> type, ReferenceScope client) {
    return ofBlocking(TYPES.constructType(type), client, RemoteTypes::isRemote);
  }

  private static TypeModel ofBlocking(JavaType type, ReferenceScope client, Predicate<Class<?>> isReference) {
    Class<?> declaration = type.getRawClass();
    InterfaceReader reader = new InterfaceReader(nameOf(declaration), type, client);
    List<OperationModel> operations = new ArrayList<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    for (Method method : declaration.getMethods()) {
      try {
        if (!Modifier.isStatic(method.getModifiers()) && !method.isBridge() && !PlainClass.isOfObject(method)) {
          operations.add(reader.blocking(method, isReference));
        }
      } catch (IllegalArgumentException unfit) {
        reasons.put(Signatures.of(method), unfit.getMessage());
      }
    }
    return new TypeModel(nameOf(declaration), declaration, operations, new MethodList(reasons), false, null);
  }

  private static String nameOf(Class<?> declaration) {
    SharedType declared = declaration.getAnnotation(SharedType.class);
    return declared == null ? Names.snakeCase(declaration.getSimpleName()) : declared.value();
  }

  /** @param otherwise what a variable without a value type stands for */
  private static JavaType bound(Class<?> declaration, Class<?> otherwise, Type... valueTypes) {
    if (!declaration.isInterface()) {
      throw new IllegalArgumentException(declaration.getName() + " is not an interface");
    }
    int variables = declaration.getTypeParameters().length;
    if (valueTypes.length > variables) {
      throw new IllegalArgumentException(declaration.getName() + " has " + variables + " type parameters; "
          + valueTypes.length + " classes were given");
    }
    JavaType[] bound = new JavaType[variables];
    for (int i = 0; i < variables; i++) {
      bound[i] = TYPES.constructType(i < valueTypes.length ? valueTypes[i] : otherwise);
    }
    return variables == 0 ? TYPES.constructType(declaration) : TYPES.constructParametricType(declaration, bound);
  }

  private static TypeModel ofFutures(Class<?> declaration, boolean isView, ReferenceScope client, Type... valueTypes) {
    JavaType type = bound(declaration, Value.class, valueTypes);
    List<Method> methods = methodsOf(declaration);
    for (Method method : methods) {
      if (!isView || method.getReturnType() != void.class) {
        requireFuture(declaration, method);
      }
    }
    Predicate<Class<?>> isReference = each -> client != ReferenceScope.NONE
        && (RemoteTypes.isRemote(each) || isView && RemoteTypes.canBeRemote(each) && RemoteTypes.isListener(each));
    // A container takes a user's values with their nulls, so StoredRecords must be able to read those back.
    Conversions arguments = new Conversions(isBuiltIn(declaration) && Arrays.stream(valueTypes)
        .anyMatch(each -> each != Value.class) ? Conversions.TypeUse.ANY : Conversions.TypeUse.DECLARED_PARAMETER,
        isReference);
    if (isBuiltIn(declaration)) { // so that a refusal names the class, and not the first operation that uses it
      type.getBindings().getTypeParameters().forEach(arguments::of);
    }
    Conversions results = new Conversions(Conversions.TypeUse.ANY, isReference);
    // A container such as a dict may hold values that only another language reads.
    boolean isTried = declaration.isAnnotationPresent(SharedType.class) && !type.hasGenericTypes();
    InterfaceReader reader = new InterfaceReader(nameOf(declaration), type, client);
    List<OperationModel> operations = methods.stream().map(each -> isView ? reader.ofView(each, arguments, results)
        : reader.declared(each, arguments, results, isTried)).toList();
    return new TypeModel(nameOf(declaration), declaration, operations, MethodList.NONE,
        isBuiltIn(declaration) && results.hasTwoForms(), null);
  }

  private TypeModel withoutOverloads() {
    byMethod.forEach((method, operation) -> {
      if (findOwn(operation.name()) != operation) {
        throw new IllegalArgumentException(declaration.getName() + " declares " + method.getName()
            + " more than once; operations need different names, because clients call them by name alone");
      }
    });
    return this;
  }

  public static boolean isBuiltIn(Class<?> declaration) {
    return declaration.getPackageName().equals("io.holdfast.types");
  }

  private static List<Method> methodsOf(Class<?> declaration) {
    return Arrays.stream(declaration.getMethods())
        .filter(m -> m.isAnnotationPresent(Operation.class)
            || Modifier.isAbstract(m.getModifiers()) && !PlainClass.isOfObject(m))
        .sorted(Comparator.comparing(Method::getName)).toList();
  }

  /**
   * Reads an interface of tasks, as {@link #of} does. Its methods need not return a Future. The tasks of a class are
   * its public methods, except those that are overloaded, or whose arguments or results cannot be stored.
   */
  public static TypeModel ofTasks(Class<?> declaration) {
    String name = Names.snakeCase(declaration.getSimpleName());
    InterfaceReader reader = new InterfaceReader(name, TYPES.constructType(declaration));
    Conversions both = new Conversions(Conversions.TypeUse.ANY);
    if (declaration.isInterface()) {
      return new TypeModel(name, declaration, methodsOf(declaration).stream()
          .map(each -> reader.task(each, both)).toList(), MethodList.NONE, false, null)
          .withoutOverloads().withoutInternal();
    }
    List<OperationModel> tasks = new ArrayList<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    Arrays.stream(declaration.getMethods())
        .filter(each -> !Modifier.isStatic(each.getModifiers()) && !each.isSynthetic() && !PlainClass.isOfObject(each))
        .collect(Collectors.groupingBy(Method::getName, TreeMap::new, Collectors.toList())).values().forEach(same -> {
          try {
            if (same.size() > 1) {
              throw new IllegalArgumentException("it is overloaded; give it a name of its own");
            }
            tasks.add(reader.task(same.getFirst(), both));
          } catch (IllegalArgumentException unfit) {
            reasons.put(Signatures.of(same.getFirst()), unfit.getMessage());
          }
        });
    return new TypeModel(name, declaration, tasks, new MethodList(reasons), false, null).withoutInternal();
  }

  /** Only actors refuse the calls of clients, so anywhere else the mark would protect nothing. */
  private TypeModel withoutInternal() {
    if (!internal.isEmpty()) {
      throw new IllegalArgumentException(declaration.getName() + "." + internal.get(0).method().getName() + " is "
          + "marked @Internal, which only an operation of an actor or a key can be; remove the mark, and use "
          + "permissions");
    }
    return this;
  }

  /**
   * Reads an interface for a host, as {@link #of} does. Its parameters need names, because clients in other languages
   * use them. Java clients do not: their copy of the interface may lack them.
   */
  public static TypeModel ofHosted(Class<?> declaration) {
    TypeModel model = ofMarked(declaration);
    model.byMethod.keySet().forEach(Parameters::requireNames);
    return model;
  }

  /** Reads an interface as {@link #of} does, and requires that each abstract method is marked {@link Operation}. */
  public static TypeModel ofMarked(Class<?> declaration) {
    TypeModel model = of(declaration).withoutInternal();
    for (OperationModel operation : model.operations()) {
      if (!operation.method().isAnnotationPresent(Operation.class)) {
        throw new IllegalArgumentException(declaration.getName() + "." + operation.method().getName()
            + " is not marked @Operation, so it cannot be called; mark it @Operation(\"what it does\"), or make it a "
            + "default method");
      }
    }
    return model;
  }

  /** The interface of the class that is marked {@link SharedType}; null if it implements none. */
  public static Class<?> declarationOf(Class<?> implementation) {
    for (Class<?> type = implementation; type != null; type = type.getSuperclass()) {
      for (Class<?> declared : type.getInterfaces()) {
        if (declared.isAnnotationPresent(SharedType.class)) {
          return declared;
        }
      }
    }
    return null;
  }

  private static void requireFuture(Class<?> declaration, Method method) {
    if (method.getReturnType() != Future.class) {
      throw new IllegalArgumentException(declaration.getName() + "." + method.getName() + " returns "
          + method.getReturnType().getSimpleName() + ", but an operation returns a Future; declare Future<"
          + MethodType.methodType(method.getReturnType()).wrap().returnType().getSimpleName() + ">");
    }
  }

  /**
   * Reads a plain class. Its public methods are operations, except those of {@link StateForm} and those that cannot
   * work.
   *
   * @param name the type's name
   * @param exposed the Java names of the methods to expose; empty for all public methods
   * @throws IllegalArgumentException when no method with one of these names can be called; the message says why
   */
  public static TypeModel ofPlainClass(String name, Class<?> type, Set<String> exposed) {
    return ofPlainClass(name, type, new PlainClass(type, null, exposed));
  }

  public static TypeModel ofPlainClass(String name, Class<?> type, PlainClass read) {
    return ofKeys(name, type, read).withoutInternal();
  }

  /** The same for a class with an object for each key, which may have {@link Internal} methods. */
  public static TypeModel ofKeys(String name, Class<?> type, PlainClass read) {
    return new TypeModel(name, type, read.callable().stream()
        .map(each -> new OperationModel(name, each)).toList(), read.list(), false, new ChildTypes(name, read));
  }

  /** Null unless it is a plain class. */
  public ChildTypes children() {
    return children;
  }

  /** The methods of a plain class, and why some cannot be called. */
  public MethodList methods() {
    return methods;
  }

  /** The method that these arguments are for. A typed caller never gets another in place of one that is left out. */
  public OperationModel overloadOf(OperationModel operation, Arguments arguments) {
    if (operation.method() == null && arguments.overload() != null) {
      String named = Signatures.of(operation.name(), Signatures.parametersIn(arguments.overload()));
      String reason = methods.reasons().getOrDefault(named, "");
      if (!reason.isEmpty()) {
        throw new NoSuchOperation(name + "." + named + " is not shared: " + reason);
      }
    }
    return operation.choose(operation.method() == null ? ParameterNames.strip(arguments) : arguments); // of a message
  }

  public boolean storesAnnotatedRecords() {
    return storesAnnotatedRecords;
  }

  /** The type's name on the wire. */
  public String name() {
    return name;
  }

  /** What an object of the type is; empty for plain classes. */
  public String doc() {
    return doc;
  }

  /** The {@code SyncManager} typeid, or empty. */
  public String python() {
    return python;
  }

  /** The interface or class that was read. */
  public Class<?> declaration() {
    return declaration;
  }

  /** The operations that are {@link Internal}. They are found by their names, but not listed. */
  public List<OperationModel> internal() {
    return internal;
  }

  /** All other operations, by name. */
  public Collection<OperationModel> operations() {
    return operations.values();
  }

  /** The operation with this name on the wire; null if there is none. */
  public OperationModel find(String operation) {
    OperationModel own = findOwn(operation);
    return own != null || versions.get().size() < 2 ? own
        : ClassSchema.formerNames(versions.get(), operation).map(this::findOwn).filter(Objects::nonNull).findFirst()
            .orElse(null);
  }

  private OperationModel findOwn(String operation) {
    OperationModel found = operations.get(operation);
    return found != null || byOtherName.isEmpty() ? found : byOtherName.get(operation);
  }

  /**
   * The operation with this name on the wire.
   *
   * @throws NoSuchOperation when there is none; the message lists all
   */
  public OperationModel operation(String operation) {
    OperationModel found = find(operation);
    if (found == null) {
      Optional<String> reserved = CommonNames.reservedMethodOf(operation);
      String leftOut = methods.explain(reserved.orElse(operation));
      throw HoldfastException.about(name, false,
          new NoSuchOperation(!leftOut.isEmpty() ? name + "." + leftOut : name + " has no operation '"
              + (operation.length() <= 60 ? operation : operation.substring(0, 60) + "…")
              + "'; it has " + String.join(", ", operations.keySet()) + ifIgnored(operation)
              + reserved.map(method -> ". A view's methods mean those of the class; for the '" + method + "' of every "
                  + "object, use a proxy of ObjectOperations").orElse("")));
    }
    return found;
  }

  private String ifIgnored(String operation) {
    return declaration.isInterface() && !isBuiltIn(declaration) && Arrays.stream(declaration.getMethods())
        .anyMatch(method -> method.isDefault() && Names.snakeCase(method.getName()).equals(operation))
        ? ". Its default method of that name is no operation; mark that @Operation, or its successor @Formerly" : "";
  }

  /** The operation that a method of the declaration stands for; null if it is no operation. */
  public OperationModel operation(Method method) {
    return byMethod.get(method);
  }
}
