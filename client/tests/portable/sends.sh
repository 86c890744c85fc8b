#!/usr/bin/env bash
# sends.sh SIDESTEP TEST…: runs client_test against servers whose broker b is killed, then frozen.
set -euo pipefail
folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -r "$folder"' EXIT
mkfifo "$folder/address"
for fault in killed frozen; do
  "$1" serve --topic T --fault b=$fault >"$folder/address" &
  read -r address <"$folder/address"
  NAMESRV_ADDR=$address "${@:2}"
  kill $!
  wait $!
done
