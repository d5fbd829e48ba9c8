#!/usr/bin/env bash
# Puts Node.js into the folder that is given, unless the one in PATH is new enough; Debian 12's own is not.
#
# NODEJS_ORG_MIRROR names another place than nodejs.org, as it does for nvm and node-gyp.
set -euo pipefail
folder=$1
needed=$(sed -n 's/.*"node": ">=\([0-9]*\)".*/\1/p' "$(dirname "$0")/lint/package.json")
there=$(node --version 2>/dev/null | sed 's/^v\([0-9]*\).*/\1/') || true
if ((needed <= ${there:-0})) && command -v npm >/dev/null; then
  exit
fi

echo "installing Node.js $needed in $folder" >&2
release=${NODEJS_ORG_MIRROR:-https://nodejs.org/dist}/latest-v$needed.x
processor=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
mkdir -p "$(dirname "$folder")"
download=$(mktemp -d "$folder.XXXXXX")
trap 'rm -rf "$download"' EXIT
fail() {
  echo "$1; put Node.js $needed or newer into PATH, or name a mirror in NODEJS_ORG_MIRROR" >&2
  exit 1
}
get() {
  curl --silent --show-error --fail --location "$release/$1"
}

listed=$(get SHASUMS256.txt | grep -- "-linux-$processor.tar.xz$") || fail "$release offers nothing for $processor"
read -r digest archive <<<"$listed"
get "$archive" >"$download/archive" || fail "$archive is not to be had"
sha256sum --check --status <<<"$digest  $download/archive" || fail "$archive has not the digest that is listed"
mkdir "$download/unpacked"
tar --extract --no-same-owner --file "$download/archive" --directory "$download/unpacked" --strip-components 1
rm -rf "$folder"
mv "$download/unpacked" "$folder"
