"""Refuses to start with a switch that no longer has an effect, because the program may rely on it."""
import os

_STEPS = {
    "HOLDFAST_PROXIES": "Proxies of one object are equal, and a worker's exception keeps its class. Use id(proxy) for "
                        "distinct keys, and catch holdfast.Outage in place of ConnectionError",
    "HOLDFAST_VALUE_FORMS": "Values become the classes that their annotations name. Annotate what must stay plain as "
                            "dict or Any",
    "HOLDFAST_WAITS": "It applied only to Java. Pass a Wait there, in place of a timeout of the Future",
}


def refuse_removed_switches() -> None:
    """@raises RuntimeError: with the upgrade step of the first one that is set"""
    for name, step in _STEPS.items():
        if os.environ.get(name):
            raise RuntimeError("the environment variable %s was removed. %s. Then unset it; docs/upgrading.md has the "
                               "steps" % (name, step))
