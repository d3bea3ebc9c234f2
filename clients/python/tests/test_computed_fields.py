"""Pydantic's computed fields are in results over HTTP, and nowhere else."""
import json
from unittest import mock

import holdfast
from holdfast import actor_names

from .host import starts_hosts
from .marks import is_installed, needs
from .test_shown_results import HttpCase

if is_installed("pydantic"):
    with mock.patch.dict(actor_names.defined):  # or later private hosts would run these
        from .invoices import CASES, KINDS, ONLY_RESULTS, Draft, Invoice, Remembering


@starts_hosts
@needs("pydantic")
class ComputedTest(HttpCase):
    def setUp(self) -> None:
        super().setUp()
        self.m.run_actors(Invoice, Draft)

    def test_a_result_and_its_repeat_have_them_and_a_caller_may_send_them_back(self) -> None:
        with self.assertLogs("holdfast") as log:
            for actor in "actors/invoice/1/", "actors/draft/1/":
                for name, (_, _, shown) in {**CASES, **ONLY_RESULTS}.items():
                    with self.subTest(actor + name):
                        for _ in "first", "repeat":
                            self.assertEqual({"result": shown}, self.ask(actor + "get_" + name, "", name))
                        if name in CASES:
                            self.assertEqual({"result": True}, self.ask(actor + "equals_" + name, json.dumps([shown])))
        self.assertEqual(1, str(log.output).count("computed fields of Failing"))
        self.assertNotRegex(str(log.output), "hunter2|in_euros|inEuros|asLine")

    def test_the_document_has_them_as_output_and_states_and_other_callers_lack_them(self) -> None:
        self.assertEqual({"result": KINDS[Remembering]}, self.ask("actors/invoice/1/keep", "", "key"))
        self.assertEqual({"cents": 250}, holdfast.idempotent(self.m.actor("invoice", 1), "key").keep())
        self.assertEqual({"last": {"cents": 250}}, self.m.state("invoice", 1))
        schemas = self.ask("openapi.json")["components"]["schemas"]
        for kind, shown in KINDS.items():
            with self.subTest(kind.__name__):
                schema = schemas["invoice." + kind.__name__]
                self.assertEqual({name: name != "cents" for name in shown},
                                 {name: each.get("readOnly", False) for name, each in schema["properties"].items()})
                self.assertLessEqual(set(schema.get("required", ())), {"cents"})
        self.assertEqual("decimal", schemas["invoice.Line"]["properties"]["in_euros"]["format"])
        self.assertEqual({"readOnly": True}, schemas["invoice.Masked"]["properties"]["in_euros"])

    def test_a_host_leaves_out_the_bytes_of_a_pickle_that_only_pydantic_can_encode(self) -> None:
        holdfast.idempotent(self.m.actor(Invoice, 1), "key").attachment()
        self.assertEqual({"result": {"scan": {}}}, self.ask("actors/invoice/1/attachment", "", "key"))
