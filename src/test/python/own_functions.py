#!/usr/bin/env python3
"""Runs functions that are defined here in workers that do not have this file: own_functions.py HOST:PORT KEYFILE"""
import sys

import holdfast

FACTOR = 3


class Point:
    def __init__(self, x):
        self.x = x


def triple(number):
    return number * FACTOR


def prepare(number):
    global added
    added = number


def add(number):
    return number + added


def point(number):
    return Point(number)


if __name__ == "__main__":
    with open(sys.argv[2], "rb") as file, holdfast.Manager(sys.argv[1], file.read().strip(), instances=True) as manager:
        with manager.Pool(2) as pool:
            assert pool.map(triple, range(100)) == [3 * n for n in range(100)]
            assert list(pool.imap(lambda number: -number, range(4), 2)) == [0, -1, -2, -3]
            assert pool.starmap(divmod, [(7, 2)]) == [(3, 1)]
            points = pool.map(point, range(3))
            assert all(type(each) is Point for each in points) and [each.x for each in points] == [0, 1, 2]
        with manager.Pool(2, prepare, (100,), maxtasksperchild=3) as pool:
            assert pool.map(add, range(10), 1) == [100 + n for n in range(10)]
