"""Reads from a thread's frames at which primitive it waits. Runs no code of the program, and knows only plain cases."""
import collections
import dis
import functools
import inspect
import queue
import threading
import types
from typing import Any, Iterator, List, NamedTuple, Optional, Tuple

_LOCK, _RLOCK = type(threading.Lock()), type(threading.RLock())
NATIVE: Tuple[type, ...] = (_LOCK, _RLOCK, queue.SimpleQueue)  # a thread waits at these without a frame of theirs
WAITING_METHODS = ("acquire", "__enter__", "get")
_CALLS = ("CALL", "PRECALL", "CALL_METHOD", "CALL_FUNCTION", "CALL_KW", "CALL_FUNCTION_KW")
_UNKNOWN = object()
Expression = Tuple[Any, ...]  # ("constant", value), ("name", name), ("attribute", owner, name) or ("item", owner, key)


class Wait(NamedTuple):
    primitive: object  # only code that can reach this object can end the wait early
    is_timed: bool


def frames_from(frame: Any) -> Iterator[Any]:
    while frame is not None:
        yield frame
        frame = frame.f_back


def wait_of(thread: int, frame: Any) -> Optional[Wait]:
    """None if the thread runs, has been woken, or waits in another way. @param frame: its innermost one"""
    if frame is None:
        return None
    if frame.f_code is threading.Condition.wait.__code__:  # also of an Event, a Queue, a Barrier, a Future and so on
        names = frame.f_locals
        waiter = names.get("waiter")
        return Wait(waiter, names["timeout"] is not None) if waiter in names["self"]._waiters else None
    call = _call_at(frame.f_code, frame.f_lasti)
    method: Any = _value(call[0], frame) if call else None
    if not call or not issubclass(type(method), types.BuiltinMethodType) or method.__name__ not in WAITING_METHODS \
            or not _is_closed(method.__self__, thread):
        return None
    values, keywords = [_value(each, frame) for each in call[1]], call[2]
    given = dict(zip([*("block", "timeout")[:len(values) - len(keywords)], *keywords], values))
    blocks, timeout = given.get("block", given.get("blocking", True)), given.get("timeout")
    if blocks is not True or type(timeout) not in (type(None), int, float):
        return None
    return Wait(method.__self__, timeout not in (None, -1))


def _is_closed(primitive: Any, thread: int) -> bool:
    if type(primitive) is _RLOCK:
        return repr(primitive).startswith("<locked") and "owner=%d " % thread not in repr(primitive)
    return type(primitive) is _LOCK and primitive.locked() or type(primitive) is queue.SimpleQueue and primitive.empty()


def _value(expression: Expression, frame: Any) -> Any:
    kind, first = expression[:2]
    if kind == "constant":
        return first
    if kind == "name":
        return frame.f_locals.get(first, frame.f_globals.get(first, _UNKNOWN))
    owner = _value(first, frame)
    if kind == "item":
        key = _value(expression[2], frame)
        if type(owner) in (list, tuple) and type(key) is int:
            return next(iter(owner[key:]), _UNKNOWN)
        is_plain = type(owner) in (dict, collections.defaultdict) and type(key) in (str, int, bytes)
        return owner.get(key, _UNKNOWN) if is_plain else _UNKNOWN
    found = inspect.getattr_static(owner, expression[2], _UNKNOWN)
    if type(owner) in NATIVE or type(found) is types.MemberDescriptorType:
        return getattr(owner, expression[2], _UNKNOWN)
    return found


@functools.lru_cache(maxsize=1_000)
def _call_at(code: types.CodeType, offset: int) -> Optional[Tuple[Expression, List[Expression], Tuple[str, ...]]]:
    """The function, the arguments and the keywords of the call or the `with` at this place, if they are plain."""
    steps = [each for each in dis.get_instructions(code) if each.offset <= offset]
    stack: List[Expression] = []  # the top of the real one
    keywords: Tuple[str, ...] = ()
    before = ""
    for step in steps:
        name = step.opname
        if step.is_jump_target:
            stack.clear()
        if step is steps[-1]:
            break
        if name == "KW_NAMES":
            keywords = code.co_consts[step.arg or 0]
        elif name == "SWAP" and before == "LOAD_SPECIAL":  # from Python 3.14 on, `with` puts its __exit__ away
            continue
        elif name not in ("PUSH_NULL", "PRECALL", "NOP", "EXTENDED_ARG"):
            keywords = ()
            _imitate(step, stack)
        before = name
    if not stack:
        return None
    if name in ("SETUP_WITH", "BEFORE_WITH"):
        return ("attribute", stack[-1], "__enter__"), [], ()
    if name in ("CALL_KW", "CALL_FUNCTION_KW"):
        keywords = stack.pop()[1]
    count = steps[-1].arg or 0
    return (stack[-count - 1], stack[len(stack) - count:], keywords) if name in _CALLS and len(stack) > count else None


def _imitate(step: dis.Instruction, stack: List[Expression]) -> None:
    name = step.opname
    if name in ("LOAD_CONST", "LOAD_SMALL_INT", "LOAD_COMMON_CONSTANT"):
        stack.append(("constant", step.argval))
    elif name.startswith("LOAD_FAST") or name in ("LOAD_DEREF", "LOAD_GLOBAL"):
        stack += [("name", each) for each in (step.argval if type(step.argval) is tuple else [step.argval])]
    elif name == "STORE_FAST_LOAD_FAST":
        stack[:] = [("name", step.argval[1])]
    elif name == "COPY" and step.arg == 1 and stack:
        stack.append(stack[-1])
    elif name == "LOAD_SPECIAL" and step.argrepr == "__exit__" and stack:
        stack.pop()
    elif name in ("LOAD_ATTR", "LOAD_METHOD", "LOAD_SPECIAL") and stack:
        stack[-1] = "attribute", stack[-1], step.argrepr if name == "LOAD_SPECIAL" else step.argval
    elif (name == "BINARY_SUBSCR" or name == "BINARY_OP" and step.argrepr == "[]") and len(stack) > 1:
        stack[-2:] = [("item", *stack[-2:])]
    else:
        stack.clear()
