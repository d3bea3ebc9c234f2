"""Which calls a kit takes for repeats. clients/contract/actors has the rules that do not depend on Python's types."""
from typing import Any

import holdfast

from .deployments import DeployingCase
from .host import starts_hosts

TILL = """
    from datetime import datetime, timedelta
    from uuid import UUID

    class Size(enum.Enum):
        SMALL = "s"
        LARGE = "l"

    @dataclass
    class Line:
        sku: str
        count: int = 1
        notes: list[str] = field(default_factory=list)

    @dataclass
    class Gift:
        sku: str

    class Till(holdfast.Actor, type="deployed"):
        runs: int = 0

        def pay(self, cents: float = 0, price: Decimal = Decimal(0), size: Size = Size.SMALL, lines: list[Line] = [],
                tags: set[int] = set(), more: Any = None, at: Optional[datetime] = None, id: Optional[UUID] = None,
                either: Union[Line, Gift, None] = None, span: Optional[timedelta] = None) -> list[int]:
            self.runs += 1
            return [self.runs]
    """
SAME = (("2", "cents=2.0"), ("", "0, size=Size.SMALL"), ("price=Decimal('19.90')", "price='19.9'"),
        ("size=Size.LARGE", "size='l'"), ("size=Size.LARGE", "size='LARGE'"), ("tags={1, 2}", "tags=[2, 1]"),
        ("lines=[Line('a')]", "lines=[{'sku': 'a'}]"), ("more={'a': (1,), 'b': 2}", "more={'b': 2, 'a': [1]}"),
        ("at=datetime(2026, 1, 2)", "at='2026-01-02T00:00:00'"), ("id=UUID(int=1)", "id=str(UUID(int=1))"),
        ("span=timedelta(seconds=30)", "span='PT30S'"), ("span=timedelta(seconds=1)", "span=1_000_000"),
        ("either=Gift('a')", "either={'__type__': 'Gift', 'value': {'sku': 'a'}}"))
OTHER = (("2", "3"), ("2", ""), ("more=1", "more=True"), ("more=1", "more='1'"), ("more=[1, 2]", "more=[2, 1]"),
         ("more=[]", "more={}"), ("lines=[Line('a')]", "lines=[Line('a', 2)]"),
         ("either=Line('a')", "either=Gift('a')"))


class KitKeysTest(DeployingCase):
    def assert_repeats(self, module: Any, actor_at: Any) -> None:
        for key, (first, second) in enumerate(SAME + OTHER):
            with self.subTest(first=first, second=second):
                names = dict(vars(module), pay=holdfast.idempotent(actor_at(module.Till, key), "k").pay)
                self.assertRaises(TypeError, names["pay"], "no number")  # which leaves the key free
                eval("pay(%s)" % first, names).append("a change by the caller")
                if (first, second) in SAME:
                    self.assertEqual([1], eval("pay(%s)" % second, names))
                else:
                    self.assertRaises(holdfast.BadArguments, eval, "pay(%s)" % second, names)

    def test_the_form_of_the_arguments_does_not_matter(self) -> None:
        module = self.load(TILL)
        self.assert_repeats(module, holdfast.ActorKit(module.Till, "own").other)

    @starts_hosts
    def test_a_host_agrees(self) -> None:
        module = self.load(TILL)
        with holdfast.Manager() as m:
            self.assert_repeats(module, m.actor)

    def test_a_repeat_matches_after_a_rename_and_its_rollback(self) -> None:
        old = self.load(TILL).Till
        new = self.load(TILL.replace("def pay(self, cents: float", '''@holdfast.Formerly("pay")
        def settle(self, sum: Annotated[float, holdfast.Formerly("cents")]''')).Till
        kit = holdfast.ActorKit(old, 1)
        kit.idempotent("a").pay(cents=5)
        self.assertEqual([1], kit.restart(new).idempotent("a").settle(sum=5))
        kit.idempotent("b").settle(sum=5)
        self.assertEqual([2], kit.restart(old).idempotent("b").pay(cents=5))

    def test_the_kit_shows_the_state_and_the_entries_of_any_actor(self) -> None:
        module = self.load(TILL, """
            class Book(holdfast.Actor, type="deployed_book"):
                last: Optional[Line] = None
                lines: holdfast.Entries[int, Line]

                def note(self, sku: str) -> None:
                    self.last = self.lines[1] = Line(sku)
            """)
        kit, tea = holdfast.ActorKit(module.Till, 1, module.Book), module.Line("tea")
        kit.other(module.Book, "a/b").note("tea")
        kit.state_of(module.Book, "a/b").last.count = 9
        book = kit.state_of(module.Book, "a/b")
        self.assertEqual((tea, {1: tea}, None), (book.last, dict(book.lines), kit.state_of(module.Book, "new").last))
        self.assertRaisesRegex(holdfast.NoSuchObject, "give it the class",
                               holdfast.ActorKit(module.Till, 1).state_of, module.Book, 1)

    def test_refusals_are_exceptions_that_a_key_can_keep(self) -> None:
        for given, why in ("['SoldOut']", "list classes"), ("KeyError()", "list classes"), ("holdfast.Denied", "free"):
            self.assertRaisesRegex(TypeError, why, self.load, "class Till(holdfast.Actor, refusals=%s): ..." % given)
