"""What a caller over HTTP sees of a result that has computed fields, or cannot travel as data, such as a subclass."""
import collections
import dataclasses
import datetime
import enum
import io
import marshal
import pickle
import zoneinfo
from typing import Any

from .computed import computes, with_computed
from .forms import PLAIN, Form, registered
from .shapes import Choice, Record, is_model, is_named_tuple, shape_of
from .values import COLLECTIONS, DEEPEST, TAG, Writer, is_data, is_shared, meaning, tag_of

_MARK = "holdfast.shown"  # begins a result that has both forms
_KNOWN_ZONES = type(None), datetime.timezone, zoneinfo.ZoneInfo  # to a host


def with_shown(result: Any, sent: Any, hint: Any) -> Any:
    """Adds what the annotation shows of a result. What is sent to other callers stays, for their repeat of the call."""
    try:
        data = _Computing(is_call=True).write(result, hint) if sent is not result and computes(hint) else sent
        if _has_instance(data):
            data = _Showing().write(data, hint if sent is result else Any)
    except Exception:  # whatever a serializer does. The method has run, and the host withholds what it cannot show
        return sent
    return (_MARK, data, sent) if data is not sent and _is_tree(sent) else data


def _has_instance(data: Any) -> bool:
    try:
        marshal.dumps(data)  # the fastest way to find out
        return False
    except ValueError:
        return True


def _is_tree(value: Any) -> bool:
    """Whether it can be pickled, and does not contain itself. Otherwise the host could not take the forms apart."""
    pickler = pickle.Pickler(io.BytesIO())
    pickler.fast = True  # without a memo, it refuses cycles
    try:
        pickler.dump(value)
        return True
    except Exception:  # whatever a class does
        return False


class _Computing(Writer):
    """Writes the data of a call, with its computed fields."""

    def _written(self, value: Any, hint: Any) -> Any:
        data, form = super()._written(value, hint), meaning(hint)[0]
        return data if form is None or data is value else with_computed(data, value, form.kind)


class _Showing(Writer):
    """Its data need not become the same value again. A part without such instances stays the same object."""

    def __init__(self) -> None:
        super().__init__(is_call=True)
        self._changes = 0

    def write(self, value: Any, hint: Any) -> Any:
        if type(value) in PLAIN:
            return value
        if self._depth > DEEPEST:
            raise RecursionError
        before = self._changes
        self._depth += 1
        data = self._written(value, hint)
        self._depth -= 1
        return value if self._changes == before else data

    def _written(self, value: Any, hint: Any) -> Any:
        (form, _, inner), shape = meaning(hint), shape_of(hint)
        if isinstance(shape, Choice):
            return self._member(value, shape)
        if form is not None and form.kind is None:
            return form.write(value, self.write)
        if isinstance(value, (datetime.datetime, datetime.time)):
            offset = None if isinstance(value.tzinfo, _KNOWN_ZONES) else value.utcoffset()
            return value if offset is None else self._changed(value.replace(tzinfo=datetime.timezone(offset)))
        if form is not None and not form.is_shared and isinstance(value, form.kind) and not (
                isinstance(value, (dict, collections.deque)) and form.kind not in registered):
            return self._changed(self._instance(value, form, shape))
        if isinstance(shape, Record) and not is_data(value) and not isinstance(value, dict):
            return self._changed(self._of_other_class(value, form, shape))
        if isinstance(value, (dict, collections.deque, *COLLECTIONS)) and not is_named_tuple(type(value)):
            plain = value if is_data(value) else dict(value) if isinstance(value, dict) else list(value)
            return self._collection(plain, inner)
        own = meaning(type(value))[0]
        has_form = own is not None and (own.show or dataclasses.is_dataclass(value) or isinstance(value, enum.Enum))
        return self.write(value, type(value)) if has_form else value

    def _changed(self, data: Any) -> Any:
        self._changes += 1
        return data

    def _instance(self, value: Any, form: Form, shape: Any) -> Any:
        if form.show or isinstance(shape, Record):
            return with_computed(form.show(value) if form.show else self._fields(value, shape), value, form.kind)
        return form.write(value, self.write)

    def _fields(self, value: Any, shape: Record) -> Any:
        return {name: self.write(getattr(value, name), field.hint) for name, field in shape.fields.items()
                if not field.is_excluded and hasattr(value, name)}

    def _of_other_class(self, value: Any, form: Any, shape: Record) -> Any:
        """Such as a row of a database. Pydantic would write all that its own class has."""
        parts = {field.attribute: getattr(value, field.attribute) for field in shape.fields.values()
                 if field.is_required or hasattr(value, field.attribute)}
        if is_model(shape.kind):
            return self._instance(shape.kind.model_construct(**parts), form, shape)
        return self._fields(value, shape)

    def _member(self, value: Any, shape: Choice) -> Any:
        """A subclass goes by its nearest base. Of `list[A] | list[B]`, each item goes by its own class."""
        if len(shape.hints) == 1:
            return self.write(value, shape.hints[0])
        for base in type(value).__mro__:
            members = [each for each in shape.hints if meaning(each)[1] is base]
            if len(members) == 1 and tag_of(members[0]) in shape.tagged:
                data = self.write(value, members[0])
                return data if is_shared(members[0]) else {TAG: tag_of(members[0]), "value": data}
        return self.write(value, Any) if is_data(value) or not shape.tagged else value
