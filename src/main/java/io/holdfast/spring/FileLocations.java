package io.holdfast.spring;

import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.UsageException;
import java.io.File;
import java.io.FileNotFoundException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.springframework.util.ResourceUtils;

/** Reads a property that names a file as Spring does, so that {@code file:./data} is not a directory of that name. */
final class FileLocations {
  static final Set<Setting> SETTINGS = EnumSet.of(Setting.DATA, Setting.AUTHKEY_FILE, Setting.OTHER_AUTHKEY_FILE,
      Setting.SEAL_KEY_FILE, Setting.CLUSTER_SECRET, Setting.CLUSTER_OTHER_SECRET, Setting.TLS_CERTIFICATE,
      Setting.TLS_KEY, Setting.TLS_CLIENT_CA, Setting.ACCESS_USERS);

  private FileLocations() {
  }

  /**
   * Returns a path without a prefix as it is.
   *
   * @param working the directory of relative paths
   * @throws UsageException if it is not a location in the file system
   */
  static String pathOf(String property, String location, Path working) {
    if (!ResourceUtils.isUrl(location)) {
      return location;
    } else if (!location.startsWith(ResourceUtils.FILE_URL_PREFIX)) {
      throw new UsageException(property + ": Holdfast needs a place in the file system; give a path, or a location "
          + "that begins with file:");
    } else if (new File(working.toFile(), location).exists()) {
      throw new UsageException(property + ": '" + location + "' is a location, but a file of that literal name exists "
          + "and may have your data; move it to the location, or write './" + location + "'");
    }
    try {
      return ResourceUtils.getFile(location).getPath();
    } catch (FileNotFoundException malformed) {
      throw UsageException.of(property, location, "give a path, or a location such as file:./data");
    }
  }
}
