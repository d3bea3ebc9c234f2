package io.holdfast.cli.terminal;

import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine;

/** The text of {@code --version}. */
@ApiStatus.Internal
public final class VersionText implements CommandLine.IVersionProvider {

  @Override
  public String[] getVersion() {
    return new String[] {"holdfast " + version() + " (Java " + Runtime.version() + ")"};
  }

  public static String version() {
    String version = VersionText.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}
