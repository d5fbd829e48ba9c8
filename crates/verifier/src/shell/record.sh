# ---- Records -------------------------------------------------------------------------------------------------

NAME40='[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?'
PART='[A-Za-z0-9.-]+'
SUBJECT="$PART(/$PART){0,5}"
S='signers\\[0-9]+'
F='findings\\[0-9]+'
either() { local IFS='|' && printf %s "$*"; } # PATTERN…
RECORD=$(either '\\ object ' 'body( object |["\]).*' '(at|expires|signed) text .*' 'kind text record' \
  'ledger text sha256:[0-9a-f]{64}' "group text $NAME40" 'signers array ' "$S object " "$S\"(as|who) text $NAME40" \
  'type text .*' 'v number 1')
OUTCOME=$(either '\\ object ' 'kind text outcome' 'v number 1' 'height number .*' 'time text .*' 'number text .*' \
  'subjects array ' "subjects\\\\[0-9]+ text $SUBJECT" 'findings array ' "$F object " "$F\"facts( object |[\"\\]).*" \
  "$F\"(clause|rule) text .*" "$F\"result text (met|waived|broken|noted)")

# read_entry FILE NAMED: a record of this ledger and an outcome, into the arrays `record` and `outcome`, their signers
# and subjects into arrays of their own, and the lines of the signatures into `armour`; all values of the record are in
# $r. It stops where the entry is none, with a reason that NAMED begins and with the code in $entry_code.
entry_code=11
declare -A record=() outcome=()
r=$work/line.values
o=$work/outcome.values
no_entry() { not_verified "$entry_code" "$named$1"; } # WHY
read_entry() {
  local named=${2-} lines length ended malformed signed expires who key parts
  read_text "$1"
  ((length <= 65535)) || no_entry 'the entry is larger than a ledger takes'
  ((2 <= ${#lines[@]})) && [[ -n $ended ]] ||
    no_entry 'the entry is not a record file and an outcome line, each line ended by a line feed'
  ((length - ${#lines[-1]} - 1 <= 49152)) || no_entry 'the record file is larger than a ledger takes'
  armour=("${lines[@]:1:${#lines[@]}-2}")
  printf '%s\n' "${lines[0]}" >"$work/line"

  malformed='the record is malformed'
  read_line "${lines[0]}" "$r" &&
    load "$r" record "(at|expires|group|kind|ledger|signed|type) text|v number|body object|$S object|$S\"(as|who) text" &&
    [[ ${record[kind text]-} == record ]] || no_entry "$malformed"
  [[ ${record[v number]-} == 1 ]] || cannot_tell "the record's line has a format that this verifier does not know"
  fits "$r" "$RECORD" || no_entry "$malformed: a field is unknown or not of its form"
  [[ -v record['body object'] && -v record['type text'] ]] || no_entry "$malformed"
  milliseconds "${record[at text]-}" && milliseconds "${record[signed text]-}" && signed=$ms &&
    milliseconds "${record[expires text]-}" && expires=$ms || no_entry "$malformed: a time"
  ((signed < expires && expires - signed <= 30 * 86400000)) ||
    no_entry "$malformed: expires must be after signed, by 30 days at most"
  signers=()
  while key="signers\\${#signers[@]}" who=${record["$key\"who text"]-} && [[ -n $who ]]; do
    signers+=("${record["$key\"as text"]-} $who")
  done
  n_signers=${#signers[@]} parts=0
  for key in "${!record[@]}"; do [[ $key != signers* ]] || parts=$((parts + 1)); done
  # An object has a key once, so where the sum is right each has all.
  ((1 <= n_signers && n_signers <= 21 && parts == 3 * n_signers)) && differ "${signers[@]}" ||
    no_entry "$malformed: its signers"

  malformed='the outcome is malformed'
  read_line "${lines[-1]}" "$o" &&
    load "$o" outcome "(kind|number|time) text|(height|v) number|(subjects|findings) array|subjects.[0-9]+ text|$F object\
|$F\"((clause|rule|result) text|facts object)" &&
    [[ ${outcome[kind text]-} == outcome ]] || no_entry "$malformed"
  [[ ${outcome[v number]-} == 1 ]] || cannot_tell 'the outcome line has a format that this verifier does not know'
  fits "$o" "$OUTCOME" || no_entry "$malformed: a field"
  subjects=()
  while key="subjects\\${#subjects[@]} text" && [[ -n ${outcome[$key]-} ]]; do
    ((${#outcome[$key]} <= 128)) || no_entry "$malformed: a subject"
    subjects+=("${outcome[$key]}")
  done
  parts=0
  for key in "${!outcome[@]}"; do
    # A finding has four parts.
    case $key in findings*\"*) parts=$((parts + 1)) ;; findings\\*) parts=$((parts - 4)) ;; esac
  done
  ((parts == 0)) || no_entry "$malformed: a finding"
  [[ -v outcome['height number'] && -v outcome['time text'] && -v outcome['subjects array'] &&
    -v outcome['findings array'] ]] || no_entry "$malformed: a field is missing"
  milliseconds "${outcome[time text]}" || no_entry "$malformed: its time"
  [[ -v record['ledger text'] ]] || no_entry 'the record is malformed'
  ledger_at "${outcome[height number]}"
  [[ ${record[ledger text]} == "$held_by" ]] ||
    no_entry "the record was signed for the ledger ${record[ledger text]}, not for this one"
  taken=${outcome[time text]}
  number=${outcome[number text]+ $(shown "${outcome[number text]}")}
}

# documents_of VALUES: what a record names as a document, which is every object of its body with a digest and a number
# of bytes: both, and as what, such as `reasons`. In a sorted object "bytes" stands first.
documents_of() {
  awk '
    $1 ~ /^body".*"bytes$/ && $2 == "number" { of = $1; sub(/"bytes$/, "", of); bytes[of] = $3 }
    $1 ~ /^body".*"digest$/ && $2 == "text" && $3 ~ /^sha256:[0-9a-f]+$/ && length($3) == 71 && NF == 3 {
      sub(/"digest$/, "", $1)
      if (!($1 in bytes)) next
      field = substr($1, 6)
      gsub(/\\[0-9]+/, "", field)
      gsub(/"/, ".", field)
      print $3, bytes[$1], field
    }' "$1"
}

string() { printf %08x "${#1}" && hex "$1"; } # TEXT, as SSH writes it
MAGIC=$(hex SSHSIG)00000001
ED=$(string ssh-ed25519)00000020
SK=$(string sk-ssh-ed25519@openssh.com)00000020
PURPOSE=$(string plenary-record)00000000$(string sha512)
ED_SIGNATURE="$PURPOSE"00000053$(string ssh-ed25519)00000040
SK_SIGNATURE="$PURPOSE"00000067$(string sk-ssh-ed25519@openssh.com)00000040
H='[0-9a-f]'
ED_BLOB="^${MAGIC}00000033$ED($H{64})$ED_SIGNATURE($H{128})\$"
SK_BLOB="^${MAGIC}000000($H{2})$SK($H{64})000000($H{2})($H*)$SK_SIGNATURE($H{128})${H}[13579bdf]$H{8}\$"

# is_application LENGTH DIGITS: whether that can name what a hardware key is bound to: 1 to 64 printable characters.
is_application() { ((${#2} == 2 * 16#$1)) && [[ $2 =~ ^([2-6]$H|7[0-9a-e]){1,64}$ ]]; }

# is_member_key KIND BASE64: whether that is a public key as OpenSSH writes it, of a kind that members may have.
is_member_key() {
  local digits point
  unbase64 "$2" || return 1
  case $1 in
    ssh-ed25519) [[ $digits =~ ^$ED($H{64})$ ]] && point=${BASH_REMATCH[1]} ;;
    sk-ssh-ed25519@openssh.com)
      [[ $digits =~ ^$SK($H{64})000000($H{2})($H*)$ ]] && point=${BASH_REMATCH[1]} &&
        is_application "${BASH_REMATCH[2]}" "${BASH_REMATCH[3]}"
      ;;
    *) return 1 ;;
  esac && is_sound_point "$point"
}

# signature_holds BASE64: one signature over the record's line, armoured in $work/one; it leaves the key's fingerprint.
signature_holds() {
  local digits point='' signature application said
  unbase64 "$1" || return 1
  if [[ $digits =~ $ED_BLOB ]]; then
    point=${BASH_REMATCH[1]} signature=${BASH_REMATCH[2]}
  elif [[ $digits =~ $SK_BLOB ]]; then
    # A hardware key's: it is bound to an application, and its lowest flag says that it was touched.
    point=${BASH_REMATCH[2]} application=${BASH_REMATCH[4]} signature=${BASH_REMATCH[5]}
    ((16#${BASH_REMATCH[1]} == 70 + ${#application} / 2)) && is_application "${BASH_REMATCH[3]}" "$application" || return 1
  else
    is_passkey_signature "$digits" || return 1
    knows_passkeys || cannot_tell 'the ssh-keygen here verifies no signatures of passkeys: that of Debian 12 does'
  fi
  [[ -z $point ]] || is_strict "$point" "$signature" || return 1
  # Whether the ledger takes this key for the signer's is asked elsewhere; here it says itself which one it is.
  said=$(ssh-keygen -Y check-novalidate -n plenary-record -s "$work/one" <"$work/line" 2>/dev/null) || return 1
  fingerprint=${said##* }
}

# check_tools: whether openssl and ssh-keygen verify a signature that holds. Old ones, and those that are confined to
# other algorithms, know no Ed25519, and would refuse every signature.
KNOWN_SIGNATURE=(
  U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgYsAMcTHVGKhAvlgSa/EwcqDaov
  77G5TmqoE0YJONeGAAAAAOcGxlbmFyeS1yZWNvcmQAAAAAAAAABnNoYTUxMgAAAFMAAAAL
  c3NoLWVkMjU1MTkAAABA3nNbaPwlOS7JClriY3fZdk/qUyy3KNHbidFjjiYVeeBZucLtWm
  0fTPPV5iWSssdtqNPfSF3kVxQP7qxxwhiEDw==
)
check_tools() {
  # The second example of RFC 8032, 7.1.
  verifies 3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c \
    92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00 \
    r || cannot_tell 'the openssl here verifies no Ed25519 signatures: that of Debian 12 does'
  printf 'Plenary\n' >"$work/line"
  printf '%s\n' '-----BEGIN SSH SIGNATURE-----' "${KNOWN_SIGNATURE[@]}" '-----END SSH SIGNATURE-----' >"$work/one"
  signature_holds "$(printf %s "${KNOWN_SIGNATURE[@]}")" ||
    cannot_tell 'the ssh-keygen here verifies no Ed25519 signatures: that of Debian 12 does'
}

# check_signatures NAMED: each signer's signature over the record's line, under the key that it names. It leaves who
# signed with which key, and stops where one does not hold, with a reason that NAMED begins.
unsigned() { not_verified 13 "$named$1"; } # WHY
check_signatures() {
  local named=${1-} n_signatures=0 one='' body='' line
  signed_by=
  for line in "${armour[@]}"; do
    if [[ -z $one ]]; then
      [[ $line == '-----BEGIN SSH SIGNATURE-----' ]] || unsigned "the record's signatures are malformed"
      one=$line$'\n' body=
    elif [[ $line == '-----END SSH SIGNATURE-----' ]]; then
      n_signatures=$((n_signatures + 1))
      ((n_signatures <= n_signers)) || unsigned 'there are more signatures than signers'
      printf '%s\n' "$one$line" >"$work/one"
      ((${#one} + ${#line} + 1 <= 2048)) && signature_holds "$body" ||
        unsigned "signature $n_signatures over the record does not hold"
      signed_by+=", ${signers[n_signatures - 1]} with $fingerprint"
      one=
    else
      # As ssh-keygen breaks lines: after 70 characters, and nowhere else.
      ((${#body} % 70 == 0 && 1 <= ${#line} && ${#line} <= 70)) || unsigned "the record's signatures are malformed"
      one+=$line$'\n' body+=$line
    fi
  done
  [[ -z $one ]] || unsigned "the record's signatures are malformed"
  ((n_signatures == n_signers)) || unsigned "there are $n_signatures signatures where $n_signers belong"
}
