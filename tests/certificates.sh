#!/bin/sh
# Writes certificates for tests to a folder: an authority, and what it has signed. All keys are PEM
# files without a password, except locked.key and rc4.key.
#   tests/certificates.sh FOLDER
set -eu
mkdir -p "$1"
cd "$1"

key() { openssl genpkey -quiet -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$1.key"; }

# signed NAME OPTION…: a certificate for 127.0.0.1. The options say when it is valid.
signed() {
  name=$1; shift
  key "$name"
  openssl req -new -key "$name.key" -subj "/CN=$name" -addext subjectAltName=IP:127.0.0.1 \
    -out "$name.csr"
  openssl x509 -req -in "$name.csr" -CA ca.pem -CAkey ca.key -copy_extensions copy "$@" \
    -out "$name.pem" 2>/dev/null
}

key ca
openssl req -x509 -key ca.key -subj "/CN=test authority" -days 30 -out ca.pem
signed server -days 30
# OpenSSL 3.0 has no options for dates, and OpenSSL 3.5 refuses a negative number of days.
signed expired -days -1 || signed expired -not_before 20200101000000Z -not_after 20200102000000Z
signed client -days 30
openssl pkey -in client.key -aes128 -passout pass:opensesame -out locked.key
openssl pkcs8 -topk8 -provider legacy -provider default -v1 PBE-SHA1-RC4-128 -in client.key \
  -passout pass:opensesame -out rc4.key
openssl genpkey -quiet -algorithm ED25519 -out ed25519.key
