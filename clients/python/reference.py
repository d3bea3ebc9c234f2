#!/usr/bin/env python3
"""Writes docs/python-reference.md from the client's docstrings and signatures. Run it after generate.py.

The part of the page above MARK is written by hand, and is kept. The rest is an index: each public name, with its
signature and the first sentence of its docstring. What docs/operations.md lists is linked, not repeated.
Signatures come from the sources, because each version of Python prints annotations in its own way.
"""
import ast
import copy
import functools
import inspect
import json
import pathlib
import re
from typing import Any, Dict, Iterable, Iterator, List, NamedTuple, Sequence, Tuple, Type

import generate
import holdfast
from holdfast import _operations, aio, aio_pool, aio_proxies, calls, locks, manager, objects, pipelines, pool, proxies
from holdfast import consumer, futures, results, sharing, together

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs" / "python-reference.md"
OPERATIONS_PAGE = PAGE.with_name("operations.md")
MARK = "<!-- clients/python/reference.py writes the rest of this page from the docstrings -->"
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
                            holdfast.DictChange, holdfast.DictListening, holdfast.ListenerNotice,
                            holdfast.Unreadable, consumer.Consumer, consumer.Job, sharing.Share],
}
DOCUMENTED = [each for classes in CHAPTERS.values() for each in classes]
FOR_ASYNCIO = {manager.Manager: aio.Manager, holdfast.Held: aio.Held, pool.Pool: aio_pool.Pool,
               proxies.Inner: aio_proxies.Inner, **{each: getattr(aio_proxies, each.__name__) for each in PROXIES}}
FOR_ASYNCIO[_operations.NamespaceOperations] = FOR_ASYNCIO.pop(proxies.Namespace)  # it has methods, not attributes
CONSTRUCTED = (manager.Manager, holdfast.Formerly, holdfast.ActorKit)
INTERNAL = {"Pipeline.call", "Pipeline.release", "Together.add", "Together.result"}  # only proxies call them
# Their sections list only what differs from the other class.
LIKE: Dict[Class, Class] = dict.fromkeys((locks.RLock, locks.Condition, locks._Half), locks.Lock)


class Member(NamedTuple):
    """A function, method or property. If generate.py has written it, `operation` names the operation that it calls."""

    signature: str
    summary: str
    operation: str = ""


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
    text = re.sub(r"(?<!=)'([A-Z][\w\[\]., ]*)'", r"\1", ast.unparse(node))
    text = re.sub(r"^(?:self|cls)\b(?:, /)?(?:, )?", "", text)
    text = re.sub(r"\b(?:proxies|operations)\.|(?<=List|Dict)Of\b", "", text)
    return text.replace("Watched", "Held")


def first_sentence(doc: str) -> str:
    """As Markdown, without an example behind a colon. What looks like a tag or like emphasis stays text."""
    text = " ".join(re.split(r"\n\n|@param |@raises", doc)[0].split())
    text = re.match(r"(?:`[^`]*`|(?!\. |: `|: \w+\.\w+\().)*", text)[0].rstrip(".")
    parts = re.sub(r"\bnull\b", "None", text).split("`")
    parts[::2] = [re.sub(r"([<*]|(?<!\w)_)", r"\\\1", each) for each in parts[::2]]
    return text and "`".join(parts) + "."


def summary(node: Any) -> str:
    return first_sentence(ast.get_docstring(node) or "")


def wrapped(text: str, indent: str = "") -> str:
    """Never breaks a line before a character that could start a list or a quotation."""
    return re.sub(r"(?=.{157})(.{1,156}) (?=[A-Za-z\[`])", "\\1\n" + indent, text)


@functools.lru_cache(maxsize=None)
def declarations() -> Dict[str, Tuple[str, Any]]:
    """For the name of each generated class, its heading in operations.md and its declaration."""
    types = json.loads((generate.HERE.parent / "types.json").read_text(encoding="utf-8"))
    return {"ObjectOperations": ("Every object", types["every_object"]), "HostOperations": ("The host", types["host"]),
            **{generate.class_name(each["name"]): (each["name"], each) for each in types["types"]}}


def declared(classes: Iterable[Class]) -> List[Tuple[str, Any]]:
    return [declarations()[each.__name__] for each in classes if each.__name__ in declarations()]


def member(node: Any, name: str) -> Member:
    """Leaves out the types of the parameters, and a result type that says nothing, such as Any or a type variable."""
    parameters = copy.deepcopy(node.args)
    for each in ast.walk(parameters):
        if isinstance(each, ast.arg):
            each.annotation = None
    result = re.sub(r"\[Any(?:, Any)?]|^(?:None|Any|[A-Z]|_\w+)$", "", code(node.returns))
    if result.lower() == name.lower():  # a constructor
        result = ""
    if any(code(each) == "property" for each in node.decorator_list):
        return Member(name + (result and ": " + result), summary(node))
    return Member("%s(%s)%s" % (name, code(parameters), result and " -> " + result), summary(node))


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


def public(classes: Sequence[Class]) -> Dict[str, Member]:
    nodes = {name: node for name, node in methods(classes).items() if not name.startswith("_")}
    found = {name: member(node, name) for name, node in nodes.items()}
    generated = [node for each in classes if each.__module__ == _operations.__name__ for node in source_of(each).body]
    for _, declaration in declared(classes):
        operations = {alias: each for each in declaration["operations"] for alias in each["python"]}
        operations.update((generate.identifier(each["name"]), each) for each in declaration["operations"])
        for name in found.keys() & operations.keys():
            if nodes[name] in generated:
                found[name] = found[name]._replace(operation=operations[name]["name"])
    return found


def item(each: Member) -> str:
    return wrapped("- `%s`%s" % (each.signature, each.summary and ": " + each.summary), "  ")


def members_of(members: Dict[str, Member]) -> Iterator[str]:
    """A method that only calls an operation is left to operations.md, unless it has another name."""
    if items := [item(each) for each in members.values() if not each.operation]:
        yield "\n".join(items)
    if aliases := ["`%s` calls `%s`" % (name, each.operation) for name, each in members.items()
                   if each.operation and name != generate.identifier(each.operation)]:
        yield wrapped(", ".join(aliases) + ".")


def title(kind: Class) -> str:
    return TITLES.get(kind, kind.__name__)


def link(heading: str, page: str = "") -> str:
    return "[%s](%s#%s)" % (heading, page, heading.lower().replace(" ", "-"))


def fields(kind: Class) -> str:
    names = [code(node.target) for node in source_of(kind).body if isinstance(node, ast.AnnAssign)]
    return ", ".join("`%s`" % name for name in names if not name.startswith("_"))


def section(kind: Class) -> Iterator[str]:
    """What the class inherits from one with a section of its own is left to that section."""
    parent = next((each for each in ancestors(kind)[1:] if each in DOCUMENTED), None)
    own = [each for each in ancestors(kind) if parent is None or not issubclass(parent, each)]
    members = public(own)
    sentences = ["See %s." % link(heading, OPERATIONS_PAGE.name) for heading, _ in declared(own)]
    sentences = sentences or [summary(source_of(kind))]
    if parent not in (None, holdfast.Proxy, _operations.ObjectOperations):
        sentences.append("Extends %s." % link(title(parent)))
    if fields(kind):
        sentences.append("Fields: %s." % fields(kind))
    if kind in CONSTRUCTED:
        members = {"__init__": member(methods(own)["__init__"], title(kind)), **members}
    if kind in LIKE:
        shared = public(ancestors(LIKE[kind]))
        members = {name: each for name, each in members.items() if each != shared.get(name)}
        sentences.append("It works like a %s." % link(title(LIKE[kind])))
    yield "### " + title(kind)
    yield wrapped(" ".join(sentences))
    yield from members_of(members)


def differences(kind: Class, for_asyncio: Class) -> str:
    """The methods for asyncio that take other parameters than those for threads, and those that it lacks."""
    usual, other = ({name: re.split(" -> |: ", each.signature)[0] for name, each in public(ancestors(one)).items()}
                    for one in (kind, for_asyncio))
    return ", ".join([*("`%s`" % call for name, call in other.items() if call != usual.get(name)),
                      *("no `%s`" % name for name in usual if name not in other)])


def error(kind: Class) -> str:
    if kind.__module__ == "queue":
        return "- `%s` is `queue.%s`." % (kind.__name__, kind.__name__)
    bases = [code(base) for base in source_of(kind).bases if code(base) not in ("HoldfastError", "Exception")]
    return item(Member(kind.__name__ + "".join("(%s)" % base for base in bases), summary(source_of(kind))))


def blocks() -> Iterator[str]:
    exported = [getattr(holdfast, name)
                for name in [*holdfast.__all__, "DoNotRetry", "RetryAfter", "Throttled", "actor_name", "internal",
                             "log_filter", "reads", "register_conversion", "returned", "search", "task"]]
    yield PAGE.read_text(encoding="utf-8").partition(MARK)[0] + MARK
    for chapter, classes in CHAPTERS.items():
        yield "## " + chapter
        for each in classes:
            yield from section(each)
    yield "## Functions"
    yield "\n".join(item(member(source_of(each), "holdfast." + each.__name__)) for each in exported
                    if inspect.isfunction(each))
    yield "## Result dicts"
    yield wrapped("`holdfast.results` has the types of the dicts that operations return: %s." % ", ".join(
        "`%s`" % name for name in definitions(inspect.getfile(results)) if not name.startswith("_")))
    yield "## Errors"
    errors = [each for each in exported if inspect.isclass(each) and issubclass(each, Exception)]
    yield "These extend `HoldfastError`, and the class in parentheses:"
    yield "\n".join(error(each) for each in errors if issubclass(each, holdfast.HoldfastError))
    yield "These do not:"
    yield "\n".join(error(each) for each in errors if not issubclass(each, holdfast.HoldfastError))
    yield "## asyncio"
    yield "[`holdfast.aio`](python.md#asyncio) has the same classes and functions. Only these parameters differ:"
    alike: Dict[str, List[str]] = {}
    for kind, for_asyncio in FOR_ASYNCIO.items():
        alike.setdefault(differences(kind, for_asyncio), []).append(title(kind))
    yield "\n".join(wrapped("- %s: %s" % (", ".join(titles), different), "  ")
                    for different, titles in alike.items() if different)
    yield from section(aio_pool.AsyncResult)


def page() -> str:
    return "\n\n".join(blocks()) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
