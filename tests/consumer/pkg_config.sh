#!/bin/sh
# Builds the consumer with the flags that pkg-config prints for an installed package, and runs it.
#
#     pkg_config.sh PREFIX COMPILER
set -eu
cd "$(dirname "$0")/project"
export PKG_CONFIG_PATH="$1/lib/pkgconfig"
flags=$(pkg-config --cflags --libs sidestep)
case $flags in *-std=*) echo "sidestep.pc overrides the language standard: $flags"; exit 1 ;; esac
# shellcheck disable=SC2086 # several flags
"$2" -std=c++20 -Iown consumer.cpp -o "$1/consumer" $flags
LD_LIBRARY_PATH="$1/lib" "$1/consumer"
