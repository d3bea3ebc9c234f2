package io.holdfast.contract;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A case in {@code clients/contract/actors}.
 *
 * @param type that of the case's own actor, whose key is {@code a}
 * @param skip the reasons, by the name of a target or of a group of targets
 */
record ActorCase(String name, String type, Map<String, String> skip, List<Map<String, Object>> steps) {
  private static final Map<String, Set<String>> GROUPS = Map.of(
      "hosts", Set.of("java host", "java keys", "python worker"), "kits", Set.of("java kit", "python kit"),
      "java", Set.of("java host", "java keys", "java kit"), "python", Set.of("python worker", "python kit"));
  static final List<String> TARGETS = List.of("java host", "java keys", "python worker", "java kit", "python kit");
  private static final ObjectMapper MAPPER = new ObjectMapper().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
      .enable(DeserializationFeature.USE_LONG_FOR_INTS);

  record CaseFile(String about, List<ActorCase> cases) {
  }

  ActorCase {
    type = Objects.requireNonNullElse(type, "puppet");
    skip = Objects.requireNonNullElse(skip, Map.of());
    skip.forEach((target, reason) -> {
      if (reason.isBlank() || !TARGETS.contains(target) && !GROUPS.containsKey(target)) {
        throw new IllegalArgumentException("'" + name + "' skips '" + target + "'; name a target, and give a reason");
      }
    });
  }

  static List<ActorCase> in(Path file) throws IOException {
    return MAPPER.readValue(file.toFile(), CaseFile.class).cases();
  }

  String actor() {
    return type + "/a";
  }

  boolean runsOn(String target) {
    return skip.keySet().stream().noneMatch(each -> GROUPS.getOrDefault(each, Set.of(each)).contains(target))
        && !(target.equals("java keys") && needsActor());
  }

  /** Errors name the declaration, which a plain class makes in its deployment. */
  ActorCase on(String target) throws IOException {
    return !target.equals("java keys") ? this : MAPPER.readValue(
        MAPPER.writeValueAsString(this).replace("marked reads", "declared as reading"), ActorCase.class);
  }

  /** A plain class has no {@code refused}, no {@code ChangesTo} and no {@code ask}. */
  private boolean needsActor() {
    String all = MAPPER.valueToTree(steps).toString();
    return Set.of("handler", "feeder").contains(type) || all.contains("[\"ask\",") || all.contains("\"handler/")
        || all.contains("\"feeder/");
  }
}
