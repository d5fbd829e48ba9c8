# ---- 1 genesis: it is the one that you trust, and names validators -------------------------------------------

not_checked() {
  ((with_document)) || printf 'any file: none was given\n'
  printf '%s\n' 'that the signers held these roles and keys at that time: a dossier shows it' \
    "that the outcome follows from the group's rules: a dossier shows it" \
    'that no later record withdrew or replaced this one: a dossier shows it'
  ((with_tip)) || printf 'that these validators were still in office when they signed\n'
  printf '%s\n' "that the validators' keys belong to the organisations named" \
    'that the validators did not tell somebody else another story'
  unseen
}

# What shows who was in office stands beside the proof, in pairs. Half of one shows nothing, and is no reason to go on
# as if there were none.
beside=$(dirname -- "$proof")
with_tip=0 epochs=0
both() { # ONE OTHER
  local name
  for name in "$@"; do [[ -e $beside/$name ]] || cannot_tell "$name is missing"; done
}
if [[ -e $beside/seal || -e $beside/seal.path ]]; then
  both seal seal.path
  with_tip=1
fi
for name in "$beside"/epochs/*; do
  [[ $name =~ /[0-9]{4}\.(entry|proof)$ ]] || continue
  epochs=$((epochs + 1))
done
epochs=$(((epochs + 1) / 2))
for ((at = 1; at <= epochs; at++)); do
  printf -v name 'epochs/%04d' "$at"
  both "$name.entry" "$name.proof"
done

check_name 1 genesis
check_tools
copy "$genesis" genesis
copy "$entry" entry
copy "$proof" proof
if ((with_tip)); then
  copy "$beside/seal" seal
  copy "$beside/seal.path" seal.path
fi
mkdir "$work/epochs"
for ((at = 1; at <= epochs; at++)); do
  printf -v name 'epochs/%04d' "$at"
  copy "$beside/$name.entry" "$name.entry"
  copy "$beside/$name.proof" "$name.proof"
done
! grep -qa $'\r$' "$work/genesis" || cannot_tell "the receipt's line ends were changed on its way: dos2unix changes them back"
trust_genesis "$work/genesis"
held "$genesis_found"

# ---- 2 entry: a record of this ledger, and an outcome --------------------------------------------------------

check_name 2 entry
read_entry "$work/entry"
then=
[[ ${record[ledger text]} == "$ledger" ]] || then=", when it was ${record[ledger text]}"
for ((at = 0; ; at++)); do
  finding="findings\\$at\""
  result=${outcome[${finding}result text]-}
  [[ -n $result ]] || break
  [[ $result != broken ]] ||
    then+="; it broke $(shown "${outcome[${finding}rule text]}"), $(shown "${outcome[${finding}clause text]}")"
done
held "is a record $(shown "${record[type text]}") that the ledger took${number:+ as$number} in block \
${outcome[height number]} at $taken$then"

# ---- 3 file: it is one of the documents that the record names ------------------------------------------------

check_name 3 file
if ((with_document)); then
  { content=sha256:$(sha256 <"$document") && size=$(bytes_of "$document"); } 2>/dev/null ||
    cannot_tell "the file ${document@Q} cannot be read"
  fields=$(documents_of "$r" | sed -n "s/^$content $size //p" | awk '!seen[$0]++' | paste -s -d ,)
  [[ -n $fields ]] || not_verified 10 "this is not the recorded file: yours is $content of $size bytes"
  held "is what the record names as ${fields//,/, }: $content of $size bytes"
else
  held 'none was given'
fi

# ---- 4 signatures: each signer's, over the record's line, under the key that it names ------------------------

check_name 4 signatures
check_signatures
held "hold: ${signed_by#, }"

# ---- 5 inclusion: the entry is in the log whose head the proof shows, where the proof says -------------------

check_name 5 inclusion
read_receipt "$work/proof" ||
  case $fault_in in
    head) not_verified 11 "the proof is malformed: $fault" ;;
    signatures) not_verified 12 "the checkpoint is malformed: $fault" ;;
  esac
[[ $head_origin == "$origin" ]] || not_verified 11 'the proof is of another log'
is_included "$(leaf_hash "$work/entry")" "$index" "$head_size" "$head_root" || not_verified 11 "$fault"
held "entry $index of $head_size is in the log with root sha256:$head_root"

# ---- 6 validators: a quorum of those in office has signed the log's head -------------------------------------

check_name 6 validators
walk_epochs "$work/epochs" "$epochs"
read_receipt "$work/proof"
known=0
for name in "${head_names[@]}"; do ! place "$name" "${cosigners[@]:0:n}" >/dev/null || known=$((known + 1)); done
((${#head_names[@]} == 0 || 0 < known)) ||
  cannot_tell "the log's head is signed by no validator of the last epoch that is shown"
accept_checkpoint || not_verified 12 "$fault"
if ((with_tip)); then
  wrong='the head of the log is not of the epoch of its validators'
  read_text "$work/seal.path"
  ((length <= 4096)) && [[ -n $ended && ${lines[0]} == 'index '* ]] &&
    is_number "${lines[0]#index }" && are_hashes "${lines[@]:1}" && hashes_of "${lines[@]:1}" ||
    not_verified 11 "$wrong: the path to the seal is malformed"
  ((${lines[0]#index } == head_size - 1)) || not_verified 11 "$wrong: the seal is not the last entry"
  is_included "$(leaf_hash "$work/seal")" "${lines[0]#index }" "$head_size" "$head_root" ||
    not_verified 11 "$wrong: $fault"
  read_seal "$work/seal" || seal_unread "$wrong: the seal is none"
  is_of_term "$epochs" || not_verified 12 "$wrong: the seal names another epoch or policy"
  validators_found+="; in office in epoch $epochs at block ${seal[height number]}"
elif ((epochs)); then
  cannot_tell "the seal under the log's head is not here, so that nothing shows whose term it was"
fi
held "$validators_found"

verified
