package io.holdfast.spring;

import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Keeps the Jackson that Holdfast brings from replacing an application's Gson or JSON-B. Spring MVC prefers Jackson,
 * which ignores their annotations and so can publish a hidden field. The class path does not tell who has brought a
 * jar, so the application must say which library it wants.
 */
final class JsonLibraries implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final String PROPERTY = "spring.http.converters.preferred-json-mapper";
  private static final Map<String, String> CONFIGURATIONS = Map.of("gson", "GsonAutoConfiguration",
      "jsonb", "JsonbAutoConfiguration");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    Predicate<String> has = name -> ClassUtils.isPresent(name, context.getClassLoader());
    String other = has.test("com.google.gson.Gson") ? "gson" : has.test("jakarta.json.bind.Jsonb") ? "jsonb" : null;
    // Boot's starters for Jackson bring one of these, and Holdfast brings neither.
    boolean hasOwnJackson = Stream.of("tools.jackson.databind.ObjectMapper",
        "com.fasterxml.jackson.module.paramnames.ParameterNamesModule").anyMatch(has);
    if (other == null || hasOwnJackson || !has.test("org.springframework.web.servlet.DispatcherServlet")) {
      return;
    }
    String chosen = context.getEnvironment().getProperty(PROPERTY);
    if (chosen == null) {
      throw new StartFailure("Holdfast brings Jackson, which Spring MVC would use instead of " + other + "; set "
          + PROPERTY + "=" + other + ", or =jackson if this application has used Jackson before", null);
    }
    if (CONFIGURATIONS.containsKey(chosen) && Stream.of("autoconfigure." + chosen, chosen + ".autoconfigure")
        .noneMatch(place -> has.test("org.springframework.boot." + place + "." + CONFIGURATIONS.get(chosen)))) {
      throw new StartFailure("Boot would ignore " + PROPERTY + "=" + chosen + " and use the Jackson that Holdfast "
          + "brings; add the dependency spring-boot-starter-" + chosen, null);
    }
  }
}
