package io.holdfast.model.fields;

import static io.holdfast.model.reference.RemoteTypes.vendorOf;

import io.holdfast.model.Formerly;
import io.holdfast.model.OperationModel;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.AnnotatedElement;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Finds the class that a state names, also if it was renamed since. It initializes none. */
final class StoredClasses {
  private static final String CLASS_FILE = ".class";
  /** Searched only when a stored class is missing, and then once. */
  private static final ClassValue<List<Class<?>>> RENAMED_BESIDE = new PerClass<>(type -> {
    try {
      return markedBeside(type).stream().sorted().<Class<?>>map(name -> load(name, type.getClassLoader()))
          .filter(each -> each != null && !formerNames(each).isEmpty()).toList();
    } catch (IOException | URISyntaxException unreadable) {
      return List.of();
    }
  });

  final ClassLoader loader;
  private final Class<?> root;
  private String vendor; // null while only classes of the JDK were seen

  StoredClasses(Class<?> root) {
    this.root = root;
    loader = RemoteTypes.isOfJdk(root) ? Thread.currentThread().getContextClassLoader() : root.getClassLoader();
  }

  static List<String> formerNames(AnnotatedElement renamed) {
    Formerly names = renamed.getAnnotation(Formerly.class);
    return names == null ? List.of() : List.of(names.value());
  }

  /** Returns null if there is no such class. */
  static Class<?> load(String name, ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError missing) {
      return null;
    }
  }

  // ---------------------------------------------------------------- whose class it is

  /** The class is in the state. The first one that is not the JDK's stands for the application. */
  void note(Class<?> type) {
    vendor = vendor != null || RemoteTypes.isOfJdk(type) ? vendor : vendorOf(type.getName());
  }

  boolean isOfApplication(Class<?> type) {
    return isOfApplication(type.getName()) && !OperationModel.isOfHoldfast(type);
  }

  /** Whether a class has neither the package nor the jar of the application. */
  boolean isOfLibrary(Class<?> type) {
    return !isOfApplication(type.getName()) && type.getProtectionDomain() != root.getProtectionDomain();
  }

  boolean isOfApplication(String name) {
    return vendorOf(name).equals(vendor);
  }

  // ---------------------------------------------------------------- by its stored name

  /** @throws UnfitField if there is no such class */
  Class<?> require(String name, Class<?> declared) {
    Class<?> type = find(name, declared);
    if (type == null) {
      throw new UnfitField("has stored a " + name + ", and there is no such class; add it again, or mark its "
          + "successor @Formerly");
    }
    return type;
  }

  /** Returns null if no class has or had this name. */
  Class<?> find(String name, Class<?> declared) {
    Class<?> type = load(name, loader);
    if (type != null) {
      return type;
    } else if (name.startsWith("[") && name.length() > 2) {
      Class<?> component = find(name.charAt(1) == '[' ? name.substring(1) : name.substring(2, name.length() - 1),
          declared.isArray() ? declared.getComponentType() : Object.class);
      return component == null ? null : component.arrayType();
    }
    int nested = name.lastIndexOf('$');
    String simple = name.substring(Math.max(name.lastIndexOf('.'), nested) + 1);
    List<Class<?>> known = Stream.of(declared, root).filter(each -> !RemoteTypes.isOfJdk(each)).toList();
    type = successor(known.stream().flatMap(StoredClasses::relatives), name, simple, declared);
    if (type == null) {
      type = successor(known.stream().flatMap(each -> RENAMED_BESIDE.get(each).stream()), name, simple, declared);
    }
    Class<?> outer = type != null || nested <= 0 ? null : find(name.substring(0, nested), Object.class);
    return outer == null ? type : load(outer.getName() + name.substring(nested), loader);
  }

  /** Several classes may have had one simple name, so the closest wins. */
  private static Class<?> successor(Stream<Class<?>> candidates, String name, String simple, Class<?> declared) {
    String itsPackage = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    return candidates.filter(each -> formerNames(each).contains(simple) || formerNames(each).contains(name))
        .min(Comparator.<Class<?>, Boolean>comparing(each -> !declared.isAssignableFrom(each))
            .thenComparing(each -> !formerNames(each).contains(name))
            .thenComparing(each -> !each.getPackageName().equals(itsPackage))).orElse(null);
  }

  /** The classes that can be found without a search of the class path. */
  private static Stream<Class<?>> relatives(Class<?> type) {
    return Stream.concat(Stream.of(type.getNestHost().getNestMembers()),
        type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(StoredClasses::relatives) : Stream.empty());
  }

  /** The names of its vendor's classes that mention the mark, in the jars and directories of its class loader. */
  private static List<String> markedBeside(Class<?> type) throws IOException, URISyntaxException {
    String folder = vendorOf(type.getName()).replace('.', '/');
    List<URL> places = Collections.list(type.getClassLoader().getResources(folder));
    Stream.ofNullable(type.getResource("/" + type.getName().replace('.', '/') + CLASS_FILE))
        .filter(own -> !own.getProtocol().equals("file")).forEach(places::add); // its jar may list no folders
    List<String> names = new ArrayList<>();
    for (URL place : places) {
      if (place.getProtocol().equals("file")) {
        Path directory = Path.of(place.toURI());
        try (Stream<Path> all = Files.walk(directory, folder.isEmpty() ? 1 : Integer.MAX_VALUE)) {
          for (Path file : all.filter(each -> each.toString().endsWith(CLASS_FILE)).toList()) {
            names.add(nameIfMarked(folder + directory.relativize(file), Files.newInputStream(file)));
          }
        }
      } else if (place.openConnection() instanceof JarURLConnection connection) {
        JarFile jar = connection.getJarFile(); // shared with the class loader, so it stays open
        for (JarEntry entry : Collections.list(jar.entries())) {
          String file = entry.getName();
          if (file.endsWith(CLASS_FILE) && (folder.isEmpty() ? !file.contains("/") : file.startsWith(folder))) {
            names.add(nameIfMarked(file, jar.getInputStream(entry)));
          }
        }
      }
    }
    return names.stream().filter(Objects::nonNull).distinct().toList();
  }

  private static String nameIfMarked(String file, InputStream contents) throws IOException {
    try (contents) {
      return new String(contents.readAllBytes(), StandardCharsets.ISO_8859_1)
          .contains(Formerly.class.descriptorString())
          ? file.substring(0, file.length() - CLASS_FILE.length()).replaceAll("[/\\\\]", ".") : null;
    }
  }
}
