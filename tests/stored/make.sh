#!/usr/bin/env bash
# Makes the home of a ledger that goes on with one validator, as PROGRAM stores it, with a backup, a vault, and the
# receipts and dossiers that PROGRAM gives of it. Its group is synthetic, and its records are those of `life.txt`.
#   tests/stored/make.sh PROGRAM tests/stored/layout-N.tar.xz
#
# A released layout is kept for ever, made by the first program that was released with it:
#   layout-2.tar.xz    commit 9daedbe
#
# It needs Debian's faketime.
set -euo pipefail
program=$(realpath "${1:?which program?}"); archive=$(realpath -m "${2:?which archive?}")
life=$(realpath "$(dirname "$0")/life.txt")
export LC_ALL=C HOME; HOME=$(mktemp -d)
unset XDG_STATE_HOME XDG_CONFIG_HOME PLENARY_HOME PLENARY_NODE
# Its records are older than the clock of any machine that goes on with it.
library=$(echo /usr/lib/*/faketime/libfaketime.so.1)
behind=$(($(date -d 2019-10-01T13:00Z +%s) - $(date +%s)))
network=$HOME/stored; node=$network/nodes/secretariat
run() {
  FAKETIME=$behind FAKETIME_DONT_FAKE_MONOTONIC=1 LD_PRELOAD=$library "$program" --no-input --quiet "$@"
}
plenary() { run --home "$node" "$@"; }
trap 'run testnet down --home "$network" >/dev/null 2>&1 || true; rm -rf "$HOME"' EXIT
cd "$HOME"

# The life below is one under edition 1 of the rules, which earlier programs leave a new network in unasked.
bare=()
if [[ $("$program" testnet up --help) == *--bare* ]]; then bare=(--bare); fi
run testnet up --home "$network" --validators 1 "${bare[@]}" >/dev/null
cp "$network/people/tsb" "$network/people/tsag" .
form() { "$program" "$@" --example 2>/dev/null; }
for file in {document,question,reason,reasons,response,scope,form,work-plan}.pdf text.docx data.csv; do
  echo "A synthetic $file." >"$file"
done
form ruleset bind >terms.toml
terms=$(plenary ruleset bind terms.toml --group fg-dlt --key tsag | grep -om1 'sha256:[0-9a-f]*')
form group establish | sed "s/sha256:1*\"/$terms\"/" >group.toml
plenary group establish group.toml --group fg-dlt --key tsag
form organization register >organization.toml
plenary organization register organization.toml --key tsb

# Nobody is called so; the ledger has commitments to the name, and the vault what opens them.
plenary key new --file delegate --no-passphrase
printf 'name = "Ada Example"\nemail = "ada@example.org"\n' >identity.toml
plenary vault commit identity.toml --out . >commitments.toml
pid=$(sed -n 's/^pid = "\(.*\)"/\1/p' commitments.toml)
form participant enroll | sed "/^pid/d; /^commitments/d" >rest.toml
sed '/^$/,$d' commitments.toml | cat - rest.toml <(sed -n '/^\[commitments/,$p' commitments.toml) >person.toml
plenary participant enroll person.toml --key tsb
plenary vault import "$pid.name.disclosure" "$pid.email.disclosure" --vault "$network/vault"

while read -r type key edit; do
  form record make "$type" | sed "s/0\{31\}1/$pid/; $edit" >form.toml
  plenary record make "$type" form.toml --key "$key" >/dev/null
  rm -rf form.toml.receipt
done < <(grep -v '^#' "$life")

mkdir "$network/given"
for entry in $(plenary records list --limit 100 --json | sed -n 's/^ *"index": \([0-9]*\).*/\1/p'); do
  plenary receipt get "$entry" --out "$network/given/$entry.receipt" >/dev/null
done
for subject in deliverable/D1.1 meeting/1 contribution/DLT-I-001; do
  plenary dossier get "$subject" --out "$network/given/${subject/\//@}.tar" >/dev/null
done
plenary backup create "$network/backup"
plenary rpc call ledger_getHead >"$network/head.json"
run testnet down --home "$network"
rm -f "$node"/{pid,log,lock,admin} "$node"/data/LOG*
tar --create --sparse --sort=name --owner=0 --group=0 --mtime=@0 --directory "$HOME" stored | xz -9 >"$archive"
