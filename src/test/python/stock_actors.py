"""Calls the actors of the shop with the standard library alone: stock_actors.py HOST:PORT calls|declared|later. The key
is in the environment."""
import multiprocessing
import os
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from multiprocessing.managers import RemoteError, SyncManager

check = unittest.TestCase()


class Shop(SyncManager):
    pass


for typeid in "cart", "kart", "counter", "get_cart", "get_shelf":
    Shop.register(typeid)


def add_tea(cart):
    cart.add("tea", 10)


def calls(m):
    cart = m.cart(200)
    check.assertEqual(2, cart.add("tea", 2))
    check.assertEqual(3, m.cart(key="200").add("tea", count=1))
    check.assertRaisesRegex(Exception, "declined", cart.add_and_fail, "tea")
    for method in "spawn", "fork":
        child = multiprocessing.get_context(method).Process(target=add_tea, args=(cart,))
        child.start()
        child.join()
    carts = m.list([cart])
    check.assertEqual({"tea": 23}, carts[0].items())
    check.assertEqual(1, m.cart("stock/o'hara*").add("tea", 1))
    check.assertEqual(1, m.counter("stock").bump())
    check.assertRaisesRegex(RemoteError, "no worker offers 'kart'", m.kart, "200")


def declared(m):
    check.assertEqual(1, m.get_cart("it's").add("tea", 1))
    check.assertEqual({"tea": 1}, m.cart("it's").items())
    check.assertEqual({}, m.get_cart("it's", fresh=True).items())
    m.get_shelf(3, column="b").add("tea", 1)
    check.assertEqual({"tea": 1}, m.cart("3/b").items())
    for arguments in (), (1, 2), (1.5,):
        check.assertRaisesRegex(RemoteError, "takes one argument, the key", m.cart, *arguments)


def later(m):
    """Uses a proxy again when the test says so. A new thread has a new connection, as it needs after a restart."""
    cart = m.cart("removed")
    print("HAS", cart.items(), flush=True)
    input()
    with ThreadPoolExecutor() as other:
        print("HAS", other.submit(cart.items).result(), flush=True)


if __name__ == "__main__":
    host, port = sys.argv[1].split(":")
    key = multiprocessing.current_process().authkey = os.environ["HOLDFAST_AUTHKEY"].encode()
    manager = Shop((host, int(port)), key)
    manager.connect()
    {"calls": calls, "declared": declared, "later": later}[sys.argv[2]](manager)
