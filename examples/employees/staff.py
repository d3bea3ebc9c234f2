"""What the workers of this example have: a class, a function and an exception."""


class NoBudget(Exception):
    """The company cannot pay this."""


class Employee:
    """Somebody who works here."""

    def __init__(self, name: str, salary: float) -> None:
        self.name, self.salary = name, salary

    def raise_salary(self, percent: float) -> float:
        """Raises the salary, and returns the new one."""
        if percent > 50:
            raise NoBudget("%d %% is too much for %s" % (percent, self.name))
        self.salary += self.salary * percent / 100
        return self.salary


def score(row: "list[int]") -> int:
    """Returns the points of a row."""
    return sum(row)
