#!/usr/bin/env python3
"""Writes the operations of all types as Python classes, one file for threads and one for asyncio.

    python3 generate.py            writes holdfast/_operations.py, _aio_operations.py, _aio_objects.py and worker.py
    python3 generate.py --check    fails if they are stale

They come from clients/types.json. Methods that are written by hand are left out: those of
proxies.py, locks.py and aio_proxies.py.
"""
import ast
import json
import keyword
import pathlib
import re
import sys
import textwrap

HERE = pathlib.Path(__file__).resolve().parent
PACKAGE = HERE / "holdfast"
WIDTH = 120
NAMES = {"await": "wait"}  # of operations, where Python has another
SHAPES = {  # the dicts that operations return
    ("token", "lease_ms", "waited_ms"): "Hold",
    ("id", "item", "count", "lease_ms"): "Delivery",
    ("id", "item", "count", "reason", "error?"): "DeadLetter",
    ("id", "item", "state", "key", "group", "count", "left_ms", "error"): "QueuedJob",
    ("acquired", "retry_after_ms"): "Attempt",
    ("object", "op", "args"): "ObjectCall",
    ("name", "call", "when", "next_ms", "running", "runs", "last_ms", "error", "paused",
     "time_limit_ms"): "ScheduledJob",
    ("first", "messages", "next"): "Messages",
    ("oldest", "next"): "MessageRange",
    ("name", "type", "incarnation", "created"): "Created",
}
TIMES = {"at.time_ms": ("Time", "moment_ms"), "since_ms": ("Time", "past_ms"),  # these are not plain durations
         "every_ms": ("Span", "interval_ms")}
KINDS = {"value": "Any", "integer": "int", "float": "float", "bool": "bool", "text": "str", "bytes": "bytes",
         "null": "None", "list": "List[Any]", "dict": "Dict[Any, Any]", "tuple": "Tuple[Any, ...]", "set": "Set[Any]",
         "wait": "Optional[float]", "iterable": "Iterable[Any]"}


def annotation(kind):
    if isinstance(kind, str):
        return KINDS[kind]
    (form, inner), = kind.items()
    if form == "variable":
        return inner
    if form == "list_of":
        return "List[%s]" % annotation(inner)
    if form == "or_null":
        return "Optional[%s]" % annotation(inner)
    if form == "one_of":
        return "str"
    return SHAPES.get(tuple(inner), "Dict[str, Any]") if form == "dict_with" else "Dict[str, Any]"


def identifier(name):
    name = NAMES.get(name, name)
    return name + "_" if keyword.iskeyword(name) else name


def returns_time(operation):
    """Whether its result is a bare number of milliseconds. In a dict, the key says the unit."""
    return operation["result"] in ("integer", {"or_null": "integer"}) and bool(
        re.search(r"Returns [^.;]*milliseconds", operation["doc"]))


def in_python_units(described: dict) -> str:
    """The doc of a type. Python takes its options in seconds, and without the unit in their names."""
    doc = described["doc"]
    for name in (each["name"] for each in described.get("options", []) if each["name"].endswith("_ms")):
        doc = doc.replace(name + " milliseconds", name + " seconds").replace(name, "`%s`" % name[:-3])
    return doc


def seconds(operation):
    """Its doc. Here parameters and bare results are in seconds, and their names do not say so."""
    doc = operation["doc"]
    names = [each["name"][:-3] for each in operation["parameters"] if each["name"].endswith("_ms")]
    for name in names:
        doc = re.sub(r"\b%s_ms\b" % name, name, doc)
    return doc.replace("milliseconds", "seconds") if names or returns_time(operation) else doc


class Parameter:
    def __init__(self, operation, described):
        name, kind = described["name"], described["kind"]
        self.is_time = kind == "wait" or name.endswith("_ms")
        self.name = identifier("timeout" if kind == "wait" else name[:-3] if name.endswith("_ms") else name)
        self.type = annotation(kind)
        taken, convert = TIMES.get("%s.%s" % (operation["name"], name)) or TIMES.get(name, ("Time", "in_ms"))
        if self.is_time:
            self.type = "Optional[%s]" % taken if "Optional" in self.type else taken
        self.argument = "%s(%s)" % (convert, self.name) if self.is_time else self.name
        self.default = None
        if "default" in described:
            value = described["default"]
            if isinstance(value, dict) and "$int" in value:
                value = int(value["$int"])
            if self.is_time and value is not None:
                value = value / 1000
            if value in ([], {}):
                self.type = "Optional[%s]" % self.type
                self.argument = "%r if %s is None else %s" % (value, self.name, self.name)
                value = None
            if value is None and "Optional" not in self.type and self.type != "Any":
                self.type = "Optional[%s]" % self.type
            self.default = repr(value)

    def __str__(self):
        return "%s: %s%s" % (self.name, self.type, "" if self.default is None else " = " + self.default)


def change_options(operation, result):
    """It takes options as the constructors do: by name, and times in seconds."""
    yield "    def change_options(self, options: Optional[Dict[str, Any]] = None, /, **named: Any) -> %s:" % result
    doc = '"""%s For example: `mails.change_options(limit=50, per=60)`"""' % operation["doc"]
    yield from ("        " + line for line in textwrap.wrap(doc, WIDTH - 8))
    yield '        return self._call("change_options", changes(options, named, TIME_OPTIONS))'
    yield ""


def method(operation, result, name):
    if name == "change_options":
        yield from change_options(operation, result)
        return
    parameters = [Parameter(operation, each) for each in operation["parameters"]]
    opening = "    def %s(" % name
    signature = ", ".join(["self"] + [str(each) for each in parameters])
    yield from wrapped(opening, signature, ") -> %s:" % result)
    doc = seconds(operation).replace("\\", "\\\\")
    lines = textwrap.wrap('"""%s"""' % doc, WIDTH - 8, break_long_words=False)
    yield from ("        " + line for line in lines)
    arguments = "".join(", " + each.argument for each in parameters)
    opening, closing = ("from_ms(self._call(", "))") if returns_time(operation) else ("self._call(", ")")
    yield from wrapped("        return " + opening, '"%s"%s' % (operation["name"], arguments), closing)
    yield ""


def wrapped(opening, content, closing):
    if len(opening + content + closing) <= WIDTH:
        yield opening + content + closing
        return
    content = re.sub(r"(?<!,) ", "\0", content)  # lines end only after a comma
    lines = textwrap.wrap(content, WIDTH - len(opening) - len(closing), break_long_words=False)
    for index, line in enumerate(lines):
        line = line.replace("\0", " ")
        yield (opening if index == 0 else " " * len(opening)) + line + (closing if index == len(lines) - 1 else "")


def by_hand(*files):
    """The methods of each class in these files, by the name of the class of operations that it extends."""
    found, own = {}, {}
    for each in (one for file in files for one in ast.parse((PACKAGE / file).read_text(encoding="utf-8")).body):
        if isinstance(each, ast.ClassDef):
            bases = [base.value if isinstance(base, ast.Subscript) else base for base in each.bases]
            names = {one.name for one in each.body if isinstance(one, (ast.FunctionDef, ast.AsyncFunctionDef))}
            for base in bases:
                names |= own.get(getattr(base, "id", ""), set())
            own[each.name] = names
            for base in bases:
                if isinstance(base, ast.Attribute):  # operations.QueueOperations
                    found[base.attr] = names
    return found


def class_name(type_name):
    return "".join(word.capitalize() for word in type_name.split("_")) + "Operations"


def class_of(name, described, base, operations, taken, awaitable):
    variables = described.get("variables", [])
    yield ""
    yield ""
    yield "class %s(%s%s):" % (name, base, ", Generic[%s]" % ", ".join(variables) if variables else "")
    yield from ("    " + line for line in textwrap.wrap('"""%s"""' % in_python_units(described), WIDTH - 4))
    yield ""
    names = {identifier(each["name"]) for each in operations}
    for operation in operations:
        result = annotation(operation["result"])
        if returns_time(operation):
            result = result.replace("int", "float")
        if awaitable:
            result = result.replace("Hold", "Held")
        result = "Answer[%s]" % result if awaitable else result
        own = identifier(operation["name"])
        if own not in taken:
            yield from method(operation, result, own)
        for alias in operation["python"]:
            if not alias.startswith("__") and alias not in names and alias not in taken:
                names.add(alias)
                yield from method(operation, result, alias)


def written(types, awaitable):
    base = "Proxy"
    taken = by_hand("aio_proxies.py") if awaitable else by_hand("proxies.py", "locks.py")
    yield '"""The operations of all types%s. Written by generate.py: do not edit."""' % (
        ", for asyncio" if awaitable else "")
    yield '# mypy: disable-error-code="no-any-return"'
    yield "from typing import Any, Dict, Generic, Iterable, List, Optional, Set, Tuple, TypeVar"
    yield ""
    if awaitable:
        yield "from .aio_holds import Held"
        yield "from .aio_proxy import Answer, Proxy"
    else:
        yield "from .proxy import Proxy"
    yield "from .options import changes"
    hold = "" if awaitable else "Hold, "
    yield "from .results import (Attempt, Created, DeadLetter, Delivery, %sMessageRange, Messages, ObjectCall," % hold
    yield "                      QueuedJob, ScheduledJob)"
    yield "from .times import Span, Time, from_ms, in_ms, interval_ms, moment_ms, past_ms"
    yield ""
    yield 'K = TypeVar("K")'
    yield 'V = TypeVar("V")'
    options = {option["name"] for described in types["types"] for option in described["options"]}
    yield "TIME_OPTIONS = %s" % json.dumps(sorted(name[:-3] for name in options if name.endswith("_ms")))
    if not awaitable:
        yield from parameters(types)
    for name, key in (("ObjectOperations", "every_object"), ("HostOperations", "host")):
        yield from class_of(name, types[key], base, types[key]["operations"], taken.get(name, set()), awaitable)
    for described in types["types"]:
        name = class_name(described["name"])
        yield from class_of(name, described, "ObjectOperations", described["operations"], taken.get(name, set()),
                            awaitable)


def parameters(types):
    """For each name of an operation, the parameters that it has in any type."""
    names = {}
    for described in (*types["types"], types["every_object"]):
        for operation in described["operations"]:
            names.setdefault(operation["name"], set()).update(each["name"] for each in operation["parameters"])
    pairs = " ".join("%s.%s" % (op, name) for op in sorted(names) for name in sorted(names[op]))
    yield 'PARAMETERS = frozenset("""'
    yield from textwrap.wrap(pairs, WIDTH)
    yield '""".split())'


def text(lines):
    return re.sub(r"\n{4,}", "\n\n\n", "\n".join(line.rstrip() for line in lines)).rstrip() + "\n"


def constructors():
    """Those of objects.py, with the proxies for asyncio."""
    source = (PACKAGE / "objects.py").read_text(encoding="utf-8").split("\n", 1)[1]
    return ('"""The constructors of a manager for asyncio. Written by generate.py: do not edit."""\n'
            + source.replace("from . import proxies\n", "from . import aio_proxies as proxies\n"))


def worker():
    """One file that runs wherever it is copied: worker_template.py with holdfast/workers and backoff.py."""
    head, tail = (HERE / "worker_template.py").read_text(encoding="utf-8").split("\n", 1)[1].split("_MODULES = {}\n")
    whole = ("#!/usr/bin/env python3\n# Written by generate.py from worker_template.py and the folder workers: do not "
             "edit.\n" + head + "_MODULES = {}\n")
    for file in [*sorted((PACKAGE / "workers").glob("*.py")), PACKAGE / "backoff.py"]:
        # backoff.py is outside that folder, so that a client can import it without all the code of workers
        source = file.read_text(encoding="utf-8").replace("from ..backoff ", "from .backoff ")
        if "'''" in source:
            sys.exit("%s has three single quotes, which would end its text in worker.py; use double ones" % file)
        name = "holdfast_worker" + ("" if file.stem == "__init__" else "." + file.stem)
        whole += "\n_MODULES[\"%s\"] = %d, r'''\n%s'''\n" % (name, whole.count("\n") + 2, source)
    return whole + tail


def main():
    types = json.loads((HERE.parent / "types.json").read_text(encoding="utf-8"))
    stale = []
    generated = {"_operations.py": text(written(types, False)), "_aio_operations.py": text(written(types, True)),
                 "_aio_objects.py": constructors(), "worker.py": worker()}
    for name, now in generated.items():
        file = PACKAGE / name
        if not file.exists() or file.read_text(encoding="utf-8") != now:
            stale.append(name)
            if "--check" not in sys.argv:
                file.write_text(now, encoding="utf-8")
    if stale and "--check" in sys.argv:
        sys.exit("%s: stale; run clients/python/generate.py" % ", ".join(stale))


if __name__ == "__main__":
    main()
