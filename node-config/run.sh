#!/usr/bin/env bash
# Installs what a build needs on Debian 12, Rust too, then does one thing.
#
#   bash node-config/run.sh demo    four validators, FG DLT's records (arguments go to `plenary demo`)
#   bash node-config/run.sh test    the tests
#   bash node-config/run.sh packages    what a build and the tests need, and nothing else
#   bash node-config/run.sh package    a Debian package of Plenary (the profile is dist, or the one that is given)
set -euo pipefail
cd "$(dirname "$0")/.."
NODEJS=${XDG_CACHE_HOME:-$HOME/.cache}/plenary/nodejs
export PATH="$PWD/node-config/compiler:$HOME/.cargo/bin:$NODEJS/bin:$PATH"
X86_64=x86_64-unknown-linux-gnu

as_root() {
  if ((EUID == 0)); then "$@"; else sudo "$@"; fi
}

install() { # packages of Debian, of which those that are there stay as they are
  local missing=() package
  for package in "$@"; do
    dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
  done
  if ((${#missing[@]} > 0)); then
    echo "installing ${missing[*]}" >&2
    as_root apt-get update -qq
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >&2
  fi
}

rust() { # through rustup, since Debian 12's own is too old
  local needed there
  needed=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
  there=$(cargo --version 2>/dev/null | cut -d ' ' -f 2) || true
  if [[ "$(printf '%s\n' "$needed" "$there" | sort --version-sort | tail -n 1)" == "$there" ]]; then
    return
  fi
  echo "installing Rust $needed or newer with rustup, for this user alone" >&2
  if command -v rustup >/dev/null; then
    # Whatever else this user builds keeps its toolchain.
    rustup toolchain install stable --no-self-update >&2
    export RUSTUP_TOOLCHAIN=stable
  elif [[ -n "$(apt-cache madison rustup)" ]]; then
    install rustup
    rustup default stable
  else
    install ca-certificates curl
    curl --proto '=https' --tlsv1.2 --silent --show-error --fail https://sh.rustup.rs | sh -s -- -y
  fi
}

avoid_blanks() { # jemalloc is not built in a folder whose path has one; the finished program still comes into target
  [[ "${CARGO_BUILD_BUILD_DIR:-$(realpath -m "${CARGO_TARGET_DIR:-target}")}" == *[[:space:]]* ]] || return 0
  local builds=${XDG_CACHE_HOME:-$HOME/.cache}/plenary/builds
  if [[ "${CARGO_BUILD_BUILD_DIR:-$builds}" == *[[:space:]]* ]]; then
    echo "a build needs a folder without a blank in its path; name one in CARGO_BUILD_BUILD_DIR" >&2
    exit 2
  fi
  echo "building in $builds, since the path of the usual folder has a blank" >&2
  export CARGO_BUILD_BUILD_DIR="$builds/{workspace-path-hash}"
}

to_build() { # and what is wanted besides
  avoid_blanks
  install clang g++ make pkg-config libclang-dev openssl openssh-client "$@"
  rust
}

to_test() { # besides: a browser, other people's verifiers, a wrong clock, a proxy, and what judges service and package
  to_build ca-certificates chromium curl faketime libatomic1 python3-venv shellcheck systemd xz-utils
  bash tests/nodejs.sh "$NODEJS"
  command -v promtool >/dev/null || install_alone prometheus usr/bin/promtool
  command -v nginx >/dev/null || install_alone nginx usr/sbin/nginx
  command -v cargo-deb >/dev/null || cargo install cargo-deb --locked
}

install_alone() { # package, and the program in it: the package would start a service
  local folder
  folder=$(mktemp -d)
  echo "installing ${2##*/} out of the package $1" >&2
  as_root apt-get update -qq
  (cd "$folder" && apt-get download -qq -o APT::Sandbox::User=root "$1")
  dpkg-deb --fsys-tarfile "$folder/$1"_*.deb |
    as_root tar --extract --directory /usr/local/bin --strip-components 3 "./$2"
  rm -r "$folder"
}

as_tested() { # builds the program, and prints its place
  # There are no examples, but asking for them gives the libraries the features that tests add. Without those, the
  # tests would compile tokio anew, and all that uses it.
  cargo build --release --locked --workspace --bins --examples --message-format json-render-diagnostics |
    sed -n 's/.*"executable":"\([^"]*\/plenary\)".*/\1/p'
}

shared_rocksdb() { # prints the folder of the library that demonstration and tests are linked with
  local folder
  folder=$(cargo check --release --locked --message-format json |
    sed -n 's/.*"out_dir":"\([^"]*\/librocksdb-sys\/[^"]*\)".*/\1/p')
  [[ -f "$folder/librocksdb.a" ]] || {
    echo "the build of RocksDB is not found" >&2
    return 1
  }
  echo "$folder"
}

build() { # profile, and flags for the compiler
  # These take the place of those in .cargo/config.toml, which says why the first is wanted.
  local flags=(-Cforce-frame-pointers=yes "${@:2}")
  # With a target the flags reach no build script, so that a machine without their instructions can build it too.
  CARGO_ENCODED_RUSTFLAGS=$(IFS=$'\x1f' && echo "${flags[*]}") \
    cargo build --profile "$1" --locked --target "$(rustc --print host-tuple)"
}

train() { # the program's place, and the file for what the compiler learns of which code runs often
  local counts
  rustup component add llvm-tools
  build dist -Cprofile-generate
  counts=$(mktemp -d)
  # Code that does not run here is made small rather than fast.
  LLVM_PROFILE_FILE=$counts/%m.profraw "$1" testnet bench --quiet --seconds 10 \
    --participants 500 --organisations 500 --positions 1000 --also catch-up,pages >/dev/null
  "$(rustc --print target-libdir)/../bin/llvm-profdata" merge --output "$2" "$counts"
  rm -r "$counts"
}

package() { # profile, whose folder has the same name, but for dev
  local target=${CARGO_TARGET_DIR:-target} folder=${1/#dev/debug} stage=target/package host trained=()
  host=$(rustc --print host-tuple)
  local built=$target/$folder program=$target/$host/$folder/plenary
  command -v cargo-deb >/dev/null || cargo install cargo-deb --locked
  # RocksDB's C++ is two fifths of a build, and gains little from what makes these differ.
  ROCKSDB_LIB_DIR=$(shared_rocksdb)
  PLENARY_COMMIT=$(git rev-parse HEAD || echo unknown)
  export PLENARY_COMMIT ROCKSDB_LIB_DIR ROCKSDB_STATIC=1
  rm -rf "$stage"
  mkdir -p "$stage/lib" "$built"
  if [[ "$1" == dist ]]; then
    train "$program" "$stage/plenary.profdata"
    trained=("-Cprofile-use=$PWD/$stage/plenary.profdata")
  fi
  build "$1" "${trained[@]}"
  cp --remove-destination "$program" "$built/plenary"
  if [[ "$host" == "$X86_64" ]]; then
    # curve25519-dalek takes IFMA as the sign to verify with AVX-512.
    build "$1" "${trained[@]}" -Ctarget-cpu=x86-64-v4 -Ctarget-feature=+avx512ifma
    strip -o "$stage/lib/plenary-x86-64-v4" "$program"
  fi
  cp node-config/choose-build "$stage/lib"
  "$built/plenary" man "$stage/man" --quiet
  gzip --best --no-name "$stage"/man/*
  "$built/plenary" completions bash >"$stage/plenary"
  "$built/plenary" completions zsh >"$stage/_plenary"
  "$built/plenary" completions fish >"$stage/plenary.fish"
  cargo deb --package plenary-cli --profile "$1" --no-build --locked
}

case "${1:-}" in
packages) to_test ;;
package)
  to_build
  package "${2:-dist}"
  ;;
demo)
  to_build
  program=$(as_tested)
  exec "$program" demo "${@:2}"
  ;;
test)
  to_test
  exec bash tests/run.sh "${@:2}"
  ;;
*)
  sed -n 's/^# \{0,1\}//p' "$0" >&2
  exit 2
  ;;
esac
