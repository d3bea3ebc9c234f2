#!/usr/bin/env python3
"""What worker_bench.py has done in workers and by CPython; run as a program it is CPython's own manager server."""
import os
import sys
import time
from multiprocessing.managers import SyncManager


class Account:
    """An object with one method that takes no time, and one that takes some."""

    def __init__(self):
        self.balance = 0

    def add(self, amount):
        """Changes the balance, and returns it."""
        self.balance += amount
        return self.balance

    def compute(self):
        """Uses a processor for 1 ms."""
        end = time.thread_time() + 0.001
        while time.thread_time() < end:
            pass


def pause(_):
    """Takes 10 ms, and no processor."""
    time.sleep(0.01)


def trivial(value):
    """Takes no time."""
    return value + 1


class Office(SyncManager):
    """Has the class, as a stock server does."""


Office.register("Account", Account)
Office.register("account")  # of durable_work.py

if __name__ == "__main__":
    sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "src", "test", "python"))
    import stock_server
    stock_server.serve(Office)
