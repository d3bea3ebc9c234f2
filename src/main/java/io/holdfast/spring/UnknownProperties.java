package io.holdfast.spring;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/** Finds misspelled properties. One that is ignored could leave a replica alone, or its data in the wrong place. */
final class UnknownProperties {
  /** What Kubernetes sets for a service whose name begins with ours. */
  private static final Pattern OF_SERVICE =
      Pattern.compile(".*\\.(service\\.(host|port(\\..+)?)|port(\\W+\\d+\\W+(tcp|udp|sctp).*)?)");
  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of(HoldfastProperty.PREFIX);
  private static final ConfigurationPropertyName OF_COPIED_EXAMPLE = ROOT.append("config");

  private UnknownProperties() {
  }

  /**
   * Returns a line for each, without its value. Variables and system properties count only below a
   * group such as {@code holdfast.cluster}: other programs and Kubernetes also set some that begin with our name.
   */
  static List<String> in(Environment environment) {
    Set<String> problems = new TreeSet<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names) {
        boolean isOwn = new UnboundElementsSourceFilter().apply(source);
        for (ConfigurationPropertyName name : names.filter(ROOT::isAncestorOf)) {
          ConfigurationProperty found = source.getConfigurationProperty(name);
          if (found != null && !"".equals(found.getValue()) && !isKnown(name, isOwn)
              && (isOwn || !groupOf(name).equals(ROOT) && !OF_SERVICE.matcher(name.toString()).matches())) {
            problems.add(describe(name));
          }
        }
      }
    }
    return List.copyOf(problems);
  }

  /** @param isExact false for a variable, whose underscores may stand for dashes as well as for dots */
  private static boolean isKnown(ConfigurationPropertyName name, boolean isExact) {
    return HoldfastProperty.ALL.stream().anyMatch(property -> {
      ConfigurationPropertyName known = ConfigurationPropertyName.of(property.name());
      return known.equals(name) || property.isList() && known.isAncestorOf(name)
          || !isExact && letters(name.toString()).equals(letters(property.name()));
    });
  }

  private static String letters(String name) {
    return name.replaceAll("[.-]", "").toLowerCase(Locale.ROOT);
  }

  private static String describe(ConfigurationPropertyName name) {
    if (OF_COPIED_EXAMPLE.isAncestorOf(name)) {
      return "holdfast.config is not read with holdfast.enabled; move its settings up to holdfast, and delete your own "
          + "configuration of the host";
    }
    ConfigurationPropertyName group = groupOf(name);
    int depth = group.getNumberOfElements();
    return "unknown property " + name + "; below " + group + " there are " + below(group).stream()
        .map(each -> each.getElement(depth, ConfigurationPropertyName.Form.DASHED)).distinct().sorted()
        .collect(Collectors.joining(", "));
  }

  /** The name, or its nearest ancestor, that has properties below it. */
  private static ConfigurationPropertyName groupOf(ConfigurationPropertyName name) {
    return below(name).isEmpty() ? groupOf(name.getParent()) : name;
  }

  private static List<ConfigurationPropertyName> below(ConfigurationPropertyName group) {
    return HoldfastProperty.ALL.stream().map(each -> ConfigurationPropertyName.of(each.name()))
        .filter(group::isAncestorOf).toList();
  }
}
