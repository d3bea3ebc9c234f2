"""Tells what a line of a program does with the value that it has just asked for.

`self.send(Stock, sku).reserve(2)` returns None, and programs pass that on, so no special value can take its place to
notice a slip. The next instructions of the caller show it instead. An instruction that is not known here counts as
harmless."""
import dis
import enum
import sys
from types import CodeType
from typing import Dict, List, Tuple

_TESTS = ("POP_JUMP_", "TO_BOOL", "UNARY_NOT")
_COMPARISONS = ("COMPARE_OP", "IS_OP", "CONTAINS_OP")
_OPERANDS = ("LOAD_CONST", "LOAD_SMALL_INT", "LOAD_COMMON_CONSTANT", "LOAD_FAST", "LOAD_FAST_BORROW", "LOAD_FAST_CHECK",
             "LOAD_DEREF", "LOAD_GLOBAL")
_STORES = ("STORE_FAST", "STORE_DEREF", "STORE_GLOBAL", "COPY", "DUP_TOP", "JUMP_IF_")


class Use(enum.Enum):
    DROPPED = enum.auto()  # the expression is a whole statement
    TESTED = enum.auto()  # as a condition, or in a comparison
    STORED = enum.auto()  # in a variable or an attribute, or as the value of `and` or `or`
    OTHER = enum.auto()  # such as an argument, or the result of a function


# By the id of the code, because its hash takes as long as the rest. The value keeps that id in use.
_known: Dict[Tuple[int, str], Tuple[CodeType, Dict[int, Use]]] = {}
_MOST_KNOWN = 2_000
_OTHER, _UNCALLED = Use.OTHER, (Use.DROPPED, Use.TESTED)


def use_of_result() -> Use:
    """Of the function that calls this."""
    return _use("CALL")


def use_of_attribute() -> Use:
    """Of the `__getattr__` that calls this. It is OTHER for getattr() and hasattr()."""
    return _use("LOAD_ATTR")


def require_called(use: Use, expression: str) -> None:
    """For a method of a recorder, which has no effect and no meaning until it is called."""
    if use in _UNCALLED:
        raise TypeError("%s lacks its brackets, so nothing is called; write %s(…)" % (expression, expression))


def _use(instruction: str) -> Use:
    frame = sys._getframe(3)
    code = frame.f_code
    known = _known.get((id(code), instruction))
    if known is None:
        if len(_known) >= _MOST_KNOWN:
            _known.clear()
        known = _known[id(code), instruction] = code, _uses(code, instruction)
    return known[1].get(frame.f_lasti, _OTHER)


def _uses(code: CodeType, instruction: str) -> Dict[int, Use]:
    """By offset. While an instruction runs, the frame may point at any of the caches that follow it."""
    steps = [each for each in dis.get_instructions(code) if each.opname not in ("EXTENDED_ARG", "NOP")]
    return {offset: _use_by(steps, at + 1) for at, each in enumerate(steps[:-1]) if each.opname.startswith(instruction)
            for offset in range(each.offset, steps[at + 1].offset, 2)}


def _use_by(steps: List[dis.Instruction], at: int) -> Use:
    first = steps[at]
    if first.opname == "POP_TOP":
        return Use.DROPPED
    if first.opname.startswith(_TESTS):
        return Use.TESTED
    if first.opname in _OPERANDS:  # as in `… == Status.OPEN` and `self.total = …`
        taker = next((each.opname for each in steps[at + 1:] if each.opname != "LOAD_ATTR"), "")
        return Use.TESTED if taker in _COMPARISONS else Use.STORED if taker == "STORE_ATTR" else Use.OTHER
    if first.opname in _COMPARISONS:
        return Use.TESTED
    name = first.argval[0] if isinstance(first.argval, tuple) and first.argval else first.argval
    return Use.STORED if first.opname.startswith(_STORES) and name != "_" else Use.OTHER
