"""A worker with TLS and a user, which runs until its input ends. Arguments: module and hosts."""
import importlib
import os
import ssl
import sys
from pathlib import Path

import holdfast

module, hosts = sys.argv[1:]
code = importlib.import_module(module)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.load_verify_locations("host.pem")
key = Path("wallets.key").read_text().strip()
with holdfast.Manager(hosts.split(","), key, user="wallets", tls=tls) as manager:
    manager.run_actors(code.Wallet, code.Kiosk)
    print("READY", os.getpid(), flush=True)
    sys.stdin.read()
