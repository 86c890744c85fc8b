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

# Unpacks the latest libraries for arm64, from the suites of Debian that the machine uses, which
# include the security updates. They are not installed, so the machine's own packages stay as they
# are.
fetch_arm64_libraries() (
  say "fetching the libraries for arm64"
  rm -rf "$ARM64"
  mkdir -p "$ARM64/lists/partial"
  cd "$ARM64" || exit
  apt-get indextargets --format 'deb [arch=arm64] $(REPO_URI) $(RELEASE) main' \
    'Created-By: Packages' 'Origin: Debian' 'Component: main' | sort -u >sources.list
  apt=(local_apt -o APT::Architecture=arm64 -o APT::Architectures::=arm64)
  "${apt[@]}" update
  boost=$(sed -n 's/^#define BOOST_LIB_VERSION "\(.*\)"/\1/p' /usr/include/boost/version.hpp)
  "${apt[@]}" download lib{boost,boost-json,boost-container,boost-system}"${boost/_/.}"-dev \
    libpugixml{-dev,1v5} libnghttp2-dev libprotozero-dev libssl-dev zlib1g-dev libcli11-dev \
    liblz4-dev libzstd-dev
  for package in *.deb; do dpkg-deb -x "$package" .; done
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
  # The page on PyPI. The empty line ends the header.
  printf 'Description-Content-Type: text/markdown\n\n' >>"$info/METADATA"
  cat scripts/packaging/wheel_description.txt >>"$info/METADATA"
  printf 'Wheel-Version: 1.0\nGenerator: sidestep\nRoot-Is-Purelib: false\n' >"$info/WHEEL"
  printf 'Tag: py3-none-%s\n' {manylinux2014,musllinux_1_1}_"$2" >>"$info/WHEEL"
  /usr/bin/python3 -m wheel pack --dest-dir "$PACKAGES" "$wheel" >&2
}

# pack PRESET ARCHITECTURE
pack() {
  # A library keeps the date of its Debian package, so an incremental build can miss its update.
  rm -rf "build/$1"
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
  check_current_openssl
  if [ -z "${1:-}" ]; then
    need arm64
    fetch_arm64_libraries
    check_same_openssl
  fi
  rm -rf "$PACKAGES" && mkdir -p "$PACKAGES"
  pack static x86_64
  try_packages x86_64 amd64
  if [ -z "${1:-}" ]; then
    pack static-arm64 aarch64
    try_packages aarch64 arm64 /usr/bin/qemu-aarch64-static
  fi
  (cd "$PACKAGES" && sha256sum sidestep* >SHA256SUMS)  # download.sh verifies a program with it
  (cd "$PACKAGES" && du --apparent-size -h -- *)
}
