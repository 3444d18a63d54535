# shellcheck shell=bash disable=SC2154
# `./dev test`. Every stage is a `./dev` command of its own, so that each can be run alone. Stages run in two lanes,
# because linking and browsers often leave a core idle.

STAGES="fmt clippy tidy unit clippy-wasm lint build archive verify browser journeys"

elapsed() { printf '%dm%02ds' $(($1 / 60)) $(($1 % 60)); }

# Prints "PASSED FAILED SKIPPED" for the log of a stage that ended with an exit code.
count_results() {
  local name=$1 log=$2 code=$3
  case "$name" in
    unit) awk '/^test result:/ { p += $4; f += $6; s += $8 } END { print p + 0, f + 0, s + 0 }' "$log" ;;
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
  read -r wall user system <"$log.time"
  read -r passed failed skipped <<<"$(count_results "$name" "$log" "$code")"
  if [ "$failed" = 0 ] && { [ "$code" != 0 ] || [ "$passed" = 0 ]; }; then failed=1; fi
  printf '%-12s %7s %7s CPU   %s passed, %s failed, %s skipped\n' \
    "$name" "$(elapsed "$wall")" "$(elapsed $((user + system)))" "$passed" "$failed" "$skipped" >"$log.summary"
  { sed 's/^/    /' "$log" && echo "--- $(cat "$log.summary")"; } >"$log.shown"
  cat "$log.shown"
}

has_passed() { grep -q ' 0 failed' "$logs/$1.summary"; }

native_lane() {
  stage fmt
  stage clippy
  stage tidy
  stage unit
  stage clippy-wasm
}

site_lane() {
  stage lint
  stage build
}

browser_lane() {
  stage browser
  stage journeys
}

# Runs a function in the background at a low priority. The other lane has the tests that depend on time limits.
in_background() {
  (
    renice -n 10 -p "$(exec sh -c 'echo $PPID')" >/dev/null 2>&1 || true
    "$@"
  ) &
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
  # Both lanes need Rust, and only one may install it.
  need_rust
  logs=$(mktemp -d)
  trap 'rm -rf "$logs"' EXIT
  # A lane in the background ignores Ctrl-C.
  trap 'trap - INT; kill 0' INT
  in_background site_lane
  native_lane
  wait
  if has_passed build; then stage archive; fi
  in_background stage verify --cache "$cache/verified"
  if has_passed build; then browser_lane; fi
  wait
  print_summary
}
