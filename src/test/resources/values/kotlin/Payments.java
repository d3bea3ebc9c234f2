

import kotlin.Metadata;

/** What Kotlin's compiler makes of sealed interfaces and objects. */
public class Payments {
  public Payment echo(Payment payment) {
    return payment;
  }

  @Metadata
  public sealed interface Payment {
  }

  @Metadata
  public static final class Card implements Payment {
    private final int number;

    public Card(int number) {
      this.number = number;
    }

    public int getNumber() {
      return number;
    }
  }

  @Metadata
  public static final class Cash implements Payment {
    public static final Cash INSTANCE = new Cash();

    private Cash() {
    }
  }

  /** Before Java 17, a class file cannot say that it is sealed. */
  @Metadata
  public interface ForJava8 {
  }

  @Metadata
  public sealed interface WithOpenClass {
  }

  @Metadata
  public static non-sealed class Open implements WithOpenClass {
    public int number;
  }

  @Metadata
  public static final class Counter {
    public static final Counter INSTANCE = new Counter();
    private static int count;

    private Counter() {
    }
  }
}
