"""Calls the parcels of CommonNamesTest."""
import sys

import holdfast

RENAMED = {"batch": (), "drop": (), "expire_after": (1,), "facts": (), "never_expire": (), "put_back": (1,), "who": ()}

with holdfast.Manager(("127.0.0.1", int(sys.argv[1])), b"key") as m:
    for parcel in (m.actor("parcel", "python"), m.find(sys.argv[2])):
        for name, arguments in RENAMED.items():
            try:
                getattr(parcel, name)(*arguments)
            except holdfast.BadArguments as refusal:
                assert "'%s_'" % name in str(refusal) or name == "expire_after", refusal
            else:
                raise AssertionError(name + " has run the operation of the host")
            getattr(parcel, name + "_")(*arguments)
        assert (parcel.describe(), parcel.cancel(1)) == ("describe", "cancel")
        assert len([each for each in parcel.ran() if each != "made"]) == len(RENAMED) + 2
        getattr(parcel, "$drop")()
    assert m.actor("parcel", "python").ran() == []

    for key in ("d'arcy", "o%27hara"):
        done = m.actor("parcel", "python " + key)
        call = {"object": holdfast.actor_name("parcel", "python " + key), "op": "note", "args": [key]}
        m.named("plans").Schedule().after("python " + key, 0, call)
        while done.ran() != [key]:
            pass
print("all answers fit")
