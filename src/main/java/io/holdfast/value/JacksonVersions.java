package io.holdfast.value;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.json.PackageVersion;
import java.util.Optional;
import java.util.function.Supplier;

/** Names a Jackson that is too old. The application's build chooses the version. */
record JacksonVersions(Version core, Version databind) {
  private static final int OLDEST_MINOR = 18;

  static JacksonVersions onClassPath() {
    return new JacksonVersions(PackageVersion.VERSION, com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION);
  }

  /** Makes the first use of Jackson. If that works, an old version only gets a warning, because simple values work. */
  <T> T explaining(Supplier<T> firstUse) {
    Optional<String> problem = problem("jackson-core", core).or(() -> problem("jackson-databind", databind));
    try {
      T made = firstUse.get();
      // Not SLF4J, which is silent in a new project that has no backend yet.
      problem.ifPresent(text -> System.getLogger("io.holdfast").log(System.Logger.Level.WARNING, text));
      return made;
    } catch (LinkageError missing) {
      throw problem.map(text -> new LinkageError(text, missing)).orElse(missing);
    }
  }

  private static Optional<String> problem(String artifact, Version found) {
    return found.getMajorVersion() != 2 || found.getMinorVersion() >= OLDEST_MINOR ? Optional.empty()
        : Optional.of("Holdfast needs Jackson 2." + OLDEST_MINOR + " or later, but the class path has " + artifact + " "
            + found + "; import io.vertx:vertx-stack-depchain, and remove the version from your own dependencies on "
            + "Jackson. See docs/java.md#dependencies");
  }
}
