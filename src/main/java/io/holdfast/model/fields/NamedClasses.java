package io.holdfast.model.fields;

import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the classes that a state chooses by name. In a field of the type {@code Object}, a restore makes an object of
 * any such class, so whatever takes a state from outside checks these names first. It needs none of the classes.
 */
@ApiStatus.Internal
public final class NamedClasses {
  private final Set<String> found = new TreeSet<>();

  private NamedClasses() {
  }

  /** Leaves out the JDK's classes and the others that have a table, because a restore runs none of their own code. */
  public static Set<String> in(Value state) {
    NamedClasses search = new NamedClasses();
    search.visit(state);
    search.found.removeIf(NamedClasses::isListed);
    return search.found;
  }

  private void visit(Value value) {
    Collection<Value> items = ValueParts.itemsOf(value);
    if (value instanceof DictValue dict) {
      if (dict.get(StateKeys.CLASS) instanceof StringValue name) {
        add(name.value());
        if (name.value().equals(Class.class.getName()) && dict.get(StateKeys.VALUE) instanceof StringValue itself) {
          add(itself.value());
        }
      }
      for (String key : new String[] {StateKeys.STATIC, StateKeys.IS}) {
        if (dict.get(key) instanceof StringValue field && !StaticConstants.isOfJdk(field.value())) {
          add(field.value().replaceFirst("\\.[^.]*$", ""));
        }
      }
      if (dict.get(StateKeys.PROXY) instanceof StringValue type) {
        Stream.of(type.value().split("[<>,\\s]+")).forEach(this::add);
      }
      dict.entries().values().forEach(this::visit);
    } else if (items != null) {
      items.forEach(this::visit);
    }
  }

  private void add(String name) {
    if (!name.matches("\\[+[ZBCSIJFD]")) {
      found.add(name.replaceFirst("^\\[+L(.*);$", "$1"));
    }
  }

  private static boolean isListed(String name) {
    if (name.startsWith("java.") || name.equals(StoredProxies.MARK)
        || Stream.of(JdkHolders.named(name), JdkContainers.named(name), StoredAddresses.named(name))
            .anyMatch(Objects::nonNull)) {
      return true;
    }
    // The tables also take enums and subclasses, which have code of their own.
    Class<?> type = !name.matches("io\\.vertx\\.core\\..*|io\\.holdfast\\.(types|value)\\.\\w+") ? null
        : StoredClasses.load(name, NamedClasses.class.getClassLoader());
    return type != null && (type.isInterface() && name.startsWith("io.holdfast.")
        || Stream.of(JdkScalars.of(type), JdkHolders.of(type), JdkContainers.of(type)).anyMatch(Objects::nonNull));
  }
}
