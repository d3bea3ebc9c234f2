"""A queue that all programs share by its name: jobs.py HOST:PORT KEYFILE"""
import pathlib
import sys

import holdfast

key = pathlib.Path(sys.argv[2]).read_bytes().strip()
with holdfast.Manager(sys.argv[1], authkey=key) as m:
    jobs = m.named("jobs").Queue()            # found, or made
    jobs.put({"number": 7})
    job = jobs.lease(lease=60)                # if this program dies, another one gets the job
    print(job["item"])
    jobs.acknowledge(job["id"])
