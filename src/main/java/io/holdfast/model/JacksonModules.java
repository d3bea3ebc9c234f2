package io.holdfast.model;

import com.fasterxml.jackson.databind.Module;
import io.holdfast.model.binding.beans.BeanProperties;
import io.holdfast.model.binding.beans.ModuleConversion;
import io.holdfast.model.binding.beans.ProgramModules;
import java.util.List;

/** Gives a form to classes that cannot be annotated, such as those of a library. Thread-safe. */
public final class JacksonModules {
  private JacksonModules() {
  }

  /**
   * Lets these modules convert the classes for which they have a serializer, a deserializer or a mix-in. They apply to
   * all hosts and clients in this JVM. The types in the table of {@code docs/java-values.md} keep their form.
   *
   * @throws IllegalStateException if Holdfast already converts such a class without them
   */
  public static void add(Module... modules) {
    ProgramModules.add(List.of(modules), BeanProperties.mapper(), ModuleConversion::new);
  }
}
