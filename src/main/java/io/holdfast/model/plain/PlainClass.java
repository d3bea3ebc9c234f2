package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.Internal;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.reference.ReferenceForms;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Decides which public methods of a class can be called from another process, and why the others cannot. */
@ApiStatus.Internal
public final class PlainClass {
  /** Among the exposed names, this asks for every method, and says that calls may overlap while one waits. */
  private static final String EVERY = "*";
  /** Python's proxies put the names into source code. */
  private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_]*");
  /** The JDK's names for methods that answer in an array of the caller. */
  private static final Pattern FILLS = Pattern.compile("(read|get|next|copy|fill|digest|[di][en]flate).*");

  private final Class<?> type;
  private final Set<String> exposed;
  private final Set<String> reading;
  private final Set<Class<?>> remote;
  private final FrameworkProxy proxy; // null unless a framework has generated the class
  private final JavaType generic;
  private final BlockingCode blocking;
  private final ItemTypes items;
  private final CallersTypes callersTypes; // null unless type arguments are unknown
  private final List<PlainMethod> callable = new ArrayList<>();
  private final SortedMap<String, String> reasons = new TreeMap<>();

  /**
   * Reads a class.
   *
   * @param instance null if its objects are made later
   * @param exposed the Java names of the methods to expose; empty for all
   * @throws IllegalArgumentException if no method with one of these names can be called
   */
  public PlainClass(Class<?> type, Object instance, Set<String> exposed) {
    this(type, instance, exposed, Set.of(), null);
  }

  /**
   * Reads a class with what its deployment declares.
   *
   * @param remote the interfaces that travel by reference
   * @param typed the class or a supertype, with its type arguments; null for none
   */
  public PlainClass(Class<?> type, Object instance, Set<String> exposed, Set<Class<?>> remote, JavaType typed) {
    this(TypeFactory.defaultInstance().constructType(type), instance, exposed, Set.of(), remote, typed, null);
  }

  /**
   * @param reading the Java names of the methods that only read
   * @param ofParent null unless the type is the interface of a child
   */
  private PlainClass(JavaType own, Object instance, Set<String> exposed, Set<String> reading, Set<Class<?>> remote,
      JavaType typed, BlockingCode ofParent) {
    this.exposed = exposed;
    this.remote = remote;
    type = own.getRawClass();
    proxy = FrameworkProxy.isGenerated(type) ? new FrameworkProxy(type, instance) : null;
    JavaType erased = proxy == null ? own : TypeFactory.defaultInstance().constructType(proxy.behind());
    if (typed != null) {
      TypeArguments.requireFit(erased, typed);
    }
    generic = typed == null ? erased : TypeArguments.applyTo(erased, typed);
    this.reading = reading;
    List<Method> present = Stream.of(type.getMethods())
        .filter(each -> !isOfObject(each) && !Modifier.isStatic(each.getModifiers()))
        .filter(each -> !StateModel.isOfForm(type, each))
        .filter(each -> exposed.isEmpty() || exposed.contains(EVERY) || exposed.contains(each.getName()))
        .sorted(Comparator.comparing(Method::getName).thenComparing(Method::toString)).toList();
    List<Method> all = proxy == null ? present : present.stream().flatMap(each -> proxy.declarationOf(each)
        .or(() -> Optional.of(each).filter(named -> exposed.contains(named.getName()))).stream()).distinct().toList();
    blocking = ofParent != null ? ofParent : new BlockingCode(type, exposed.contains(EVERY));
    items = typed == null ? new ItemTypes(generic, instance) : new ItemTypes(erased, typed, false);
    callersTypes = typed == null && CallersTypes.matterFor(generic) && !items.haveContents()
        ? new CallersTypes(generic, instance != null) : null;
    withoutOverridden(all).forEach(this::read);
    leaveOut(this::spoilsRead, "it takes a reference, and may write although its overloads only read; rename it, or "
        + "mark it @Operation(reads = true)");
    if (ofParent == null && AutoCloseable.class.isAssignableFrom(type)) { // the host never closes a child
      leaveOutUnlessNamed("close", "the host calls it when the instance ends, and a caller would close the object for "
          + "everybody");
    }
    exposed.stream().filter(name -> !name.equals(EVERY)).sorted().forEach(name -> requireCallable(name, all));
    if (generic.isTypeOrSubTypeOf(IdentityHashMap.class)) {
      throw new IllegalArgumentException(type.getName() + " compares its keys by identity, but the arguments of a "
          + "call are copies, so callers would not find most keys; share a HashMap instead");
    }
    for (String name : this.reading) {
      if (callable.stream().noneMatch(each -> each.form().method().getName().equals(name))) {
        throw new IllegalArgumentException(type.getName() + " shares no method '" + name + "'; correct the name in "
            + "reading(), or expose the method");
      }
    }
  }

  /** Reads the class of a durable object or a singleton. Throws as the constructor does. */
  public static PlainClass asDeclared(Class<?> type, Set<String> exposed, Set<String> reading, Set<Class<?>> remote,
      JavaType typed) {
    return new PlainClass(TypeFactory.defaultInstance().constructType(type), null, exposed, reading, remote, typed,
        null);
  }

  /** Reads the interface of a child. It may share fields with its parent, so its methods run on the same threads. */
  public PlainClass child(JavaType declared) {
    return new PlainClass(declared, null, Set.of(), Set.of(), remote, null, blocking);
  }

  /** Whether objects of this type travel by reference. */
  public boolean isRemote(Class<?> declared) {
    return RemoteTypes.isRemote(declared) || remote.contains(declared);
  }

  /** By name, and overloads in an order that does not depend on the JVM. */
  public List<PlainMethod> callable() {
    return callable;
  }

  /** For a worker, which gets one call of an object at a time: nobody could end the wait of a {@code take}. */
  public PlainClass forWorker() {
    leaveOut(each -> blocking.isSynchronizer() && each.isInterruptible()
        && !List.of(each.form().method().getParameterTypes()).contains(TimeUnit.class), "it waits for another call, "
        + "but a worker runs one at a time; share the object in a host, or call a method with a timeout");
    leaveOut(PlainMethod::takesReferences, "a class in a worker takes no listeners or proxies; share the object in a "
        + "host, or take a RefValue");
    return this;
  }

  /** @param called the Java names of the methods that the deployment's hooks call. Those that only read do no harm */
  public PlainClass withoutHooks(Set<String> called) {
    called.stream().filter(name -> !reading.contains(name)).forEach(name -> leaveOutUnlessNamed(name,
        "the afterRestore hook calls it on each new instance, and a caller would run it again"));
    return this;
  }

  /**
   * Adds the methods that only stored calls reach: those that are marked {@link Internal}, and those of the given ones
   * that are not shared.
   *
   * @throws IllegalArgumentException if one of them cannot be called, or is overloaded
   */
  public PlainClass withInternal(Predicate<Method> isReferredTo) {
    Map<String, Method> bySignature = new TreeMap<>(); // an overriding method comes before the one that it overrides
    supertypes(type).flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(each -> !each.isSynthetic() && !Modifier.isStatic(each.getModifiers()))
        .filter(each -> each.isAnnotationPresent(Internal.class) ? each.getAnnotation(Internal.class).value()
            || !isShared(each) : isReferredTo.test(each) && !isShared(each))
        .forEach(each -> bySignature.putIfAbsent(Signatures.of(each), each));
    callable.removeIf(each -> bySignature.containsKey(Signatures.of(each.form().method())));
    reasons.keySet().removeAll(bySignature.keySet());
    for (Method method : bySignature.values()) {
      try {
        PlainMethod read = formOf(method, true);
        if (callable.stream().anyMatch(other -> other.form().name().equals(read.form().name()))) {
          throw new IllegalArgumentException("it is overloaded, and a stored call finds its method by the name alone; "
              + "give it a name of its own");
        }
        callable.add(read);
      } catch (IllegalArgumentException unfit) {
        throw MethodForm.refusal(method, unfit.getMessage());
      }
    }
    return this;
  }

  private boolean isShared(Method method) {
    return callable.stream().map(each -> each.form().method()).anyMatch(each -> each.getName().equals(method.getName())
        && parameterClasses(each).equals(parameterClasses(method)));
  }

  /** Leaves out the overload without parameters. */
  private void leaveOutUnlessNamed(String name, String why) {
    leaveOut(each -> each.form().method().getName().equals(name) && each.form().method().getParameterCount() == 0
        && !exposed.contains(name), why + ". To share it, name it among the methods to expose, as in \"" + EVERY
        + "\", \"" + name + "\"");
  }

  /** Whether try-with-resources would call this method, if its object is {@link AutoCloseable}. */
  public static boolean isClose(Method method) {
    return method.getParameterCount() == 0 && method.getName().equals("close");
  }

  private void leaveOut(Predicate<PlainMethod> which, String why) {
    List<PlainMethod> unfit = callable.stream().filter(which).toList();
    callable.removeAll(unfit);
    unfit.forEach(each -> reasons.put(Signatures.of(each.form().method()), why));
  }

  /** Permissions know only the name of an operation. Users who may read could no longer call the other overloads. */
  private boolean spoilsRead(PlainMethod method) {
    return method.takesReferences() && !method.reads() && callable.stream()
        .filter(each -> !each.takesReferences() && each.form().name().equals(method.form().name()))
        .map(PlainMethod::reads).reduce(Boolean::logicalAnd).orElse(false);
  }

  public MethodList list() {
    return new MethodList(Collections.unmodifiableSortedMap(reasons));
  }

  /** Also true if the class overrides the method: {@code toString} is never an operation. */
  public static boolean isOfObject(Method method) {
    return Stream.of(Object.class.getMethods()).anyMatch(each -> haveSameSignature(each, method));
  }

  static boolean haveSameSignature(Method one, Method other) {
    return one.getName().equals(other.getName()) && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
  }

  private boolean isOpen(Class<?> owner) {
    return owner.getModule().isOpen(owner.getPackageName(), getClass().getModule());
  }

  // ---------------------------------------------------------------- inheritance

  /**
   * Keeps one method for each overload. Most bridge methods repeat another, but some are the only way to a method of a
   * superclass that is not public, such as the {@code length} of a StringBuilder.
   */
  private List<Method> withoutOverridden(List<Method> all) {
    Map<List<Object>, Method> distinct = new LinkedHashMap<>();
    Stream.concat(all.stream().filter(each -> !each.isSynthetic()), all.stream().filter(Method::isBridge)
        .flatMap(bridge -> namesakes(bridge).filter(each -> haveSameSignature(each, bridge)).limit(1))
        .filter(each -> !Modifier.isAbstract(each.getModifiers())
            && !Modifier.isPublic(each.getDeclaringClass().getModifiers())))
        .filter(each -> each.getParameterCount() > 0 || !Set.of("clone", "finalize").contains(each.getName()))
        .forEach(each -> distinct.putIfAbsent(List.of(each.getName(), parameterClasses(each)), each));
    return distinct.values().stream().sorted(Comparator.comparing(Signatures::of)).toList();
  }

  /** The declarations with the method's name, those of subclasses first. */
  private Stream<Method> namesakes(Method method) {
    return supertypes(type).distinct().flatMap(each -> Stream.of(each.getMethods()))
        .filter(each -> !each.isBridge() && each.getName().equals(method.getName()))
        .filter(each -> proxy == null || !FrameworkProxy.isGenerated(each.getDeclaringClass()));
  }

  public static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(Stream.of(type), Stream.concat(Stream.ofNullable(type.getSuperclass()),
        Stream.of(type.getInterfaces())).flatMap(PlainClass::supertypes));
  }

  private List<Class<?>> parameterClasses(Method method) {
    return Stream.of(method.getGenericParameterTypes())
        .<Class<?>>map(each -> MethodForm.resolve(generic, method, each).getRawClass()).toList();
  }

  /** A class of another module is called through a public type that has the method, as compiled code would. */
  private MethodHandle handleOf(Method method, List<Method> overridden) {
    for (Class<?> owner : supertypes(type).distinct().toList()) {
      for (Method each : overridden) {
        try {
          return (isOpen(owner) ? MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
              : MethodHandles.publicLookup()).findVirtual(owner, method.getName(),
                  MethodType.methodType(each.getReturnType(), each.getParameterTypes())).asFixedArity();
        } catch (ReflectiveOperationException closed) {
          // The next type may be public.
        }
      }
    }
    throw new IllegalArgumentException("its module does not export it; open the package with --add-opens");
  }

  // ---------------------------------------------------------------- one method

  private void read(Method method) {
    try {
      callable.add(formOf(method, false));
      reasons.put(Signatures.of(method), "");
    } catch (IllegalArgumentException unfit) {
      reasons.putIfAbsent(Signatures.of(method), unfit.getMessage());
    } catch (LinkageError | TypeNotPresentException missing) {
      reasons.putIfAbsent(Signatures.of(method), "it needs a class that is missing (" + missing.getMessage()
          + "); add that to the class path");
    }
  }

  /** @throws IllegalArgumentException with the reason why it cannot be called */
  private PlainMethod formOf(Method method, boolean isInternal) {
    ResultShape.requireNoCoroutine(method);
    ResultShape shape = ResultShape.of(type, MethodForm.resolve(generic, method, method.getGenericReturnType()));
    Conversions parameters = new Conversions(Conversions.TypeUse.ANY, this::isRemote);
    MethodForm form = ReferenceForms.of(generic, method, parameters, any -> shape.writer());
    boolean takesReferences = parameters.hasReferences()
        || form.parameters().stream().anyMatch(each -> ReferenceForms.listenerOf(each) != null);
    requireWorksRemotely(method);
    if (Stream.of(method.getGenericParameterTypes())
        .anyMatch(each -> ClassNames.areIn(MethodForm.resolve(generic, method, each)))) {
      throw new IllegalArgumentException("a caller could name a class to load; use @JsonTypeInfo with Id.NAME");
    }
    List<Method> overridden = Stream.concat(Stream.of(method), namesakes(method).distinct()
        .filter(each -> parameterClasses(each).equals(parameterClasses(method)))).distinct().toList();
    MethodForm typed = items.applyTo(form).named(CommonNames.unreserved(form.name()));
    return new PlainMethod(callersTypes == null ? typed : callersTypes.applyTo(typed),
        ExpectedValue.around(handleOf(method, overridden), overridden), shape,
        overridden.stream().map(Signatures::parametersOf).collect(Collectors.toSet()), blocking,
        BlockingCode.isInterruptible(method), mayFillArray(method, shape),
        reading.contains(method.getName()), takesReferences, isRemote(shape.awaited().getRawClass()), proxy != null,
        callersTypes, isInternal);
  }

  private void requireWorksRemotely(Method method) {
    if (!NAME.matcher(method.getName()).matches()) {
      throw new IllegalArgumentException(method.getName().contains("-") ? MethodList.RENAMED
          : "other languages cannot spell its name; call it from another method");
    } else if (Stream.of(method.getGenericParameterTypes()).anyMatch(PlainClass::isFilled)) {
      throw new IllegalArgumentException("it would move items into a copy of the caller's collection; call a method "
          + "that returns them");
    } else if (Lock.class.isAssignableFrom(type)
        && Stream.of(Lock.class.getMethods()).anyMatch(each -> haveSameSignature(each, method))) {
      throw new IllegalArgumentException("this lock would belong to a thread of the host, not to the caller; use "
          + "Holdfast's type rlock");
    } else if (ListIterator.class.isAssignableFrom(method.getReturnType())) {
      throw new IllegalArgumentException("a cursor cannot be copied; call iterator, or get with an index");
    }
  }

  /** Only a method that adds to a collection declares it with {@code ? super}. */
  private static boolean isFilled(Type parameter) {
    return parameter instanceof ParameterizedType generic
        && Collection.class.isAssignableFrom((Class<?>) generic.getRawType())
        && Stream.of(generic.getActualTypeArguments())
            .anyMatch(each -> each instanceof WildcardType item && item.getLowerBounds().length > 0);
  }

  private static boolean mayFillArray(Method method, ResultShape shape) {
    return FILLS.matcher(method.getName()).matches() && !method.isVarArgs()
        && (method.getReturnType() == void.class || method.getReturnType() == int.class || shape.takesProxy())
        && Stream.of(method.getParameterTypes()).anyMatch(Class::isArray);
  }

  private void requireCallable(String name, List<Method> all) {
    if (callable.stream().noneMatch(each -> each.form().method().getName().equals(name))) {
      Method leftOut = all.stream()
          .filter(each -> each.getName().equals(name) && reasons.containsKey(Signatures.of(each))).findFirst()
          .orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no public method '" + name
              + "' to expose" + (Stream.of(type.getMethods()).anyMatch(each -> each.getName().startsWith(name + "-"))
                  ? ": " + MethodList.RENAMED : "")));
      throw MethodForm.refusal(leftOut, reasons.get(Signatures.of(leftOut))
          + "; or leave the method out of those to expose");
    }
  }
}
