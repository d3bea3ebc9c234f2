#!/usr/bin/env python3
"""Writes docs/python-reference.md from the client's docstrings and signatures. Run it after generate.py.

The part of the page above MARK is written by hand, and is kept. What docs/operations.md says is linked, not repeated.
Signatures come from the sources, because each version of Python prints annotations in its own way.
"""
import ast
import functools
import inspect
import json
import pathlib
import re
import textwrap
from typing import Any, Dict, Iterable, Iterator, List, NamedTuple, Sequence, Tuple, Type

import generate
import holdfast
from holdfast import _operations, aio, aio_pool, aio_proxies, calls, locks, manager, objects, pipelines, pool, proxies
from holdfast import consumer, futures, results, sharing, together

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs" / "python-reference.md"
OPERATIONS_PAGE = PAGE.with_name("operations.md")
FOR_TOOLS = "Used by Holdfast's tools"  # a heading of that page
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
UNREMARKABLE = {"__init__", "__init_subclass__", "__reduce__", "__repr__", "__get_pydantic_core_schema__"}
LIKE: Dict[Class, Class] = {locks.RLock: locks.Lock, locks.Condition: locks.Lock}  # only the differences are listed
ALIKE = (locks.Semaphore, locks._Half)  # some of their methods have the descriptions of a Lock


class Member(NamedTuple):
    """A function, method or property. `result` is empty for a constructor. `operation` is a link, or empty.
    `is_generated` if generate.py has written it from that operation, whose signature it has."""

    call: str
    result: str
    doc: str
    operation: str = ""
    is_generated: bool = False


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
    text = re.sub(r"(?<!=)'([A-Z][\w\[\], ]*)'", r"\1", ast.unparse(node))
    text = re.sub(r"^(?:self|cls)\b(?:: (?:[A-Z]\b|Type\[A]))?(?:, /)?(?:, )?", "", text)
    text = re.sub(r"\b(?:proxies|operations)\.|(?<=List|Dict)Of\b", "", text)
    text = re.sub(r": Any\b", "", text)  # as in Python, a parameter without an annotation takes anything
    return text.replace("Watched", "Held")


def prose(doc: str) -> str:
    """Markdown, with a list item for each parameter. What looks like a tag or like emphasis stays text."""
    doc = re.sub(r"@param (\w+):", r"\n- `\1`:", " ".join(doc.split())).replace("@raises", "Raises")
    parts = re.sub(r"\bnull\b", "None", doc).split("`")
    parts[::2] = [re.sub(r"([<*]|(?<!\w)_)", r"\\\1", each) for each in parts[::2]]
    return "`".join(parts).strip().replace(" \n", "\n")


def wrapped(text: str, indent: str = "") -> str:
    """Never breaks a line before a character that could start a list or a quotation."""
    return textwrap.indent(re.sub(r"(?=.{157})(.{1,156}) (?=[A-Za-z\[`])", "\\1\n", text), indent)


@functools.lru_cache(maxsize=None)
def declarations() -> Dict[str, Tuple[str, Any]]:
    """For the name of each generated class, its heading in operations.md and its declaration."""
    types = json.loads((generate.HERE.parent / "types.json").read_text(encoding="utf-8"))
    return {"ObjectOperations": ("Every object", types["every_object"]), "HostOperations": ("The host", types["host"]),
            **{generate.class_name(each["name"]): (each["name"], each) for each in types["types"]}}


@functools.lru_cache(maxsize=None)
def anchors(heading: str) -> Dict[str, str]:
    """The anchor of each operation that operations.md lists under this heading."""
    text = OPERATIONS_PAGE.read_text(encoding="utf-8").split("\n## %s\n" % heading)[1].split("\n## ")[0]
    if heading == FOR_TOOLS:  # these have no sections of their own
        return dict.fromkeys(re.findall(r"`(\w+)`", text), "#used-by-holdfasts-tools")
    shared = re.findall(r"\[(\w+)]\((#\w+)\)", text.partition("\nShared with other types: ")[2].split("\n\n")[0])
    return {**dict(shared), **{name: "#" + kind + name for kind, name in re.findall(r"(?m)^### (\w+)\.(\w+)$", text)}}


def declared(classes: Iterable[Class]) -> List[Tuple[str, Any]]:
    return [declarations()[each.__name__] for each in classes if each.__name__ in declarations()]


def addition(doc: str, operation: Any) -> str:
    """What a docstring adds to the description of its operation."""
    if generate.returns_time(operation):
        return "The result is in seconds."
    described = prose(generate.seconds(operation))
    if re.sub(r"\W", "", doc).lower() in re.sub(r"\W", "", described).lower():
        return ""
    return doc.removeprefix(described).strip()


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


def public(classes: Sequence[Class]) -> Dict[str, Member]:
    nodes = {name: node for name, node in methods(classes).items() if not name.startswith("_")}
    found = {name: member(node, name) for name, node in nodes.items()}
    generated = [node for each in classes if each.__module__ == _operations.__name__ for node in source_of(each).body]
    for heading, declaration in declared(classes):
        links = {**anchors(FOR_TOOLS), **anchors(heading)}
        operations = {alias: each for each in declaration["operations"] for alias in each["python"]}
        operations.update((generate.identifier(each["name"]), each) for each in declaration["operations"])
        for name in found.keys() & operations.keys():
            found[name] = found[name]._replace(doc=addition(found[name].doc, operations[name]),
                                               operation=OPERATIONS_PAGE.name + links[operations[name]["name"]],
                                               is_generated=nodes[name] in generated)
    return found


def table(heads: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    lines = ["| %s |" % " | ".join(cell.replace("|", "\\|") for cell in row) for row in rows]
    if lines:
        yield "\n".join(["| %s |" % " | ".join(heads), "|---" * len(heads) + "|", *lines])


def item(each: Member) -> str:
    name, parenthesis, parameters = each.call.partition("(")
    result = "" if parenthesis and each.result == "None" else each.result
    rest = parenthesis + parameters + (result and (" -> " if parenthesis else ": ") + result)
    head = "- [`%s`](%s)`%s`" % (name, each.operation, rest) if each.operation else "- `%s%s`" % (name, rest)
    return head + (each.doc and "<br>\n" + wrapped(each.doc, "  "))


def list_of(members: Iterable[Member]) -> Iterator[str]:
    if items := [item(each) for each in members]:
        yield "\n".join(items)


def members_of(members: Sequence[Member]) -> Iterator[str]:
    """A method that adds nothing to its operation is only a link to it."""
    plain = [each for each in members if each.is_generated and not each.doc]
    if plain:
        yield wrapped("Operations: %s." % ", ".join("[`%s`](%s)" % (each.call.partition("(")[0], each.operation)
                                                    for each in plain))
    yield from list_of(each for each in members if each not in plain)


def title(kind: Class) -> str:
    return TITLES.get(kind, kind.__name__)


def link(heading: str, page: str = "") -> str:
    return "[%s](%s#%s)" % (heading, page, heading.lower().replace(" ", "-"))


def paragraphs(kind: Class) -> Iterator[str]:
    for each in (ast.get_docstring(source_of(kind)) or "").split("\n\n"):
        yield "```\n%s\n```" % textwrap.dedent(each) if each.startswith("    ") else prose(each)


def fields(kind: Class) -> str:
    return ", ".join("`%s`" % code(node) for node in source_of(kind).body
                     if isinstance(node, ast.AnnAssign) and not code(node.target).startswith("_"))


def section(kind: Class) -> Iterator[str]:
    """What the class inherits from one with a section of its own is left to that section."""
    parent = next((each for each in ancestors(kind)[1:] if each in DOCUMENTED), None)
    own = [each for each in ancestors(kind) if parent is None or not issubclass(parent, each)]
    yield "### " + title(kind)
    if not declared([kind]):
        texts = list(paragraphs(kind))
        if declared(own) and len(texts) == 1 and "`" not in texts[0]:  # it only sums up what "Details" links to
            texts = []
        yield from map(wrapped, texts)
    for heading, _ in declared(own):
        yield "Details: %s." % link(heading, OPERATIONS_PAGE.name)
    if parent not in (None, holdfast.Proxy, _operations.ObjectOperations):
        yield "Inherits from %s." % link(title(parent))
    if fields(kind):
        yield "Fields: %s." % fields(kind)
    constructor = [member(methods(own)["__init__"], title(kind))] if kind in CONSTRUCTED else []
    members = public(own)
    if kind in ALIKE:
        lock = public(ancestors(locks.Lock))
        members = {name: each._replace(doc="As for %s." % link("Lock")) if each.doc.count(" ") > 5
                   and name in lock and each.doc == lock[name].doc else each for name, each in members.items()}
    if kind in LIKE:
        shared = public(ancestors(LIKE[kind]))
        members = {name: each for name, each in members.items() if each != shared.get(name)}
        yield "It has the methods of %s%s" % (link(title(LIKE[kind])), ", with these differences:" if members else ".")
    of_tools = [members.pop(name) for name in anchors(FOR_TOOLS)] if kind is _operations.HostOperations else []
    yield from members_of([*constructor, *members.values()])
    if of_tools:
        yield "Holdfast's commands and this package call the following ones for you."
        yield from members_of(of_tools)
    special = [name for name in methods(own) if name.startswith("__")
               and name not in UNREMARKABLE]
    if special and not declared(own):  # operations.md names those of the built-in types
        yield wrapped("Special methods: %s." % ", ".join("`%s`" % name for name in special))


def differences(kind: Class, for_asyncio: Class) -> Iterator[str]:
    """The methods for asyncio that take or return something else than those for threads."""
    usual, other = public(ancestors(kind)), public(ancestors(for_asyncio))
    awaited = {name: each._replace(result=re.sub(r"^Answer\[(.*)]$", r"\1", each.result))
               for name, each in other.items()}
    changed = [each._replace(doc="") if name in usual and usual[name].doc == each.doc else each
               for name, each in awaited.items() if name not in usual or usual[name][:2] != each[:2]]
    lacking = ["`%s`" % name for name in usual if name not in other]
    yield from members_of(changed)
    if lacking:
        yield "Only for threads: %s." % ", ".join(lacking)


def error(name: str) -> Sequence[str]:
    if name == "ShutDown":  # its class depends on the version of Python
        return "`ShutDown`", "`Exception`", "The queue was shut down. This is `queue.ShutDown`."
    kind = getattr(holdfast, name)
    return "`%s`" % name, ", ".join("`%s`" % code(base) for base in source_of(kind).bases), " ".join(paragraphs(kind))


def blocks() -> Iterator[str]:
    exported = [getattr(holdfast, name)
                for name in [*holdfast.__all__, "DoNotRetry", "RetryAfter", "Throttled", "actor_name", "internal",
                             "log_filter", "reads", "register_conversion", "returned", "search", "task"]]
    yield PAGE.read_text(encoding="utf-8").partition(MARK)[0] + MARK
    for chapter, classes in CHAPTERS.items():
        yield "## " + chapter
        yield wrapped(", ".join(link(title(each)) for each in classes))
        for each in classes:
            yield from section(each)
    yield "## Functions"
    yield from list_of(member(source_of(each), "holdfast." + each.__name__) for each in exported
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
    yield ("[`holdfast.aio`](python.md#asyncio) has the same classes and functions. Await every call that goes to the "
           "host, and use methods in place of\noperators. Otherwise, only the following signatures differ.")
    alike: Dict[Tuple[str, ...], List[str]] = {}
    for kind, for_asyncio in FOR_ASYNCIO.items():
        alike.setdefault(tuple(differences(kind, for_asyncio)), []).append(title(kind))
    for different, titles in alike.items():
        if different:
            yield "### aio: " + ", ".join(titles)
            yield from different
    yield from section(aio_pool.AsyncResult)


def page() -> str:
    return "\n\n".join(blocks()) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
