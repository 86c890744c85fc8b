# ./dev package: builds `sidestep` as one static program for Linux, packs it, and tries the
# packages. Sourced by ./dev.
# shellcheck shell=bash

PACKAGES=build/packages  # the finished files
ARM64=build/arm64-libraries

# debian_uri: the address from which this machine installs Debian's packages.
debian_uri() {
  apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Component: main' | head -n 1
}

# apt-get with the sources.list and the folder lists of the current directory.
local_apt() {
  apt-get -qq -o Acquire::Retries=3 -o "Dir::Etc::SourceList=$PWD/sources.list" \
    -o Dir::Etc::SourceParts=/dev/null -o "Dir::State::Lists=$PWD/lists" "$@"
}

# Unpacks Debian's libraries for arm64. They are not installed, so the machine's own packages stay
# as they are.
fetch_arm64_libraries() (
  [ ! -e "$ARM64/complete" ] || return 0
  say "fetching the libraries for arm64"
  mkdir -p "$ARM64/lists/partial"
  cd "$ARM64" || exit
  echo "deb [arch=arm64] $(debian_uri) bookworm main" >sources.list
  apt=(local_apt -o APT::Architecture=arm64 -o APT::Architectures::=arm64)
  "${apt[@]}" update
  "${apt[@]}" download lib{boost,boost-json,boost-container,boost-system}1.81-dev \
    libpugixml{-dev,1v5} libnghttp2-dev libprotozero-dev libssl-dev zlib1g-dev libcli11-dev
  for package in *.deb; do dpkg-deb -x "$package" .; done
  touch complete
)

# make_wheel FOLDER ARCHITECTURE: packs the program of this build for pip.
make_wheel() {
  local wheel=$1/wheel version info
  version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$1/CMakeCache.txt")
  info=$wheel/sidestep-$version.dist-info
  rm -rf "$wheel"
  mkdir -p "$info" "$wheel/sidestep-$version.data/scripts"
  cp "$1/bin/sidestep" "$wheel/sidestep-$version.data/scripts/"
  cp "$1/copyright" "$info/LICENSE"
  cp NOTICE "$info/"
  cat >"$info/METADATA" <<TEXT
Metadata-Version: 2.1
Name: sidestep
Version: $version
License: Apache-2.0, with libraries under LGPL-2.1-or-later and other licences; see LICENSE
TEXT
  sed -n 's/^CMAKE_PROJECT_DESCRIPTION:STATIC=/Summary: /p' "$1/CMakeCache.txt" >>"$info/METADATA"
  printf 'Wheel-Version: 1.0\nGenerator: sidestep\nRoot-Is-Purelib: false\n' >"$info/WHEEL"
  printf 'Tag: py3-none-%s\n' {manylinux2014,musllinux_1_1}_"$2" >>"$info/WHEEL"
  /usr/bin/python3 -m wheel pack --dest-dir "$PACKAGES" "$wheel" >&2
}

# pack PRESET ARCHITECTURE
pack() {
  build "$1" sidestep
  (cd "build/$1" && cpack -B "$OLDPWD/$PACKAGES") >&2
  rm -rf "$PACKAGES/_CPack_Packages"
  make_wheel "build/$1" "$2"
}

cmd_package() {
  case ${1:-} in
    "" | --quick) ;;
    *) die "package has no option $1" ;;
  esac
  need build grpc package
  rm -rf "$PACKAGES" && mkdir -p "$PACKAGES"
  pack static x86_64
  try_packages x86_64 amd64
  if [ -z "${1:-}" ]; then
    need arm64
    fetch_arm64_libraries
    pack static-arm64 aarch64
    try_packages aarch64 arm64 /usr/bin/qemu-aarch64-static
  fi
  (cd "$PACKAGES" && sha256sum sidestep* >SHA256SUMS)  # download.sh verifies a program with it
  (cd "$PACKAGES" && du --apparent-size -h -- *)
}
