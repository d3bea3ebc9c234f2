"""Raises bob at each line of input, through one proxy, and prints the answer: raising.py KEY HOSTS"""
import sys

import holdfast

key, hosts = sys.argv[1:]
with holdfast.Manager(hosts.split(","), key) as manager:
    bob = manager.find("bob")
    for by in sys.stdin:
        print(bob.raise_salary(by.strip()), flush=True)
