# ---- Bytes ---------------------------------------------------------------------------------------------------

# BSD's wc puts blanks before its number.
counted() { local number && number=$(wc "$1" <"$2") && printf '%s\n' "${number// /}"; }
bytes_of() { counted -c "$1"; }
lines_of() { counted -l "$1"; }

# read_text FILE: its lines into `lines`, their bytes into `length`, and whether the last has its line feed into `ended`.
read_text() {
  local line=
  length=0 ended=
  # Bash drops zero bytes; another byte that is allowed nowhere takes their place.
  tr '\0' '\1' <"$1" >"$work/text"
  mapfile lines <"$work/text"
  for line in "${lines[@]}"; do length=$((length + ${#line})); done
  [[ $line != *$'\n' ]] || ended=yes
  lines=("${lines[@]%$'\n'}")
}

# differ WORD…: whether no two are the same.
differ() {
  local word
  local -A seen=()
  for word in "$@"; do seen["=$word"]=; done
  ((${#seen[@]} == $#))
}

# copy FILE AS: a file is read once, and no further than any of its kind may be long. Its name is quoted where it is
# shown, since whoever made the folder may have put there what moves or erases text on a terminal.
copy() {
  { head -c "${3:-70000}" <"$1" >"$work/$2"; } 2>/dev/null || cannot_tell "the file ${1@Q} cannot be read"
}

sha256() {
  local line
  line=$(sha256sum) && printf %s "${line%% *}"
}

# Digits and base64 are turned into bytes and back by bash itself: starting a program for each would take most of
# the time.

# hex TEXT: its bytes as digits.
hex() {
  local at
  for ((at = 0; at < ${#1}; at++)); do printf %02x "'${1:at:1}"; done
}

# unhex DIGITS: the bytes.
unhex() {
  local at escaped=
  for ((at = 0; at < ${#1}; at += 2)); do escaped+=\\x${1:at:2}; done
  printf %b "$escaped"
}

declare -A sextets=([=]=0)
for at in {A..Z} {a..z} {0..9} + /; do sextets[$at]=$((${#sextets[@]} - 1)); done

# unbase64 TEXT [BYTES]: its bytes as digits, into `digits`, if TEXT is their one spelling: padded, and with the bits
# that the last character has over being zero.
unbase64() {
  local at four group
  [[ $1 =~ ^[A-Za-z0-9+/]*([A-Za-z0-9+/]|[AEIMQUYcgkosw048]=|[AQgw]==)$ ]] && ((${#1} % 4 == 0)) || return 1
  digits=
  for ((at = 0; at < ${#1}; at += 4)); do
    four=${1:at:4}
    printf -v group %06x "$((${sextets[${four:0:1}]} << 18 | ${sextets[${four:1:1}]} << 12 | \
      ${sextets[${four:2:1}]} << 6 | ${sextets[${four:3:1}]}))"
    digits+=$group
  done
  [[ $1 != *= ]] || digits=${digits%??}
  [[ $1 != *== ]] || digits=${digits%??}
  [[ -z ${2-} ]] || ((${#digits} == 2 * $2))
}

# BASE64_32: the one base64 spelling of 32 bytes.
BASE64_32='^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$'

# is_number TEXT: decimal, below 2^53, in its one spelling. Nothing else may reach shell arithmetic.
is_number() { [[ $1 =~ ^(0|[1-9][0-9]{0,15})$ ]] && (($1 < 1 << 53)); }

# milliseconds TEXT: since 1970, into `ms`, if TEXT is the one spelling of a time that there is.
milliseconds() {
  local year month day seconds days=(0 31 28 31 30 31 30 31 31 30 31 30 31)
  [[ $1 =~ ^([0-9]{4})-([0-9]{2})-([0-9]{2})T([01][0-9]|2[0-3]):([0-5][0-9]):([0-5][0-9])(\.([0-9]{3}))?Z$ &&
    ${BASH_REMATCH[7]} != .000 ]] || return 1
  year=$((10#${BASH_REMATCH[1]})) month=$((10#${BASH_REMATCH[2]})) day=$((10#${BASH_REMATCH[3]}))
  seconds=$(((10#${BASH_REMATCH[4]} * 60 + 10#${BASH_REMATCH[5]}) * 60 + 10#${BASH_REMATCH[6]}))
  ms=$((10#${BASH_REMATCH[8]:-0}))
  ((year % 4 != 0 || (year % 100 == 0 && year % 400 != 0))) || days[2]=29
  ((1970 <= year && 1 <= month && month <= 12 && 1 <= day && day <= days[month])) || return 1
  # Days since 1970, by the usual count of leap years in years that begin in March.
  ((month > 2 ? (month -= 3) : (month += 9, year -= 1))) || :
  day=$((year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day - 719469))
  ms=$(((day * 86400 + seconds) * 1000 + ms))
  ((ms <= 253402207200000))
}

# ---- JSON lines ----------------------------------------------------------------------------------------------

# is_text TEXT: whether it is UTF-8.
is_text() { [[ $1 != *[$'\x80'-$'\xff']* ]] || iconv -f UTF-8 -t UTF-16 <<<"$1" >/dev/null 2>&1; }

# read_json FILE VALUES: reads the values of a file that is one canonical line, ended by a line feed.
read_json() {
  local lines
  mapfile lines <"$1"
  # Bash drops zero bytes, and so a line that has any is shorter than its file.
  [[ ${#lines[@]} == 1 && ${lines[0]} == *$'\n' ]] && ((${#lines[0]} == $(bytes_of "$1"))) &&
    read_line "${lines[0]%$'\n'}" "$2"
}

# read_line LINE VALUES: writes a line for each value in such a line: path, kind and text, such as
# `signers\0"who text tsb`. In a path, " stands before a key and \ before a place in a list; keys hold neither of
# them, nor spaces. The path of the whole is \. Texts stay escaped. Fails on every other spelling.
read_line() {
  is_text "$1" && awk '
    function take(character) { if (substr(s, p, 1) != character) exit 1; p++ }
    function text(   from) {
      take("\"")
      for (from = p; ; p++) {
        if (!match(substr(s, p), /["\\]/)) exit 1
        p += RSTART
        if (substr(s, p - 1, 1) == "\"") return substr(s, from, p - 1 - from)
        if (substr(s, p, 1) !~ /["\\n]/) exit 1
      }
    }
    function value(path, depth,   opened, closing, n, key, last) {
      opened = substr(s, p, 1)
      if (opened == "{" || opened == "[") {
        if (depth == 0) exit 1
        closing = opened == "{" ? "}" : "]"
        print path (opened == "{" ? " object " : " array ")
        p++
        if (substr(s, p, 1) == closing) { p++; return }
        for (n = 0; ; n++) {
          if (opened == "{") {
            key = text()
            if (key !~ /^[!-~]+$/ || key ~ /\\/ || (0 < n && key "" <= last "")) exit 1
            last = key
            take(":")
            value(path == "\\" ? key : path "\"" key, depth - 1)
          } else value(path "\\" n, depth - 1)
          if (substr(s, p, 1) == closing) { p++; return }
          take(",")
        }
      } else if (opened == "\"") {
        print path " text " text()
      } else if (match(substr(s, p, 5), /^(true|false)/)) {
        print path " flag " substr(s, p, RLENGTH)
        p += RLENGTH
      } else if (match(substr(s, p, 17), /^(0|[1-9][0-9]*)/)) {
        key = substr(s, p, RLENGTH) ""
        if (16 < length(key) || (length(key) == 16 && "9007199254740992" <= key)) exit 1
        print path " number " key
        p += RLENGTH
      } else exit 1
    }
    # Control characters: below 20, 7f, and c2 80 to c2 9f.
    /[\001-\037\177]/ || /\302[\200-\237]/ || !/^{/ { exit 1 }
    { s = $0; p = 1; value("\\", 16); if (p != length(s) + 1) exit 1 }
  ' >"$2" <<<"$1"
}

# field VALUES PATH KIND: the text of a value that is there and of that kind.
field() {
  local line
  line=$(grep -a -m 1 -e "^$2 $3 " -- "$1") && printf %s "${line#"$2 $3 "}"
}

# unescape TEXT: a JSON text as it is meant, into `plain`. No text has the byte that stands for a backslash meanwhile.
unescape() {
  plain=${1//'\\'/$'\x01'}
  plain=${plain//'\n'/$'\n'}
  plain=${plain//'\"'/'"'}
  plain=${plain//$'\x01'/'\'}
}

# load VALUES ARRAY PATTERN: the texts of the values that fit, by path and kind, into an array.
load() {
  local -n into=$2
  local line path kind
  into=()
  while IFS= read -r line; do
    path=${line%% *} && line=${line#* } && kind=${line%% *}
    into["$path $kind"]=${line#"$kind "}
  done < <(grep -aE -e "^($3) " -- "$1")
}

# shown TEXT: a text of the ledger as one line that no character of it can move, turn or end.
shown() {
  [[ $1 == *[\\$'\x80'-$'\xff']* ]] || { printf '%s\n' "$1" && return; }
  sed -E -e 's/\\\\/\x01/g; s/\\n/\xef\xbf\xbd/g; s/\\"/"/g; s/\x01/\\/g' -e 's/\xd8\x9c|\xef\xbb\xbf/\xef\xbf\xbd/g' \
    -e 's/\xe2\x80[\x8b-\x8f\xa8-\xae]|\xe2\x81[\xa6-\xa9]|\xf3\xa0[\x80\x81][\x80-\xbf]/\xef\xbf\xbd/g' <<<"$1"
}

# count VALUES PATTERN: how many values fit; fits: whether all do.
count() { grep -acE -e "^($2)\$" -- "$1" || true; }
fits() { [[ $(grep -acvE -e "^($2)\$" -- "$1") == 0 ]]; }

