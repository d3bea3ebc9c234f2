"""Calls the employee over the TCP bridge of the first node."""
import holdfast

with holdfast.Manager("127.0.0.1:7870") as manager:   # reads the key from data/authkey
    print(manager.find("bob").raise_salary(10))
