"""Generates a strict actor class for each batch. Each case is a parameter that a call may leave out.

`see` answers with a line that is unique to its run, and a line for each argument. `keep` stores and returns them.
"""
from __future__ import annotations

import json
from string import Template

import forms
from table import SCALARS, VARIANTS, Case

JAVA = """
import static io.holdfast.contract.SeenValues.*;
import com.fasterxml.jackson.annotation.*;
import io.holdfast.actor.Actor;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.math.*;
import java.net.URI;
import java.time.*;
import java.util.*;

public interface Cases {
enum Stage { OPEN, IN_PROGRESS }
enum Color { BLUE, @JsonProperty("dark-red") DARK_RED }
static String constant(String json) { return json.toUpperCase(Locale.ROOT).replace('-', '_'); }
"""
JAVA_ACTOR = Template("""
@SharedType("$type") interface $type {
  record Values($components) {}
  static Values values(boolean other) { return new Values($values); }
  Future<String> see($parameters);
  Future<Values> keep($parameters);
  class Code extends Actor<Values> implements $type {
    protected Values initial() { return new Values($nulls); }
    public Future<String> see($parameters) {
      return Future.succeededFuture(run("$label") + compared(new Values($names), $type.values(false)));
    }
    public Future<Values> keep($parameters) {
      Values given = new Values($names);
      setState(merged(given, state()));
      return Future.succeededFuture(given);
    }
  }
}""")
PYTHON = """
import enum, itertools
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from fractions import Fraction
from ipaddress import IPv4Address
from pathlib import Path
from typing import Annotated, Literal, NamedTuple, Optional, Union
from uuid import UUID
from pydantic import BaseModel, Field
import holdfast
from forms import DURATIONS

class Stage(enum.Enum):
    OPEN = "open"
    IN_PROGRESS = "in_progress"

class Level(enum.Enum):
    HIGH = 3
    TOP = 4

@dataclass(frozen=True)
class Labelled:
    label: str

class Another(BaseModel, frozen=True):
    kind: Literal["another"]
    item: str

BYTES = {"dGVh": b"tea", "dGVi": b"teb"}  # the schema has a default only if this module has its literal
RUNS = itertools.count()
SAMPLES = {}

def shown(value):
    "Has the classes, the digits of a decimal, and the offset of a time, but not the class of its zone."
    if isinstance(value, BaseModel) or hasattr(value, "__dataclass_fields__"):
        return type(value).__name__ + shown(dict(sorted(vars(value).items())))
    if isinstance(value, dict):
        return "{%s}" % ", ".join(shown(key) + ": " + shown(item) for key, item in value.items())
    if isinstance(value, (list, tuple, set, frozenset)):
        return "%s(%s)" % (type(value).__name__, ", ".join(map(shown, value)))
    return value.isoformat() if isinstance(value, datetime) else repr(value)

def compared(given, samples):
    pairs = [(name, shown(value), shown(samples[name])) for name, value in given.items() if value is not None]
    return "".join("\\n%s %s" % (name, "same" if got == due else got + " instead of " + due)
                   for name, got, due in pairs)
"""
PYTHON_ACTOR = Template("""
SAMPLES["$type"] = dict($values)

@dataclass
class ${type}_values:
    $attributes

class $type(holdfast.Actor, type="$type"):
    $attributes

    def see(self, $parameters) -> str:
        return "$label %d" % next(RUNS) + compared(dict($names), SAMPLES["$type"])

    def keep(self, $parameters) -> ${type}_values:
        given = dict($names)
        for name, value in given.items():
            if value is not None:
                setattr(self, name, value)
        return ${type}_values(**given)
""")


def scalar_of(case: Case, spelling: str) -> tuple[str, str]:
    """Returns the scalar's type and expression."""
    its_type, expression = getattr(case.scalar, case.language).split(": ")
    literal = json.dumps if case.language == "java" else ascii
    return its_type, expression.replace("@", literal(forms.spelled(case.scalar, spelling)))


def type_of(case: Case, declared: dict[str, str]) -> str:
    """Also adds the declarations that the type needs."""
    scalar, default = scalar_of(case, "sample")
    if not case.containers:
        return scalar
    stored = "dark_red" if case.has("renamed_enum") else forms.tagged(forms.data(Case(case.language, (), case.scalar)))
    parts = {"T": type_of(case.content, declared), "N": case.class_name, "S": scalar, "d": default,
             "j": json.dumps(json.dumps(stored))}
    if case.containers[0].declaration:
        declared[case.class_name] = Template(case.containers[0].declaration).substitute(parts)
    return Template(case.containers[0].type).substitute(parts)


def value_of(case: Case, spelling: str = "sample") -> str:
    """Returns an expression. In Java, the variable `other` takes the place of the spelling."""
    is_java = case.language == "java"
    leaf = f"{case.field}(other)" if is_java else scalar_of(case, spelling)[1]
    if not case.containers:
        return leaf
    return Template(case.containers[0].value).substitute(
        N=case.class_name, T=is_java and type_of(case.content, {}), x=value_of(case.content, spelling),
        s=", " + leaf if is_java else "" if spelling == "short" else ", spare=" + leaf)


def java(batches: list[list[Case]], label: str, more: str) -> str:
    declared: dict[str, str] = {}
    for case in (Case("java", (), scalar) for scalar in SCALARS + VARIANTS if scalar.java):
        (its_type, sample), (_, other) = scalar_of(case, "sample"), scalar_of(case, "other")
        declared[case.field] = f"static {its_type} {case.field}(boolean other) {{ return other ? {other} : {sample}; }}"
    for cases in batches:
        components = [f"{type_of(case, declared)} {case.field}" for case in cases]
        wrapped, unwrapped = ("%s", "%s") if cases[0].names[0] == "optional" else ("Optional<%s>", "%s.orElse(null)")
        declared[cases[0].actor_type] = JAVA_ACTOR.substitute(
            type=cases[0].actor_type, label=label, components=", ".join(components),
            parameters=", ".join(f"{wrapped % type_of(case, declared)} {case.field}" for case in cases),
            values=", ".join(map(value_of, cases)), names=", ".join(unwrapped % case.field for case in cases),
            nulls=", ".join("Optional.empty()" if case.names[0] == "optional" else "null" for case in cases))
    return "\n".join([JAVA, *declared.values(), more, "}"])


def python(batches: list[list[Case]], label: str, more: str) -> str:
    declared: dict[str, str] = {}
    for cases in batches:
        parameters = [f"{case.field}: {type_of(case, declared)} = None" for case in cases]
        declared[cases[0].actor_type] = PYTHON_ACTOR.substitute(
            type=cases[0].actor_type, label=label, attributes="\n    ".join(parameters),
            parameters=", ".join(parameters), values=", ".join(f"{case.field}={value_of(case)}" for case in cases),
            names=", ".join(f"{case.field}={case.field}" for case in cases))
    return "\n\n".join([PYTHON, *declared.values(), more])
