# shellcheck shell=bash disable=SC2154
# `./dev test`. Every stage is a `./dev` command of its own, so that each can be run alone. Stages run in two lanes,
# because linking and browsers often leave a core idle.

STAGES="fmt clippy tidy unit verify clippy-wasm compiler lint build browser journeys archive"

elapsed() { printf '%dm%02ds' $(($1 / 60)) $(($1 % 60)); }

# Prints "PASSED FAILED SKIPPED" for the log of a stage that ended with an exit code.
count_results() {
  local name=$1 log=$2 code=$3
  case "$name" in
    unit | compiler) awk '/^test result:/ { p += $4; f += $6; s += $8 } END { print p + 0, f + 0, s + 0 }' "$log" ;;
    archive | verify | browser | journeys)
      awk '/^[0-9]+ passed, [0-9]+ failed/ { p = $1; f = $3; s = $5 } END { print p + 0, f + 0, s + 0 }' "$log"
      ;;
    *) echo "$((code == 0)) 0 0" ;;
  esac
}

# Runs a stage, and writes its line of the summary. A stage that aborted counts as one failure, and so does one that
# tested nothing. Its output is indented, so that only the final summary matches "N passed, M failed".
stage() {
  local name=$1 log="$logs/$1" code=0 TIMEFORMAT='%0R %0U %0S' wall user system passed failed skipped
  echo "=== ./dev $*"
  { time ./dev "$@" >"$log" 2>&1 </dev/null || code=$?; } 2>"$log.time"
  read -r wall user system <<<"$(tail -n 1 "$log.time")"
  read -r passed failed skipped <<<"$(count_results "$name" "$log" "$code")"
  if [ "$failed" = 0 ] && { [ "$code" != 0 ] || [ "$passed" = 0 ]; }; then failed=1; fi
  printf '%-12s %7s %7s CPU   %s passed, %s failed, %s skipped\n' \
    "$name" "$(elapsed "$wall")" "$(elapsed $((user + system)))" "$passed" "$failed" "$skipped" >"$log.summary"
  { sed 's/^/    /' "$log" && echo "--- $(cat "$log.summary")"; } >"$log.shown"
  cat "$log.shown"
}

has_passed() { grep -q ' 0 failed' "$logs/$1.summary"; }

# Sets up xtask/cached-test. CI runs every test.
unit_stage() {
  if [ -n "${CI:-}${BLESS:-}" ] || ! type git >/dev/null 2>&1; then stage unit && return; fi
  local inputs
  inputs=$(find tests/golden tests/cpython sim-wasm/judge/tests docs www/editor/api.json -type f | sort | tee "$logs/inputs" | git hash-object --stdin-paths)
  mkdir -p "$cache/tested"
  NETSPLIT_TEST_INPUTS=$(echo "$inputs" | cat - "$logs/inputs" | git hash-object --stdin) \
    NETSPLIT_TEST_CACHE="$cache/tested" NETSPLIT_CHECKOUT=$(pwd -P) \
    stage unit --config "target.'cfg(unix)'.runner = ['$PWD/xtask/cached-test']"
}

native_lane() {
  stage fmt
  stage clippy
  stage tidy
  unit_stage
  stage verify --cache "$cache/verified"
  stage clippy-wasm
  stage compiler
}

site_lane() {
  stage lint
  stage build
  has_passed build || return 0
  stage browser
  stage journeys
}

print_summary() {
  local name
  for name in $STAGES; do
    cat "$logs/$name.summary" 2>/dev/null || printf '%-12s %7s %7s CPU   0 passed, 1 failed, 0 skipped (not run)\n' "$name" - -
  done | tee "$logs/summary"
  echo "all stages   $(elapsed "$SECONDS")"
  awk '{ p += $5; f += $7; s += $9 } END { print p " passed, " f " failed" (s ? ", " s " skipped" : ""); exit f > 0 }' "$logs/summary"
}

test_all() {
  need_programs rustup cc node npm
  # Both lanes need these, and only one may install them.
  need_rust
  need_wasi_compilers
  logs=$(mktemp -d)
  trap 'rm -rf "$logs"' EXIT
  # A lane in the background ignores Ctrl-C.
  trap 'trap - INT; kill 0' INT
  site_lane &
  native_lane
  wait
  # This stage replaces the program that the others use.
  if has_passed build; then stage archive; fi
  print_summary
}
