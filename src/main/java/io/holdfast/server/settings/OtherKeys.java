package io.holdfast.server.settings;

import io.holdfast.value.SharedKeys;
import org.jetbrains.annotations.ApiStatus;

/**
 * The keys that a host has besides the shared one, during and after a change of that.
 *
 * @param other admits clients, too; null for none
 * @param seal makes the seals of Python's values; null if the shared key does
 */
@ApiStatus.Internal
public record OtherKeys(byte[] other, byte[] seal) {
  /** @throws UsageException naming the setting that is wrong or missing */
  public static OtherKeys of(Settings settings, Terminal terminal) {
    OtherKeys keys = new OtherKeys(read(Setting.OTHER_AUTHKEY_FILE, settings, terminal),
        read(Setting.SEAL_KEY_FILE, settings, terminal));
    if (keys.other != null && keys.seal == null) { // else the seals would change unnoticed with the shared key
      throw new UsageException(settings.source(Setting.OTHER_AUTHKEY_FILE) + ": stored Python values are sealed with "
          + "the old key; give its file as " + Setting.SEAL_KEY_FILE.key() + ", too, so that they stay readable. "
          + "docs/security.md shows the steps");
    }
    return keys;
  }

  private static byte[] read(Setting setting, Settings settings, Terminal terminal) {
    String file = settings.text(setting);
    return file == null ? null : AuthKey.ofFile(terminal.resolve(file), settings.source(setting)).asGiven();
  }

  public SharedKeys with(AuthKey shared) {
    return SharedKeys.of(shared.asGiven()).withOther(other).withSealKey(seal);
  }
}
