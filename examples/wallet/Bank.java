package wallet;

/** The tasks of a wallet: ordinary code, which may block and fail. */
public interface Bank {
  /** @return the amount that was charged */
  long charge(String customer, String order, long amount);
}
