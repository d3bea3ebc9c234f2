package io.holdfast.object.reference;

import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.UsedMembers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from a user's class files how the code treats its listeners, so that the end of one does it no harm. */
final class ListenerUsage {
  private static final String OF_MAP = "java/util/[\\w/]*(Map|Hashtable)\\.";
  private static final String OF_LIST = "java/util/[\\w/]*(List|Vector|Stack)\\.";
  private static final Pattern READS_ENTRY = Pattern.compile(OF_MAP + "(?!<init>|of|put|size|isEmpty|clear|remove)");
  private static final Pattern READS_POSITION = Pattern.compile(OF_LIST + "(\\w+\\(I|indexOf|\\w*([fF]irst|[lL]ast))");
  private static final Pattern IS_WEAK = Pattern.compile("java/(util/WeakHashMap|lang/ref/WeakReference)\\.");
  private static final StackWalker STACK = StackWalker.getInstance(
      Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));
  private static final ClassValue<List<UsedMembers.MethodBody>> BODIES = new ClassValue<>() {
    @Override
    protected List<UsedMembers.MethodBody> computeValue(Class<?> type) {
      return UsedMembers.byMethod(type);
    }
  };
  private static final ClassValue<Boolean> HOLDS_WEAKLY = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return has(ownClassesOf(type).flatMap(each -> UsedMembers.ofAllClasses(each).stream()).toList(), IS_WEAK);
    }
  };

  private final ReferenceOwner owner;
  private final Map<Class<?>, Future<?>> readings = new ConcurrentHashMap<>(0);

  /** What the methods that touch one field use. */
  record FieldUsage(List<String> members) {
    /** Whether the code never relies on positions in the list. */
    boolean allowsShift() {
      return !members.isEmpty() && !has(members, READS_POSITION);
    }

    /**
     * Whether the code reads only the listeners of the map.
     *
     * @param view the map's method that returns the listeners
     */
    boolean allowsMissingEntry(String view) {
      return !members.isEmpty()
          && !has(members.stream().filter(each -> !each.contains("." + view + "(")).toList(), READS_ENTRY);
    }
  }

  ListenerUsage(ReferenceOwner owner) {
    this.owner = owner;
  }

  /** Reads the files for a class once, away from the event loop. */
  Future<?> read(Class<?> type) {
    Context context = owner.host().codeContext();
    if (context == null) { // a test kit has no event loop, and reads them when it needs them
      return Future.succeededFuture();
    }
    return readings.computeIfAbsent(type, first -> OwnThreads.HOST.run(context, () -> {
      relativesOf(type).forEach(BODIES::get);
      BODIES.get(type);
      return HOLDS_WEAKLY.get(type);
    }).otherwiseEmpty());
  }

  /** Returns null until the class is read. */
  FieldUsage of(Class<?> holder, Field field) {
    Set<String> names = ownClassesOf(holder).map(each -> each.getName().replace('.', '/') + "." + field.getName()
        + field.getType().descriptorString()).collect(Collectors.toSet());
    return !read(holder).isComplete() ? null : new FieldUsage(relativesOf(holder)
        .flatMap(each -> BODIES.get(each).stream()).filter(body -> !Collections.disjoint(body.members(), names))
        .flatMap(body -> body.members().stream()).toList());
  }

  private static Stream<Class<?>> relativesOf(Class<?> type) {
    return ownClassesOf(type).flatMap(each -> Stream.of(each.getNestMembers())).distinct();
  }

  /** The class and its superclasses, without those of the JDK. */
  static Stream<Class<?>> ownClassesOf(Class<?> type) {
    return Stream.iterate(type, each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass);
  }

  private static boolean has(List<String> members, Pattern wanted) {
    return members.stream().anyMatch(each -> wanted.matcher(each).lookingAt());
  }

  /** Whether the class may expect a listener's owner to keep it alive. */
  boolean holdsWeakly(Class<?> type) {
    return read(type).isComplete() && HOLDS_WEAKLY.get(type);
  }

  /** The exceptions that the user's code catches around the running call of this proxy, as far as it is read. */
  Set<String> caughtAround(Object proxy) {
    return STACK.walk(frames -> frames.dropWhile(each -> each.getDeclaringClass() != proxy.getClass()).skip(1)
        .takeWhile(each -> !RemoteTypes.isOfJdk(each.getDeclaringClass()))
        .filter(each -> read(each.getDeclaringClass()).isComplete())
        .flatMap(frame -> BODIES.get(frame.getDeclaringClass()).stream()
            .filter(body -> body.method().equals(frame.getMethodName() + frame.getDescriptor()))
            .flatMap(body -> body.catches().stream())
            .filter(each -> each.from() <= frame.getByteCodeIndex() && frame.getByteCodeIndex() < each.to()))
        .map(UsedMembers.CatchClause::exception).collect(Collectors.toSet()));
  }
}
