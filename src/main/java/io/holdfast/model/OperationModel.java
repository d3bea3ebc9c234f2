package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.LazyHandle;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.checks.Rings;
import io.holdfast.model.binding.checks.RoundTrip;
import io.holdfast.model.call.CallVersions;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.plain.Signatures;
import io.holdfast.model.plain.TypeArguments;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * One operation: its name, parameters and result, read from its method once. Calls then use no reflection. Immutable.
 */
@ApiStatus.Internal
public final class OperationModel {
  private static final MethodType SPREAD = MethodType.methodType(Object.class, Object.class, Object[].class);

  /** Results that every caller can receive, whatever its language, its classes and its limits. */
  private static final Set<Type> FIT_EVERYBODY = Set.of(Void.class, Boolean.class, Integer.class, Long.class,
      Double.class, void.class, boolean.class, int.class, long.class, double.class);

  private final String name;
  private final String doc;
  private final boolean reads;
  private final boolean grows;
  private final boolean shrinks;
  private final boolean isInternal;
  private final List<String> python;
  private final List<String> formerly;
  private final Method method;
  private final TypeBindings variables;
  private final CallVersions versions;
  private final Parameters parameters;
  private final Conversion result;
  private final boolean limitsResult;
  private final boolean readsInput;
  private final boolean answersWithData;
  private final boolean triesArguments;
  private final boolean triesResult;
  private final LazyHandle handle;
  private final int waitParameter;
  private final PlainMethod plain; // null unless a plain class has it
  private final Overloads<OperationModel> overloads; // null unless it stands for several methods
  private final String overload; // what the calls of a typed proxy name; null for nothing
  private final String typeArguments; // of a typed proxy, as its calls carry them; null for none
  private volatile Parameters fromActors; // made on first use, because only actors and tasks need them
  private final Function<Value, Object> converter = this::convert; // these two are made once: every call uses them
  private final Function<Object, Object> resultReader = this::resultObject;

  /**
   * An operation of an interface.
   *
   * @param direct null if this side only calls it
   * @param isTried whether to check that arguments and results arrive as they are
   */
  OperationModel(String typeName, MethodForm form, MethodHandle direct, boolean isTried, String overload) {
    this(typeName, form, direct, isTried, overload, null, null);
  }

  /** An operation of a caller's interface for a plain class. */
  OperationModel(String typeName, MethodForm form, JavaType view, String overload) {
    this(typeName, form, null, false, overload, TypeArguments.textOf(view), null);
  }

  /** An operation of a plain class. */
  OperationModel(String typeName, PlainMethod plain) {
    this(typeName, plain.form(), plain.handle(), false, null, null, plain);
  }

  private OperationModel(String typeName, MethodForm form, MethodHandle direct, boolean isTried, String overload,
      String typeArguments, PlainMethod plain) {
    this.typeArguments = typeArguments;
    this.overload = overload;
    this.plain = plain;
    overloads = null;
    method = form.method();
    name = form.name();
    Operation declared = method.getAnnotation(Operation.class);
    doc = declared == null ? "" : declared.value();
    reads = plain != null ? plain.reads() : declared != null && declared.reads();
    grows = declared != null && declared.grows();
    shrinks = declared != null && declared.shrinks();
    isInternal = plain != null && plain.isInternal()
        || method.isAnnotationPresent(Internal.class) && method.getAnnotation(Internal.class).value();
    python = declared == null ? List.of() : List.of(declared.python());
    formerly = Stream.concat(Stream.ofNullable(declared).flatMap(its -> Arrays.stream(its.formerly())),
        Names.formerOf(method).stream()).toList();
    variables = form.variables();
    versions = new CallVersions(this, isTried);
    int count = method.getParameterCount();
    parameters = new Parameters(typeName + "." + name, IntStream.range(0, count)
        .mapToObj(i -> new ParameterModel(method.getParameters()[i], form.parameters().get(i), variables,
            plain != null && plain.isBehindProxy() ? "arg" + i : null)).toList(),
        plain != null && method.isVarArgs());
    result = form.result();
    // The results of Holdfast's own operations are parts of what the host holds anyway.
    limitsResult = plain != null || !isOfHoldfast(method.getDeclaringClass());
    readsInput = limitsResult || parameters().stream().anyMatch(ParameterModel::takesCalls);
    answersWithData = !reads && !FIT_EVERYBODY.contains(resultType(method));
    triesArguments = isTried && !Arrays.stream(method.getGenericParameterTypes()).allMatch(t -> isPlain(t, variables));
    triesResult = isTried && !isPlain(resultType(method), variables);
    waitParameter = IntStream.range(0, count).filter(i -> parameters().get(i).waits()).findFirst().orElse(-1);
    handle = direct == null ? null : new LazyHandle(direct, count, SPREAD);
  }

  public static boolean isOfHoldfast(Class<?> declaration) {
    return declaration.getName().startsWith("io.holdfast.")
        && declaration.getProtectionDomain() == OperationModel.class.getProtectionDomain();
  }

  private static boolean isPlain(Type type, TypeBindings variables) {
    return RoundTrip.alwaysArrives(TypeFactory.defaultInstance().resolveMemberType(type, variables));
  }

  /** An operation without a method of its own: see {@link #passedOn} and {@link #overloaded}. */
  private OperationModel(String typeName, String name, String doc, boolean reads, boolean isInternal,
      Overloads<OperationModel> overloads) {
    this.overloads = overloads;
    plain = null;
    overload = null;
    typeArguments = null;
    this.isInternal = isInternal;
    this.name = name;
    this.doc = doc;
    this.reads = reads;
    grows = false;
    shrinks = false;
    python = List.of();
    formerly = List.of();
    variables = null;
    versions = null;
    method = null;
    parameters = new Parameters(typeName + "." + name, List.of());
    result = new Conversions(Conversions.TypeUse.ANY).of(Value.class, TypeBindings.emptyBindings());
    limitsResult = false;
    readsInput = false;
    answersWithData = false;
    triesArguments = false;
    triesResult = false;
    waitParameter = -1;
    handle = null;
  }

  /**
   * An operation of an object that lives in another process. It takes whatever that process accepts. It cannot be
   * {@link #run}: the object's stand-in passes the call on.
   */
  public static OperationModel passedOn(String typeName, String name, String doc, boolean reads) {
    return new OperationModel(typeName, name, doc, reads, false, null);
  }

  /** The same for an {@link Internal} one. */
  public static OperationModel passedOnInternally(String typeName, String name) {
    return new OperationModel(typeName, name, "", false, true, null);
  }

  /** Stands for the methods of a plain class that have one name. It only reads if all of them do. */
  static OperationModel overloaded(String typeName, List<OperationModel> all, String leftOut) {
    String name = all.get(0).name;
    return new OperationModel(typeName, name, all.get(0).doc, all.stream().allMatch(OperationModel::reads),
        false, new Overloads<>(typeName + "." + name, all.stream().map(OperationModel::candidate).toList(), leftOut));
  }

  private Overloads.Candidate<OperationModel> candidate() {
    return new Overloads.Candidate<>(this, signature(), parameters,
        parameters().stream().<Class<?>>map(each -> resolve(each.type()).getRawClass()).toList(), plain.overloads(),
        plain.takesReferences());
  }

  /** The methods that this operation stands for; empty unless its name is overloaded. */
  public List<OperationModel> overloads() {
    return overloads == null ? List.of() : overloads.all();
  }

  /** The overload to {@link #run} with these arguments. Throws {@code BadArguments} if none fits best. */
  public OperationModel choose(Arguments arguments) {
    return overloads == null ? this : overloads.choose(arguments);
  }

  /** The name and the parameter types of its method, such as {@code add(int,Object)}. */
  public String signature() {
    return Signatures.of(name, Signatures.parametersOf(method));
  }

  /** Null unless it is a method of a plain class. */
  public PlainMethod plain() {
    return plain;
  }

  /** Whether the caller's interface expects its proxy in place of a reference. */
  public boolean isFluent() {
    return overload != null && overload.endsWith(Signatures.FLUENT);
  }

  /** Whether the caller's interface expects a copy of a result that is a publisher, too. */
  public boolean wantsCopy() {
    return overload != null && overload.endsWith(Signatures.COPY);
  }

  /** What the method returns, or its Future. */
  public static Type resultType(Method method) {
    Type type = method.getGenericReturnType();
    if (method.getReturnType() != Future.class) {
      return type;
    }
    return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
  }

  /** The operation's name on the wire, in snake case. */
  public String name() {
    return name;
  }

  /** What the operation does; empty for methods of plain classes that are not marked {@link Operation}. */
  public String doc() {
    return doc;
  }

  /** Returns true if it never changes the object. */
  public boolean reads() {
    return reads;
  }

  /**
   * Whether it may change the object and return data that some caller cannot receive. Then the caller is asked before
   * the change takes effect: see {@link Call#refusalOf}.
   */
  public boolean answersWithData() {
    return answersWithData;
  }

  /** Returns true if it can make the object larger. */
  public boolean grows() {
    return grows;
  }

  /** See {@link Operation#shrinks}. */
  public boolean shrinks() {
    return shrinks;
  }

  /** See {@link Internal}. */
  public boolean isInternal() {
    return isInternal;
  }

  /** See {@link Operation#python}. */
  public List<String> python() {
    return python;
  }

  /** See {@link Operation#formerly} and {@link Formerly}. */
  public List<String> formerly() {
    return formerly;
  }

  /** Null for an operation of an object that lives in another process. */
  public CallVersions versions() {
    return versions;
  }

  /** A type of the method's declaration, with what its variables stand for. */
  public JavaType resolve(Type type) {
    return TypeFactory.defaultInstance().resolveMemberType(type, variables);
  }

  /** The parameters, in their order. */
  public List<ParameterModel> parameters() {
    return parameters.models();
  }

  /** The index of the parameter of type {@link Wait}; -1 if the operation never waits. */
  public int waitParameter() {
    return waitParameter;
  }

  /**
   * Converts a result for a typed proxy. Throws {@link IllegalArgumentException} saying what does not fit.
   */
  public Function<Value, Object> converter() {
    return converter;
  }

  /** {@link #resultObject} as a function, which is the same for every call. */
  public Function<Object, Object> resultReader() {
    return resultReader;
  }

  /** The method that was read; null if the operation has overloads, or its object lives in another process. */
  public Method method() {
    return method;
  }

  /**
   * Reads the arguments of a caller, who can correct them. A call that was stored goes to {@link #run} without this.
   *
   * @throws BadArguments if a record in them has an unknown key, or lacks a number or a collection without a default
   */
  public Arguments input(Arguments arguments) {
    return readsInput ? parameters.input(arguments) : arguments;
  }

  /**
   * Converts arguments to what the method takes.
   *
   * @throws BadArguments when an argument is missing, unknown or of the wrong kind
   */
  public Object[] bind(Arguments arguments) {
    return parameters.bind(arguments);
  }

  /** @throws BadArguments if {@link #run} would. What is passed on to another process may have any arguments */
  public void check(Arguments arguments) {
    if (method != null || overloads != null) {
      choose(arguments).bind(arguments);
    }
  }

  /** Whether {@link #check} passes. */
  public boolean accepts(Arguments arguments) {
    try {
      check(arguments);
      return true;
    } catch (BadArguments unfit) {
      return false;
    }
  }

  /**
   * Throws {@code BadArguments} if {@link #runForActor} would.
   *
   * @param unknown the argument that is this very object is not converted; null for none
   */
  public void checkForActor(Arguments arguments, Value unknown) {
    fromActors().bind(parameters.values(arguments), unknown);
  }

  /** As {@link #run}, for a call that an actor or its task has made. Any reference in its arguments may be null. */
  public Object runForActor(Object target, Arguments arguments) throws Throwable {
    return (Object) handle.get().invokeExact(target, fromActors().bind(arguments));
  }

  private Parameters fromActors() {
    if (plain != null) { // its parameters take null from everybody
      return parameters;
    } else if (fromActors == null) {
      Conversions withNulls = new Conversions(Conversions.TypeUse.PARAMETER_FROM_ACTOR);
      fromActors = parameters.with(Arrays.stream(method.getParameters())
          .map(each -> new ParameterModel(each, withNulls, variables)).toList());
    }
    return fromActors;
  }

  /** Whether a parameter of a primitive type gets null by its position. */
  public boolean unboxesNull(Arguments arguments) {
    return IntStream.range(0, Math.min(arguments.positionalCount(), parameters().size()))
        .anyMatch(i -> arguments.value(i) == Value.none() && method.getParameterTypes()[i].isPrimitive());
  }

  /** Checks an argument of a call that is to be stored: one that its own class cannot read would wait for ever. */
  public void checkArgumentIsReadable(int index, Value value) {
    if ((triesArguments || plain != null) && value != null) {
      checkIsReadable("An argument", fromActors().models().get(index).conversion(), value);
    }
  }

  /** The same for a result that goes to a continuation. */
  public void checkResultIsReadable(Object object) {
    if (triesResult) {
      checkIsReadable("The result", result, resultValue(object));
    }
  }

  private void checkIsReadable(String what, Conversion conversion, Value value) {
    try {
      conversion.toJava(value);
    } catch (RuntimeException unreadable) {
      throw new BadArguments(what + " of " + name + " cannot be read back by its own class, so a receiver in Java "
          + "would wait for ever. Check the constructor and the annotations of that class (" + unreadable.getMessage()
          + ")");
    }
  }

  /**
   * Runs the method and returns its result, which may be a Future. Throws what the method throws.
   *
   * @throws BadArguments as {@link #bind}; then the method did not run
   */
  public Object run(Object target, Arguments arguments) throws Throwable {
    return run(target, arguments, ReferenceScope.NONE);
  }

  /** The same for an object that takes and gives references. */
  public Object run(Object target, Arguments arguments, ReferenceScope scope) throws Throwable {
    if (plain != null) {
      // Whoever may only ask for a size must not choose the types for all callers.
      if (plain.callersTypes() != null && !(reads && (arguments.size() == 0 || plain.isKnownToRead()))) {
        plain.callersTypes().note(arguments.typeArguments());
      }
      return plain.run(handle.get(), target, plain.takesReferences() ? scope.apply(() -> parameters.bind(arguments))
          : parameters.bind(arguments), arguments.overload(), scope);
    }
    return (Object) handle.get().invokeExact(target, parameters.bind(arguments));
  }

  /**
   * Converts what {@link #run} returned to a value.
   *
   * @throws ResultLimit.Oversized if a user's method has returned too much
   */
  public Value resultValue(Object object) {
    return object instanceof Value value ? value
        : limitsResult ? ResultLimit.convert(object, result::toValue) : result.toValue(object);
  }

  /** The same for a result that may have references. */
  public Value resultValue(Object object, ReferenceScope scope) {
    return object == null || object instanceof Number || object instanceof String || object instanceof Boolean
        ? resultValue(object) : scope.apply(() -> resultValue(object));
  }

  /** @throws Failed if a caller in Java would get something else than this result */
  public void checkResultArrives(Object object) {
    try {
      tryResult(object);
    } catch (ResultLimit.Oversized e) {
      throw e.afterUndoOf(name);
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", name + " gave a result that cannot be sent: " + e.getMessage()
          + ". The operation had no effect");
    }
  }

  /** As {@link #checkResultArrives}, for a method whose effects stay. The exception says only what is wrong. */
  public void tryResult(Object object) {
    if (triesResult) {
      Value value = RecordForm.checked(() -> resultValue(object));
      requireNoLoss(RoundTrip.lossOnArrival(object, value, result));
    }
  }

  private static void requireNoLoss(String loss) {
    if (loss != null) {
      throw new IllegalArgumentException(loss);
    }
  }

  private Object convert(Value value) {
    try {
      return result.toJava(versions == null ? value : versions.result(value));
    } catch (RuntimeException | StackOverflowError e) { // a user's constructor may refuse it too
      Optional<List<?>> some = method != null && value instanceof ListValue list
          ? UnfitRecords.convert(method, result, list) : Optional.empty();
      return some.orElseThrow(() -> new IllegalArgumentException("the caller's class takes " + result.expects() + ", "
          + e.getMessage()));
    }
  }

  /**
   * The Java object for a result that came over a wire, for a typed proxy. A result that was converted already is
   * returned as it is.
   *
   * @throws Failed with type TypeError when the caller's class cannot hold the value, which is the exception's argument
   */
  public Object resultObject(Object answer) {
    if (!(answer instanceof Value value)) {
      return answer;
    }
    try {
      return convert(value);
    } catch (IllegalArgumentException e) {
      throw new Failed("TypeError", name + " has run, but " + e.getMessage() + ". The result is in arguments() of this "
          + "exception. Use a class that fits, or Value", List.of(value), "");
    }
  }

  /**
   * Converts the arguments of a typed proxy's method to values.
   *
   * @throws IllegalArgumentException when one has no value, or would not arrive as it is
   */
  public Arguments arguments(Object[] objects) {
    if (objects == null || objects.length == 0) {
      return Arguments.none().forOverload(overload).withTypeArguments(typeArguments);
    }
    List<ParameterModel> models = parameters.models();
    int count = objects.length;
    while (count > 0 && objects[count - 1] instanceof Optional<?> last && last.isEmpty()
        && models.get(count - 1).absent() == Value.none()) {
      count--; // so a host whose class lacks the parameter takes the call
    }
    Value[] values = new Value[count];
    for (int i = 0; i < values.length; i++) {
      values[i] = argument(i, objects[i]);
    }
    return Arguments.positional(values).forOverload(overload).withTypeArguments(typeArguments);
  }

  /** One of them, by its position. */
  public Value argument(int index, Object object) {
    Conversion conversion = parameters.models().get(index).conversion();
    if (!triesArguments && (plain == null || object instanceof String || object instanceof Number)) {
      return Rings.toValue(conversion, object);
    }
    Value value = RecordForm.checked(() -> Rings.toValue(conversion, object));
    requireNoLoss(RoundTrip.lossOnArrival(object, value, conversion));
    return value;
  }

  /** The same arguments in one value, as {@link Arguments#of} takes it: by position, or by name if one is left out. */
  public Value inOneValue(Arguments arguments) {
    List<Value> list = new ArrayList<>(arguments.size());
    for (int i = 0; i < arguments.size(); i++) {
      list.add(arguments.value(i));
    }
    if (!list.contains(null)) {
      return new ListValue(list);
    }
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.value(i) != null) {
        named.put(new StringValue(parameters().get(i).name()), arguments.value(i));
      }
    }
    return new DictValue(named);
  }
}
