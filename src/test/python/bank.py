#!/usr/bin/env python3
"""Moves money between accounts: bank.py HOST:PORT KEY ACCOUNTS SEED

Goes on until the event "closed" is set, and prints how many payments were made."""
import random
import sys

import holdfast


def main() -> None:
    address, key, accounts, seed = sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4])
    made, chance = 0, random.Random(seed)
    with holdfast.Manager(address.split(","), key, patience=120, lease=120) as bank:
        counters = [bank.named("account-%d" % each).Counter() for each in range(accounts)]
        closed = bank.named("closed").Event()
        print("connected", flush=True)
        while not made or not closed.wait(0.05):
            payer, payee = chance.sample(counters, 2)
            amount = chance.randrange(1, 80)
            try:
                with bank.batch() as together:
                    together.must(together(payer).add(-amount), ">=", 0)
                    together(payee).add(amount)
                made += 1
            except holdfast.Failed as refused:
                assert refused.type == "RequirementError", refused
    print("paid", made)


if __name__ == "__main__":
    main()
