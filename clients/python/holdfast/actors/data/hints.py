"""Evaluates annotations, also those that are text or lazy, and those with names that only a type checker imports."""
import annotationlib
import ast
import contextlib
import functools
import inspect
import sys
import typing
from typing import Any, Callable, Dict, Iterator, List, Optional


def annotations_of(owner: Any) -> Dict[str, Any]:
    """Those that a function or class has itself. Any of them may still be text."""
    try:
        return dict(annotationlib.get_annotations(owner, format=annotationlib.Format.FORWARDREF))
    except TypeError:  # a callable that has none
        return {}


def signature_of(function: Callable[..., Any], follow_wrapped: bool = True) -> inspect.Signature:
    return inspect.signature(function, follow_wrapped=follow_wrapped, annotation_format=annotationlib.Format.FORWARDREF)


def hints_of(method: Any, with_marks: bool = False, imports: bool = False) -> Dict[str, Any]:
    """The annotations of a function, without those that cannot be evaluated.

    @param imports: whether to import what its module imports only for a type checker"""
    function, hints = inspect.unwrap(method), {}
    scope = getattr(function, "__globals__", {})
    for name, hint in annotations_of(function).items():
        with contextlib.suppress(Exception):  # an annotation may be any expression
            resolved = _evaluated(hint, scope, {}, with_marks, imports)
            if not with_marks:
                hash(resolved)
            hints[name] = resolved
    return hints


def hints_of_class(kind: Any, with_marks: bool = False) -> Dict[str, Any]:
    """As typing.get_type_hints. It imports what only a type checker imports, and takes Any if that fails.

    @raises NameError: if a public attribute has a name that its module defines nowhere, or not yet"""
    with contextlib.suppress(NameError):
        return typing.get_type_hints(kind, include_extras=with_marks)
    hints = {}
    for base in reversed(kind.__mro__):
        scope = getattr(sys.modules.get(base.__module__), "__dict__", {})
        own = {**{each.__name__: each for each in vars(base).get("__type_params__", ())},
               **{name: each for name, each in vars(base).items() if name not in scope and isinstance(each, type)}}
        for name, hint in annotations_of(base).items():
            is_stored = (not name.startswith("_") or name in getattr(kind, "__dataclass_fields__", ()))
            try:
                hints[name] = _evaluated(hint, scope, own, with_marks, is_stored and not _is_class_variable(hint))
            except NameError:
                if is_stored and not _is_class_variable(hint):
                    raise
                hints[name] = typing.ClassVar[Any] if _is_class_variable(hint) else Any
    return hints


def _is_class_variable(hint: Any) -> bool:
    return "ClassVar[" in str(hint)


def _evaluated(hint: Any, scope: Dict[str, Any], own: Dict[str, Any], with_marks: bool, imports: bool) -> Any:
    holder, names = type("Holder", (), {"__annotations__": {"value": hint}}), dict(own)
    while True:
        try:
            return typing.get_type_hints(holder, scope, names, with_marks)["value"]
        except NameError as error:
            name = getattr(error, "name", None) or str(error).partition("'")[2].partition("'")[0]
            if not imports or name in names:
                raise
            names[name] = _for_checker(name, scope, error)
        except (TypeError, AttributeError):
            if not any(each is Any for each in names.values()):
                raise
            return Any  # such as a member or a subscript of what could not be imported


def _for_checker(name: str, scope: Dict[str, Any], error: NameError) -> Any:
    """What the name means for a type checker; Any if this process cannot find out."""
    statements = _checker_statements(scope.get("__name__"), scope.get("__file__"))
    if statements is None and "TYPE_CHECKING" in scope:  # code without a source, as in a notebook
        return Any
    found = [each for each in map(functools.partial(_binding, name), statements or ()) if each is not None]
    if not found:
        raise error
    made = {each: scope.get(each) for each in ("__name__", "__package__", "__spec__")}
    for statement in found:
        with contextlib.suppress(Exception):  # whatever the module does, if it is installed at all
            if isinstance(statement, (ast.Import, ast.ImportFrom)):
                exec(compile(ast.fix_missing_locations(ast.Module([statement], [])), "<TYPE_CHECKING>", "exec"), made)
    return made.get(name, Any)


def _binding(name: str, statement: ast.stmt) -> Optional[ast.stmt]:
    """The part of a statement that defines this name."""
    if isinstance(statement, (ast.Import, ast.ImportFrom)):
        own = [each for each in statement.names if (each.asname or each.name.partition(".")[0]) in (name, "*")]
        return None if not own else ast.Import(own) if isinstance(statement, ast.Import) else ast.ImportFrom(
            statement.module, own, statement.level)
    defines = getattr(statement, "name", None) == name or any(
        isinstance(each, ast.Name) and each.id == name and isinstance(each.ctx, ast.Store)
        for each in ast.walk(statement))
    return statement if defines else None


@functools.lru_cache(maxsize=None)
def _checker_statements(module: str, _: Optional[str]) -> Optional[List[ast.stmt]]:
    """Those under `if TYPE_CHECKING:`; None if the module has no source."""
    def within(node: ast.AST, is_inside: bool) -> Iterator[ast.stmt]:
        for each in ast.iter_child_nodes(node):
            if isinstance(each, ast.If) and ast.unparse(each.test).endswith("TYPE_CHECKING"):
                yield from within(ast.Module(each.body, []), True)
            elif isinstance(each, (ast.If, ast.Try)):
                yield from within(each, is_inside)
            elif is_inside and isinstance(each, ast.stmt):
                yield each
    try:
        return list(within(ast.parse(inspect.getsource(sys.modules[module])), False))
    except (KeyError, OSError, TypeError, SyntaxError):
        return None
