package io.holdfast.system;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.json.PackageVersion;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.annotations.ApiStatus;

/**
 * Names a Jackson or Netty that is too old, before its absent classes fail with a message that nobody can use. The
 * application's build chooses the versions. Each way into Holdfast asks here before it uses Vert.x's JSON, or makes a
 * Vert.x instance.
 *
 * @param hasOldNetty whether Netty is older than 4.2
 * @param bootProperty sets Jackson's version in a build with Spring Boot; null without Spring Boot
 */
@ApiStatus.Internal
public record LibraryVersions(Version core, Version databind, boolean hasOldNetty, String bootProperty) {
  /** Those that Holdfast is tested with. */
  static final String JACKSON = "2.21.8";
  static final String NETTY = "4.2.20.Final";
  private static final int OLDEST_MINOR = 18;
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  /** Loads a few classes the first time. */
  public static LibraryVersions onClassPath() {
    return Found.VERSIONS;
  }

  private static final class Found {
    static final LibraryVersions VERSIONS = new LibraryVersions(PackageVersion.VERSION,
        com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION, !has("io.netty.channel.MultiThreadIoEventLoopGroup"),
        has("org.springframework.boot.EnvironmentPostProcessor") ? "jackson-2-bom.version" // since Boot 4
            : has("org.springframework.boot.SpringApplication") ? "jackson-bom.version" : null);

    private static boolean has(String className) {
      try {
        Class.forName(className, false, LibraryVersions.class.getClassLoader());
        return true;
      } catch (ClassNotFoundException | LinkageError absent) {
        return false;
      }
    }
  }

  /**
   * For code that has a Vert.x instance, or needs none. An old databind only gets a warning, because simple values
   * work.
   *
   * @throws LinkageError if Jackson's core is too old
   */
  public void requireJackson() {
    if (isOld(core)) {
      throw new LinkageError(report());
    } else if (isOld(databind) && !HAS_WARNED.getAndSet(true)) {
      // Not SLF4J, which is silent in a new project that has no backend yet.
      System.getLogger("io.holdfast").log(System.Logger.Level.WARNING, report());
    }
  }

  /**
   * For code that is about to make a Vert.x instance.
   *
   * @throws LinkageError if Jackson or Netty is too old
   */
  public void requireAll() {
    if (hasOldNetty) {
      throw new LinkageError(report());
    }
    requireJackson();
  }

  private static boolean isOld(Version jackson) {
    return jackson.getMajorVersion() == 2 && jackson.getMinorVersion() < OLDEST_MINOR;
  }

  /** Names all that is too old, so that one change of the build is enough. */
  private String report() {
    List<String> needs = new ArrayList<>();
    List<String> properties = new ArrayList<>();
    if (isOld(core) || isOld(databind)) {
      needs.add("Jackson 2." + OLDEST_MINOR + " or later, but the class path has "
          + (isOld(core) ? "jackson-core " + core : "jackson-databind " + databind));
      properties.add(bootProperty + "=" + JACKSON);
    }
    if (hasOldNetty) {
      needs.add("Netty 4.2, but the class path has "
          + Optional.ofNullable(Channel.class.getPackage().getImplementationVersion()).orElse("an older one"));
      properties.add("netty.version=" + NETTY);
    }
    return "Holdfast needs " + String.join(". It also needs ", needs) + "; " + (bootProperty == null
        ? "import io.vertx:vertx-stack-depchain, and remove the version from your own dependencies on that library. "
            + "See docs/java.md#dependencies"
        : "set " + String.join(" and ", properties) + " in the <properties> of your pom.xml, or in gradle.properties. "
            + "See docs/spring.md#dependencies");
  }
}
