"""The arguments and the result of a method of an actor, on their way between its caller and its worker."""
import contextlib
import copy
import functools
import inspect
import pickle
from types import CoroutineType
from typing import Any, Callable, Dict, Iterator, List, Optional, Sequence, Set, Tuple

from .._operations import HostOperations
from ..errors import Failed
from ..proxy import HOST
from ..remembered_schemas import OtherSchemas, schemas_from, with_schemas
from ..values import encoded
from .context import running_class
from .data.arguments import argument, has_rules_within, require_repeatable
from .data.described import with_stand_ins
from .data.formerly import former_names, marks_in, successors
from .data.forms import LeftOut
from .data.hints import hints_of, signature_of
from .data.pickles import StandIn, classes_in, opened, own_error
from .data.places import FIELD, ITEM, VALUE, section
from .data.reading import Misfit, Reader, names_by_position
from .data.shapes import MISSING, Field, Record, field_of, is_model
from .data.shown import with_shown
from .data.unset import NOTED, every_unset, within_limit
from .data.values import PLAIN, Convert, cached, converts, dependent_caches, from_call, to_call
from .own_errors import error_in

Arguments = Tuple[Sequence[Any], Dict[str, Any]]  # by position, and by name
# A call has its arguments either by position or by name. Under these names, one by name has those by position, and
# then the outcome of a request or a task.
ARGS, RESULT, ERROR = "*args", "*result", "*error"
UNKNOWN: Any = object()  # stands for an outcome that has not come yet, and fits any parameter


class Mismatch(Exception):
    """The arguments of a call do not fit this version of the class. The method has not begun."""

    def __init__(self, why: str, cure: str = "") -> None:
        super().__init__("%s. It did not run; %s" % (why, cure) if cure else why)
        self.why = why


class Method:
    """Converts by the annotations of one method, or of the function of a task."""

    def __init__(self, function: Callable[..., Any], name: str, kind: Any = None, formerly: Sequence[str] = ()) -> None:
        """@param kind: the class of the method; None for a task"""
        has_self = kind is not None
        self.op, self.formerly, self._kind = name, formerly, kind
        self.name, self._self = "%s.%s" % (kind.__name__, name) if has_self else name, (None,) * has_self
        self._place, self._result_place = (section("operations" if has_self else "tasks", (name, *formerly), part)
                                           for part in ("parameters", "result"))
        self.signature = signature_of(function)
        self._outermost = signature_of(function, follow_wrapped=False)  # a decorator may add arguments
        self._is_wrapped = self._outermost.parameters.keys() != self.signature.parameters.keys()
        self._counts: Set[int] = set()  # of arguments by position that are known to fit
        hints = hints_of(function, imports=has_self)
        self.result = hints.pop("return", Any)
        self._converts = any(map(converts, hints.values()))
        self._by_position: List[Any] = []
        self.positional: List[str] = []  # the names of those parameters
        self._by_name: Dict[str, Any] = {}
        self._more = self._more_named = Any
        for each in list(self.signature.parameters.values())[has_self:]:
            hint = hints.get(each.name, Any)
            if each.kind is each.VAR_POSITIONAL:
                self._more = hint
            elif each.kind is each.VAR_KEYWORD:
                self._more_named = hint
            if each.kind in (each.POSITIONAL_ONLY, each.POSITIONAL_OR_KEYWORD):
                self._by_position.append(hint)
                self.positional.append(each.name)
            if each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY):
                self._by_name[each.name] = hint
        kinds = {each.kind for each in self.signature.parameters.values()}
        self._takes_more = inspect.Parameter.VAR_POSITIONAL in kinds
        self.parameters = Record(function, False,
                                 lambda: self._fields(hints, hints_of(function, True, has_self)),
                                 inspect.Parameter.VAR_KEYWORD in kinds, self._is_wrapped)

    def _fields(self, hints: Dict[str, Any], annotated: Dict[str, Any]) -> Iterator[Field]:
        for name, each in self.signature.parameters.items():
            if name in self.positional or name in self._by_name:
                yield field_of(self.name, name, hints.get(name, Any), annotated.pop(name, None),
                               MISSING if each.default is each.empty else each.default)
        for name, hint in annotated.items():
            if any(marks_in(hint)):
                raise TypeError("Formerly would be ignored on '%s' of %s, which is not stored under a name; remove "
                                "the mark" % (name, self.name))

    @functools.cached_property
    def _has_rules(self) -> bool:
        """Whether code of the program, such as a __post_init__, checks or changes an argument that comes as data."""
        return has_rules_within(self.parameters, self._more, self._more_named)

    @functools.cached_property
    def _plain_hints(self) -> Tuple[Any, ...]:
        """For each position, the type that needs neither a check nor a conversion there; None if there is none."""
        fields = [self.parameters.fields[name] for name in self.positional]
        return tuple(each.hint if isinstance(each.hint, type) and each.hint in PLAIN and not each.constraints else None
                     for each in fields)

    @functools.cached_property
    def plain_calls(self) -> Set[Tuple[Any, ...]]:
        """The types of each list of arguments by position that fits as it is, wherever it is sent or received."""
        calls = set()
        for count in range(0 if self._is_wrapped else len(self.positional) + 1):
            with contextlib.suppress(Exception):  # the usual path says what is wrong
                types = self._plain_hints[:count]
                self.signature.bind(*self._self, *types)
                self.require_fit(types, {})
                calls.add(types)
        return calls

    @functools.cached_property
    def _classes(self) -> Set[Any]:
        return classes_in(*self._by_position, self._more)

    def left_out_of_outcome(self, hint: Any) -> LeftOut:
        """A continuation that does not name the model gets a dict, in which nothing fills in the unset fields."""
        return every_unset if self._classes.isdisjoint(filter(is_model, classes_in(hint))) else NOTED

    @property
    def needs_args_key(self) -> bool:
        """Whether a continuation must have ARGS, by which `received` knows that the actor itself has made the call."""
        return self._has_rules

    def names_of(self, count: int) -> List[str]:
        """What a waiting call keeps beside so many arguments by position. Empty if some of them have no name."""
        return self.positional[:count] if count <= len(self.positional) else []

    def require_fit(self, args: Sequence[Any], named: Dict[str, Any]) -> None:
        """@raises TypeError: as a call with these arguments would"""
        self._outermost.bind(*self._self, *args, **named)

    def require_readable(self, args: Sequence[Any], named: Dict[str, Any], kind: Any, is_own: bool = False) -> None:
        """The class would decline such a waiting call for ever, so the call that makes it fails instead.

        @param is_own: whether `as_data` has made the arguments"""
        self._checked(args, named, kind, is_own or self._kind is None)

    def _checked(self, args: Sequence[Any], named: Dict[str, Any], kind: Any, is_own: bool) -> Arguments:
        if self._has_rules:  # which may change a part in place
            args, named = copy.deepcopy((args, named))
        try:
            return self._read(args, named, Reader(kind), is_own)
        except Misfit as misfit:
            raise TypeError("%s cannot take these arguments: %s" % (self.name, misfit)) from None

    def hint_at(self, position: int) -> Any:
        """Any if a decorator may pass other arguments than it gets."""
        return Any if self._is_wrapped else (self._by_position[position:] or [self._more])[0]

    def sent(self, args: Sequence[Any], named: Dict[str, Any], as_user: bool, is_stored: bool = False) -> Arguments:
        """The arguments as they travel. They stay instances where they can, and `received` does not depend on the
        names of their classes."""
        if not self._converts:
            return args, named
        can_be_pickled = not as_user and _can_be_pickled((args, named))
        # The call of a client leaves unset fields out, because its repeat must match whatever the defaults are.
        send = functools.partial(_to_call, NOTED if is_stored else every_unset, can_be_pickled=can_be_pickled,
                                 needs_names=True)

        def repeatable(value: Any, hint: Any) -> Any:
            data = send(value, hint)
            try:
                require_repeatable(Reader(self._kind), value, data, hint)
            except Misfit as misfit:
                if can_be_pickled:
                    return value
                raise TypeError("%s cannot take these arguments: %s" % (self.name, misfit)) from None
            return data
        return self._each(args, named, repeatable if self._has_rules else send)

    def as_data(self, args: Sequence[Any], named: Dict[str, Any]) -> Arguments:
        """The arguments of a task or a continuation, as they are stored. Their rules run now, and not again."""
        kind = self._kind or running_class()
        if kind is not None and self._has_rules:
            args, named = self._checked(args, named, kind, False)
        store = functools.partial(_to_call, NOTED)
        return self._each(args, named, store) if self._converts else (args, named)

    def received(self, args: Sequence[Any], named: Dict[str, Any], reader: Reader,
                 names: Optional[Sequence[str]] = None, has_waited: bool = True) -> Arguments:
        """The arguments as the method takes them.

        @param names: of the arguments by position, in the version that has made the call
        @param has_waited: False for the call of a client, which could imitate a continuation
        @raises Mismatch: only here"""
        if not named and (*map(type, args),) in self.plain_calls and (
                not names or names == self.positional[:len(args)]):
            return args, named
        is_own = self._kind is None or has_waited and ARGS in named
        try:
            if ARGS in named:
                args, named = _unpacked(dict(named))
            if names and names != self.positional[:len(args)] or len(args) > len(self.positional) or (
                    named and not named.keys() <= self._by_name.keys()):
                args, named = self._matched(args, named, reader, names)
            if named or len(args) not in self._counts:
                self.require_fit(args, named)
                if not named and len(args) <= len(self._by_position):
                    self._counts.add(len(args))
            args, named = self._read(args, named, reader, is_own)
        except Exception as error:
            why = error if type(error) in (TypeError, ValueError, Misfit) else repr(error)
            raise Mismatch("%s cannot take these arguments: %s" % (self.name, why),
                           "pass what its signature says") from error
        unknown = (named or not PLAIN.issuperset(map(type, args))) and StandIn.within((args, named))
        if unknown:
            raise Mismatch("%s cannot take an instance of %s, because the worker cannot unpickle that class"
                           % (self.name, unknown), "name the class in the annotation, or pass plain data")
        return args, named

    def _matched(self, args: Sequence[Any], named: Dict[str, Any], reader: Reader,
                 names: Optional[Sequence[str]]) -> Arguments:
        """Arranges the arguments of another version for this signature."""
        if self._takes_more and len(args) > len(self.positional) and not (names and names[-1] in self._by_name):
            return args, reader.renamed(named, self.parameters, self._place)
        if not names or len(names) != len(args):
            names = names_by_position(len(args), self.positional, reader, self._place)
        if names is None or named.keys() & names:
            return args, named  # the signature decides
        given = reader.renamed({**dict(zip(names, args)), **named}, self.parameters, self._place)
        given, leading = dict(reader.arguments(given, self.parameters, self._place)), []
        for at, name in enumerate(self.positional):
            default = self.parameters.fields[name].default
            if name in self._by_name and (name not in given or at >= len(args)) or name in named or (
                    name not in given and default is MISSING):
                break
            leading.append(given.pop(name, default))
        return leading, given

    def _read(self, args: Sequence[Any], named: Dict[str, Any], reader: Reader, is_own: bool) -> Arguments:
        if not named and (not args or not self._is_wrapped and tuple(map(type, args)) == self._plain_hints[:len(args)]):
            return list(args), {}

        def read(data: Any, name: Optional[str], step: str, hint: Any) -> Any:
            field = self.parameters.fields[name] if name else None
            if data is UNKNOWN or field and type(data) is field.hint and field.hint in PLAIN and not field.constraints:
                return data
            place = (self._place, FIELD, field) if field else (self._place, step, 0)
            return argument(reader, data, field.hint if field else hint, place, is_own)

        if self._is_wrapped:
            try:
                self.signature.bind(*self._self, *args, **named)
            except TypeError:  # the decorator adds arguments, so the annotations may be those of other positions
                return self._each(args, named, from_call)
        names = [*self.positional, *[None] * len(args)]
        return ([read(each, name, ITEM, self._more) for each, name in zip(args, names)],
                {name: read(each, name if name in self._by_name else None, VALUE, self._more_named)
                 for name, each in named.items()})

    def result_sent(self, result: Any, data_only: bool, left_out: Optional[LeftOut] = None) -> Any:
        """A caller that opens instances gets them: it may lack the actor's class, and so the annotation.

        @param left_out: of the result of a task. Any other result is whole, because its caller may lack a model"""
        if type(result) in PLAIN or not data_only and not converts(self.result):
            return result
        return _to_call(left_out, result, self.result, can_be_pickled=not data_only and _can_be_pickled(result))

    def result_shown(self, result: Any) -> Any:
        """For a caller over HTTP."""
        return with_shown(result, self.result_sent(result, True), self.result)

    def result_of(self, data: Any, other_schemas: OtherSchemas = tuple) -> Any:
        """A result that does not fit stays data only if a decorator may have replaced it."""
        if self.result is Any or self.result in (type(data), type(None)) and (
                self.result in PLAIN):
            return data
        reader = Reader(self._kind, other_schemas, only_looks=True)
        try:
            return reader.read(data, self.result, self._result_place, from_call)
        except Misfit as misfit:
            if not self._is_wrapped:
                raise TypeError("%s has taken effect, but this version of the class cannot read its result: %s"
                                % (self.name, misfit)) from None
            return data

    def result_of_user(self, data: Any, other_schemas: OtherSchemas) -> Any:
        """What could not travel as data, such as a subclass, becomes an instance of the annotated class."""
        described = None
        with contextlib.suppress(Exception):  # whatever a description or a class does
            described = with_stand_ins(data) if converts(self.result) else data
            if described is not data and not StandIn.within(result := self.result_of(described, other_schemas)):
                return result
        try:
            return self.result_of(data, other_schemas)
        except TypeError:
            if described is data:
                raise
        raise TypeError("%s has taken effect, but its result has an instance that travels only as a pickle, which a "
                        "user of the host does not get. Return exactly the annotated classes, without secrets"
                        % self.name)

    def _each(self, args: Sequence[Any], named: Dict[str, Any], convert: Convert) -> Arguments:
        hints = self._by_position + [self._more] * len(args)
        return ([convert(each, hint) for each, hint in zip(args, hints)],
                {name: convert(each, self._by_name.get(name, self._more_named)) for name, each in named.items()})


def _to_call(left_out: Optional[LeftOut], value: Any, hint: Any, **options: bool) -> Any:
    return within_limit(lambda without: to_call(value, hint, left_out=without, **options), left_out)


def new_method(kind: Any, name: str) -> Method:
    return Method(kind._methods[name], name, kind, [old for old, new in renamed_methods(kind).items() if new == name])


_method = functools.lru_cache(maxsize=None)(new_method)
dependent_caches.append(_method)


@cached
def renamed_methods(kind: Any) -> Dict[str, str]:
    """Maps former names to present ones. A method has the marks of those that it overrides, too."""
    return successors({name: tuple(old for base in kind.__mro__ for old in former_names(vars(base).get(name)))
                       for name in kind._methods}, kind.__name__)


def method_of(kind: Any, name: str) -> Optional[Method]:
    """By its present or a former name. None if there is no class, or it has no such method."""
    own = None if kind is None else name if name in kind._methods else renamed_methods(kind).get(name)
    return None if own is None else _method(kind, own)


def packed(args: Sequence[Any], named: Dict[str, Any]) -> Any:
    """In one value, for a method or task in Python."""
    return {**named, ARGS: list(args)} if args and named else dict(named) or list(args)


def _unpacked(named: Dict[str, Any]) -> Arguments:
    args = list(named.pop(ARGS))
    if RESULT in named:
        args.append(named.pop(RESULT))
    elif ERROR in named:
        error = named.pop(ERROR)
        args.append(error if error is UNKNOWN else error_in(error))
    return args, named


def _can_be_pickled(value: Any) -> bool:
    try:
        encoded((value,))
        return True
    except (pickle.PicklingError, AttributeError, TypeError):  # such as a class that a function has defined
        return False


class ProxyMethod(functools.partial):  # type: ignore[type-arg]
    """`through_proxy` with its first four arguments. A program may pass it to another process, as in `pool.map`."""

    def __reduce__(self) -> Any:
        return functools.partial, (self.args[3],)  # the plain call, because a connection cannot be pickled


def through_proxy(kind: Any, name: str, line: Any, call: Callable[..., Any], /, *args: Any, **named: Any) -> Any:
    """Makes the call of a proxy, for threads or for asyncio, with what the class says about it."""
    method = method_of(kind, name)
    if method is not None:
        args, named = method.sent(args, named, line.settings.user is not None)  # type: ignore[assignment]

    def shown(result: Any, schemas: OtherSchemas = tuple) -> Any:
        if method is not None and line.settings.user is not None:
            return method.result_of_user(result, schemas)
        return result if method is None else method.result_of(result, schemas)

    def remembered() -> Any:
        return schemas_from(HostOperations(line, HOST), kind)()

    def despite(error: Exception, schemas: OtherSchemas) -> Any:
        opener = line.session.opener
        if isinstance(error, Failed):
            raise own_error(kind, error, opener)
        data = getattr(error, "_unopened", None)
        if data is not None:
            result = shown(opened(functools.partial(opener.loads, data), (kind,), opener.instances), schemas)
            if not StandIn.within(result):
                return result
        raise error

    async def awaited(coroutine: Any) -> Any:
        from .. import _aio_operations
        try:
            read = functools.partial(shown, await coroutine)
        except Exception as error:
            read = functools.partial(despite, error)
        return await with_schemas(_aio_operations.HostOperations(line, HOST), kind, read)

    try:
        result = call(*args, **named)
    except Exception as error:
        failure = error
    else:
        if isinstance(result, CoroutineType):
            return awaited(result)
        if not hasattr(type(result), "_shown"):
            return shown(result, remembered)
        result._shown = shown  # the answer of a pipeline
        return result
    return despite(failure, remembered)
