"""The options of objects, as the host takes them."""
from typing import Any, Collection, Dict, Mapping, Optional

from .times import Time, in_ms


def given(**options: Any) -> Dict[str, Any]:
    """Those that are not None. The host compares only these with the options of an object that exists."""
    return {name: value for name, value in options.items() if value is not None}


def lifetime(ttl: Optional[Time], idle_ttl: Optional[Time]) -> Dict[str, Any]:
    """The options of an object that ends by itself."""
    if idle_ttl is None:
        return given(ttl_ms=in_ms(ttl))
    if ttl is not None:
        raise TypeError("an object ends after ttl or when it is idle; give only one of ttl and idle_ttl")
    return {"ttl_ms": in_ms(idle_ttl), "ttl_idle": True}


def changes(options: Optional[Mapping[str, Any]], named: Mapping[str, Any], times: Collection[str]) -> Dict[str, Any]:
    """The argument of change_options. @param times: the options that are in seconds here"""
    return dict((name + "_ms", in_ms(value)) if name in times else (name, value)
                for name, value in {**(options or {}), **named}.items())
