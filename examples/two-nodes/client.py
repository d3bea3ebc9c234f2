"""Calls the employee over the TCP bridge of the first node, and listens to its raises."""
import pathlib
import queue

import holdfast

key = pathlib.Path("target/bob/authkey").read_bytes()
with holdfast.Manager("127.0.0.1:7870", authkey=key) as manager:
    bob, salaries = manager.find("bob"), queue.Queue[int]()
    bob.on_raise(salaries.put)
    bob.raise_salary(10)
    print(salaries.get())
