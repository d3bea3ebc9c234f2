"""docs/python-reference.md describes the client as it is."""
import re
import unittest
from typing import Set

import generate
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
            self.assertTrue(re.search(r"(?m)^(### %s$|- `(holdfast\.)?%s[(`])" % (name, name), PAGE), name)

    def test_each_method_of_a_proxy_is_listed_or_is_an_operation_of_a_linked_type(self) -> None:
        for kind in reference.PROXIES:
            classes = (*kind.__mro__, reference.LIKE.get(kind, kind))
            sections = "".join(text for each in classes for text in re.findall(
                r"(?ms)^### %s$(.*?)^#" % reference.title(each), PAGE))
            found = {*re.findall(r"(?m)^- `(\w+)", sections), *re.findall(r"`(\w+)`\scalls\s`", sections)}
            for heading, declaration in reference.declared(classes):
                self.assertIn(reference.link(heading, "operations.md"), sections)
                found.update(generate.identifier(each["name"]) for each in declaration["operations"])
            self.assertEqual(set(), {name for name in dir(kind) if not name.startswith("_")} - found, kind)

    def test_a_summary_is_the_first_sentence_without_its_example(self) -> None:
        for doc, expected in (("Waits 0.1 s for\n`a. b`. More.", "Waits 0.1 s for `a. b`."),
                              ("The key: `42`. More.", "The key."), ("A part: d.at(1).append(2)", "A part."),
                              ("Ends it: all is null\n\nMore.", "Ends it: all is None."),
                              ("One of < *", r"One of \< \*."), ("@param name: its name", "")):
            self.assertEqual(expected, reference.first_sentence(doc))

    def test_no_parameter_is_in_milliseconds(self) -> None:
        self.assertEqual([], re.findall(r"\w_ms\b", PAGE.partition(reference.MARK)[2]))
        for kind in reference.PROXIES:
            for each in reference.public(reference.ancestors(kind)).values():
                self.assertNotRegex(each.signature, r"_ms\b")

    def test_it_repeats_no_long_passage_of_the_operations(self) -> None:
        self.assertEqual(set(), passages(PAGE, 20) & passages(OPERATIONS, 20))

    def test_a_method_with_another_name_than_its_operation_names_that(self) -> None:
        self.assertIn("`qsize` calls `size`", PAGE)
        self.assertNotIn("put_many", PAGE)
