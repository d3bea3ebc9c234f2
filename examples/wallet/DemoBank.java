package wallet;

import io.holdfast.actor.DoNotRetry;
import io.holdfast.actor.TaskAttempt;

/** Prints each charge. Real code would call a payment service, with the id as its idempotency key. */
public class DemoBank implements Bank {
  private static final long LIMIT = 1_000;

  @Override
  public long charge(String customer, long amount) {
    if (amount < 1 || amount > LIMIT) {
      throw new DoNotRetry("the bank charges 1 to " + LIMIT + ", not " + amount);
    }
    System.out.println("charge " + TaskAttempt.current().id() + ": " + amount + " from " + customer);
    return amount;
  }
}
