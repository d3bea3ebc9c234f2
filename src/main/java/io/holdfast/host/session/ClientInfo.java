package io.holdfast.host.session;

import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a client says about itself, for people who look at the host. Nothing else depends on it. Long texts are cut.
 * It is part of {@link SessionMessages}, so new components come last.
 *
 * @param name such as the name of its program and its process id
 * @param address where it connects from; empty in the JVM of the host
 * @param oneTask whether it makes one call after another, as one thread does
 */
@ApiStatus.Internal
public record ClientInfo(String name, String language, String address, boolean oneTask) {
  /** The greatest length of a name, in characters. */
  public static final int LONGEST_NAME = 100;
  private static final int LONGEST_LANGUAGE = 20;
  private static final String AT = " at ";
  private static final Pattern GIVEN_BY_PYTHON = Pattern.compile(
      "(MainProcess|(Fork|Spawn|ForkServer)?(Process|PoolWorker)-[\\d:]+|)(\\|.*)?", Pattern.DOTALL);

  /** A client that has said nothing. */
  public static final ClientInfo NONE = new ClientInfo("", "", "", false);

  public ClientInfo {
    name = cut(name, LONGEST_NAME);
    language = cut(language, LONGEST_LANGUAGE);
  }

  /**
   * A client that says what its process and thread are called. If it has not chosen that name, others have it, too:
   * then its address tells them apart until this host knows the program.
   */
  public static ClientInfo ofProcess(String name, String language, String address, boolean oneTask) {
    return new ClientInfo(address.isEmpty() || !GIVEN_BY_PYTHON.matcher(name).matches() ? name : name + AT + address,
        language, address, oneTask);
  }

  /** Whether the name ends with the address, because the program is not known. */
  public boolean lacksProgram() {
    return !address.isEmpty() && name.endsWith(AT + address);
  }

  /** The same client, now that its program is known. */
  public ClientInfo of(String program) {
    String own = name.substring(0, name.length() - AT.length() - address.length());
    String thread = own.replaceFirst("^MainProcess\\|?", "");
    return new ClientInfo(thread.isEmpty() ? program : program + " " + thread, language, address, oneTask);
  }

  private static String cut(String text, int most) {
    if (text.length() <= most) {
      return text;
    }
    int end = Character.isHighSurrogate(text.charAt(most - 2)) ? most - 2 : most - 1;
    return text.substring(0, end) + "…";
  }
}
