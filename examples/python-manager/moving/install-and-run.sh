#!/usr/bin/env bash
# Installs Holdfast in a new Python environment, and runs the moved programs there. Needs Python 3.15 or later, and no Java.
# Run it in an empty directory: install-and-run.sh WHEELS
set -eu
wheels=$1
example=$(cd "$(dirname "$0")" && pwd)

python3 -m venv environment
environment/bin/pip install --quiet "$wheels"/holdfast_client-*.whl
environment/bin/pip install --quiet "$(ls "$wheels"/holdfast_server-*.whl)[java]"
export PATH=$PWD/environment/bin:$PATH
trap 'kill $(jobs -p)' EXIT
cp "$example"/*.py .

echo "with a host of its own:"
python3 after.py

# Any free port, so that this also works beside another host. Leave out --bridge and --python for the usual ones.
holdfast serve --bridge 127.0.0.1:0 --python 127.0.0.1:0 --declare orders=joinable_queue \
  --declare stock=dict,durability=memory \
  --declare stock_lock=lock >host.log &
until grep -qs READY host.log; do
  kill -0 $! # ends this script if the host has ended
  sleep 0.1
done
bridge=$(sed 's/.*"bridge":"\([^"]*\)".*/\1/' host.log)
python=$(sed 's/.*"python":"\([^"]*\)".*/\1/' host.log)
holdfast worker after:Shop --at "$python" --authkey-file data/authkey --processes 1 >worker.log &
until [ "$(grep -cs READY worker.log)" = 2 ]; do # one process has the objects, and one runs functions
  kill -0 $!
  sleep 0.1
done

echo "at a host, with Holdfast's client:"
python3 after.py "$bridge"

echo "at a host, with multiprocessing:"
for run in 1 2 3; do
  python3 shop.py "$python" data/authkey open
  python3 desk.py "$python" data/authkey &
  desk=$!
  python3 desk.py "$python" data/authkey &
  python3 shop.py "$python" data/authkey close
  wait $desk $!
done
