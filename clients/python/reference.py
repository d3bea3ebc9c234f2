#!/usr/bin/env python3
"""Writes docs/python-reference.md from the client's docstrings and signatures. Run it after generate.py.

Signatures come from the sources, because each version of Python prints annotations in its own way.
"""
import ast
import functools
import inspect
import pathlib
import re
import textwrap
from typing import Any, Dict, Iterable, Iterator, List, NamedTuple, Sequence, Type

import holdfast
from holdfast import _operations, aio, aio_pool, aio_proxies, calls, locks, manager, objects, pipelines, pool, proxies
from holdfast import consumer, futures, results, together

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs" / "python-reference.md"
Class = Type[Any]
PROXIES: List[Class] = [getattr(proxies, name) for name in proxies.__all__ if name[0].isupper()] + [proxies.Workers]
TITLES = {objects.Objects: "Constructors", _operations.ObjectOperations: "Every object",
          _operations.HostOperations: "The host", _operations.NamespaceOperations: "Operations of a Namespace",
          locks._Half: "One side of an RWLock"}
CHAPTERS: Dict[str, List[Class]] = {
    "The manager": [manager.Manager, manager.Named, objects.Objects, _operations.HostOperations, futures.PoolExecutor],
    "Proxies": [holdfast.Proxy, _operations.ObjectOperations, *PROXIES, _operations.NamespaceOperations],
    "Actors": [holdfast.Actor, holdfast.Entries, holdfast.Message, holdfast.ActorState, holdfast.TaskAttempt,
               holdfast.TaskContext, holdfast.Formerly, holdfast.ActorKit, holdfast.Search, holdfast.Page,
               holdfast.Totals],
    "What methods return": [holdfast.Held, locks._Half, proxies.Inner, pool.Pool, pipelines.Pipeline, calls.Batch,
                            together.Together, calls.Answer, calls.Fact, calls.State, calls.Successor,
                            holdfast.Unreadable, consumer.Consumer, consumer.Job],
}
DOCUMENTED = [each for classes in CHAPTERS.values() for each in classes]
FOR_ASYNCIO = {manager.Manager: aio.Manager, holdfast.Held: aio.Held, pool.Pool: aio_pool.Pool,
               proxies.Inner: aio_proxies.Inner, **{each: getattr(aio_proxies, each.__name__) for each in PROXIES}}
FOR_ASYNCIO[_operations.NamespaceOperations] = FOR_ASYNCIO.pop(proxies.Namespace)  # it has methods, not attributes
CONSTRUCTED = (manager.Manager, holdfast.Formerly, holdfast.ActorKit)
INTERNAL = {"Pipeline.call", "Pipeline.release", "Together.add", "Together.result"}  # only proxies call them
INTRODUCTION = """\
# Python reference

The classes, methods and errors of the package `holdfast`. Start with [the guide](python.md).
`clients/python/reference.py` generates this page from the docstrings; do not edit it.

**Times are in seconds**, as arguments and as results. Only dict keys that end in `_ms` hold milliseconds.

| In a signature | Means |
|---|---|
| `Span` | a number of seconds, or a `timedelta` |
| `Time` | the same, or a `datetime`, which means the time until then. It is local unless it has a zone |
| `timeout=None` | the call sets no time limit |
| `Address` | a tuple of host and port |
| `Key` | the key of an actor: a text or a whole number |
| `Where` | conditions: a dict of values by their paths, or a list of `(path, operator, value)` |
| `Change[A]` | a dict of new values by their paths, or a function that changes an `A` in place |
| `Data` | a state as it is stored: a dict |
| `A`, `B` | classes of your actors |
| `P` | a class of proxies |
| `Task[W, R]` | a function that is marked `@holdfast.task`, with the parameters `W` and the result `R` |
| `Then[R]` | a method of the actor, which may take an `R`; a `functools.partial` of one; or None |
| `K`, `V` | the types of your keys and values |

[The manager](#the-manager) · [Proxies](#proxies) · [Actors](#actors) · [What methods return](#what-methods-return) ·
[Functions](#functions) · [Result dicts](#result-dicts) · [Errors](#errors) · [asyncio](#asyncio)
"""


class Member(NamedTuple):
    """A function, method or property. `result` is empty for a constructor."""

    call: str
    result: str
    doc: str


@functools.lru_cache(maxsize=None)
def definitions(file: str) -> Dict[str, Any]:
    """Of several with one name, such as overloads, the last."""
    return {each.name: each for each in ast.parse(pathlib.Path(file).read_text(encoding="utf-8")).body
            if isinstance(each, (ast.ClassDef, ast.FunctionDef))}


def source_of(thing: Any) -> Any:
    return definitions(inspect.getfile(thing))[thing.__name__]


def ancestors(kind: Class) -> List[Class]:
    """The class and its bases in this package, without the stand-ins for type checkers."""
    return [each for each in kind.__mro__
            if each.__module__.startswith("holdfast.") and each.__module__ != "holdfast.natives"]


def code(node: ast.AST) -> str:
    """Without what only the package's own imports need: quotes around types, and aliases such as ListOf."""
    text = re.sub(r"'([A-Z][\w\[\], ]*)'", r"\1", ast.unparse(node))
    text = re.sub(r"\b(?:proxies|operations)\.|(?<=List|Dict)Of\b|^(?:self|cls)\b(?:: (?:M|A|Type\[A]))?(?:, )?", "",
                  text)
    return text.replace("Watched", "Held")


def prose(doc: str) -> str:
    """One line of Markdown. What looks like a tag or like emphasis stays text."""
    doc = re.sub(r"@param (\w+):", r"\n`\1`:", " ".join(doc.split())).replace("@raises", "Raises")
    parts = re.sub(r"\bnull\b", "None", doc).split("`")
    parts[::2] = [re.sub(r"([<*]|(?<!\w)_)", r"\\\1", each) for each in parts[::2]]
    return "`".join(parts).strip().replace(" \n", "<br>")


def member(node: Any, name: str) -> Member:
    is_property = any(code(each) == "property" for each in node.decorator_list)
    call = name if is_property else "%s(%s)" % (name, code(node.args))
    return Member(call, "" if node.name == "__init__" else code(node.returns), prose(ast.get_docstring(node) or ""))


def methods(classes: Iterable[Class]) -> Dict[str, Any]:
    """Those of the classes, of which the first wins; also second names, as in `start = connect`."""
    found: Dict[str, Any] = {}
    for kind in reversed(list(classes)):
        for node in source_of(kind).body:
            if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
                is_setter = any(code(each).endswith(".setter") for each in node.decorator_list)
                if not is_setter and "%s.%s" % (kind.__name__, node.name) not in INTERNAL:
                    found[node.name] = node
            elif isinstance(node, ast.Assign) and code(node.value) in found:
                found[code(node.targets[0])] = found[code(node.value)]
    return dict(sorted(found.items()))


def public(classes: Iterable[Class]) -> Dict[str, Member]:
    return {name: member(node, name) for name, node in methods(classes).items() if not name.startswith("_")}


def table(heads: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    lines = ["| %s |" % " | ".join(cell.replace("|", "\\|") for cell in row) for row in rows]
    if lines:
        yield "\n".join(["| %s |" % " | ".join(heads), "|---" * len(heads) + "|", *lines])


def table_of(members: Iterable[Member]) -> Iterator[str]:
    return table(("Call", "Returns", "Description"),
                 (("`%s`" % each.call, each.result and "`%s`" % each.result, each.doc) for each in members))


def title(kind: Class) -> str:
    return TITLES.get(kind, kind.__name__)


def link(kind: Class) -> str:
    return "[%s](#%s)" % (title(kind), title(kind).lower().replace(" ", "-"))


def paragraphs(kind: Class) -> Iterator[str]:
    for each in (ast.get_docstring(source_of(kind)) or "").split("\n\n"):
        yield "```\n%s\n```" % textwrap.dedent(each) if each.startswith("    ") else prose(each)


def fields(kind: Class) -> str:
    return ", ".join("`%s`" % code(node) for node in source_of(kind).body
                     if isinstance(node, ast.AnnAssign) and not code(node.target).startswith("_"))


def used_by_tools() -> List[str]:
    """The operations of the host that ``operations.md`` lists apart."""
    listed = PAGE.with_name("operations.md").read_text(encoding="utf-8").split("### Used by Holdfast's tools")[1]
    return re.findall(r"^\| `(\w+)\(", listed, re.MULTILINE)


def section(kind: Class) -> Iterator[str]:
    """What the class inherits from one with a section of its own is left to that section."""
    parent = next((each for each in ancestors(kind)[1:] if each in DOCUMENTED), None)
    own = [each for each in ancestors(kind) if parent is None or not issubclass(parent, each)]
    yield "### " + title(kind)
    yield from paragraphs(next((each for each in own if each.__module__ == _operations.__name__), kind))
    if parent not in (None, holdfast.Proxy):
        yield "See also %s: all of that applies here." % link(parent)
    if fields(kind):
        yield "Fields: %s." % fields(kind)
    constructor = [member(methods(own)["__init__"], title(kind))] if kind in CONSTRUCTED else []
    members = public(own)
    of_tools = [members.pop(name) for name in used_by_tools()] if kind is _operations.HostOperations else []
    yield from table_of([*constructor, *members.values()])
    if of_tools:
        yield "Holdfast's commands and this package call the following operations for you:"
        yield from table_of(of_tools)
    special = [name for name in methods(own) if name.startswith("__")
               and name not in ("__init__", "__reduce__", "__get_pydantic_core_schema__")]
    if special:
        yield "Special methods: %s." % ", ".join("`%s`" % name for name in special)


def differences(kind: Class, for_asyncio: Class) -> Iterator[str]:
    """The methods for asyncio that take or return something else than those for threads."""
    usual, other = public(ancestors(kind)), public(ancestors(for_asyncio))
    awaited = {name: each._replace(result=re.sub(r"^Answer\[(.*)]$", r"\1", each.result))
               for name, each in other.items()}
    changed = [each for name, each in awaited.items() if name not in usual or usual[name][:2] != each[:2]]
    lacking = ["`%s`" % name for name in usual if name not in other]
    if changed or lacking:
        yield "### aio: " + title(kind)
        yield from table_of(changed)
    if lacking:
        yield "Only for threads: %s." % ", ".join(lacking)


def error(name: str) -> Sequence[str]:
    if name == "ShutDown":  # its class depends on the version of Python
        return "`ShutDown`", "`Exception`", "The queue was shut down. From Python 3.13 on, this is `queue.ShutDown`."
    kind = getattr(holdfast, name)
    return "`%s`" % name, ", ".join("`%s`" % code(base) for base in source_of(kind).bases), " ".join(paragraphs(kind))


def blocks() -> Iterator[str]:
    exported = [getattr(holdfast, name)
                for name in [*holdfast.__all__, "DoNotRetry", "RetryAfter", "Throttled", "internal", "log_filter",
                             "reads", "register_conversion", "returned", "search", "task"]]
    yield INTRODUCTION.rstrip()
    for chapter, classes in CHAPTERS.items():
        yield "## " + chapter
        yield " · ".join(link(each) for each in classes)
        for each in classes:
            yield from section(each)
    yield "## Functions"
    yield from table_of(member(source_of(each), "holdfast." + each.__name__) for each in exported
                        if inspect.isfunction(each))
    yield "## Result dicts"
    yield from table(("Dict", "Keys", "Description"),
                     (("`%s`" % name, fields(getattr(results, name)), " ".join(paragraphs(getattr(results, name))))
                      for name in definitions(inspect.getfile(results)) if not name.startswith("_")))
    yield "## Errors"
    yield from table(("Error", "Extends", "Description"),
                     (error(each.__name__) for each in exported
                      if inspect.isclass(each) and issubclass(each, Exception)))
    yield "## asyncio"
    yield ("`holdfast.aio` has the same classes and functions. Await every call that goes to the host, and use methods "
           "in place of\noperators ([the guide](python.md#asyncio)). These methods take or return something else than "
           "those for threads.")
    for kind, for_asyncio in FOR_ASYNCIO.items():
        yield from differences(kind, for_asyncio)
    yield from section(aio_pool.AsyncResult)


def page() -> str:
    return "\n\n".join(blocks()) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
