"""Calls the actors of the shop with Holdfast's client: actors.py HOST:PORT calls|removal. The key is in the
environment."""
import asyncio
import multiprocessing
import sys
import unittest

import holdfast
import holdfast.aio

AT = sys.argv[1]
check = unittest.TestCase()


def add_tea(cart):
    cart.add("tea", 10)


def calls(m):
    cart = m.actor("cart", 100)
    check.assertEqual(2, cart.add("tea", 2))
    check.assertEqual(3, m.actor("cart", "100").add(count=1, sku="tea"))
    check.assertEqual(4, holdfast.within(cart, 60).add("tea", count=1))
    check.assertEqual(cart, m.find("cart/100"))
    check.assertIn("cart/100", str(cart))
    check.assertRaisesRegex(holdfast.Failed, "declined", cart.add_and_fail, "tea")
    with m.pipeline() as later:
        answers = [later(cart).add("tea", 1) for _ in range(3)]
    check.assertEqual([5, 6, 7], [answer.result() for answer in answers])
    child = multiprocessing.get_context("spawn").Process(target=add_tea, args=(cart,))
    child.start()
    child.join()
    carts = m.list([cart])
    check.assertEqual({"tea": 17}, carts[0].items())
    with m.named("till").Lock().lease(60) as held:
        check.assertEqual(18, holdfast.guarded(cart, held).add("tea", 1))

    m.actor("cart", "py/o'hara 100%*").add("tea", 1)
    check.assertEqual({"tea": 1}, m.find("cart/py/o%27hara 100%25%2A").items())
    check.assertEqual(1, m.actor("counter", "python").bump())
    check.assertEqual(2, m.find("counter/python").bump())
    check.assertRaisesRegex(holdfast.NoSuchObject, "cart, counter, stock", m.actor("kart", 1).items)
    check.assertRaisesRegex(holdfast.BadArguments, "255", m.actor("cart", "x" * 255).items)
    check.assertRaises(holdfast.BadArguments, m.actor("cart", "\ud800").items)


def an_object_that_a_program_calls_actor():
    class Own(holdfast.Manager):
        pass

    Own.register("actor")
    with Own(AT) as m:
        m.named("actor").Counter(7)
        check.assertEqual(8, m.actor().add())


async def with_asyncio():
    async with holdfast.aio.Manager(AT) as m:
        cart = m.actor("cart", 101)
        changes = holdfast.watch(cart)
        check.assertEqual(holdfast.State(0, []), await changes.__anext__())
        check.assertEqual([1, 2], await asyncio.gather(cart.add("tea", 1), cart.add("tea", count=1)))
        check.assertEqual({"items": {"tea": 1}}, (await changes.__anext__()).parts["state"])
        async with m.pipeline() as later:
            answer = later(cart).add("tea", 1)
        check.assertEqual(3, await answer.result())
        check.assertEqual({"tea": 3}, await holdfast.within(cart, 60).items())
        check.assertEqual(1, await m.actor("counter", "aio").bump())
        check.assertEqual(2, await (await m.find("counter/aio")).bump())


def removal(m):
    """The test deletes the cart, waits for its removal, and adds milk to the next one."""
    cart = m.actor("cart", "removed")
    changes = holdfast.watch(cart)
    check.assertIsInstance(next(changes), holdfast.State)
    print("WATCHING", flush=True)
    while next(changes).name != "deleted":
        pass
    print("DELETED", flush=True)
    input()
    successor = next(change for change in changes if isinstance(change, holdfast.Successor))
    check.assertEqual({"items": {"milk": 1}}, successor.facts[0].parts["state"])
    check.assertEqual({"milk": 1}, cart.items())


if __name__ == "__main__":
    with holdfast.Manager(AT) as manager:
        if sys.argv[2] == "removal":
            removal(manager)
        else:
            calls(manager)
            an_object_that_a_program_calls_actor()
            asyncio.run(with_asyncio())
