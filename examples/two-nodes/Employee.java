/** An ordinary class that knows nothing about Holdfast. */
public class Employee {
  private long salary = 1000;

  public long raiseSalary(int percent) {
    salary += salary * percent / 100;
    return salary;
  }
}
