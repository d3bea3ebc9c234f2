package io.holdfast.client;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says so if a host does not know a name, and is older than this client. The host itself cannot know that. */
final class OlderHost {
  /** Null outside a jar. */
  static final String CLIENT = OlderHost.class.getPackage().getImplementationVersion();
  private static final Pattern VERSION = Pattern.compile("(?:holdfast/)?((\\d{1,9})\\.(\\d{1,9})\\.\\d{1,9})");
  private static final Pattern UNKNOWN = Pattern.compile(" has no (parameter|option|operation) |^no type is called ");

  private OlderHost() {
  }

  /** @param server what the host calls itself, such as {@code holdfast/0.1.0} */
  static HoldfastException explained(HoldfastException refusal, String server, String client) {
    if (client == null || !(refusal instanceof BadArguments || refusal instanceof NoSuchOperation)) {
      return refusal;
    }
    Matcher theirs = VERSION.matcher(server);
    Matcher ours = VERSION.matcher(client);
    if (!theirs.lookingAt() || !ours.lookingAt() || Arrays.compare(release(theirs), release(ours)) >= 0
        || !UNKNOWN.matcher(refusal.getMessage()).find()) {
      return refusal;
    }
    String message = refusal.getMessage() + ". If the name is right, the host is too old: it has version "
        + theirs.group(1) + ", and this client " + client + ". Upgrade the host";
    return refusal instanceof BadArguments ? new BadArguments(message) : new NoSuchOperation(message);
  }

  private static int[] release(Matcher version) {
    return new int[] {Integer.parseInt(version.group(2)), Integer.parseInt(version.group(3))};
  }
}
