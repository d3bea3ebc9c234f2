"""The checks of one batch. The README says what their letters mean."""
from __future__ import annotations

import itertools
import math
import re
from typing import Any, Callable, Iterator

import forms
from listeners import Answer, Listeners, argument
from openapi import OpenApi
from outcomes import Outcomes
from table import MODELS, ONLY_PYTHON, UNPROMISED, Case

LISTENERS = ("http", "http-numbers", "http-short", "http-equal", "bridge", "python", "python-short", "java", "shell")
MOST_CONDITIONS = 16
KEYS = map(str, itertools.count())


def narrowed(cases: list[Case], attempt: Callable[[list[Case]], Answer]) -> Iterator[tuple[list[Case], Answer]]:
    """Tries the cases together. After an error it tries parts of them, until each error belongs to a single case."""
    if not cases:
        return
    answer = attempt(cases)
    if not answer.error or len(cases) == 1:
        yield cases, answer
        return
    words = re.findall(r"\w+", answer.error)
    named = [case for case in cases if case.field in words]
    size = math.ceil(len(cases) / 4)
    for part in ([named, [case for case in cases if case not in named]] if len(named) == 1
                 else [cases[at:at + size] for at in range(0, len(cases), size)]):
        yield from narrowed(part, attempt)


def seen(answer: Answer, case: Case) -> str:
    found = re.search(rf"^{case.field} (.*)", answer.value or "", re.MULTILINE)
    return answer.error or (found[1] if found else "no value")


def promised(cases: list[Case], check: str, listener: str) -> list[Case]:
    return [case for case in cases if not any(rule(case, check, listener) for rule in UNPROMISED.values())]


class Batch:
    def __init__(self, cases: list[Case], host: Listeners, api: OpenApi, outcomes: Outcomes) -> None:
        self.cases, self.host, self.api, self.outcomes = cases, host, api, outcomes
        self.type, self.language = cases[0].actor_type, cases[0].language
        self.is_nested = len(cases[0].containers) > 1
        self.has_defaults = any(each.form == "fields" for each in cases[0].containers)
        self.first_calls: dict[Any, tuple[str, Answer]] = {}

    def check(self) -> None:
        understood = self.arguments("http")
        self.other_values(understood)
        for listener in LISTENERS[1:]:
            if self.has_defaults or not listener.endswith("short"):
                self.repeats(listener, [case for case in self.arguments(listener) if case in understood])
        self.results(understood)
        self.states(understood)
        if not self.is_nested:
            self.wrong_values()

    def expect(self, case: Case, check: str, listener: str, expected: Any, actual: Any) -> bool:
        return self.outcomes.expect(case.name, check, listener, argument(case, listener), expected, actual)

    def first(self, listener: str, cases: list[Case], operation: str = "see") -> tuple[str, Answer]:
        """Makes a call with a new key, unless that call has been made. Returns the key and the answer."""
        call = (listener, operation, *cases)
        if call not in self.first_calls:
            key = self.outcomes.label + next(KEYS)
            self.first_calls[call] = key, self.host.call(listener, cases, operation, operation, key)
        return self.first_calls[call]

    def arguments(self, listener: str) -> list[Case]:
        """Returns the cases whose value has reached the method."""
        same = []
        for cases, answer in narrowed(promised(self.cases, "a argument", listener),
                                      lambda some: self.first(listener, some)[1]):
            if not answer.error:
                self.note_key(listener, cases, listener)
            for case in cases:
                if listener == "http-equal" and answer.error:  # a class need not take each spelling
                    self.outcomes.pin(case.name, "spelling", argument(case, listener), answer.error, is_right=False)
                elif self.expect(case, "a argument", listener, "same", seen(answer, case)):
                    same.append(case)
                    if listener == "http-equal":
                        self.outcomes.pin(case.name, "spelling", argument(case, listener), "same")
        return [case for case in self.cases if case in same]

    def note_key(self, first: str, cases: list[Case], repeat: str) -> None:
        if repeat != "shell" or not self.is_nested:  # each command of the shell connects anew, which takes long
            self.outcomes.note_key(self.type, self.first(first, cases)[0], first, repeat, [c.field for c in cases])

    def repeats(self, listener: str, cases: list[Case]) -> None:
        def attempt(first: str, repeat: str, some: list[Case]) -> Answer:
            key, answer = self.first(first, some)
            again = self.host.call(repeat, some, "see", "see", key)
            if again.error or again.value != answer.value:
                return Answer(error=again.error or "the method ran again")
            self.note_key(first, some, repeat)
            return again

        def in_both_orders(some: list[Case]) -> Answer:
            answer = attempt(listener, "http", some)
            return answer if answer.error or self.is_nested else attempt("http", listener, some)

        for some, answer in narrowed(promised(cases, "b repeat", listener), in_both_orders):
            for case in some:
                self.expect(case, "b repeat", listener, "a replay", answer.error or "a replay")

    def other_values(self, cases: list[Case]) -> None:
        for case in cases:
            answer = self.host.call("http", cases, "see", "see", self.first("http", cases)[0], changed=case)
            self.expect(case, "b other value", "http-other", "400 BadArguments",
                        f"{answer.status} {answer.error.partition(':')[0]}")

    def wrong_values(self) -> None:
        for case in self.cases:
            answer = self.host.call("http-wrong", [case], "wrong", "see", next(KEYS))
            self.outcomes.pin(case.name, "status", argument(case, "http-wrong"),
                              f"{answer.status} {answer.error.partition(':')[0]}", is_right=bool(answer.error))

    def shows(self, case: Case, what: str, listener: str, answer: Answer) -> bool:
        """Checks that a result or state in plain JSON is the sample, and fits the document."""
        if not promised([case], "d " + what, listener):
            return False
        value = answer.error or answer.value.get(case.field, "no such field")
        schema = self.api.schema(self.type, *(("state", "state") if what == "state" else ("keep", "result")),
                                 case.field)
        due = forms.plain(case, "sample")
        is_sample = forms.meaning(value, case.scalar) == forms.meaning(due, case.scalar)
        is_right = self.expect(case, "d " + what, listener, value if is_sample else due, value) and self.expect(
            case, f"d {what} fits OpenAPI", listener, value if self.api.fits(value, schema) else schema, value)
        self.outcomes.pin(case.name, f"{what} after {listener}", argument(case, listener), value, is_right)
        return is_right

    def results(self, understood: list[Case]) -> None:
        """The host keeps a result in the form that the first caller gets, and a repeat may need the other form."""
        for first, repeat in (("http", self.language), (self.language, "http")):
            for cases, answer in narrowed(understood, lambda some: self.first(first, some, "keep")[1]):
                for case in cases:
                    self.result(case, "result", first, answer)
            repeatable = [case for case in understood if self.outcomes.has_passed(case.name, "b repeat", self.language)
                          and self.outcomes.has_passed(case.name, "d result", first)]
            for cases, answer in narrowed(repeatable, lambda some: self.host.call(
                    repeat, some, "keep", "keep", self.first(first, some, "keep")[0])):
                for case in cases:
                    self.result(case, "replay", repeat, answer)

    def result(self, case: Case, what: str, listener: str, answer: Answer) -> None:
        if listener == "http":
            self.shows(case, what, listener, answer)
        else:
            self.expect(case, "d " + what, listener, "same", seen(answer, case))

    def store(self, listener: str, cases: list[Case], actor: str) -> list[Case]:
        return [case for some, answer in narrowed(
                    promised(cases, "d store", listener),
                    lambda some: self.host.call(listener, some, actor, "keep", next(KEYS)))
                for case in some if self.expect(case, "d store", listener, "stored", answer.error or "stored")]

    def state(self, actor: str) -> Answer:
        answer = self.host.http(f"/api/actors/{self.type}/{actor}")
        return answer if answer.error else Answer(answer.value["state"] or {})

    def states(self, understood: list[Case]) -> None:
        stored = self.store(self.language, self.store(self.language + "-other", self.cases, "is-other"), "is-sample")
        shown, tagged = self.state("is-sample/state"), self.state("is-sample/state?tagged=true")
        for case in stored:
            self.outcomes.pin(case.name, "stored form", argument(case, self.language), tagged.value[case.field])
        stored = [case for case in stored if self.shows(case, "state", self.language, shown)]
        for cases, answer in narrowed([c for c in stored if self.outcomes.has_passed(c.name, "a argument", "bridge")],
                                      lambda some: self.first("bridge", some, "keep")[1]):
            for case in cases:
                value = answer.error or answer.value[case.field]
                self.outcomes.pin(case.name, "tagged result", argument(case, "bridge"), value,
                                  is_right=not answer.error and not case.has(*ONLY_PYTHON))
        short = []
        if self.has_defaults:
            short = self.store("http-short", [case for case in stored if case in understood
                               and self.outcomes.has_passed(case.name, "a argument", "http-short")], "is-short")
            its, tagged = self.state("is-short/state"), self.state("is-short/state?tagged=true")
            for case in short:
                self.shows(case, "state", "http-short", its)
                if not case.has(*MODELS):  # the recorded release does not store their unset fields
                    self.outcomes.pin(case.name, "stored defaults", argument(case, "http-short"),
                                      tagged.value[case.field])
        self.searches(short, shown.value, {"is-sample", "is-short"})
        self.searches([case for case in stored if case not in short], shown.value, {"is-sample"})

    def searches(self, cases: list[Case], state: Any, equal: set[str]) -> None:
        """`equal` has the actors that store the sample."""
        def search(conditions: list[Any], due: set[str]) -> Answer:
            for at in range(0, len(conditions), MOST_CONDITIONS):
                answer = self.host.bridge("holdfast.objects", {"op": "actor_states", "args": {
                    "prefix": self.type + "/is-", "where": conditions[at:at + MOST_CONDITIONS]}})
                if answer.error:
                    return answer
                found = {each["key"] for each in answer.value["states"]} & {"is-other", *equal}
                if found != due:
                    return Answer(error=f"finds {sorted(found)}")
            return Answer()

        def conditions(case: Case, form: str, operator: str) -> list[Any]:
            if form == "whole":
                is_json = any(each.form != "itself" for each in case.containers)
                return [case.field + operator + argument(case, "shell")] if is_json else []
            leaf = Case(case.language, (), case.scalar)
            value = forms.tagged(forms.data(leaf)) if form == "value" else forms.word(forms.plain(leaf, "typed"))
            return [[path, operator, value] if form == "value" else path + operator + value
                    for path in forms.paths(case, state[case.field], case.field)]

        for form, (operator, due) in itertools.product(("word", "value", "whole"),
                                                       (("=", equal), ("!=", {"is-other"}))):
            where = {case: conditions(case, form, operator) for case in promised(cases, "c search", form)}
            for some, answer in narrowed([case for case in where if where[case]],
                                         lambda some: search([each for case in some for each in where[case]], due)):
                for case in some:
                    self.outcomes.expect(case.name, "c search " + operator, form, where[case], f"finds {sorted(due)}",
                                         answer.error or f"finds {sorted(due)}")
        for case in (case for case in cases if case.has("zip")):
            for path in forms.paths(case, state[case.field], case.field):
                condition, due = f"{path}='{case.scalar.sample}'", "finds the sample, or is refused"
                error = search([condition], equal).error
                self.outcomes.expect(case.name, "c single quotes", "word", condition, due,
                                     due if not error or error.startswith("BadArguments") else error)

    def old_keys(self, whole: list[Case]) -> None:
        """Repeats the recorded calls. They cannot be narrowed, because each has one fingerprint for all its cases."""
        for key, first, repeat, fields in self.outcomes.old_keys(self.type):
            cases = promised([case for case in whole if case.field in fields], "f old key", repeat)
            if len(cases) == len(fields) and any(case in self.cases for case in cases):
                answer = self.host.call(repeat, cases, "see", "see", key)
                self.outcomes.expect(
                    cases[0].name + "".join("+" + case.scalar.name for case in cases[1:]), "f old key",
                    f"{first}, then {repeat}", [argument(case, repeat) for case in cases], "recorded",
                    answer.error or answer.value.split()[0])
