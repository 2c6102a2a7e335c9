#!/bin/sh
# Makes the keys of a cluster with OpenSSL 3. Existing files stay: to renew a certificate, delete it and run this again.
set -eu

if [ $# -lt 2 ]; then
  cat >&2 <<END
Usage: [OWNER=user] $0 FOLDER NODE_ID...

  ca.key            signs the certificates; keep it away from the nodes
  ca.crt            for every node
  receipts.key      for every node; signs receipts
  ID.key, ID.crt    for that node; valid for five years

OWNER is the user that runs the nodes. It gets all files except ca.key.
END
  exit 64
fi

mkdir -p "$1"
cd "$1"
shift
umask 077

new_key() {
  [ -e "$1" ] || openssl genpkey -algorithm ed25519 -out "$1"
}

if [ ! -e ca.crt ]; then
  new_key ca.key
  new_key receipts.key
  openssl req -x509 -config /dev/null -key ca.key -subj "/CN=Quorumbook members" -days 7300 \
    -addext basicConstraints=critical,CA:TRUE -out ca.crt
fi

for id; do
  new_key "$id.key"
  [ -e "$id.crt" ] || openssl req -x509 -config /dev/null -CA ca.crt -CAkey ca.key -key "$id.key" -subj "/CN=$id" \
    -days 1825 -addext basicConstraints=CA:FALSE -addext "subjectAltName=DNS:$id" -out "$id.crt"
  [ -z "${OWNER:-}" ] || chown "$OWNER" ca.crt receipts.key "$id.key" "$id.crt"
done
