"""Asks the object a of ResultLimitTest for a result whose pickle is larger than the heap, with each Python client."""
import sys
from multiprocessing.managers import BaseManager

import holdfast


def print_error(huge):
    try:
        huge.megabytes(500)
    except Exception as error:
        print("refused" if "the limit" in str(error) else error)


key = sys.argv[3].encode()
with holdfast.Manager(sys.argv[1], key) as own:
    print_error(own.find("a"))

BaseManager.register("a")
standard = BaseManager(("127.0.0.1", int(sys.argv[2])), key)
standard.connect()
print_error(standard.a())
