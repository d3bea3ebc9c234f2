#!/usr/bin/env python3
"""Runs functions that are defined here in workers that do not have this file: own_functions.py HOST:PORT KEYFILE"""
import functools
import sys

import holdfast

FACTOR = 3


class Point:
    def __init__(self, x):
        self.x = x

    def moved(self, by):
        self.x += by
        return self.x

    def __call__(self, number):
        return self.x * triple(number)


def triple(number):
    return number * FACTOR


def prepare(number):
    global added
    added = number


def add(number):
    return number + added


def constant(number):
    return lambda: number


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
            assert pool.map(functools.partial(Point.moved, by=1), points) == [1, 2, 3]
            assert pool.map(Point(2), range(3)) == [0, 6, 12]
            assert [each.x for each in pool.map(Point, range(3))] == [0, 1, 2]
            one = Point(1)
            assert [pool.apply(one.moved, (1,)) for _ in range(5)] == [2] * 5, "each task has a copy of its own"
            one.x = 10
            assert pool.apply(one.moved, (1,)) == 11
            assert pool.apply(getattr, (one, "x")) == 10
        with manager.Pool(2, functools.partial(prepare, 7)) as pool:
            assert pool.map(add, range(3)) == [7, 8, 9]
        with manager.Pool(2, prepare, (100,)) as pool:
            assert pool.map(add, range(20), 1) == list(range(100, 120))
            others = [pool.apply_async(constant(n)) for n in range(260)]  # more than workers keep
            assert [each.get() for each in others] == list(range(260))
            assert pool.map(add, range(20), 1) == list(range(100, 120))
        with manager.Pool(2, prepare, (100,), maxtasksperchild=3) as pool:
            assert pool.map(add, range(10), 1) == [100 + n for n in range(10)]
