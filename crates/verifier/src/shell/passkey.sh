
# ---- Passkeys ------------------------------------------------------------------------------------------------
# shellcheck shell=bash

# ssh-keygen checks the mathematics, the challenge, and that the browser's words begin as they must. It takes other
# spellings of a signature, a person who was not verified, any origin, and a page in another site's frame.
PASSKEY=sk-ecdsa-sha2-nistp256@openssh.com
HALF_ORDER=7fffffff800000007fffffffffffffffde737d56d38bcf4279dce5617e3192a8

# next_string: takes a string, as SSH writes it, from the digits in `rest` into `part`.
next_string() {
  local length
  [[ $rest == 0000????* ]] && length=$((2 * 16#${rest:4:4})) && ((length + 8 <= ${#rest})) || return 1
  part=${rest:8:length} rest=${rest:8+length}
}

# pass_over DIGITS: takes them from `rest`, which must begin with them.
pass_over() { [[ $rest == "$1"* ]] && rest=${rest#"$1"}; }

# next_text: the same as next_string for a printable text, which is left in `part` as such.
next_text() { next_string && [[ $part =~ ^([2-6][0-9a-f]|7[0-9a-e])+$ ]] && part=$(unhex "$part"); }

# next_integer: the same for a positive number in its shortest form.
next_integer() { next_string && [[ $part =~ ^(00[89a-f]|0[1-9a-f]|[1-7]) ]]; }

# is_passkey_signature DIGITS: whether these are a passkey's signature over a record, in all that ssh-keygen does not ask.
is_passkey_signature() {
  local rest=$1 part key inner host numbers origin tail
  pass_over "$MAGIC" && next_string && key=$part && pass_over "$PURPOSE" && next_string && [[ -z $rest ]] || return 1
  inner=$part rest=$key
  pass_over "$(string "$PASSKEY" && string nistp256)" && next_string && [[ $part == 04* && ${#part} == 130 ]] || return 1
  next_text && [[ $part =~ ^[a-z0-9.-]{1,100}$ && -z $rest ]] || return 1
  host=$part rest=$inner
  pass_over "$(string "webauthn-$PASSKEY")" && next_string && ((10 <= ${#rest})) || return 1
  # The person is present and verified, and nothing is appended; then comes a counter.
  (((16#${rest:0:2} & 16#c5) == 5)) || return 1
  numbers=$part rest=${rest:10}
  next_text && origin=$part && [[ $origin =~ ^(https?)://"$host"(:[0-9]{1,5})?$ ]] || return 1
  [[ ${BASH_REMATCH[1]} == https || $host == localhost ]] && next_text && [[ $rest == 00000000 ]] || return 1
  tail=${part#*"\"origin\":\"$origin\""}
  ((${#tail} <= 256)) || return 1
  tail=${tail#',"crossOrigin":false'}
  [[ ($tail == '}' || $tail == ,*'}') && $tail != *'rigin"'* ]] || return 1
  rest=$numbers
  next_integer && next_integer && [[ -z $rest ]] || return 1
  ((${#part} < 64)) || [[ ${#part} == 64 && ! $part > $HALF_ORDER ]]
}

# knows_passkeys: whether ssh-keygen verifies a passkey's signature that holds. Before OpenSSH 8.4 it refuses them all.
KNOWN_PASSKEY_SIGNATURE=(
  'U1NIU0lHAAAAAQAAAIQAAAAic2stZWNkc2Etc2hhMi1uaXN0cDI1NkBvcGVuc3NoLmNvbQ'
  'AAAAhuaXN0cDI1NgAAAEEEokkBRkRtWQF0+ctkF0IxlX+0U7Eyk+/oyH8T5l96Tdm9CZbv'
  'QHNMfRwxbgOBl7h5oqxh9eKZi3WqEl2vz9e7dAAAAAlsb2NhbGhvc3QAAAAOcGxlbmFyeS'
  '1yZWNvcmQAAAAAAAAABnNoYTUxMgAAAWwAAAArd2ViYXV0aG4tc2stZWNkc2Etc2hhMi1u'
  'aXN0cDI1NkBvcGVuc3NoLmNvbQAAAEgAAAAgPPGM+wwWSPYCBtkcFMfkZ0vPeLcC5HKqRS'
  'IYtevY9cAAAAAgJoHdV/umTDri9Kwja17pkWpHYSq0+LdSx75+eeSJpokFAAAAAAAAABBo'
  'dHRwOi8vbG9jYWxob3N0AAAA0HsidHlwZSI6IndlYmF1dGhuLmdldCIsImNoYWxsZW5nZS'
  'I6IlUxTklVMGxIQUFBQURuQnNaVzVoY25rdGNtVmpiM0prQUFBQUFBQUFBQVp6YUdFMU1U'
  'SUFBQUJBMzl3RW1QcUZrSkZzcG4tNkZUV3N2dE9lLTZuVUVKYjVBa1dTdktqaF9wdG5ycF'
  'hwVlZNeGJFOE9JRWlWb3AxenB4c0ZVODFNWGUxemp5RUtndWc3Z0EiLCJvcmlnaW4iOiJo'
  'dHRwOi8vbG9jYWxob3N0In0AAAAA'
)
knows_passkeys() {
  printf '%s\n' '-----BEGIN SSH SIGNATURE-----' "${KNOWN_PASSKEY_SIGNATURE[@]}" '-----END SSH SIGNATURE-----' >"${work:?}/known"
  ssh-keygen -Y check-novalidate -n plenary-record -s "$work/known" <<<Plenary >/dev/null 2>&1
}
