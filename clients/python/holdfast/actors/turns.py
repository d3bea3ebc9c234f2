"""Runs one method of an actor: from a state and a call to a result and effects. Workers and the test kit share it."""
import contextlib
import inspect
import itertools
import operator
import threading
from types import CoroutineType
from typing import Any, Callable, ContextManager, Coroutine, Dict, Iterable, List, NamedTuple, Optional, Sequence, Set
from typing import Tuple, Type, TypeVar

from ..actor_names import actor_at, class_at
from ..errors import TooLarge
from . import Actor, Effects, Message, Take, is_marked_internal, split
from .calls import Method, Mismatch, method_of, renamed_methods
from .context import Entered
from .data.copied_notes import convert_with_notes
from .data.flat import flat_state
from .data.formerly import former_names, successors
from .data.originals import originals_of
from .data.places import OtherSchemas, section
from .data.reading import Reader, reason
from .data.rules import rules_of
from .data.state_forms import exact, require_readable, restore, state_of as state_of, values_of, written
from .data.values import PLAIN, attributes, cached
from .entries import declared
from .entries.entry_drafts import EntryEffects
from .entries.entry_pages import Fetch
from .guards import CacheWatch, instance_watch, members_of, refuse_replaced, watch_of
from .late import Remains
from .own_errors import error_in as error_in
from .paths import check_indexes
from .schemas import DEEPEST, MOST_BYTES, is_within_limits, schema_of
from .tasks import Task
from .unawaited import Unawaited, require_awaited
from .unchanged import check_unchanged, require_kept, unchanged_parts
from .version_marks import check_marks

T = TypeVar("T")
REFUSED = "$refused"  # the method by which the host tells an actor of a refusal
MEND = "$mend"  # the one by which it has a mended state checked
# No state with so much new data has 1 MiB or less as JSON. The host checks that limit, but a far larger state would not
# reach it.
_MOST_BYTES = 4 << 20
_UNTIMED = contextlib.nullcontext()


class Unfit(Exception):
    """This class cannot run the call, and another version of it may. The text says what that needs."""

    def __init__(self, needs: str, what: str = "actor") -> None:
        """@param what: "call" if other calls of the actor may run"""
        super().__init__(needs)
        self.what = what


class Outcome(NamedTuple):
    """`result` is as it travels. `effects` is None if the method has only read."""

    result: Any
    effects: Optional[Dict[str, Any]]
    messages: List[Message]
    tasks: Sequence[Task[Any, Any]] = ()  # the functions of its plans


def described(kind: Type[Actor], tasks: Iterable[Task[Any, Any]] = ()) -> Dict[str, Any]:
    """The class as a host takes it. @raises TypeError: if it has no type, or its defaults cannot be stored"""
    actor_at(kind, "")
    declared(kind)
    check_marks(kind)
    check_indexes(kind)
    check_unchanged(kind)
    require_readable(kind, _initial(kind))
    tasks = list(tasks)
    schema = schema_of(kind, tasks)
    if not (is_sent := is_within_limits(schema)):
        rules_of(kind).warn("its schema has more than %d bytes or %d levels, so hosts and other versions do not learn "
                            "its defaults, former names and indexes. Use smaller defaults" % (MOST_BYTES, DEEPEST))
    renamed = renamed_methods(kind)
    operations = {**kind._methods, **{old: kind._methods[name] for old, name in renamed.items()}}
    methods = {name: {"doc": "The former name of %s." % renamed[name] if name in renamed else _summary(method),
                      "reads": only_reads(method)} for name, method in operations.items()
               if not is_internal(kind, name)}
    return {"doc": _summary(kind), "methods": methods,
            "rules": {"handles_refusals": handles_refusals(kind), "time_limit_ms": kind._holdfast_limit_ms,
                      "internal": [name for name in operations if name not in methods],
                      "tasks": {name: each.at_once for name, each in by_any_name(tasks).items()},
                      "changes_to": kind._holdfast_changes_to,
                      **({"schema": schema} if is_sent else {"state": {"version": kind._version, "components": None}})}}


def by_any_name(tasks: Iterable[Task[Any, Any]]) -> Dict[str, Task[Any, Any]]:
    """The tasks by their present and their former names."""
    own = {each.name: each for each in tasks}
    renamed = successors({name: former_names(each) for name, each in own.items()}, "the tasks")
    return {**own, **{old: own[name] for old, name in renamed.items()}}


def task_for(name: str, tasks: Dict[str, T], reader: Reader) -> Optional[T]:
    """As method_for. @param tasks: by any of their names"""
    if name in tasks:
        return tasks[name]
    return next((tasks[old] for other in reader.others_at(section("tasks", name))
                 for old in other.get("x-formerly", ()) if old in tasks), None)


def method_for(name: str, reader: Reader) -> Optional[Method]:
    """The method that a call means, also if only a later version has this name and marks it as renamed."""
    method = method_of(reader.kind, name)
    for other in reader.others_at(section("operations", name)) if method is None and name != REFUSED else ():
        for old in other.get("x-formerly", ()):
            if other.get("x-internal") or not is_internal(reader.kind, old):  # else a client could reach it
                method = method or method_of(reader.kind, old)
    return method


def handles_refusals(kind: Type[Actor]) -> bool:
    return kind.refused is not Actor.refused


def only_reads(method: Any) -> bool:
    return hasattr(method, "_holdfast_reads")


def is_internal(kind: Type[Actor], name: str) -> bool:
    name = renamed_methods(kind).get(name, name)
    return name in kind._methods and is_marked_internal(kind, name)


def as_sent(call: Message, method: Optional[Method], as_user: bool = False) -> Message:
    """The call as it travels."""
    if method is None or type(call.args) is list and (*map(type, call.args),) in method.plain_calls:
        return call
    args, named = method.sent(*split(call.args), as_user, is_stored=True)
    return call._replace(args=named or list(args))


def run(kind: Type[Actor], turn: Dict[str, Any], args: Sequence[Any], named: Dict[str, Any],
        ask: Callable[[Message], Any], sent: Take, finish: Callable[[Coroutine[Any, Any, Any], Effects], Any],
        is_test: bool = False, fetch: Optional[Fetch] = None, other_schemas: OtherSchemas = tuple,
        timed: ContextManager[None] = _UNTIMED) -> Outcome:
    """Raises Unfit or Mismatch if this version of the class declines the call, or else what the method raises.

    @param finish: runs an async method to its end
    @param fetch: reads the entries that the turn names
    @param other_schemas: see Reader
    @param timed: is entered around the factory, and around the method"""
    if turn["method"] == MEND:
        return mended(kind, turn, other_schemas)
    has_waited, names = bool(turn.get("waits_for_code")), turn.get("names")
    reader = Reader(kind, other_schemas, has_caller=not has_waited)
    method = method_of(kind, turn["method"]) or method_for(turn["method"], reader)
    name = turn["method"] if method is None else method.op
    if name == REFUSED:
        name, args = "refused", (_as_written(Message(*args[:3])), error_in(args[3]))
    elif method is None:
        raise Unfit("a class of %s with the method '%s'" % (kind._type, name))
    with timed:
        actor = (kind._factory or kind)()
    if type(actor) is not kind or "_effects" in vars(actor):
        raise TypeError("the factory of %s must return a new instance of that class each time" % kind.__name__)
    effects = actor._effects = Effects(turn, ask, sent)
    given = None if turn["version"] else members_of(actor)
    is_current = turn["version"] == kind._version
    flat, before, originals, unknown = flat_state(kind), turn["state"], None, None
    if flat and is_current and flat.fits(before):
        vars(actor).update(before)
    elif flat and before == {} and not turn["version"] and flat.fits(defaults := _defaults_in_body(kind)):
        vars(actor).update(before := defaults)
    else:
        before = load(actor, turn["version"], before, reader, may_share=is_current)
        originals = originals_of(actor, turn["state"], before) if is_current else None
        unknown = unknown_in(kind, before)
    stored = turn.get("entries") or {}
    entries = give_entries(actor, stored, fetch, reader, "%s() is marked reads; remove the mark" % name
                           if only_reads(kind._methods.get(name)) else None) if declared(kind) or stored else None
    if method is not None:
        args, named = method.received(args, named, reader, names, is_test or has_waited)
    shared = watch_of(kind)
    is_thorough = shared.is_thorough(name) or is_test
    own = instance_watch(actor, shared, is_thorough)
    caches = CacheWatch(actor) if is_thorough else None
    if given:
        refuse_replaced(actor, given, _made_anew(kind))
    begun = shared.begin(is_thorough)
    unawaited = Unawaited()
    try:
        with Entered(kind, name, turn), unawaited, timed:
            result = getattr(actor, name)(*args, **named)
            if isinstance(result, CoroutineType):
                result = finish(result if entries is None else _on_loop(result, entries), effects)
        effects.end()
        if type(result) not in PLAIN:
            require_awaited(result, name)
        unawaited.require_none(name)
        if entries is not None and entries.unfit is not None:
            raise entries.unfit  # the method has caught it, but another version of the class may read the entry
        changes = [] if entries is None else entries.end(True)
    except BaseException as error:
        effects.end()
        if entries is not None:
            entries.end(False)
            if entries.unfit is not None and isinstance(error, Exception):
                raise Unfit("code that can read its entries (%s)" % entries.unfit, "call") from entries.unfit
        raise
    finally:
        refusal = shared.end(begun, is_thorough)
        actor._effects = None  # a method may return its instance, which is then pickled
        remains = Remains(actor)
        del actor
        remains.settle()
    if refusal is not None:
        raise refusal
    own.check(remains.members)
    if caches is not None:
        caches.check(remains.members)
    effects.require_calls(name)
    if method is not None:
        result = method.result_shown(result) if turn.get("shown") else method.result_sent(
            result, bool(turn.get("data_only")))
    if (anew := _made_anew(kind)) and anew - turn["state"].keys() and not only_reads(kind._methods.get(name)):
        before = {}  # the call has seen such a default, so the next one must get the same
    is_flat = flat is not None and flat.fits(remains.values)
    try:
        after = remains.values.copy() if is_flat else written(kind, remains.values, originals=originals)
    except TypeError:
        if is_current:  # another worker gets the call if this class cannot even write what it has read
            load(object.__new__(kind), kind._version, turn["state"], reader)
        raise
    remains.follow(after)
    if unknown and not effects.deleted:
        after = {**after, **unknown}
    changed = _changed(kind, after, before)
    state = after if (_changed(kind, after, effects.blank) if effects.deleted else changed) else None
    if state is not None and not is_flat:
        require_readable(kind, changed)
    if changes and state is None and (effects.deleted or not is_current):
        state = after  # which says for the entries, too, which class is too old
    return _outcome(result, kind._version, turn, state, effects, changes)


def _outcome(result: Any, version: int, turn: Dict[str, Any], state: Optional[Dict[str, Any]], effects: Effects,
             changes: List[Dict[str, Any]]) -> Outcome:
    """@param state: None if it stays; @param changes: of entries"""
    cancelled = [name for name in turn["reminders"] if name not in effects.due] if turn["reminders"] else []
    has_plans = effects.plans or effects.cancelled_tasks
    if state is None and not (effects.deleted or cancelled or effects.reminders or effects.messages or has_plans
                              or changes):
        return Outcome(result, None, [])
    messages, to_actors = [], []
    for message, to_actor in effects.messages:
        messages.append(message)
        to_actors.append(to_actor)
    wanted = {"deleted": effects.deleted, "version": version, "state": state,
              "reminders": [*effects.reminders.values()], "cancelled": cancelled, "to_actors": to_actors}
    if any(effects.names):
        wanted["names"] = effects.names
    if has_plans:
        wanted.update(plans=effects.plans, cancelled_tasks=[name for name, _ in effects.cancelled_tasks])
    if changes or turn.get("entries"):
        wanted["entries"] = changes
    return Outcome(result, wanted, messages, effects.tasks)


def give_entries(actor: Actor, stored: Dict[str, Dict[str, Any]], fetch: Any, reader: Reader,
                 refusal: Optional[str]) -> Optional[EntryEffects]:
    """None if its class declares none. @raises Unfit: if it lacks some, which under a new name would seem to be gone"""
    forms = declared(type(actor))
    for name, each in stored.items():
        if each["version"] == actor._version and name not in forms and not any(
                later.get("version", 1) > actor._version and name in later.get("entries", ())
                for later in reader.others_at(None)):  # those that a later version has added outlast a rollback
            raise Unfit("a class of %s that declares the entries '%s', of which %d are stored, or that has a higher "
                        "version" % (actor._type, name, each["size"]))
    if not forms:
        return None
    entries = vars(actor)["_holdfast_entries"] = EntryEffects(forms, stored, fetch, reader, refusal)
    return entries


async def _on_loop(method: Coroutine[Any, Any, Any], entries: EntryEffects) -> Any:
    entries.loop_thread = threading.get_ident()
    return await method


def mended(kind: Type[Actor], turn: Dict[str, Any], other_schemas: OtherSchemas = tuple) -> Outcome:
    """The state as the class stores it. @raises TypeError: if it does not fit"""
    actor = object.__new__(kind)
    try:
        state = load(actor, turn["version"], turn["state"], Reader(kind, other_schemas, is_edit=True))
    except Unfit as unfit:
        raise TypeError(str(unfit.__cause__)) from None
    return Outcome(None, {"deleted": False, "version": kind._version, "state": state, "reminders": [], "cancelled": [],
                          "to_actors": []}, [])


def _as_written(message: Message) -> Message:
    """With the arguments that the sender has given, if its target's class can still take them."""
    kind = class_at(message.object)
    method = method_of(kind, message.op)
    try:
        args, named = split(message.args) if method is None else method.received(*split(message.args), Reader(kind))
    except Mismatch:
        return message
    return message._replace(args=named or list(args))


def load(actor: Actor, version: int, state: Dict[str, Any], reader: Optional[Reader] = None,
         may_share: bool = False) -> Dict[str, Any]:
    """Gives the actor a stored state. @return the same in the form of its own version, with its unknown components

    @param may_share: whether the result may have the very components of the state, which saves writing them"""
    declared(type(actor))
    try:
        if version > actor._version:
            raise TypeError("this one has version %d" % actor._version)
        is_old = 0 < version < actor._version
        if is_old:
            unchanged = unchanged_parts(type(actor), state, version, actor._version)
            state = convert_with_notes(lambda old: actor.upgrade(version, old), state)
        read = restore(actor, state, reader, is_old)
        values = values_of(actor)  # a property may give other values than it has got
        known = {name: data for name, data in read.verbatim.items() if may_share and values[name] is read.values[name]
                 and not hasattr(type(getattr(type(actor), name, None)), "__set__")}
        state = {**written(type(actor), values, known), **read.unknown}
        if is_old:
            require_kept(type(actor), unchanged, state)
        return state
    except Exception as error:  # whatever upgrade() does
        raise Unfit("a class of %s that can take its state of version %d (%s)"
                    % (actor._type, version, reason(error))) from error


def unknown_in(kind: Type[Actor], state: Dict[str, Any]) -> Dict[str, Any]:
    """The components of a loaded state that only another version knows."""
    known = attributes(kind)
    return {name: each for name, each in state.items() if name not in known}


def _defaults_in_body(kind: Type[Actor]) -> Any:
    """None for a dataclass, whose fields have the defaults."""
    return None if hasattr(kind, "__dataclass_fields__") else {name: getattr(kind, name, ...)
                                                               for name in attributes(kind)}


def _initial(kind: Type[Actor]) -> Dict[str, Any]:
    blank = object.__new__(kind)
    restore(blank, {})
    return state_of(blank)


@cached
def _made_anew(kind: Type[Actor]) -> Set[str]:
    """The attributes whose default differs each time, such as that of field(default_factory=uuid4)."""
    one, other = _initial(kind), _initial(kind)
    return {name for name in one if exact(one[name]) != exact(other[name])}


def _changed(kind: Type[Actor], state: Dict[str, Any], before: Dict[str, Any]) -> Dict[str, Any]:
    """The components that differ from those before."""
    changed, size = {}, 0
    for name, each in state.items():
        if name in before and each is before[name]:
            continue
        new, old = each, before.get(name)
        if type(new) is int is type(old) and new.bit_length() <= 64:
            if new != old:
                changed[name] = each
            continue
        if type(new) is list and type(old) is list:
            new, old = _without_shared(new, old)
        compared = exact(new)
        size += len(compared)
        if name not in before or compared != exact(old):
            changed[name] = each
    if size > _MOST_BYTES:
        largest = max(state, key=lambda name: len(exact(state[name])))
        raise TooLarge("the state of %s has more than 1 MiB, the limit, most of it in the attribute '%s'; keep less in "
                       "one actor. The call had no effect" % (kind.__name__, largest))
    return changed


def _without_shared(one: Any, other: Any) -> Tuple[Any, Any]:
    """Two lists without the items that are the very same object at the same position."""
    differs = list(map(operator.is_not, one, other))
    return ([*itertools.compress(one, differs), *one[len(differs):]],
            [*itertools.compress(other, differs), *other[len(differs):]])


def _summary(thing: Any) -> str:
    return inspect.cleandoc(thing.__doc__ or "").split("\n\n")[0]
