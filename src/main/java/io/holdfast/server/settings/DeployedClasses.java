package io.holdfast.server.settings;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.host.objects.Extension;
import io.holdfast.model.Names;
import io.holdfast.object.ObjectType;
import io.holdfast.object.SharedObject;
import io.holdfast.types.BuiltInTypes;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the classes of {@code --deploy}, {@code --actors} and {@code --tasks} on the {@code --classpath}. Only whoever
 * starts the host can name a class; clients cannot.
 */
@ApiStatus.Internal
public final class DeployedClasses {
  private final ClassLoader loader;
  private final String where;
  private final Map<Class<?>, Set<String>> exposedBy = new HashMap<>();

  /** @throws UsageException if an element of the path does not exist */
  public DeployedClasses(List<String> classpath, String source, Terminal terminal, ClassLoader parent) {
    List<URL> urls = new ArrayList<>();
    for (String element : classpath.stream().flatMap(path -> Stream.of(path.split(File.pathSeparator))).toList()) {
      Path path = terminal.resolve(element);
      if (!Files.isReadable(path)) {
        throw UsageException.unusable(source, element,
            "no such file, or it cannot be read; give jars and directories");
      }
      try {
        urls.add(path.toUri().toURL());
      } catch (MalformedURLException e) {
        throw UsageException.of(source, element, "use the path of a jar or a directory");
      }
    }
    loader = new URLClassLoader("deployed", urls.toArray(new URL[0]), parent);
    where = classpath.isEmpty() ? "no --classpath was given" : "looked in "
        + String.join(File.pathSeparator, classpath);
  }

  /**
   * The type of the class: as declared for a {@link SharedObject}; else its public methods are the operations, or those
   * that {@code CLASS:METHOD+METHOD} names.
   */
  public ObjectType type(Declaration declaration) {
    String[] parts = declaration.kind().split(":", 2);
    Class<?> found = load(parts[0], declaration::refused);
    Set<String> exposed = parts.length == 1 ? Set.of() : Set.copyOf(List.of(parts[1].split("\\+", -1)));
    if (!exposed.isEmpty() && SharedObject.class.isAssignableFrom(found)) {
      throw declaration.refused("the interface of a declared type lists its operations; remove the methods");
    } else if (!exposedBy.computeIfAbsent(found, first -> exposed).equals(exposed)) {
      throw declaration.refused("the class is also deployed with other methods; name the same ones for each object");
    }
    if (Extension.isInstalled() && Actor.class.isAssignableFrom(found)) {
      throw declaration.refused("the class is an actor; give it with --actors");
    }
    if (found.isInterface() || found.isEnum() || Modifier.isAbstract(found.getModifiers())) {
      throw declaration.refused("the class cannot be shared: it is abstract, an interface or an enum; give a class "
          + "that can be instantiated");
    }
    try {
      if (SharedObject.class.isAssignableFrom(found)) {
        return ObjectType.of(sharedObject(found));
      }
      return BuiltInTypes.withDistinctName(typeName(found), name -> ObjectType.ofPlainClass(name, found, exposed));
    } catch (IllegalArgumentException | LinkageError e) {
      throw declaration.refused("the class cannot be shared: " + e.getMessage());
    }
  }

  /** The actors so far, and those of one more class. */
  @SuppressWarnings("unchecked") // checked here
  public Actors actors(Actors before, String name, String source) {
    Function<String, UsageException> refused = why -> UsageException.unusable(source, name, why);
    Class<?> found = load(name, refused);
    if (!Actor.class.isAssignableFrom(found)) {
      throw refused.apply("the class does not extend " + Actor.class.getName() + "; give other classes with --deploy");
    }
    try {
      Actors all = before.and((Class<? extends Actor<?>>) found);
      all.types();
      return all;
    } catch (IllegalArgumentException | LinkageError e) {
      throw refused.apply(e.getMessage());
    }
  }

  /** The actors so far, with an instance of one more class for the tasks of each of its own interfaces. */
  public Actors tasks(Actors before, String text, String source) {
    Function<String, UsageException> refused = why -> UsageException.unusable(source, text, why);
    String[] parts = text.split(":", 2);
    if (parts.length > 1 && !parts[1].matches("\\d{1,9}")) {
      throw refused.apply("give CLASS, or CLASS:N with the number of tasks that may run at once");
    }
    Class<?> found = load(parts[0], refused);
    List<Class<?>> interfaces = Stream.<Class<?>>iterate(found, Objects::nonNull, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getInterfaces())).filter(type -> !type.getModule().isNamed()).distinct()
        .toList();
    if (found.isInterface() || interfaces.isEmpty() || Actor.class.isAssignableFrom(found)) {
      throw refused.apply("this is no class that implements an interface of tasks; give the one that does");
    }
    try {
      Constructor<?> constructor = found.getDeclaredConstructor();
      constructor.setAccessible(true);
      Object instance = constructor.newInstance();
      Actors all = before;
      for (Class<?> type : interfaces) {
        all = withTasks(all, type, instance, parts);
      }
      all.types();
      return all;
    } catch (InvocationTargetException e) {
      throw refused.apply("its constructor has failed: " + Terminal.oneLine(String.valueOf(e.getCause())));
    } catch (ReflectiveOperationException e) {
      throw refused.apply("the class is abstract, or has no constructor without parameters; give one that has");
    } catch (IllegalArgumentException | LinkageError e) {
      throw refused.apply(e.getMessage());
    }
  }

  /** Returns what the static method {@code CLASS.METHOD} gives, which takes nothing or a Vertx. */
  public List<Deployable> ofFactory(String text, Vertx vertx, String source) {
    Function<String, UsageException> refused = why -> UsageException.unusable(source, text, why);
    String cure = "give CLASS.METHOD of a static method that returns Actors, a SharedVerticle, or a collection or "
        + "array of these, and takes nothing or a Vertx";
    int dot = text.lastIndexOf('.');
    if (dot < 1) {
      throw refused.apply(cure);
    }
    try {
      Method method = Stream.of(load(text.substring(0, dot), refused).getDeclaredMethods())
          .filter(each -> each.getName().equals(text.substring(dot + 1)) && Modifier.isStatic(each.getModifiers())
              && (each.getParameterCount() == 0 || List.of(each.getParameterTypes()).equals(List.of(Vertx.class)))
              && canGiveDeployables(each.getReturnType()))
          .min(Comparator.comparing(each -> each.getReturnType() != Actors.class)) // as before there was a choice
          .orElseThrow(() -> refused.apply(cure));
      method.setAccessible(true);
      Object result = method.getParameterCount() == 0 ? method.invoke(null) : method.invoke(null, vertx);
      Collection<?> all = result instanceof Collection<?> several ? several
          : result instanceof Object[] array ? Arrays.asList(array) : Collections.singleton(result);
      for (Object each : all) {
        if (!(each instanceof Deployable)) {
          throw refused.apply("it has returned " + (each == null ? "null" : "a " + each.getClass().getName())
              + "; return the Actors" + (method.getReturnType() == Actors.class ? "" : " and SharedVerticles"));
        }
      }
      return all.stream().map(Deployable.class::cast).toList();
    } catch (ReflectiveOperationException | LinkageError e) {
      throw refused.apply("it has failed: " + Terminal.oneLine(Objects.requireNonNullElse(e.getCause(), e).toString()));
    }
  }

  private static boolean canGiveDeployables(Class<?> result) {
    return Stream.of(Deployable.class, Deployable[].class, Collection.class)
        .anyMatch(kind -> kind.isAssignableFrom(result));
  }

  private static <T> Actors withTasks(Actors before, Class<T> type, Object instance, String[] parts) {
    return parts.length == 1 ? before.withTasks(type, type.cast(instance))
        : before.withTasks(type, type.cast(instance), Integer.parseInt(parts[1]));
  }

  private Class<?> load(String name, Function<String, UsageException> refused) {
    try {
      return Class.forName(name, true, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      throw refused.apply("cannot load the class (" + Terminal.oneLine(e.toString())
          + "); give the full name of a class on the --classpath (" + where + ")");
    }
  }

  @SuppressWarnings("unchecked") // checked by the caller
  private static Class<? extends SharedObject<?>> sharedObject(Class<?> type) {
    return (Class<? extends SharedObject<?>>) type;
  }

  private static String typeName(Class<?> type) {
    String simple = type.getSimpleName();
    return Names.snakeCase(simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1));
  }
}
