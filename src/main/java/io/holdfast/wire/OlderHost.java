package io.holdfast.wire;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.ObjectGone;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** The only reader of the sentences in a host's errors. An older host neither sends nor forwards {@code about}. */
@ApiStatus.Internal
public final class OlderHost {
  /** Null outside a jar. */
  public static final String CLIENT = OlderHost.class.getPackage().getImplementationVersion();
  private static final Pattern VERSION = Pattern.compile("(?:holdfast/)?((\\d{1,9})\\.(\\d{1,9})\\.\\d{1,9})");
  private static final Pattern UNKNOWN = Pattern.compile(" has no (parameter|option|operation) |^no type is called ");
  private static final String NO_CHILDREN = "or add getters. The operation has run";
  private static final Pattern CAME_LATE = Pattern.compile("^this reference means an earlier object "
      + "|' is gone; ask for the name again |' was lost with its node, ");

  private OlderHost() {
  }

  /** Whether the object had ended before the call came. Otherwise the call may have waited in it. */
  public static boolean cameLate(ObjectGone error) {
    return error.about() != null ? error.late() : CAME_LATE.matcher(error.getMessage()).find();
  }

  /** Whether the object has ended because its time to live was over. */
  public static boolean hasExpired(ObjectGone error) {
    return error.getMessage().contains("' has expired");
  }

  /** @param name of an object; for {@link NoSuchOperation}, of a type */
  public static boolean isAbout(HoldfastException error, String name) {
    if (error.about() != null) {
      return error.about().equals(name);
    }
    return error instanceof NoSuchOperation ? error.getMessage().startsWith(name + " ")
        : error.getMessage().contains("'" + HoldfastException.shortened(name) + "'");
  }

  /**
   * Says so if a host does not know a name, and is older than this client. The host itself cannot know that.
   *
   * @param server what the host calls itself, such as {@code holdfast/0.1.0}
   */
  public static HoldfastException explained(HoldfastException refusal, String server, String client) {
    if (refusal instanceof Failed failed && failed.getMessage().endsWith(NO_CHILDREN)) {
      return new Failed(failed.type(), failed.getMessage() + ". To return an object by reference, upgrade the host to "
          + "version 0.8 or later", failed.arguments(), failed.remoteStack());
    } else if (client == null || !(refusal instanceof BadArguments || refusal instanceof NoSuchOperation)) {
      return refusal;
    }
    Matcher theirs = VERSION.matcher(server);
    Matcher ours = VERSION.matcher(client);
    if (!theirs.lookingAt() || !ours.lookingAt() || Arrays.compare(release(theirs), release(ours)) >= 0
        || !UNKNOWN.matcher(refusal.getMessage()).find()) {
      return refusal;
    }
    return refusal.reworded(refusal.getMessage() + ". If the name is right, the host is too old: it has version "
        + theirs.group(1) + ", and this client " + client + ". Upgrade the host");
  }

  private static int[] release(Matcher version) {
    return new int[] {Integer.parseInt(version.group(2)), Integer.parseInt(version.group(3))};
  }
}
