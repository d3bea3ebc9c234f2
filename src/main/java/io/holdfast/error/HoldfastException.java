package io.holdfast.error;

import java.util.Collection;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * An error of a call on a shared object. Each subclass says what happened, whether the call ran, and what to do next;
 * its message says it for the call at hand. There are no others, so a {@code switch} over {@link #code} can be
 * complete.
 *
 * <p>After every error but these, the call had no effect:
 * <ul>
 *   <li>{@link Failed}: the call ran, and the object's own code threw an exception.
 *   <li>{@link Unknown}: nobody can say whether the call ran.
 *   <li>{@link Broken}: the object failed during this call or an earlier one.
 *   <li>{@link TooLarge}, when its message says that the call has run: only the answer was refused.
 * </ul>
 *
 * <p>The cause of a failed Future has no Java stack trace, because it is made on the host. {@code await} and the
 * blocking views throw a copy with the caller's stack. {@link Failed#remoteStack} has that of the object's code.
 */
public abstract sealed class HoldfastException extends RuntimeException {
  private static final int LONGEST_ABOUT = 1024;

  private final ErrorCode code;
  private String about;
  private boolean late;
  private boolean expired;
  private List<String> behind = List.of();

  HoldfastException(ErrorCode code, String message) {
    super(message, null, false, true);
    this.code = code;
  }

  /** Records nothing: errors such as {@link Empty} are frequent, and the host's stack tells a caller nothing. */
  @Override
  public Throwable fillInStackTrace() {
    return this;
  }

  /**
   * Returns a copy of this error with the stack of the current thread, to throw it there. This error stays as it is,
   * because several callers may have got it.
   */
  public HoldfastException withCallersStack() {
    HoldfastException copy = this instanceof Failed failed
        ? new Failed(failed.type, getMessage(), failed.arguments, failed.remoteStack, failed.instance,
            failed.superclasses, failed.attributes)
        : reworded(getMessage());
    copy.recordStack();
    return copy;
  }

  /** This error, which is no {@link Failed}, with another message. */
  @ApiStatus.Internal
  public HoldfastException reworded(String message) {
    return behind(behind, expired(expired, about(about, late, of(code, message))));
  }

  /** Gives a new error its {@link #about()} and {@link #late()}. */
  @ApiStatus.Internal
  public static <E extends HoldfastException> E about(String name, boolean late, E made) {
    HoldfastException error = made;
    error.about = name == null || name.length() > LONGEST_ABOUT ? null : name;
    error.late = late;
    return made;
  }

  /** The object that is missing or gone, or the type that is unknown or lacks the operation; null if it is not said. */
  @ApiStatus.Internal
  public String about() {
    return about;
  }

  /**
   * Whether the object in {@link #about()} had ended before the call came, so that the call has not waited in it. Of
   * {@link Denied}: whether the session had.
   */
  @ApiStatus.Internal
  public boolean late() {
    return late;
  }

  /** Gives a new error its {@link #expired()}. */
  @ApiStatus.Internal
  public static <E extends HoldfastException> E expired(boolean expired, E made) {
    HoldfastException error = made;
    error.expired = expired;
    return made;
  }

  /** Whether the object in {@link #about()} has ended because its time to live was over. */
  @ApiStatus.Internal
  public boolean expired() {
    return expired;
  }

  /** Gives a new error its {@link #behind()}. */
  @ApiStatus.Internal
  public static <E extends HoldfastException> E behind(List<String> objects, E made) {
    HoldfastException error = made;
    error.behind = List.copyOf(objects);
    return made;
  }

  /** If an actor's outbox is full: the object that it waits for, the one that this waits for, and so on. */
  @ApiStatus.Internal
  public List<String> behind() {
    return behind;
  }

  private void recordStack() {
    super.fillInStackTrace();
  }

  /** The error's stable number and name, which clients in other languages get, too. */
  public ErrorCode code() {
    return code;
  }

  /**
   * Returns true if the code that has failed threw an exception of this class or of a subclass, or if this error is of
   * that class. The exception itself stays where it was thrown, so only the names of classes are compared:
   *
   * <pre>{@code
   * if (error.is(CardDeclined.class)) { … } else if (error.is(HoldfastException.Unknown.class)) { … }
   * }</pre>
   *
   * @see Failed#superclasses
   */
  public boolean is(Class<? extends Throwable> type) {
    if (this instanceof Failed failed && !HoldfastException.class.isAssignableFrom(type)) {
      return type == Throwable.class || failed.type.equals(type.getName())
          || failed.superclasses.contains(type.getName());
    }
    return type.isInstance(this);
  }

  @Override
  public String toString() {
    return code.label() + ": " + getMessage();
  }

  /** Returns a new error with this code and message, as a client makes it of a host's answer. */
  public static HoldfastException of(ErrorCode code, String message) {
    return switch (code) {
      case NO_SUCH_OBJECT -> new NoSuchObject(message);
      case WRONG_TYPE -> new WrongType(message);
      case OBJECT_GONE -> new ObjectGone(message);
      case NO_SUCH_OPERATION -> new NoSuchOperation(message);
      case BAD_ARGUMENTS -> new BadArguments(message);
      case EMPTY -> new Empty(message);
      case FULL -> new Full(message);
      case NOT_OWNER -> new NotOwner(message);
      case STALE_TOKEN -> new StaleToken(message);
      case BROKEN -> new Broken(message);
      case GAP -> new Gap(message);
      case TIMEOUT -> new Timeout(message);
      case CANCELLED -> new Cancelled(message);
      case DENIED -> new Denied(message);
      case TOO_LARGE -> new TooLarge(message);
      case UNAVAILABLE -> new Unavailable(message);
      case UNKNOWN -> new Unknown(message);
      case FAILED -> new Failed("Exception", message);
    };
  }

  /** Returns the beginning of a text from outside, to quote it in a message. */
  public static String shortened(String text) {
    return text.length() <= 60 ? text : text.substring(0, 60) + "…";
  }

  /**
   * Why a call was not made: another one had to succeed before it, such as finding its object, and failed. Whatever
   * became of that one, this one did not run.
   */
  public static HoldfastException ofCallNotMade(Throwable earlier) {
    return earlier instanceof HoldfastException known && !(known instanceof Unknown) ? known
        : new Unavailable("the call did not run, because one that had to come before it failed: "
            + (earlier instanceof Unknown ? earlier.getMessage() : earlier));
  }

  /**
   * No object has this name. The call did not run. Create the object, or check the spelling with {@code holdfast ls}.
   */
  public static final class NoSuchObject extends HoldfastException {
    public NoSuchObject(String message) {
      super(ErrorCode.NO_SUCH_OBJECT, message);
    }
  }

  /**
   * The name belongs to an object of another type or with other options; the message says which. Nothing was created.
   * Use the same type and options, or another name.
   */
  public static final class WrongType extends HoldfastException {
    public WrongType(String message) {
      super(ErrorCode.WRONG_TYPE, message);
    }
  }

  /**
   * The object behind this proxy or reference no longer exists: it was dropped, it expired, or its host is gone. The
   * call had no effect. Ask for the name again to get a new object, which starts empty.
   */
  public static final class ObjectGone extends HoldfastException {
    public ObjectGone(String message) {
      super(ErrorCode.OBJECT_GONE, message);
    }
  }

  /** The type has no operation of this name. The call did not run. The message lists the operations there are. */
  public static final class NoSuchOperation extends HoldfastException {
    public NoSuchOperation(String message) {
      super(ErrorCode.NO_SUCH_OPERATION, message);
    }
  }

  /**
   * An argument is missing, unknown or of the wrong kind. The call did not run. The message names the argument and what
   * it takes.
   */
  public static final class BadArguments extends HoldfastException {
    public BadArguments(String message) {
      super(ErrorCode.BAD_ARGUMENTS, message);
    }
  }

  /**
   * The queue had no item before the caller's wait was over. Nothing was taken. Try again, or wait longer: with
   * {@code Wait.forever()} a call waits until there is an item.
   */
  public static final class Empty extends HoldfastException {
    public Empty(String message) {
      super(ErrorCode.EMPTY, message);
    }
  }

  /**
   * The queue had no room before the caller's wait was over. Nothing was added. Try again, wait longer, or make the
   * queue with a greater {@code maxsize}.
   */
  public static final class Full extends HoldfastException {
    public Full(String message) {
      super(ErrorCode.FULL, message);
    }
  }

  /**
   * The caller does not hold the lock, permit or item that it tried to use or give back; perhaps its lease has ended.
   * The call had no effect. Acquire it again, and release it with the proxy that acquired it.
   */
  public static final class NotOwner extends HoldfastException {
    public NotOwner(String message) {
      super(ErrorCode.NOT_OWNER, message);
    }
  }

  /**
   * The lock in whose name the call was made has passed to a later holder. The call had no effect. Stop the work that
   * the lock protects, and acquire the lock again.
   */
  public static final class StaleToken extends HoldfastException {
    public StaleToken(String message) {
      super(ErrorCode.STALE_TOKEN, message);
    }
  }

  /**
   * The object failed in a way that leaves its state uncertain, and refuses all further calls. The call that broke it
   * may have changed something. Drop the object to use its name again; the message and the host's log say what failed.
   */
  public static final class Broken extends HoldfastException {
    public Broken(String message) {
      super(ErrorCode.BROKEN, message);
    }
  }

  /**
   * The messages or changes asked for are no longer kept. Nothing was read. The message names the oldest that is there;
   * continue from it.
   */
  public static final class Gap extends HoldfastException {
    public Gap(String message) {
      super(ErrorCode.GAP, message);
    }
  }

  /**
   * The call's deadline passed before it ran. The call had no effect, so it is safe to make it again. Set another
   * deadline with {@code SharedObjects.within}.
   */
  public static final class Timeout extends HoldfastException {
    public Timeout(String message) {
      super(ErrorCode.TIMEOUT, message);
    }
  }

  /**
   * The call was cancelled while it waited, or its session ended. The call had no effect, so it is safe to make it
   * again.
   */
  public static final class Cancelled extends HoldfastException {
    public Cancelled(String message) {
      super(ErrorCode.CANCELLED, message);
    }
  }

  /**
   * The caller has no permission for this, or no session where one is needed. The call did not run. The message says
   * what is permitted and who can change it.
   */
  public static final class Denied extends HoldfastException {
    public Denied(String message) {
      super(ErrorCode.DENIED, message);
    }
  }

  /**
   * A limit on size or number was exceeded; the message names it. The call had no effect, unless the message says that
   * it has run and only its answer was too large. Send or ask for less at a time.
   */
  public static final class TooLarge extends HoldfastException {
    public TooLarge(String message) {
      super(ErrorCode.TOO_LARGE, message);
    }
  }

  /**
   * The host cannot take the call now: it is starting, overloaded, short of memory or not reachable. The call did not
   * run, so it is safe to make it again after a pause.
   */
  public static final class Unavailable extends HoldfastException {
    public Unavailable(String message) {
      super(ErrorCode.UNAVAILABLE, message);
    }
  }

  /**
   * The call was sent, but its outcome was lost: it may have run or not. Look at the object's state before making the
   * call again, or only repeat calls that do no harm when they run twice.
   */
  public static final class Unknown extends HoldfastException {
    public Unknown(String message) {
      super(ErrorCode.UNKNOWN, message);
    }
  }

  /**
   * The object's own code threw an exception: the call ran. What it had changed before stays changed in an object of a
   * plain class; operations of the built-in types change nothing when they fail. Fix the cause before calling again.
   */
  public static final class Failed extends HoldfastException {
    private static final int MOST_SUPERCLASSES = 32;
    private static final int LONGEST_CLASS_NAME = 500;

    private final String type;
    private final transient List<?> arguments;
    private final String remoteStack;
    private final transient Object instance;
    private final List<String> superclasses;
    private final transient Object attributes;

    /** An exception whose only argument is its message, without a stack. */
    public Failed(String type, String message) {
      this(type, message, message == null ? List.of() : List.of(message), "");
    }

    /**
     * An exception as Python has it.
     *
     * @param type see {@link #type}
     * @param message what went wrong; the type when it is null
     * @param arguments see {@link #arguments}
     * @param remoteStack see {@link #remoteStack}
     */
    public Failed(String type, String message, List<?> arguments, String remoteStack) {
      this(type, message, arguments, remoteStack, null);
    }

    /** The same, with the exception itself. @param instance see {@link #instance} */
    public Failed(String type, String message, List<?> arguments, String remoteStack, Object instance) {
      this(type, message, arguments, remoteStack, instance, List.of());
    }

    /**
     * The same, with the names of the exception's superclasses.
     *
     * @param superclasses see {@link #superclasses}
     */
    public Failed(String type, String message, List<?> arguments, String remoteStack, Object instance,
        Collection<String> superclasses) {
      this(type, message, arguments, remoteStack, instance, superclasses, null);
    }

    /** The same, with {@link #attributes}. */
    @ApiStatus.Internal
    public Failed(String type, String message, List<?> arguments, String remoteStack, Object instance,
        Collection<String> superclasses, Object attributes) {
      super(ErrorCode.FAILED, message == null ? type : message);
      this.type = type;
      this.arguments = List.copyOf(arguments);
      this.remoteStack = remoteStack;
      this.instance = instance;
      this.attributes = attributes;
      this.superclasses = superclasses.isEmpty() ? List.of() : superclasses.stream()
          .filter(name -> name.length() <= LONGEST_CLASS_NAME).limit(MOST_SUPERCLASSES).toList();
    }

    /**
     * The exception's class: {@code KeyError}, {@code IndexError}, {@code ValueError}, {@code TypeError} and others
     * where Python has one for it, otherwise the full name of the Java class.
     */
    public String type() {
      return type;
    }

    /**
     * The full names of the superclasses of a Java exception, the nearest first, without {@code Throwable}; at most 32.
     * Empty if they are not known: for an exception from a worker, and in an answer that
     * a host repeats from its journal.
     */
    public List<String> superclasses() {
      return superclasses;
    }

    /**
     * What the exception was raised with, as {@code io.holdfast.value.Value}: the missing key of a {@code KeyError}.
     */
    public List<?> arguments() {
      return arguments;
    }

    /** The stack trace at the host, at most 4,096 characters; empty for exceptions of the built-in types. */
    public String remoteStack() {
      return remoteStack;
    }

    /**
     * The exception itself, as {@code io.holdfast.value.Value}, for clients in the language of the code that raised it.
     * Null when there is none.
     */
    public Object instance() {
      return instance;
    }

    /**
     * The exception's fields that hold plain data, up to about 4 KB, as an {@code io.holdfast.value.DictValue}. Java's
     * names are in snake case, such as the {@code failure_code} of a {@code ReplyException}. Null if there are none.
     */
    public Object attributes() {
      return attributes;
    }

    @Override
    public String toString() {
      return "Failed: " + type + (getMessage().equals(type) ? "" : ": " + getMessage()); // one without a message
    }
  }
}
