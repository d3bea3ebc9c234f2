"""The versions of classes and tasks that a test kit has seen. A host remembers their schemas in the same way."""
from typing import Any, Dict, List

from ..data.places import Schema
from ..schemas import schema_of
from ..tasks import Task


class KitSchemas:
    def __init__(self) -> None:
        self._seen: Dict[Any, None] = {}
        self._schemas: Dict[Any, List[Schema]] = {}  # made only if a reader asks, which few tests do

    def note(self, *classes_and_tasks: Any) -> None:
        if not self._seen.keys() >= set(classes_and_tasks):
            self._seen.update(dict.fromkeys(classes_and_tasks))
            self._schemas.clear()

    def tasks(self) -> List[Task[Any, Any]]:
        return [each for each in self._seen if isinstance(each, Task)]

    def classes(self, type: str) -> List[Any]:
        return [each for each in self._seen if not isinstance(each, Task) and each._type == type]

    def of(self, kind: Any) -> List[Schema]:
        if kind not in self._schemas:
            self._schemas[kind] = [schema_of(kind, [each]) if isinstance(each, Task) else schema_of(each)
                                   for each in self._seen if isinstance(each, Task) or each._type == kind._type]
        return self._schemas[kind]
