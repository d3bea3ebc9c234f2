package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BasicDeserializerFactory;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.ser.BasicSerializerFactory;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.holdfast.model.binding.Conversion;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The Jackson modules that the program has added. They have a mapper of their own, so the form of every class that
 * they do not name stays as it is. Without modules, no mapper is loaded. Thread-safe.
 */
@ApiStatus.Internal
public final class ProgramModules {
  /** The classes that have a conversion without a module. Conversions are kept, so these cannot change their form. */
  private static final Set<Class<?>> USUAL = Collections.newSetFromMap(new WeakHashMap<>());
  private static volatile ProgramModules current; // null until a module is added

  private final List<Module> modules;
  /** Has only these modules, and so tells what they name. */
  final ObjectMapper bare;
  final ObjectMapper mapper;
  private final BiFunction<JavaType, Boolean, Conversion> conversions;

  private ProgramModules(List<Module> modules, ObjectMapper usual,
      BiFunction<JavaType, Boolean, Conversion> conversions) {
    this.conversions = conversions;
    this.modules = modules;
    bare = new ObjectMapper().registerModules(modules);
    mapper = usual.registerModules(modules);
  }

  static ProgramModules current() {
    return current;
  }

  /**
   * @param usual a new mapper that converts properties as Holdfast does
   * @throws IllegalStateException if a module names a class that has been converted without it
   */
  public static synchronized void add(List<Module> more, ObjectMapper usual,
      BiFunction<JavaType, Boolean, Conversion> conversions) {
    ProgramModules next = new ProgramModules(
        Stream.concat(current == null ? Stream.empty() : current.modules.stream(), more.stream()).distinct().toList(),
        usual, conversions);
    for (Class<?> each : USUAL) {
      if (next.name(next.bare.constructType(each))) {
        throw new IllegalStateException("Holdfast already converts " + each.getName() + " without this module, so it "
            + "would have two forms; add the module before the program starts a host or makes a proxy");
      }
    }
    current = next;
  }

  /** Returns true if the modules give this class its form. Otherwise no later module can. */
  public static synchronized boolean decide(JavaType type) {
    boolean isNamed = current != null && current.name(type);
    if (!isNamed) {
      USUAL.add(type.getRawClass());
    }
    return isNamed;
  }

  /** For a class that the modules {@link #decide}. @param reads whether its objects are made of values, too */
  public static Conversion conversionOf(JavaType type, boolean reads) {
    return current.conversions.apply(type, reads);
  }

  private boolean name(JavaType type) {
    return ClassUtil.findRawSuperTypes(type.getRawClass(), null, true).stream()
        .anyMatch(each -> bare.findMixInClassFor(each) != null) || write(type) || read(type);
  }

  /** Whether a module has a serializer for it. */
  boolean write(JavaType type) {
    BeanDescription marks = bare.getSerializationConfig().introspectClassAnnotations(type);
    for (Serializers each : ((BasicSerializerFactory) bare.getSerializerFactory()).getFactoryConfig().serializers()) {
      if (each.findSerializer(bare.getSerializationConfig(), type, marks) != null) {
        return true;
      }
    }
    return false;
  }

  /** Whether a module has a deserializer for it. */
  boolean read(JavaType type) {
    BeanDescription marks = bare.getDeserializationConfig().introspectClassAnnotations(type);
    try {
      for (Deserializers each : ((BasicDeserializerFactory) bare.getDeserializationContext().getFactory())
          .getFactoryConfig().deserializers()) {
        if (each.findBeanDeserializer(type, bare.getDeserializationConfig(), marks) != null) {
          return true;
        }
      }
      return false;
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(type.getRawClass().getName() + ": " + e.getOriginalMessage(), e);
    }
  }
}
