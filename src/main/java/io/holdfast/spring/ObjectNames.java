package io.holdfast.spring;

import io.holdfast.server.settings.UsageException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/** Spring drops most punctuation from the keys of a map, and ignores the rest when it compares them. */
final class ObjectNames {
  private ObjectNames() {
  }

  /** @throws UsageException if a key below this property would not arrive as it is written, with its own value */
  static void requireAsWritten(String property, Environment environment) {
    String prefix = property + ".";
    Map<ConfigurationPropertyName, String> met = new HashMap<>();
    for (PropertySource<?> source : ((ConfigurableEnvironment) environment).getPropertySources()) {
      for (String key : source instanceof EnumerablePropertySource<?> own ? own.getPropertyNames() : new String[0]) {
        if (key.regionMatches(true, 0, prefix, 0, prefix.length())) {
          String written = key.substring(prefix.length());
          ConfigurationPropertyName name = ConfigurationPropertyName.adapt(written, '.');
          String read = IntStream.range(0, name.getNumberOfElements()).mapToObj(i -> name.getElement(i, Form.ORIGINAL))
              .collect(Collectors.joining("."));
          if (!written.contains("[") && (!read.equals(written) || !met.computeIfAbsent(name, first -> written)
              .equals(written))) {
            throw new UsageException(property + ": Spring reads '" + written + "' as '" + met.getOrDefault(name, read)
                + "'; write the name in brackets, as \"[" + written + "]\"");
          }
        }
      }
    }
  }
}
