package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.system.UsedMembers;
import io.vertx.core.Future;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Tells whether the methods of a class that was not written for an event loop may block. Thread-safe. */
@ApiStatus.Internal
public final class BlockingCode {
  private static final String CONCURRENT = "java.util.concurrent";
  private static final Set<String> OF_BLOCKING = Set.of("java.lang.InterruptedException", "java.io.IOException",
      "java.sql.SQLException", "java.util.concurrent.TimeoutException");
  private static final Pattern BLOCKING_MEMBER = Pattern.compile("\\.(sleep\\w*|wait)\\(.*\\)V|Uninterruptibly\\("
      + "|^java/lang/(Thread\\.join|Process\\.waitFor)|^java/util/concurrent/.*\\.(take|await|acquire|park|exchange)"
      + "|^java/util/concurrent/\\w*(Future\\w*\\.(get|join)|(Queue|Deque)\\.put\\w*)\\("
      + "|^java/util/concurrent/\\w*(Queue|Deque|Semaphore)\\..*TimeUnit"
      + "|^java/(sql/\\w*(Connection|Statement)|net/(Socket|\\w*URLConnection)|nio/file/Files)\\."
      + "|HttpClient\\.send\\(");
  private static final Pattern ALSO_SUSPECT = Pattern.compile("^io/holdfast/client/blocking/|^javax/sql/"
      + "|^java/sql/DriverManager|^(jakarta|javax)/persistence/EntityManager|/Jdbc(Template|Client)\\.");
  private static final Pattern HANDS_OFF = Pattern.compile("\\.(executeBlocking|supplyAsync|runAsync)\\("
      + "|Executor\\w*\\.(execute|submit)\\(|^java/lang/Thread\\.start");
  private static final String LAMBDA = "^lambda\\$(.+)\\$\\d+$"; // names the method that contains it
  private static final List<Class<?>> SYNCHRONIZERS = List.of(BlockingQueue.class, Semaphore.class,
      CountDownLatch.class, CyclicBarrier.class, Phaser.class, Exchanger.class,
      java.util.concurrent.locks.Condition.class);

  final boolean isSaidToBeThreadSafe;
  private final List<Class<?>> lineage;
  private final AtomicBoolean isExamined = new AtomicBoolean();
  private volatile Boolean blocks; // null until the class files are read

  BlockingCode(Class<?> type, boolean isSaidToBeThreadSafe) {
    this.isSaidToBeThreadSafe = isSaidToBeThreadSafe;
    lineage = Stream.<Class<?>>iterate(type, each -> each != null && each != Object.class, Class::getSuperclass)
        .toList();
    blocks = isSynchronizer() ? Boolean.TRUE : null;
  }

  public static boolean isInterruptible(Method method) {
    return List.of(method.getExceptionTypes()).contains(InterruptedException.class);
  }

  /** Whether {@link #blocks} answers without reading files. */
  public boolean isKnown() {
    return blocks != null;
  }

  /** Whether any method may block. All of them then leave the event loop, because they may share a lock. */
  public boolean blocks() {
    if (blocks == null) {
      blocks = guess();
    }
    return blocks;
  }

  private boolean guess() {
    List<Method> methods = Stream.of(lineage.get(0).getMethods())
        .filter(each -> !each.isBridge() && each.getDeclaringClass() != Object.class).toList();
    List<String> used = lineage.stream().flatMap(each -> UsedMembers.ofAllClasses(each).stream()).toList();
    // A class that uses Vert.x shares its fields with its callbacks, and moves its blocking code by itself.
    boolean usesVertx = methods.stream().anyMatch(each -> each.getReturnType() == Future.class)
        || used.stream().anyMatch(each -> each.matches("io/vertx/core/(Vertx|Context|Future)\\..*"));
    return !usesVertx && (used.stream().anyMatch(BLOCKING_MEMBER.asPredicate()) || methods.stream()
        .flatMap(each -> Stream.of(each.getExceptionTypes())).map(Class::getName).anyMatch(OF_BLOCKING::contains));
  }

  /**
   * Whether a method that {@link #blocks} leaves on the event loop seems to block all the same. This only ever warns.
   * It reads the files of the class.
   *
   * @param instance null if there is none yet
   */
  public boolean isSuspect(Object instance) {
    Set<String> harmless = lineage.stream().flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(BlockingCode::isInterruptible).map(Method::getName).collect(Collectors.toSet());
    List<UsedMembers.MethodBody> bodies = bodiesOfCalls().stream().filter(body -> !harmless.contains(nameOf(body)))
        .toList();
    List<String> used = bodies.stream().flatMap(body -> body.members().stream()).toList();
    return !lineage.isEmpty() && !(isKnown() ? blocks : guess()) && used.stream().noneMatch(HANDS_OFF.asPredicate())
        && (used.stream().anyMatch(BLOCKING_MEMBER.asPredicate().or(ALSO_SUSPECT.asPredicate()))
            || instance != null && lineage.stream().flatMap(each -> Stream.of(each.getDeclaredFields()))
                .anyMatch(field -> holdsBlockingProxy(instance, field)));
  }

  /** Without the constructors, and without the static methods that no call reaches, such as {@code main}. */
  private List<UsedMembers.MethodBody> bodiesOfCalls() {
    List<UsedMembers.MethodBody> all = lineage.stream().flatMap(each -> UsedMembers.byMethod(each).stream())
        .filter(body -> !body.method().startsWith("<")).toList();
    Set<String> unreached = lineage.stream().flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(each -> Modifier.isStatic(each.getModifiers()) && !each.isSynthetic()).map(Method::getName)
        .collect(Collectors.toCollection(HashSet::new));
    List<UsedMembers.MethodBody> reached;
    do {
      reached = all.stream().filter(body -> !unreached.contains(nameOf(body).replaceAll(LAMBDA, "$1"))).toList();
    } while (unreached.removeAll(ownMembersIn(reached)));
    return reached;
  }

  private Set<String> ownMembersIn(List<UsedMembers.MethodBody> bodies) {
    Set<String> own = lineage.stream().map(each -> each.getName().replace('.', '/')).collect(Collectors.toSet());
    return bodies.stream().flatMap(body -> body.members().stream()).map(member -> member.split("[.(]"))
        .filter(parts -> own.contains(parts[0])).map(parts -> parts[1]).collect(Collectors.toSet());
  }

  private static String nameOf(UsedMembers.MethodBody body) {
    return body.method().substring(0, body.method().indexOf('('));
  }

  /** Returns true only once, because a registered class may have many instances. */
  public boolean isUnexamined() {
    return !isExamined.getAndSet(true);
  }

  private static boolean holdsBlockingProxy(Object instance, Field field) {
    try {
      Object held = field.getType().isInterface() && field.trySetAccessible() ? field.get(instance) : null;
      Object behind = ReferenceHandler.behind(held) == null ? held : ReferenceHandler.behind(held);
      return behind != null && behind.getClass().getName().startsWith("io.holdfast.client.blocking.");
    } catch (IllegalAccessException | IllegalArgumentException unreadable) {
      return false;
    }
  }

  /** Whether the class exists so that threads can wait for each other, as a {@code BlockingQueue} does. */
  public boolean isSynchronizer() {
    return !lineage.isEmpty() && isSynchronizer(lineage.get(0)) || lineage.contains(CompletableFuture.class);
  }

  private static boolean isSynchronizer(Class<?> type) {
    return SYNCHRONIZERS.stream().anyMatch(each -> each.isAssignableFrom(type));
  }

  /**
   * Whether a method with this stack waits for another call of its object: on a monitor, or on a synchronizer that the
   * class is or has. That is not so if it sleeps, or waits for a Future or inside another library.
   */
  public boolean waitsForCaller(StackTraceElement[] stack) {
    boolean isParked = stack.length > 0 && stack[0].getMethodName().equals("park");
    boolean isAtMonitor = stack.length > 0 && stack[0].getClassName().equals(Object.class.getName())
        && stack[0].getMethodName().startsWith("wait");
    if (!isAtMonitor && !(isParked && (isSynchronizer() || hasSynchronizer()))) {
      return false;
    }
    for (StackTraceElement frame : stack) {
      String owner = frame.getClassName();
      if (lineage.stream().anyMatch(each -> (owner + "$").startsWith(each.getName() + "$"))) {
        return true;
      } else if (owner.contains("Future") || owner.endsWith("Lock")
          || !frame.isNativeMethod() && !owner.startsWith(CONCURRENT) && !owner.equals(Object.class.getName())) {
        return false;
      }
    }
    return false;
  }

  private boolean hasSynchronizer() {
    return lineage.stream().flatMap(each -> Stream.of(each.getDeclaredFields()))
        .anyMatch(field -> isSynchronizer(field.getType()) || field.getGenericType() instanceof ParameterizedType many
            && Stream.of(many.getActualTypeArguments()).map(TypeFactory::rawClass)
                .anyMatch(BlockingCode::isSynchronizer));
  }
}
