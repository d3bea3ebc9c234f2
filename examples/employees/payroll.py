"""Employees that outlive their workers and their host."""
import holdfast

from staff import NoBudget


class Company(holdfast.Actor, type="company", version=1):
    """Adds up what all raises cost."""

    cost: int = 0

    @holdfast.internal
    def book(self, amount: int) -> None:
        self.cost += amount

    @holdfast.reads
    def booked(self) -> int:
        return self.cost


class Employee(holdfast.Actor, type="employee", version=1, refusals=[NoBudget, ValueError]):
    """Somebody who works here. The key is the name."""

    salary: int = 50_000

    def raise_salary(self, amount: int) -> int:
        """Raises the salary, and returns the new one."""
        if amount < 0:
            raise ValueError("a raise cannot be negative")
        if amount > self.salary // 2:
            raise NoBudget("%d is too much for %s" % (amount, self.key))
        self.salary += amount
        self.send(Company, "acme").book(amount)
        return self.salary
