package wallet;

import io.holdfast.actor.DoNotRetry;

/** Prints each charge. Real code would call a payment service, with customer and order as its idempotency key. */
public class DemoBank implements Bank {
  private static final long LIMIT = 1_000;

  @Override
  public long charge(String customer, String order, long amount) {
    if (amount < 1 || amount > LIMIT) {
      throw new DoNotRetry("the bank charges 1 to " + LIMIT + ", not " + amount);
    }
    System.out.println("charge " + customer + "/" + order + ": " + amount);
    return amount;
  }
}
