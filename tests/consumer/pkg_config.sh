#!/bin/sh
# Builds the consumer with the flags that pkg-config prints for an installed package, and runs it.
#
#     pkg_config.sh PREFIX COMPILER [PACKAGE SOURCE]
set -eu
cd "$(dirname "$0")/project"
export PKG_CONFIG_PATH="$1/lib/pkgconfig"
package=${3:-sidestep}
program=$1/$package-consumer
flags=$(pkg-config --cflags --libs "$package")
case $flags in *-std=*) echo "$package.pc overrides the language standard: $flags"; exit 1 ;; esac
# shellcheck disable=SC2086 # several flags
"$2" -std=c++20 -Iown "${4:-consumer.cpp}" -o "$program" $flags
LD_LIBRARY_PATH="$1/lib" "$program"
