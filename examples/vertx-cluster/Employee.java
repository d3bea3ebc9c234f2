import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;

/** A plain class, which is durable because it describes its state. It needs no locks: one method runs at a time. */
@StateVersion(1)
public class Employee implements StateForm<Employee.State> {
  public record State(long salary) {}

  private long salary = 1000;

  public long raise(int amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("a raise cannot be negative");
    }
    return salary += amount;
  }

  @Override
  public State state() {
    return new State(salary);
  }

  @Override
  public void restore(State state) {
    salary = state.salary();
  }
}
