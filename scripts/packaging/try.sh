# Tries the packages in an empty root, in bare Debian roots, and with pip. Sourced by ./dev.
# shellcheck shell=bash

TRIALS=build/trials

# debian_root RELEASE: makes a folder with the essential packages of this Debian release, and prints
# its name.
debian_root() {
  local root=$TRIALS/$1
  if [ ! -e "$root.complete" ]; then
    say "making a bare Debian $1"
    as_root rm -rf "$root"
    as_root mmdebstrap --quiet --variant=essential "$1" "$root" "$(debian_uri)" >&2
    touch "$root.complete"
  fi
  echo "$root"
}

# inside ROOT COMMAND…: runs the command in this root, without a network and without rights.
inside() { as_root unshare --net chroot --userspec=65534:65534 "$@"; }

CONFORM=(conform --rule modern --clock --part vectors)

# A bare Debian has no Python. So its adapter replays the answers of the sample port. $1: the
# program
record_answers() {
  rm -f "$TRIALS/answers"
  "$1" "${CONFORM[@]}" \
    -- sh -c "python3 -B examples/port/adapter.py | tee -a $TRIALS/answers" >/dev/null
  cat >"$TRIALS/adapter" <<'SH'
while read -r verb rest; do
  if [ "$verb" = select ]; then read -r answer <&3 && printf '%s\n' "$answer"; fi
done 3</answers
SH
}

# The adapter of a port that always chooses the first queue of a topic.
write_wrong_adapter() {
  cat >"$TRIALS/wrong_adapter" <<'SH'
while read -r verb topic broker rest; do
  case $verb in
    route) eval "first_of_$topic=\$broker" ;;
    select) eval "echo sidestep: \$first_of_$topic/0" ;;
  esac
done
SH
}

# try_in_debian RELEASE PACKAGE PROGRAM…
try_in_debian() {
  local root program rc=0
  root=$(debian_root "$1")
  as_root cp "$TRIALS"/{adapter,answers,wrong_adapter} "$2" "$root/"
  as_root chroot "$root" dpkg --force-architecture --install "/$(basename "$2")" >&2
  program=(inside "$root" "${@:3}")
  "${program[@]}" "${CONFORM[@]}" --out /tmp -- sh /adapter >/dev/null \
    || die "sidestep rejects right answers in Debian $1"
  "${program[@]}" conform --rule round-robin --part vectors --out /tmp/wrong \
    -- sh /wrong_adapter >/dev/null || rc=$?
  [ $rc = 1 ] || die "sidestep exits with $rc instead of 1 for a wrong port in Debian $1"
}

# check_licences FILE: the licences of an installed package, which has NOTICE in the same folder.
check_licences() {
  local text licence title
  text=$(<"$1")
  for licence in /usr/share/common-licenses/{Apache-2.0,LGPL-2.1,GPL-3}; do
    [[ $text == *"$(<"$licence")"* ]] || die "$1 lacks the text of ${licence##*/}"
  done
  # These come with Debian's notices, which may change.
  for title in "Boost Software License - Version 1.0" "GCC RUNTIME LIBRARY EXCEPTION"; do
    [[ $text == *"$title"* ]] || die "$1 lacks the $title"
  done
  cmp NOTICE "${1%/*}/NOTICE" || die "${1%/*} lacks our NOTICE"
}

# The program for x86-64 contains the machine's own OpenSSL.
check_current_openssl() {
  local installed latest
  apt_get update --error-on=any  # by default, it silently keeps an old list
  installed=$(dpkg-query -W -f '${Version}' libssl-dev:amd64)
  latest=$(LC_ALL=C apt-cache policy libssl-dev:amd64 | awk '$1 == "Candidate:" { print $2 }')
  [ "$installed" = "$latest" ] || die "OpenSSL is $installed, but Debian has $latest." \
    "Run apt-get upgrade, and then ./dev package again"
}

# Neither program may lack a security update of the other. Each is built from scratch, and so
# contains the OpenSSL of the package that is compared here.
check_same_openssl() {
  local x86_64 arm64
  x86_64=$(dpkg-query -W -f '${Version}' libssl-dev:amd64)
  arm64=$(dpkg-deb -f "$ARM64"/libssl-dev_*.deb Version)
  [ "$x86_64" = "$arm64" ] || die "OpenSSL is $x86_64 for x86-64, but $arm64 for arm64." \
    "Run apt-get update and apt-get upgrade, and then ./dev package again"
}

# try_packages ARCHITECTURE DEBIAN_ARCHITECTURE [EMULATOR]
try_packages() {
  local empty=$TRIALS/empty pip=$TRIALS/pip emulator=() release program
  say "trying the packages for $1"
  as_root rm -rf "$empty" "$pip"
  mkdir -p "$empty"
  tar -xzf "$PACKAGES"/sidestep-*-linux-"$1".tar.gz --strip-components=1 -C "$empty"
  record_answers build/static/bin/sidestep
  write_wrong_adapter
  if [ -n "${3:-}" ]; then
    emulator=(/emulator)
    for release in empty bookworm trixie; do as_root cp "$3" "$TRIALS/$release/emulator"; done
  fi
  cp /bin/true "$empty/bin/"  # needs a shared library
  ! inside "$empty" /bin/true 2>/dev/null \
    || die "$empty is not empty: a program with shared libraries runs there"
  inside "$empty" "${emulator[@]}" /bin/sidestep check --list >/dev/null \
    || die "sidestep needs more than its own file"
  for release in bookworm trixie; do
    try_in_debian "$release" "$PACKAGES"/sidestep_*_"$2".deb "${emulator[@]}" /usr/bin/sidestep
  done
  /usr/bin/python3 -m pip install --quiet --disable-pip-version-check --root-user-action ignore \
    --no-index --only-binary :all: --platform "manylinux2014_$1" \
    --target "$pip" "$PACKAGES"/sidestep-*_"$1".whl
  # All packages contain the same program, so each root has tried it for all of them.
  for program in "$pip/bin/sidestep" "$TRIALS"/{bookworm,trixie}/usr/bin/sidestep; do
    cmp "$empty/bin/sidestep" "$program" || die "$program is not the program of the tar.gz"
  done
  check_licences "$empty/share/doc/sidestep/copyright"
  check_licences "$TRIALS/bookworm/usr/share/doc/sidestep/copyright"
  check_licences "$pip"/sidestep-*.dist-info/LICENSE
}
