package io.holdfast.server.settings;

import java.util.Optional;

/** Finds the programs that tests run. */
public final class InstalledPrograms {
  private InstalledPrograms() {
  }

  /** The path of a program on the PATH. */
  public static Optional<String> find(String name) {
    return new ProgramSearch(System.getenv()).find(name);
  }
}
