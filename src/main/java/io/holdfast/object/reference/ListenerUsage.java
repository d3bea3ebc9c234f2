package io.holdfast.object.reference;

import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.PerClass;
import io.holdfast.system.UsedMembers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  private static final ClassValue<List<UsedMembers.MethodBody>> BODIES = new PerClass<>(UsedMembers::byMethod);
  private static final ClassValue<Boolean> HOLDS_WEAKLY = new PerClass<>(type ->
      has(ownClassesOf(type).flatMap(each -> UsedMembers.ofAllClasses(each).stream()).toList(), IS_WEAK));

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

  /** Then no file is read. */
  private boolean isDeclared() {
    return owner.listenerRemoval().isDeclared();
  }

  /** Reads the files for a class once, away from the event loop. */
  Future<?> read(Class<?> type) {
    Context context = owner.host().codeContext();
    if (isDeclared() || context == null) { // a test kit has no event loop, and reads them when it needs them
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
    return isDeclared() || read(type).isComplete() && HOLDS_WEAKLY.get(type);
  }

  /** The exceptions that the user's code catches around the running call of this proxy, as far as it is read. */
  Set<String> caughtAround(Object proxy) {
    if (isDeclared()) {
      return Set.of();
    }
    List<StackFrame> frames = STACK.walk(all -> all.dropWhile(each -> each.getDeclaringClass() != proxy.getClass())
        .takeWhile(each -> each.getDeclaringClass() == proxy.getClass()
            || !RemoteTypes.isOfJdk(each.getDeclaringClass())).toList());
    return IntStream.range(1, frames.size()).filter(i -> read(frames.get(i).getDeclaringClass()).isComplete()).boxed()
        .flatMap(i -> caughtIn(frames.get(i), frames.get(i - 1).getMethodName())).collect(Collectors.toSet());
  }

  /**
   * An agent such as JaCoCo moves the instructions away from their places in the file, but keeps their lines. Then a
   * clause counts if it covers each call on the line that may be the running one.
   */
  private static Stream<String> caughtIn(StackFrame frame, String callee) {
    return BODIES.get(frame.getDeclaringClass()).stream()
        .filter(body -> body.method().equals(frame.getMethodName() + frame.getDescriptor())).flatMap(body -> {
          List<Integer> onLine = body.uses().stream().filter(use -> use.line() == frame.getLineNumber()
              && use.member().contains("." + callee + "(")).map(UsedMembers.MemberUse::at).toList();
          int running = frame.getByteCodeIndex();
          List<Integer> places = onLine.isEmpty() || onLine.contains(running) ? List.of(running) : onLine;
          return body.catches().stream()
              .filter(each -> places.stream().allMatch(at -> each.from() <= at && at < each.to()));
        }).map(UsedMembers.CatchClause::exception);
  }
}
