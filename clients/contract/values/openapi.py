"""Checks answers against the host's OpenAPI document."""
from __future__ import annotations

import json
import re
from typing import Any

TYPES = {"null": (type(None),), "boolean": (bool,), "integer": (int,), "number": (int, float), "string": (str,),
         "array": (list,), "object": (dict,)}
FORMATS = {"date": r"\d{4}-\d\d-\d\d", "date-time": r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[-+]\d\d:\d\d)",
           "uuid": r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "duration": r"P[\dTDHMS.]+",
           "byte": r"([\w+/]{2}[\w+/=]{2})*"}
REMARKS = {"description", "default", "discriminator", "contentMediaType", "title"}


class OpenApi:
    def __init__(self, document: dict[str, Any]) -> None:
        self.document = document

    def schema(self, actor_type: str, route: str, *names: str) -> Any:
        """Returns the schema of a part of a route's answer."""
        path = self.document["paths"][f"/api/actors/{actor_type}/{{key}}/{route}"]
        schema = path["get" if route == "state" else "post"]["responses"]["200"]["content"]["application/json"]
        schema = schema["schema"]
        for name in names:
            while "properties" not in schema:
                schema = self.target(schema["$ref"]) if "$ref" in schema else schema["anyOf"][0]
            schema = schema["properties"][name]
        return schema

    def target(self, reference: str) -> Any:
        return self.document["components"]["schemas"][reference.rpartition("/")[2]]

    def fits(self, value: Any, schema: Any) -> bool:
        if isinstance(schema, bool):
            return schema
        return all(self.meets(value, keyword, rule, schema) for keyword, rule in schema.items()
                   if keyword not in REMARKS)

    def meets(self, value: Any, keyword: str, rule: Any, schema: Any) -> bool:
        if keyword == "$ref":
            return self.fits(value, self.target(rule))
        if keyword == "type":
            return any(type(value) in TYPES[name] for name in ([rule] if isinstance(rule, str) else rule))
        if keyword in ("anyOf", "oneOf"):
            count = sum(self.fits(value, member) for member in rule)
            return count == 1 or count > 1 and keyword == "anyOf"
        if keyword in ("enum", "const"):
            return value in (rule if keyword == "enum" else [rule])
        if keyword == "format":
            return not isinstance(value, str) or bool(re.fullmatch(FORMATS.get(rule, ".*"), value))
        if keyword == "contentSchema":
            try:
                return self.fits(json.loads(value), rule)
            except ValueError:
                return False
        if keyword in ("items", "prefixItems", "minItems", "maxItems", "uniqueItems"):
            return not isinstance(value, list) or {
                "items": lambda: all(self.fits(item, rule) for item in value[len(schema.get("prefixItems", [])):]),
                "prefixItems": lambda: all(self.fits(item, rule[at]) for at, item in enumerate(value[:len(rule)])),
                "minItems": lambda: len(value) >= rule,
                "maxItems": lambda: len(value) <= rule,
                "uniqueItems": lambda: len(set(map(repr, value))) == len(value)}[keyword]()
        if keyword in ("properties", "required", "additionalProperties", "propertyNames"):
            return not isinstance(value, dict) or {
                "properties": lambda: all(self.fits(item, rule.get(name, True)) for name, item in value.items()),
                "required": lambda: set(rule) <= value.keys(),
                "additionalProperties": lambda: all(self.fits(item, rule) for name, item in value.items()
                                                    if name not in schema.get("properties", {})),
                "propertyNames": lambda: all(self.fits(name, rule) for name in value)}[keyword]()
        raise ValueError(f"the document has the keyword '{keyword}', which the runner does not know; add it here")
