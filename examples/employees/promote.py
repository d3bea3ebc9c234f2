#!/usr/bin/env python3
"""Gives bob a raise each time that it runs: promote.py HOST:PORT KEYFILE"""
import pathlib
import sys

import holdfast

from payroll import Employee
from staff import NoBudget

with holdfast.Manager(sys.argv[1], pathlib.Path(sys.argv[2]).read_bytes()) as m:
    bob = m.actor(Employee, "bob")
    print(bob.raise_salary(1000))
    try:
        bob.raise_salary(90_000)
    except NoBudget as refused:
        print(refused)
