#!/usr/bin/env bash
# Types and lints of the scripts that ask for them: JavaScript with the line `// @ts-check`, shell with one for shellcheck.
# shellcheck shell=bash
set -euo pipefail
cd "$(dirname "$0")/../.."
tools="${CARGO_TARGET_DIR:-target}/tmp/lint"
mkdir -p "$tools"
cp tests/lint/{package.json,eslint.config.mjs} "$tools"
(cd "$tools" && npm install --ignore-scripts --no-audit --no-fund --loglevel error)

mapfile -t modules < <(grep -rlx --include '*.js' '// @ts-check' crates)
"$tools/node_modules/.bin/tsc" --allowJs --noEmit --strict --target es2023 --module es2022 --moduleDetection force "${modules[@]}"
"$tools/node_modules/.bin/eslint" --config "$tools/eslint.config.mjs" "${modules[@]}"

mapfile -t scripts < <(grep -rlx --include '*.sh' '# shellcheck shell=bash' crates tests/lint)
shellcheck "${scripts[@]}" .ci/run tests/{run,nodejs}.sh node-config/{run.sh,choose-build,compiler/*}
