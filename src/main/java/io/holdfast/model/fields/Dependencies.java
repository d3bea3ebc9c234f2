package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.reference.RemoteTypes;
import io.vertx.core.Future;
import java.io.Closeable;
import java.lang.reflect.Proxy;
import java.text.Collator;
import java.text.Format;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The types that an object uses but does not own as data. They are known by name, since most libraries are absent. */
@ApiStatus.Internal
public final class Dependencies {
  private static final Set<String> TYPES = Set.of(
      "org.slf4j.Logger", "java.util.logging.Logger", "java.lang.System$Logger", "org.apache.logging.log4j.Logger",
      "org.apache.commons.logging.Log", "org.jboss.logging.Logger",
      "java.util.concurrent.locks.Lock", "java.util.concurrent.locks.ReadWriteLock",
      "java.util.concurrent.locks.StampedLock", "java.util.concurrent.locks.Condition",
      "java.util.concurrent.Executor", "java.util.concurrent.ScheduledFuture", "java.lang.Thread",
      "java.lang.ThreadLocal", "java.util.Timer", "java.util.TimerTask", "java.lang.ClassLoader",
      "javax.sql.DataSource", "java.net.http.HttpClient",
      "java.time.InstantSource", "java.security.SecureRandom", "java.util.concurrent.ThreadLocalRandom",
      "java.time.format.DateTimeFormatter", "java.text.Format", "java.text.Collator",
      "com.fasterxml.jackson.core.ObjectCodec", "com.fasterxml.jackson.databind.ObjectWriter", "com.google.gson.Gson",
      "org.springframework.aop.SpringProxy", "io.micrometer.core.instrument.Meter",
      "io.micrometer.core.instrument.MeterRegistry", "io.opentelemetry.api.trace.Tracer",
      "io.holdfast.client.SharedObjects", "io.holdfast.host.Host");
  /** What a key has of its host. None of these holds data in the heap, or changes the fields outside a call. */
  private static final Set<String> HANDLES = Set.of("io.holdfast.actor.Self", "io.holdfast.actor.EntryRange",
      "io.holdfast.actor.Entries", "io.holdfast.actor.BlockingRange", "io.holdfast.actor.BlockingEntries");
  private static final List<String> PACKAGES = List.of("io.holdfast.client.blocking.", "io.holdfast.types.Shared");
  /** These would match, but hold data, which must not be left out in silence. */
  private static final Set<String> DATA = Set.of("java.io.ByteArrayOutputStream", "java.io.ByteArrayInputStream",
      "java.io.StringWriter", "java.io.StringReader", "java.io.CharArrayWriter", "io.vertx.core.buffer.Buffer",
      "io.vertx.core.MultiMap", "io.vertx.core.AsyncResult", "io.vertx.core.Promise");
  /** The interfaces of Vert.x that users' classes implement. All others stand for Vert.x and its clients. */
  private static final Set<String> NEUTRAL = Set.of("io.vertx.core.shareddata.Shareable",
      "io.vertx.core.shareddata.ClusterSerializable", "io.vertx.core.Handler", "io.vertx.core.Completable",
      "io.vertx.core.Verticle", "io.vertx.core.Deployable", "io.vertx.core.Closeable");
  /** A user's class that only implements one of these may hold data, unlike the JDK's sockets and connections. */
  private static final Set<Class<?>> CLOSEABLE = Set.of(AutoCloseable.class, Closeable.class);
  /** A call may choose one of these, such as a customer's time zone. */
  private static final List<Class<?>> SETTINGS = List.of(InstantSource.class, DateTimeFormatter.class, Format.class,
      Collator.class);

  private Dependencies() {
  }

  public static boolean include(Class<?> type) {
    List<Class<?>> all = PlainClass.supertypes(type).toList();
    return all.stream().noneMatch(each -> DATA.contains(each.getName()))
        && (Proxy.isProxyClass(type) || CLOSEABLE.contains(type) || all.stream().anyMatch(Dependencies::isListed));
  }

  /** Also true for an array, collection or map of dependencies. */
  static boolean include(JavaType declared) {
    return include(declared.getRawClass()) || declared.isContainerType() && declared.getContentType() != null
        && include(declared.getContentType().getRawClass());
  }

  /** Whether a dependency of this class may be data as well: a format, a value of Vert.x, or the user's subclass. */
  static boolean mayHoldData(Class<?> type, StoredClasses classes) {
    if (Proxy.isProxyClass(type) || type.isAnonymousClass() || type.isHidden() || isHandle(type)) {
      return false;
    }
    List<Class<?>> ofVertx = PlainClass.supertypes(type).filter(Dependencies::isOfVertx).toList();
    boolean isClient = ofVertx.stream().flatMap(each -> Stream.of(each.getMethods()))
        .anyMatch(method -> method.getReturnType() == Future.class);
    return classes.isOfApplication(type) || SETTINGS.stream().anyMatch(each -> each.isAssignableFrom(type))
        || !ofVertx.isEmpty() && !isClient;
  }

  static boolean isHandle(Class<?> type) {
    return HANDLES.contains(type.getName());
  }

  private static boolean isOfVertx(Class<?> type) {
    return type.isInterface() && type.getName().startsWith("io.vertx.") && !NEUTRAL.contains(type.getName());
  }

  private static boolean isListed(Class<?> type) {
    String name = type.getName();
    return TYPES.contains(name) || isHandle(type) || PACKAGES.stream().anyMatch(name::startsWith)
        || AutoCloseable.class.isAssignableFrom(type) && RemoteTypes.isOfJdk(type) && !CLOSEABLE.contains(type)
        || isOfVertx(type);
  }
}
