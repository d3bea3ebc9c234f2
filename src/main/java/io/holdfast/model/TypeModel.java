package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.model.binding.Conversions;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Strictness;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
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

  private TypeModel(String name, String doc, String python, JavaType type, List<Method> methods, Conversions arguments,
      Conversions results, boolean isOfTasks) {
    this.name = name;
    this.doc = doc;
    this.python = python;
    declaration = type.getRawClass();
    byOtherName = new HashMap<>();
    byMethod = new HashMap<>();
    versions = List::of;
    // A container such as a dict may hold values that only another language reads.
    boolean isTried = isOfTasks || declaration.isAnnotationPresent(SharedType.class) && !type.hasGenericTypes();
    Map<String, OperationModel> byName = new LinkedHashMap<>();
    try {
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(declaration, MethodHandles.lookup());
      for (Method method : methods) {
        OperationModel operation = new OperationModel(name, method, arguments, results,
            type.findSuperType(method.getDeclaringClass()).getBindings(), lookup, isTried, Strictness.of(declaration));
        operation.formerly().forEach(former -> byOtherName.put(former, operation));
        if (byName.putIfAbsent(operation.name(), operation) != null) {
          throw new IllegalArgumentException(declaration.getName() + " declares " + method.getName()
              + " more than once; operations need different names, because clients call them by name alone");
        }
        byMethod.put(method, operation);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException("the methods of " + declaration.getName() + " cannot be reached: "
          + e.getMessage(), e);
    }
    storesAnnotatedRecords = isBuiltIn(declaration) && !results.annotatedRecords().isEmpty();
    internal = byName.values().stream().filter(OperationModel::isInternal).toList();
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

  private TypeModel(TypeModel same, Supplier<List<ClassSchema>> versions) {
    this.versions = versions;
    name = same.name;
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
    return new TypeModel(this, known);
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
      bound[i] = TYPES.constructType(i < valueTypes.length ? valueTypes[i] : Value.class);
    }
    SharedType declared = declaration.getAnnotation(SharedType.class);
    List<Method> methods = methodsOf(declaration);
    for (Method method : methods) {
      requireFuture(declaration, method);
    }
    // A container takes a user's values with their nulls, so StoredRecords must be able to read those back.
    Conversions arguments = new Conversions(isBuiltIn(declaration) && Arrays.stream(valueTypes)
        .anyMatch(each -> each != Value.class) ? Conversions.TypeUse.ANY : Conversions.TypeUse.DECLARED_PARAMETER);
    return new TypeModel(declared == null ? Names.snakeCase(declaration.getSimpleName()) : declared.value(),
        declared == null ? "" : declared.doc(), declared == null ? "" : declared.python(),
        variables == 0 ? TYPES.constructType(declaration) : TYPES.constructParametricType(declaration, bound), methods,
        arguments, new Conversions(Conversions.TypeUse.ANY), false);
  }

  private static boolean isBuiltIn(Class<?> declaration) {
    return declaration.getPackageName().equals("io.holdfast.types");
  }

  private static List<Method> methodsOf(Class<?> declaration) {
    return Arrays.stream(declaration.getMethods())
        .filter(m -> m.isAnnotationPresent(Operation.class) || Modifier.isAbstract(m.getModifiers()) && !isOfObject(m))
        .sorted(Comparator.comparing(Method::getName)).toList();
  }

  /** Reads an interface of tasks, as {@link #of} does. Its methods need not return a Future. */
  public static TypeModel ofTasks(Class<?> declaration) {
    if (!declaration.isInterface()) {
      throw new IllegalArgumentException(declaration.getName() + " is not an interface; declare its tasks in one");
    }
    return new TypeModel(Names.snakeCase(declaration.getSimpleName()), "", "", TYPES.constructType(declaration),
        methodsOf(declaration), new Conversions(Conversions.TypeUse.ANY), new Conversions(Conversions.TypeUse.ANY),
        true).withoutInternal();
  }

  /** Only actors refuse the calls of clients, so anywhere else the mark would protect nothing. */
  private TypeModel withoutInternal() {
    if (!internal.isEmpty()) {
      throw new IllegalArgumentException(declaration.getName() + "." + internal.get(0).method().getName() + " is "
          + "marked @Internal, which only an operation of an actor can be; remove the mark, and use permissions");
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
   * Reads a plain class. Its public methods are operations, except those of {@link StateForm}.
   *
   * @param name the type's name
   * @param exposed the Java names of the methods to expose; empty for all public methods
   * @throws IllegalArgumentException when the class has no such method, or a method takes or returns what can never be
   *     a value; the message names the method and says what to change
   */
  public static TypeModel ofPlainClass(String name, Class<?> type, Set<String> exposed) {
    List<Method> methods = Arrays.stream(type.getMethods())
        .filter(m -> !isOfObject(m) && !Modifier.isStatic(m.getModifiers()) && !m.isBridge())
        .filter(m -> !StateModel.isOfForm(type, m))
        .filter(m -> exposed.isEmpty() || exposed.contains(m.getName()))
        .sorted(Comparator.comparing(Method::getName)).toList();
    for (String wanted : exposed) {
      if (methods.stream().noneMatch(m -> m.getName().equals(wanted))) {
        throw new IllegalArgumentException(type.getName() + " has no public method '" + wanted + "' to expose");
      }
    }
    return new TypeModel(name, "", "", TYPES.constructType(type), methods, new Conversions(Conversions.TypeUse.ANY),
        new Conversions(Conversions.TypeUse.PLAIN_RESULT), false).withoutInternal();
  }

  /** Also true if the class overrides the method: {@code toString} is never an operation. */
  private static boolean isOfObject(Method method) {
    try {
      Object.class.getMethod(method.getName(), method.getParameterTypes());
      return true;
    } catch (NoSuchMethodException own) {
      return false;
    }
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
      throw HoldfastException.about(name, false,
          new NoSuchOperation(name + " has no operation '"
              + (operation.length() <= 60 ? operation : operation.substring(0, 60) + "…")
              + "'; it has " + String.join(", ", operations.keySet()) + ifIgnored(operation)));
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
