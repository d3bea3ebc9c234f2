"""Tells code that has only restarted from corrected code, which ends a rollback and outdates stored exceptions."""
import ast
import codecs
import contextlib
import functools
import hashlib
import importlib.util
import inspect
import pathlib
import re
import sys
from collections.abc import Iterator
from typing import Any, Optional

_MOST_MODULES = 500  # the nearest ones count
_IMPORT = re.compile(rb"[\n;:][ \t]*((?:from[ \t]+\S+[\s\\]+)?import\b"
                     rb"(?:[\s\\]*\((?:#.*\n|[^#)])*\)|(?:\\\r?\n|[^\n;#])*))")


@functools.cache
def fingerprint(kind: Any) -> Optional[int]:
    """A hash of the modules of the class and its bases, and of those that they import from the same application.

    Paths and times do not count. The first call must come at the start, because a deployment may replace the files
    while the class still runs. None if the class has no file."""
    if _file(kind.__module__) is None:
        return None
    names = list(dict.fromkeys(each.__module__ for each in kind.__mro__ if hasattr(each, "_version")))
    homes = {_home(name) for name in names} - {None}
    digest = hashlib.sha256(kind.__qualname__.encode())
    names = [name for name in names if _home(name) in homes]
    for name in names:  # which grow meanwhile
        try:
            source = getattr(_member(name, "__loader__"), "get_data", _read)(_member(name, "__file__"))  # also in a zip
        except OSError:
            return None
        digest.update(source)
        for other in _imports(source, _package(name)):
            if len(names) < _MOST_MODULES and other not in names and _home(other) in homes:
                names.append(other)
    return int.from_bytes(digest.digest()[:6], "big")  # which JSON keeps exactly


def _read(file: str) -> bytes:
    return pathlib.Path(file).read_bytes()


def _member(module: str, name: str) -> Any:
    """Unlike getattr, this does not load a lazy module."""
    return inspect.getattr_static(sys.modules.get(module), name, None)


def _file(module: str) -> Optional[str]:
    return file if isinstance(file := _member(module, "__file__"), str) else None


def _package(module: str) -> str:
    return package if isinstance(package := _member(module, "__package__"), str) else ""


def _home(module: str) -> Optional[pathlib.Path]:
    """The directory from which its package was imported. An installed package is an application by itself."""
    file, top = _file(module), module.partition(".")[0]
    if file is None or top == "holdfast":
        return None
    root = pathlib.Path(file).absolute().parent
    for _ in filter(None, _package(module).split(".")):
        root = root.parent
    return root / top if root.name in ("site-packages", "dist-packages") else root


@functools.lru_cache(_MOST_MODULES)
def _imports(source: bytes, package: str) -> tuple[str, ...]:
    """The names of all that may be a module. The classes of a worker share most modules."""
    return tuple(_parse_imports(source, package))


def _parse_imports(source: bytes, package: str) -> Iterator[str]:
    """Parsing whole modules would delay the start of a worker by seconds."""
    for statement in _IMPORT.findall(b"\n" + source.removeprefix(codecs.BOM_UTF8)):
        with contextlib.suppress(SyntaxError, ValueError, ImportError):  # prose, or a script's relative import
            node = ast.parse(statement).body[0]
            if isinstance(node, ast.Import):
                yield from (each.name for each in node.names)
            elif isinstance(node, ast.ImportFrom):
                base = importlib.util.resolve_name("." * node.level + (node.module or ""), package)
                yield from (base, *(f"{base}.{each.name}" for each in node.names))
