"""docs/python-reference.md describes the client as it is."""
import re
import unittest
from typing import Set

import holdfast
import reference

PAGE = reference.PAGE.read_text(encoding="utf-8")
OPERATIONS = reference.OPERATIONS_PAGE.read_text(encoding="utf-8")


def passages(page: str, length: int) -> Set[str]:
    """All runs of this many words."""
    words = re.findall(r"\w+", page.lower())
    return {" ".join(words[start:start + length]) for start in range(len(words) - length + 1)}


class ReferenceTest(unittest.TestCase):
    def test_the_page_is_fresh(self) -> None:
        self.assertTrue(reference.page() == PAGE, "docs/python-reference.md is stale; run clients/python/reference.py")

    def test_it_has_all_that_the_package_exports(self) -> None:
        for name in holdfast.__all__:
            self.assertTrue(re.search(r"(?m)^(### %s$|\| `%s` |- `holdfast\.%s\()" % (name, name, name), PAGE), name)

    def test_it_has_every_method_of_every_proxy(self) -> None:
        for kind in reference.PROXIES:
            classes = (*kind.__mro__, reference.LIKE.get(kind, kind))
            sections = "".join(text for each in classes for text in re.findall(
                r"(?ms)^### %s$(.*?)^#" % reference.title(each), PAGE))
            operations = "".join(re.findall(r"(?ms)^Operations:.*?\n$", sections))
            listed = re.findall(r"(?m)^- \[?`(\w+)", sections) + re.findall(r"`(\w+)`", operations)
            self.assertEqual({name for name in dir(kind) if not name.startswith("_")}, set(listed), kind)

    def test_only_keys_of_dicts_are_in_milliseconds(self) -> None:
        self.assertRegex(PAGE, r"`ttl`\S+`\(key: K\) -> Optional\[float\]`<br>\n.* seconds")
        self.assertEqual([], re.findall(r"(?m)^- (?:`[\w.]+|\[\S+\)`)\([^`]*_ms\b", PAGE))
        self.assertEqual([], re.findall(r"\b(?:per|timeout|patience)_ms\b", PAGE))  # options that Python names per, …

    def test_it_repeats_no_long_passage_of_the_operations(self) -> None:
        self.assertEqual(set(), passages(PAGE, 20) & passages(OPERATIONS, 20))

    def test_a_method_links_to_the_one_description_of_its_operation(self) -> None:
        for kind, name, anchor in (("JoinableQueue", "qsize", "queuesize"), ("RLock", "wait", "lockawait"),
                                   ("Dict", "pop", "dictpop"), ("Array", "concat", "arrayconcat")):
            methods = reference.public(reference.ancestors(getattr(holdfast.proxies, kind)))
            self.assertEqual("operations.md#" + anchor, methods[name].operation)
