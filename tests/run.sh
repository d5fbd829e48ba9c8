#!/usr/bin/env bash
# What `node-config/run.sh test` does once everything is installed: `cargo test`, with the arguments that are given.
#
# Cargo runs one program of tests after another, and those with whole nodes leave the cores idle for much of their
# time. So without arguments, those that only compute run beside the others, whenever these leave a core.
set -euo pipefail

# With many cores, the tests that run at once in one program need more open files than a login begins with.
ulimit -Sn hard

# Where a proxy is set, curl would ask it for the tests' own nodes. Packages are still fetched through it.
direct=${no_proxy:-${NO_PROXY:-}}
[[ "$direct" == '*' ]] || export no_proxy="localhost,127.0.0.1${direct:+,$direct}"

# None of these may have a deadline: they can be kept waiting for minutes. The one called `all` is the store's.
COMPUTING=(all dictionary dossiers exploration receipts rules simulation)

# Cargo cannot leave a program out, but it can have this script start each.
if [[ "${1:-}" == --unless-computing ]]; then
  program=${2##*/}
  [[ " ${COMPUTING[*]} " == *" ${program%-*} "* ]] || exec "${@:2}"
  echo "it runs beside the others, and its results come last"
  exit
fi

this=$(realpath "$0")
wrapper="build.rustc-wrapper=\"${this%/*}/../node-config/compiler/for-tests\""
runner="target.'cfg(all())'.runner=[\"bash\", \"$this\", \"--unless-computing\"]"
cargo=(cargo --config "$wrapper" test --release --workspace --locked --no-fail-fast)
(($# == 0)) || exec "${cargo[@]}" "$@"

"${cargo[@]}" --no-run
# In a pipe, Ctrl-C ends both, either one's failure counts, and what the first says waits for the second's end.
nice -n 19 "${cargo[@]}" "${COMPUTING[@]/#/--test=}" 2>&1 | {
  code=0
  "${cargo[@]}" --config "$runner" </dev/null || code=$?
  cat
  exit "$code"
}
