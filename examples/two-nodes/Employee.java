import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** An ordinary class that knows nothing about Holdfast. */
public class Employee {
  private final List<Consumer<Long>> listeners = new ArrayList<>();
  private long salary = 1000;

  public void onRaise(Consumer<Long> listener) {
    listeners.add(listener);
  }

  void removeListener(Consumer<Long> listener) {
    listeners.remove(listener);
  }

  public long raiseSalary(int percent) {
    salary += salary * percent / 100;
    listeners.forEach(listener -> listener.accept(salary));
    return salary;
  }
}
