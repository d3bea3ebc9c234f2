"""docs/python-reference.md describes the client as it is."""
import re
import unittest

import holdfast
import reference

from .marks import also_on

PAGE = reference.PAGE.read_text(encoding="utf-8")


@also_on("all")
class ReferenceTest(unittest.TestCase):
    def test_the_page_is_fresh(self) -> None:
        self.assertTrue(reference.page() == PAGE, "docs/python-reference.md is stale; run clients/python/reference.py")

    def test_it_has_all_that_the_package_exports(self) -> None:
        for name in holdfast.__all__:
            self.assertTrue(re.search(r"(?m)^(### %s$|\| `%s` |\| `holdfast\.%s\()" % (name, name, name), PAGE), name)

    def test_it_has_every_method_of_every_proxy(self) -> None:
        for kind in reference.PROXIES:
            sections = "".join(text for each in kind.__mro__ for text in re.findall(
                r"(?ms)^### %s$(.*?)^#" % reference.title(each), PAGE))
            listed = re.findall(r"(?m)^\| `(\w+)", sections)
            self.assertEqual({name for name in dir(kind) if not name.startswith("_")}, set(listed), kind)

    def test_only_keys_of_dicts_are_in_milliseconds(self) -> None:
        self.assertRegex(PAGE, r"\| `ttl\(key: K\)` \| `Optional\[float\]` \| [^|]* seconds")
        self.assertEqual([], re.findall(r"(?m)^\| `[\w.]+\([^`]*_ms\b", PAGE))
        self.assertEqual([], re.findall(r"\b(?:per|timeout|patience)_ms\b", PAGE))  # options that Python names per, …
