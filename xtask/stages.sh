# shellcheck shell=bash disable=SC2154
# `./dev test`. Every stage is a `./dev` command of its own, so that each can be run alone. Stages run in two lanes,
# because linking and browsers often leave a core idle.
#
# The quick tier tests the site of `./dev serve`, and samples the tasks and the browser tests. `--all` leaves nothing out.

# The quick tier proves this many tasks besides the changed ones.
SAMPLED_TASKS=16
# It replays this many of the random sessions in tests/live.
SAMPLED_SESSIONS=1000

elapsed() { printf '%dm%02ds' $(($1 / 60)) $(($1 % 60)); }

# Prints "PASSED FAILED SKIPPED" for the log of a stage that ended with an exit code.
count_results() {
  local name=$1 log=$2 code=$3
  case "$name" in
    unit | compiler) awk '/^test result:/ { p += $4; f += $6; s += $8 } /^skip / { s++ } END { print p + 0, f + 0, s + 0 }' "$log" ;;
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
  if [ "$failed" = 0 ] && { [ "$code" != 0 ] || [ $((passed + skipped)) = 0 ]; }; then failed=1; fi
  printf '%-12s %7s %7s CPU   %s passed, %s failed, %s skipped\n' \
    "$name" "$(elapsed "$wall")" "$(elapsed $((user + system)))" "$passed" "$failed" "$skipped" >"$log.summary"
  { sed 's/^/    /' "$log" && echo "--- $(cat "$log.summary")"; } >"$log.shown"
  cat "$log.shown"
}

has_passed() { grep -q ' 0 failed' "$logs/$1.summary"; }

is_git_checkout() { git rev-parse HEAD >/dev/null 2>&1; }

# Prints a digest of the names and contents of the files under these paths, whether they are committed or not.
digest_of() {
  local files
  files=$(git ls-files --cached --others --exclude-standard -- "$@" | grep -vxFf <(git ls-files --deleted))
  { echo "$files" && git hash-object --stdin-paths <<<"$files"; } | git hash-object --stdin
}

# Covers the whole checkout, except the folders of tasks that nothing in tests/ and no demo names. `verify` proves those.
digest_of_checkout() {
  local named
  named=$({ git ls-files tests && git grep -Ih '' tests tracks/demos; } | grep -Eo '[0-9]{2}-[a-z-]+/[a-z0-9-]+' | sort -u)
  # shellcheck disable=SC2046,SC2086
  {
    digest_of . ':(exclude,glob)tracks/[0-9]*/*/**'
    digest_of ':(glob)tracks/*/given/**' ':(glob)tracks/*/lib/**' $(printf 'tracks/%s ' $named)
    env | grep -E '^NETSPLIT_(NO_|SAMPLE)' | sort || true
  } | git hash-object --stdin
}

# Sets up xtask/cached-test.
unit_stage() {
  if [ -n "${BLESS:-}" ] || ! is_git_checkout; then stage unit && return; fi
  local inputs
  inputs=$(digest_of tests/golden tests/cpython sim-wasm/judge/tests '*/node.mjs' docs/{checks,director,modules,node}.md www/editor/api.json)
  mkdir -p "$cache/tested"
  NETSPLIT_TEST_INPUTS=$inputs NETSPLIT_CHECKOUT_DIGEST=$(digest_of_checkout) NETSPLIT_TEST_CACHE="$cache/tested" \
    stage unit --config "target.'cfg(unix)'.runner = ['$PWD/xtask/cached-test']"
}

# The quick tier counts changes from the last commit whose tasks have passed on this machine.
verify_stage() {
  local flags=(--cache "$cache/verified") record="$cache/verified/last-commit" commit
  if [ "$tier" = quick ]; then
    flags+=(--sample "$SAMPLED_TASKS")
    if commit=$(cat "$record" 2>/dev/null) && git cat-file -e "$commit" 2>/dev/null; then flags+=(--since "$commit"); fi
  fi
  stage verify "${flags[@]}"
  if has_passed verify && is_git_checkout && [ -z "$(git status --porcelain -- tracks)" ]; then git rev-parse HEAD >"$record"; fi
}

native_lane() {
  stage fmt
  stage clippy
  stage tidy
  unit_stage
  verify_stage
  [ "$tier" = quick ] || stage compiler
}

site_stages() {
  stage build "$@"
  has_passed build || return 0
  stage browser
  stage journeys
}

# Repeats the results of the last run, if nothing that they depend on has changed.
quick_site_stages() {
  local record="$cache/site-passed" inputs name
  inputs=$(digest_of_checkout)
  if [ "$(cat "$record/inputs" 2>/dev/null)" = "$inputs" ]; then
    for name in build browser journeys; do
      cp "$record/$name" "$logs/"
      printf '%-12s %7s %7s CPU   %s (unchanged)\n' "$name" - - "$(sed 's/.* CPU *//' "$record/$name.summary")" >"$logs/$name.summary"
    done
    return
  fi
  site_stages --quick
  if has_passed build && has_passed browser && has_passed journeys; then
    mkdir -p "$record"
    cp "$logs"/{build,browser,journeys}{,.summary} "$record/"
    echo "$inputs" >"$record/inputs"
  fi
}

site_lane() {
  NETSPLIT_LINTED="$cache/linted" stage lint
  stage clippy-wasm
  if [ "$tier" = all ]; then
    site_stages
  elif is_git_checkout; then
    quick_site_stages
  else
    site_stages --quick
  fi
}

print_skipped() {
  local name
  for name in "$@"; do
    [ ! -f "$logs/$name" ] || sed -n -e 's/^skip /skipped: /p' -e 's/^test \(.*\) \.\.\. ignored, \(.*\)/skipped: unit: \1 (\2)/p' "$logs/$name"
  done
}

print_summary() {
  local name stages=(fmt clippy tidy unit verify lint clippy-wasm build browser journeys)
  [ "$tier" = quick ] || stages+=(compiler archive)
  print_skipped "${stages[@]}"
  for name in "${stages[@]}"; do
    cat "$logs/$name.summary" 2>/dev/null || printf '%-12s %7s %7s CPU   0 passed, 1 failed, 0 skipped (not run)\n' "$name" - -
  done | tee "$logs/summary"
  echo "all stages   $(elapsed "$SECONDS")"
  awk '{ p += $5; f += $7; s += $9 } END { print p " passed, " f " failed" (s ? ", " s " skipped" : ""); exit f > 0 }' "$logs/summary"
}

run_tests() {
  case "$*" in
    "") tier=quick ;;
    --all) tier=all ;;
    *) die "./dev test takes only the option --all. ./dev help lists the stages that you can run alone" ;;
  esac
  export NETSPLIT_TIER=$tier
  [ "$tier" = all ] || export LIVE_CASES=$SAMPLED_SESSIONS
  need_programs rustup cc node npm
  # Both lanes need these, and only one may install them.
  need_rust
  need_wasi_target
  need_npm
  # Each stage finds its own kind of Chromium, so only the advice for missing tools is kept.
  local chosen_chromium=${CHROMIUM:-}
  find_tools go python chromium firefox webkit
  CHROMIUM=$chosen_chromium
  logs=$(mktemp -d)
  trap 'rm -rf "$logs"' EXIT
  # A lane in the background ignores Ctrl-C.
  trap 'trap - INT; kill 0' INT
  site_lane &
  native_lane
  wait
  # This stage replaces the program that the others use.
  if [ "$tier" = all ] && has_passed build; then stage archive; fi
  print_summary
}
