"""Exponential backoff. worker.py carries this module, so it needs only Python 3.8, and nothing else of the package."""
import math


def backoff_pause(first: float, longest: float, earlier: int) -> float:
    """The pause between two attempts: `first`, doubled for each earlier pause, and at most `longest`."""
    try:
        return min(longest, math.ldexp(first, earlier))
    except OverflowError:
        return longest
