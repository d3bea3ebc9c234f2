package io.holdfast.error;

/** An optional dependency of Holdfast is not on the class path. The message names the one to add. */
public final class MissingDependency extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private MissingDependency(String message) {
    super(message);
  }

  /**
   * Throws this exception if there is no such class.
   *
   * @param className a class of the dependency
   * @param user what needs it, such as "a journal"
   * @param artifact the group and the name of the dependency
   */
  public static void require(String className, String user, String artifact) {
    try {
      Class.forName(className, false, MissingDependency.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new MissingDependency(user + " needs the dependency " + artifact + ", which is not on the class path; add "
          + "io.holdfast:holdfast-host, in the version of Holdfast, which brings all that a host needs");
    }
  }
}
