"""Checks real requests and answers against the OpenAPI of a host: check_openapi.py URL TOKEN EVERYTHING_OF_JAVA"""
import json
import sys
import unittest
import urllib.error
import urllib.request
from typing import Any, Dict, Optional, Tuple

import jsonschema
import openapi_spec_validator

URL, TOKEN = sys.argv[1:3]
OF_JAVA = json.loads(sys.argv[3])
OF_PYTHON = {
    "flag": True, "large": 123456789012345678901234567890, "real": 2.0, "price": "12345678901234567.10",
    "data": "AQL/", "moment": "2026-12-01T10:00:00.000001+01:00", "local": "2026-12-01T10:00:00", "day": "2026-12-05",
    "opens": "09:30:15", "grace": "PT1M30.5S", "id": "123e4567-e89b-12d3-a456-426614174000", "stage": "in_progress",
    "level": 2, "size": "m", "maybe": None, "tags": ["gift"], "frozen": [1], "cells": [{"x": 1, "y": 2}],
    "pair": ["a", "1.50", "b"], "numbers": [1, 2], "seats": {"7": "ann"}, "by_day": {"2026-12-05": "AQ=="},
    "by_level": {"1": 5}, "by_cell": {'{"x":1,"y":2}': "ship"}, "by_pair": {'[1,"a"]': "b"},
    "by_name": {"$ref": "1.50"}, "shape": {"__type__": "Square", "value": {"side": 2}}, "either": "7",
    "tree": {"name": "root", "children": [{"name": "leaf", "children": []}]},
    "span": {"first": "2026-12-05", "days": 2}, "options": {"gift": True},
    "invoice": {"total": "19.90", "due": "2026-12-01T10:00:00Z", "issued": "2026-11-01", "grace": "PT30S",
                "tags": ["a"], "by_number": {"7": "1.50"}, "payment": {"kind": "card", "lastDigits": "4242"}},
    "anything": {"$set": [1]}}
SAMPLES = {"java_echo": OF_JAVA, "python_echo": OF_PYTHON}


def ask(path: str, body: Any = None) -> Tuple[int, Any]:
    request = urllib.request.Request(URL + path, None if body is None else json.dumps(body).encode(),
                                     {"Authorization": "Bearer " + TOKEN})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return answer.status, json.load(answer)
    except urllib.error.HTTPError as error:
        return error.code, json.load(error)


DOCUMENT = ask("/api/openapi.json")[1]


def validate(value: Any, described: Dict[str, Any]) -> None:
    schema = dict(described["content"]["application/json"]["schema"], components=DOCUMENT["components"])
    jsonschema.Draft202012Validator(schema, format_checker=jsonschema.FormatChecker()).validate(value)


def route(actors: str, last: str, method: str) -> Any:
    return DOCUMENT["paths"]["/api/actors/%s/{key}/%s" % (actors, last)][method]


def checked(actors: str, last: str, arguments: Optional[Dict[str, Any]] = None, query: str = "") -> Any:
    """Makes a request that fits the document, and returns its answer, which fits it too."""
    described = route(actors, last, "get" if arguments is None else "post")
    if arguments:
        validate(arguments, described["requestBody"])
    status, answer = ask("/api/actors/%s/checked/%s%s" % (actors, last, query), arguments)
    validate(answer, described["responses"]["200" if status == 200 else "default"])
    return answer


def searched(path: str) -> Any:
    answer = ask(path + "?prefix=checked")[1]
    validate(answer, DOCUMENT["paths"][path]["get"]["responses"]["200"])
    return answer


class Document(unittest.TestCase):
    maxDiff = None

    def test_it_is_valid_openapi(self) -> None:
        openapi_spec_validator.validate(DOCUMENT)

    def test_every_type_comes_back_as_it_was_sent(self) -> None:
        for actors, sample in SAMPLES.items():
            empty = {name: type(each)() if name.startswith("by_") or name in ("tags", "cells", "seats") else each
                     for name, each in sample.items()}
            for value in sample, empty:
                with self.subTest(actors):
                    self.assertEqual({"result": value}, checked(actors, "echo", {"value": value}))

    def test_a_record_of_java_may_contain_itself(self) -> None:
        self.assertEqual({"result": OF_PYTHON["tree"]}, checked("java_echo", "tree", {"value": OF_PYTHON["tree"]}))

    def test_states_and_entries_have_the_same_forms(self) -> None:
        for actors in "java_echo", "python_echo":
            with self.subTest(actors):
                self.assertIsNone(checked(actors, "state")["state"])
                self.assertEqual({"result": None}, checked(actors, "keep", {"value": SAMPLES[actors]}))
                self.assertEqual({"result": {"count": 1, "total": "1.50", "due": "2026-12-01T10:00:00+00:00"}},
                                 checked(actors, "add", {"sku": "tea", "price": "1.50"}))
                self.assertEqual(SAMPLES[actors], checked(actors, "state")["state"]["kept"])
                self.assertEqual({"entries": [{"key": "tea", "version": 1, "value": "1.50"}], "next": None},
                                 checked(actors, "entries", query="?name=prices"))
                page, totals = searched("/api/search/" + actors), searched("/api/totals/" + actors)
                self.assertEqual(([checked(actors, "state")], 1), (page["states"], totals["count"]))

    def test_instances_of_the_library_are_plain(self) -> None:
        self.assertEqual({"result": {"zoned": "2026-10-25T02:30:00+01:00", "counts": {"a": 2, "b": 1},
                                     "groups": {"a": [1]}, "line": [1, 2], "path": "/srv/shop", "buffer": "AQ==",
                                     "amount": "1.50"}}, checked("python_echo", "library", {}))

    def test_an_operation_without_annotations_takes_anything(self) -> None:
        self.assertEqual({"result": [[1], {"$more": 2}]}, checked("python_echo", "untyped", {"value": [1], "$more": 2}))

    def test_errors_fit(self) -> None:
        for actors in "java_echo", "python_echo":
            self.assertEqual("Failed", checked(actors, "fail", {})["error"]["code"])

    def test_defaults_and_docs_are_there(self) -> None:
        add = route("python_echo", "add", "post")
        schema = add["requestBody"]["content"]["application/json"]["schema"]
        self.assertEqual("Adds items, and returns what they cost.", add["description"])
        self.assertEqual(["sku", "price"], schema["required"])
        self.assertEqual({"count": 1, "stage": None, "grace": "PT30S"},
                         {name: each["default"] for name, each in schema["properties"].items() if "default" in each})

    def test_the_document_and_the_class_refuse_the_same(self) -> None:
        wrong = {"flag": "no", "large": "7", "stage": "done", "maybe": {"x": "1", "y": 2}, "tags": [1], "id": "7",
                 "seats": {"7": 1}, "tree": {"name": "root", "children": [{"name": 1}]}, "day": "5 December",
                 "shape": {"type": "line"}, "price": None}
        for actors in "java_echo", "python_echo":
            for name in wrong.keys() & SAMPLES[actors].keys():
                with self.subTest(actors, part=name):
                    arguments = {"value": {**SAMPLES[actors], name: wrong[name]}}
                    self.assertRaises(jsonschema.ValidationError, validate, arguments,
                                      route(actors, "echo", "post")["requestBody"])
                    status, answer = ask("/api/actors/%s/checked/echo" % actors, arguments)
                    self.assertIn(status, (400, 422), answer)
                    validate(answer, route(actors, "echo", "post")["responses"]["default"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
