"""Keys of actors have the names that the contract gives them."""
import json
import sys
import unittest

from holdfast.actor_names import actor_at, proxy_type
from holdfast.values import Reference

from .cases import CONTRACT

VECTORS = json.loads((CONTRACT / "names" / "actor-keys.json").read_text(encoding="utf-8"))


class ActorNamesTest(unittest.TestCase):
    def test_each_key_has_its_name(self):
        for case in VECTORS["keys"]:
            self.assertEqual(case["name"], actor_at("cart", case["key"]).name)

    def test_the_listed_code_points_are_escaped_and_no_others(self):
        ranges = [[int(end, 16) for end in text.split("-")] for text in VECTORS["escaped"]]
        listed = {point for ends in ranges for point in range(ends[0], ends[-1] + 1)}
        every = [chr(point) for point in range(sys.maxunicode + 1)]
        written = ("".join("%%%02X" % byte for byte in one.encode()) if ord(one) in listed else one for one in every)
        self.assertTrue(actor_at("cart", "".join(every)).name == "cart/" + "".join(written))

    def test_a_whole_number_is_written_in_decimal(self):
        self.assertEqual(["cart/-7", "cart/18446744073709551616"], [actor_at("cart", n).name for n in (-7, 2 ** 64)])

    def test_other_keys_and_types_are_refused(self):
        for type, key in ("cart", True), ("cart", 1.0), ("cart", b"1"), ("cart", None), ("a/b", 1), ("", 1), (1, 1):
            self.assertRaisesRegex(TypeError, "of an actor is text", actor_at, type, key)

    def test_an_actor_does_not_get_the_proxy_of_a_built_in_type(self):
        self.assertEqual("", proxy_type(actor_at("counter", 1)))
        self.assertEqual("counter", proxy_type(Reference("counter", "counter/1", 7)))
