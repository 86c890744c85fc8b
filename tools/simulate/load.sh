# Clients under load, in virtual time and over sockets. Sourced by ./dev.
# shellcheck shell=bash

load_sockets() {
  need build sample
  build release sidestep
  python3 -B tools/simulate/over_sockets.py build/release/bin/sidestep "$@"
}

cmd_load() {
  local sidestep=build/release/bin/sidestep
  case ${1:-} in
    "" | --quick | --write | --plot) ;;
    --sockets) shift; load_sockets "$@"; return ;;
    *) die "load has no option $1" ;;
  esac
  need build sample plot
  build release sidestep
  case ${1:-} in
    --plot) python3 -B tools/simulate/plot.py "$sidestep" "$REPORT/plots" ;;
    --write)
      python3 -B tools/simulate/load.py "$sidestep" --write
      python3 -B tools/simulate/plot.py "$sidestep" docs grey-spell --client strict --client 5.5.0-off ;;
    *) python3 -B tools/simulate/load.py "$sidestep" --jobs "$JOBS" --csv "$REPORT/load.csv" "$@" ;;
  esac
}
