"""The plain data of pydantic's classes, which is their JSON. Only a program that has such a class imports pydantic."""
import importlib
import inspect
import marshal
from typing import Any, Optional

from ..outages import tell
from .forms import Convert, Form, lost
from .pickles import StandIn


def model_form(kind: Any) -> Optional[Form]:
    """None unless the class is one of pydantic 2, or extends one."""
    if not hasattr(kind, "__get_pydantic_core_schema__") or not any(
            base.__module__.startswith("pydantic") for base in kind.__mro__):
        return None
    if kind is importlib.import_module("pydantic").BaseModel:  # it has no fields, so it would drop all data
        return None
    try:
        model = _Model(kind)
    except ImportError as missing:  # such as EmailStr without its optional package, whose values are plain text
        tell("values of %s in actors stay plain data, and are not validated: %s", kind.__name__, missing)
        return None
    return Form(kind, model.write, model.read, is_lenient=True, load=model.load, load_own=model.load_own)


class _Model:
    def __init__(self, kind: Any) -> None:
        self._kind, self._core = kind, importlib.import_module("pydantic_core")
        self._adapter = importlib.import_module("pydantic").TypeAdapter(kind)
        knows_names = "by_name" in inspect.signature(self._adapter.validate_json).parameters  # since 2.11
        self._options = {"by_name": True} if knows_names else {}

    def write(self, value: Any, _: Convert) -> Any:
        """JSON may leave out or change a part without a word, so this reads it back."""
        why = "is not equal to it"
        for by_alias in True, False:  # an alias may be only for output
            try:
                data = self._dumped(value, by_alias)
                if self._validated(data) == value:
                    return data
            except (TypeError, ValueError) as error:
                why = "fails (%s)" % error
        raise TypeError("its %s would not come back the same: the model made of its JSON %s. Look for a secret, an "
                        "excluded field, a private attribute, a subclass, or a validator that changes its input; or "
                        "use holdfast.register_conversion" % (type(value).__name__, why))

    def read(self, data: Any, _: Convert) -> Any:
        """A pickle has the fields that its class had when it was written."""
        is_whole = isinstance(data, self._kind) and not StandIn.within(data) and all(
            name in vars(data) for name in getattr(type(data), "model_fields", ()))
        return data if is_whole else self._validated(_parts(data) if isinstance(data, self._kind) else data)

    def load(self, data: Any, _: Convert) -> Any:
        """By default a model ignores what it does not know, such as a field of its next version. It also coerces."""
        value = self._validated(data)
        part = lost(data, self.write(value, _))
        if part and lost(data, self._dumped(value, False)):
            raise TypeError("%s would lose or change %s" % (self._kind.__name__, part))
        return value

    def load_own(self, data: Any) -> Any:
        value = self._validated(data)
        if data is None or marshal.dumps(self._dumped(value, True), 2) != marshal.dumps(data, 2):
            raise ValueError
        return value

    def _dumped(self, value: Any, by_alias: bool) -> Any:
        return self._adapter.dump_python(value, mode="json", by_alias=by_alias, round_trip=True, warnings=False)

    def _validated(self, data: Any) -> Any:
        try:
            return self._adapter.validate_json(self._core.to_json(data, fallback=_parts), **self._options)
        except self._core.ValidationError as error:  # its own text shows the input, which may be secret
            raise TypeError("%s: %s" % (self._kind.__name__, "; ".join(
                "%s: %s" % (".".join(map(str, each["loc"])), each["msg"]) for each in error.errors()[:5]))) from None


def _parts(value: Any) -> Any:
    """Of a model, or of what stands for one or for an enum."""
    if isinstance(value, StandIn):
        return value.args[0] if value.args else value.state.get("__dict__", value.state)
    return {**value.__getstate__()["__dict__"], **(value.__pydantic_extra__ or {})}
