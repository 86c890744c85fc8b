#!/usr/bin/env bash
# Downloads the static program of a release for this machine, and verifies it. The action calls it.
#   download.sh REPOSITORY_URL TAG FOLDER     writes FOLDER/bin/sidestep
# If there is no such program, or the download fails, it says so, writes no program and exits
# with 0. A wrong checksum is an error.
set -euo pipefail
repository=$1 tag=$2 folder=$3

give_up() {
  echo "sidestep is built from its source, because $1."
  exit 0
}

# fetch FILE
fetch() {
  curl --fail --silent --show-error --location --retry 2 --connect-timeout 20 --max-time 300 \
    --output "$folder/$1" "$repository/releases/download/$tag/$1" \
    || give_up "$1 of the release $tag could not be downloaded"
}

rm -f "$folder/bin/sidestep"  # of an earlier step, which may have used another release
[[ $tag =~ ^v[0-9]+\.[0-9]+\.[0-9]+$ ]] || give_up "the action is not used by the tag of a release"
archive=sidestep-${tag#v}-$(uname -s | tr '[:upper:]' '[:lower:]')-$(uname -m).tar.gz
mkdir -p "$folder"
fetch SHA256SUMS
expected=$(awk -v file="$archive" '$2 == file { print $1 }' "$folder/SHA256SUMS")
[ -n "$expected" ] || give_up "the release $tag has no $archive"
fetch "$archive"
actual=$(sha256sum <"$folder/$archive" | cut -d ' ' -f 1)
if [ "$actual" != "$expected" ]; then
  echo "$archive has the checksum $actual, but SHA256SUMS of the release says $expected." >&2
  exit 1
fi
tar -xzf "$folder/$archive" --strip-components=1 -C "$folder"
echo "sidestep is the static program of the release $tag."
