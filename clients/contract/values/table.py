"""The scalars, the containers, and the rules that exclude some of their combinations."""
from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Any, Callable, Iterator


class Digits(str):
    """A JSON number with exactly these digits."""


@dataclass(frozen=True)
class Scalar:
    name: str
    java: str | None  # "type: expression", in which @ stands for the plain JSON
    python: str | None
    sample: Any  # as plain JSON
    other: Any  # a different value, as close to the sample as possible
    equal: Any = None  # another spelling of the sample in JSON
    typed: Any = None  # the sample as a person types it


LONG = "1.123456789012345678"
ID = "123e4567-e89b-12d3-a456-42661417400"

# These go into each pair of containers.
SCALARS = [
    Scalar("flag", "Boolean: @", "bool: @", False, True, typed="no"),
    Scalar("whole", "Long: @L", "int: @", 5000, 5001, 5000.0, "5_000"),
    Scalar("big", 'BigInteger: new BigInteger("@")', "int: @", 2 ** 70 + 1, 2 ** 70),
    Scalar("real", "Double: @", "float: @", 2.0, 2.5, 2),
    Scalar("decimal", "BigDecimal: new BigDecimal(@)", "Decimal: Decimal(@)", LONG, LONG[:-1] + "9",
           "1123456789012345678e-18", Digits(LONG)),
    Scalar("zip", "String: @", "str: @", "80331", "080331"),
    Scalar("enum", "Stage: Stage.valueOf(constant(@))", "Stage: Stage(@)", "in_progress", "open", "IN_PROGRESS",
           "in-progress"),
    Scalar("renamed_enum", "Color: Color.valueOf(constant(@))", None, "dark-red", "blue", "dark_red"),
    Scalar("int_enum", None, "Level: Level(@)", 3, 4, "HIGH", "high"),
    Scalar("bytes", "byte[]: Base64.getDecoder().decode(@)", "bytes: BYTES[@]", "dGVh", "dGVi"),
    Scalar("moment", "Instant: Instant.parse(@)", "datetime: datetime.fromisoformat(@)", "2026-12-01T10:00:00+00:00",
           "2026-12-01T10:00:01+00:00", "2026-12-01T10:00:00Z", "2026-12-01 10:00Z"),
    Scalar("day", "LocalDate: LocalDate.parse(@)", "date: date.fromisoformat(@)", "2026-12-05", "2026-12-06",
           typed="2026/12/05"),
    Scalar("clock", "LocalTime: LocalTime.parse(@)", "time: time.fromisoformat(@)", "09:30", "09:31", "09:30:00",
           "9:30"),
    Scalar("duration", "Duration: Duration.parse(@)", "timedelta: DURATIONS[@]", "PT1M30S", "PT1M31S", "PT90S", "90s"),
    Scalar("uuid", "UUID: UUID.fromString(@)", "UUID: UUID(@)", ID + "0", ID + "1", ID.upper() + "0",
           ID.replace("-", "") + "0"),
]

# These vary a scalar above, and go into each single container.
VARIANTS = [
    Scalar("null", "Optional<Long>: Optional.<Number>ofNullable(@).map(Number::longValue)", "Optional[int]: @",
           None, 0),
    Scalar("byte", "Byte: (byte) @", None, -7, 7),
    Scalar("short", "Short: (short) @", None, 300, 301),
    Scalar("int", "Integer: @", None, 70000, 70001),
    Scalar("long", "Long: @L", "int: @", 2 ** 53 + 1, 2 ** 53),
    Scalar("float", "Float: @f", None, 0.5, 0.25, typed=".5"),
    Scalar("price", "BigDecimal: new BigDecimal(@)", "Decimal: Decimal(@)", "19.90", "19.91", typed=Digits("19.90")),
    Scalar("text", "String: @", "str: @", "Zoë & co", "zoë & co"),
    Scalar("char", "Character: @.charAt(0)", None, "x", "X"),
    Scalar("literal", None, 'Literal["air", "sea"]: @', "air", "sea"),
    Scalar("buffer", "Buffer: Buffer.buffer(Base64.getDecoder().decode(@))", None, "AQL/", "AQL+"),
    Scalar("local", "LocalDateTime: LocalDateTime.parse(@)", "datetime: datetime.fromisoformat(@)",
           "2026-12-01T10:00:00", "2026-12-01T10:00:01", "2026-12-01T10:00", "2026-12-01 10:00"),
    Scalar("offset", "OffsetDateTime: OffsetDateTime.parse(@)", "datetime: datetime.fromisoformat(@)",
           "2026-12-01T10:00:00+02:00", "2026-12-01T10:00:00+03:00", "2026-12-01T10:00+02:00"),
    Scalar("old_date", "Date: Date.from(Instant.parse(@))", None, "2026-12-01T10:00:00+00:00",
           "2026-12-01T10:00:01+00:00", "2026-12-01T10:00:00Z"),
    Scalar("zoned", "ZonedDateTime: ZonedDateTime.parse(@)", None, "2026-01-31T12:00+01:00[Europe/Berlin]",
           "2026-01-31T12:01+01:00[Europe/Berlin]"),
    Scalar("offset_clock", "OffsetTime: OffsetTime.parse(@)", None, "09:30+02:00", "09:31+02:00"),
    Scalar("year", "Year: Year.of(@)", None, 2026, 2027),
    Scalar("month", "YearMonth: YearMonth.parse(@)", None, "2026-01", "2026-02"),
    Scalar("month_day", "MonthDay: MonthDay.parse(@)", None, "--12-05", "--12-06"),
    Scalar("period", "Period: Period.parse(@)", None, "P1M", "P2M"),
    Scalar("zone", "ZoneId: ZoneId.of(@)", None, "Europe/Berlin", "Europe/Paris"),
    Scalar("zone_offset", "ZoneOffset: ZoneOffset.of(@)", None, "+02:00", "+03:00"),
    Scalar("uri", "URI: URI.create(@)", None, "https://example.org/a", "https://example.org/b"),
    Scalar("locale", "Locale: Locale.forLanguageTag(@)", None, "de", "fr"),
    Scalar("path", None, "Path: Path(@)", "logs/a", "logs/b"),
    Scalar("fraction", None, "Fraction: Fraction(@)", "1/3", "2/3"),
    Scalar("address", None, "IPv4Address: IPv4Address(@)", "192.0.2.1", "192.0.2.2"),
]


@dataclass(frozen=True)
class Container:
    """In the templates, $T and $x are the type and value of the content, and $N is a new name.

    A class has the content in `item`. Its field `spare` has the scalar's type $S, and the sample as its default: $d
    as an expression, or $j as JSON. $s gives the constructor a value for that field.
    """

    name: str
    form: str  # in JSON: fields, items, pair, key, value, or the content itself
    type: str
    value: str
    declaration: str = ""
    tag: str | None = None  # the field that names the member of a union
    is_variant: bool = False  # it is not nested


RECORD = "record $N($T item, @Default($j) $S spare)"
BEAN = """{
  private $T item; private $S spare = $d;
  public $N() {} $N($T item, $S spare) { this.item = item; this.spare = spare; }
  public $T getItem() { return item; } public void setItem($T item) { this.item = item; }
  public $S getSpare() { return spare; } public void setSpare($S spare) { this.spare = spare; } }"""
FIELDS = "\n    item: $T\n    spare: $S = $d"
DATACLASS = "@dataclass(frozen=True)\nclass $N:" + FIELDS
MODEL = "class $N(BaseModel, frozen=True):"

CONTAINERS = {
    "java": [
        Container("record", "fields", "$N", "new $N($x$s)", RECORD + " {}"),
        Container("bean", "fields", "$N", "new $N($x$s)", "class $N extends Bean " + BEAN),
        Container("optional", "itself", "Optional<$T>", "Optional.<$T>of($x)"),
        Container("list", "items", "List<$T>", "Collections.<$T>singletonList($x)"),
        Container("set", "items", "Set<$T>", "Collections.<$T>singleton($x)"),
        Container("key", "key", "Map<$T, Long>", "Map.<$T, Long>of($x, 1L)"),
        Container("value", "value", "Map<String, $T>", 'Map.<String, $T>of("k", $x)'),
        Container("sealed", "fields", "$N", "new $N.One($x$s)", "sealed interface $N { record Another(String item) "
                  "implements $N {} " + RECORD.replace("$N", "One") + " implements $N {} }", "type"),
        Container("typeinfo", "fields", "$N", "new $N.One($x$s)",
                  '@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind") @JsonSubTypes({'
                  '@JsonSubTypes.Type(value = $N.Another.class, name = "another"), '
                  '@JsonSubTypes.Type(value = $N.One.class, name = "one")}) interface $N { '
                  "class Another implements $N { public String item; } "
                  "class One extends Bean implements $N " + BEAN.replace("$N", "One") + " }", "kind"),
        Container("array", "items", "$T[]", "new $T[] {$x}", is_variant=True),
    ],
    "python": [
        Container("dataclass", "fields", "$N", "$N(item=$x$s)", DATACLASS),
        Container("model", "fields", "$N", "$N(item=$x$s)", MODEL + FIELDS),
        Container("optional", "itself", "Optional[$T]", "$x"),
        Container("list", "items", "list[$T]", "[$x]"),
        Container("set", "items", "set[$T]", "{$x}"),
        Container("tuple", "pair", "tuple[$T, str]", '($x, "end")'),
        Container("key", "key", "dict[$T, int]", "{$x: 1}"),
        Container("value", "value", "dict[str, $T]", '{"k": $x}'),
        Container("union", "itself", "Union[bool, $T]", "$x"),
        Container("classes", "fields", "Union[Labelled, $N]", "$N(item=$x$s)", DATACLASS),
        Container("discriminated", "fields", 'Annotated[Union[Another, $N], Field(discriminator="kind")]',
                  '$N(kind="one", item=$x$s)', MODEL + '\n    kind: Literal["one"]' + FIELDS, "kind"),
        Container("namedtuple", "fields", "$N", "$N(item=$x$s)", "class $N(NamedTuple):" + FIELDS, is_variant=True),
        Container("frozenset", "items", "frozenset[$T]", "frozenset([$x])", is_variant=True),
    ],
}
MODELS = ("model", "discriminated")
BEANS = ("bean", "typeinfo")
ONLY_PYTHON = ("path", "fraction", "address")
HASHED = ("set", "frozenset", "key")


@dataclass(frozen=True, eq=False)
class Case:
    language: str
    containers: tuple[Container, ...]  # the outermost first
    scalar: Scalar

    @cached_property
    def names(self) -> list[str]:
        return [each.name for each in (*self.containers, self.scalar)]

    @cached_property
    def name(self) -> str:
        return "/".join([self.language, *self.names])

    @cached_property
    def actor_type(self) -> str:
        return "_".join([self.language, *(self.names[:-1] or ["bare"])])

    @cached_property
    def field(self) -> str:
        """Names its parameter, and its part of the state and of the result."""
        return "its" + self.scalar.name.replace("_", "")

    @cached_property
    def content(self) -> Case:
        return Case(self.language, self.containers[1:], self.scalar)

    @cached_property
    def class_name(self) -> str:
        return "_".join(self.names).title().replace("_", "")

    def has(self, *names: str) -> bool:
        return any(name in self.names for name in names)

    def nests(self, outer: tuple[str, ...], *inner: str) -> bool:
        """Whether one of the inner names is somewhere inside one of the outer names."""
        return any(name in outer and set(inner) & set(self.names[at + 1:]) for at, name in enumerate(self.names))


# Combinations that are no cases.
EXCLUDED: dict[str, Callable[[Case], bool]] = {
    "null cannot say which of two optionals is empty": lambda c: c.nests(("optional",), "optional", "null"),
    "the runner takes a null argument for a missing one": lambda c: c.names in (["null"], ["union", "null"]),
    "Python merges these unions": lambda c: c.names[-2:] == ["union", "flag"] or c.nests(("union",), "union"),
    "Java has no arrays of generic types": lambda c: c.names == ["array", "null"],
    "Java compares arrays by identity": lambda c: c.language == "java" and c.nests(HASHED, "bytes"),
    "Python cannot hash these": lambda c: c.language == "python" and c.nests(HASHED, "list", "set", "key", "value"),
    "a dict cannot be a key, and only lists and records become tuples":
        lambda c: c.language == "java" and c.nests(("key",), "key", "value", *BEANS),
}

# Checks that the manual does not promise for a case. The arguments are the case, the check and the listener.
UNPROMISED: dict[str, Callable[[Case, str, str], bool]] = {
    "in Java, only records make their defaults known":
        lambda c, check, listener: check == "b repeat" and listener.endswith("short") and c.has(*BEANS),
    "in Python, the schema lacks a default whose year is no literal in the source":
        lambda c, check, listener: check == "b repeat" and listener.endswith("short") and c.language == "python"
        and c.has("day", "moment", "local", "offset"),
    "a result that only Python can read remains a tagged value":
        lambda c, check, listener: check in ("d result", "d replay") and listener == "http" and c.has(*ONLY_PYTHON),
    "a condition with null is about the collection itself, not about its elements":
        lambda c, check, form: check == "c search" and form != "whole"
        and c.nests(("list", "set", "frozenset"), "null"),
    "pydantic cannot read this key from its own JSON, so the model is refused":
        lambda c, check, listener: c.nests(MODELS, "key") and c.has("int_enum"),
    "the pickles of these classes differ between versions of Python":
        lambda c, check, listener: check == "f old key" and listener.startswith("python") and c.has("path", "fraction"),
    "a model stores bytes as text, by pydantic's own rule":
        lambda c, check, form: check == "c search" and form != "whole" and c.nests(MODELS, "bytes"),
}


def batches() -> Iterator[list[Case]]:
    """Gives the cases of each actor class: all scalars in the same containers."""
    for language, containers in CONTAINERS.items():
        nested = [each for each in containers if not each.is_variant]
        for around in [(), *((each,) for each in containers), *((a, b) for a in nested for b in nested)]:
            cases = [Case(language, around, scalar) for scalar in SCALARS + (VARIANTS if len(around) < 2 else [])
                     if getattr(scalar, language)]
            if cases := [case for case in cases if not any(rule(case) for rule in EXCLUDED.values())]:
                yield cases
