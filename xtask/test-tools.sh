# shellcheck shell=bash disable=SC2154
# Finds or installs the tools that only some tests need: go, python, chromium, firefox and webkit.
#
# A missing one stops nothing, except in CI. `find_tools` then exports NETSPLIT_NO_<TOOL> with the command that
# installs it, and the tests that need the tool report themselves as skipped.

# Go has the WASI target since 1.21, and our programs need 1.22.
GO_MIN=1.22
GO_DOWNLOAD=1.24.4
PYTHON_MIN=3.11

has_go() {
  local version
  version=$(go env GOVERSION 2>/dev/null) && [[ $version =~ [0-9]+\.[0-9]+ ]] && is_at_least "$GO_MIN" "${BASH_REMATCH[0]}"
}

has_python() {
  local version
  version=$("${PYTHON:-python3}" --version 2>/dev/null) && is_at_least "$PYTHON_MIN" "${version#Python }"
}

# Prints the path of the first of these programs that works.
first_working() {
  local name
  for name in "$@"; do
    if works "$name"; then command -v "$name" && return; fi
  done
  return 1
}

has_chromium() {
  [ -z "${CHROMIUM:-}" ] || [ -x "$CHROMIUM" ] || die "CHROMIUM is set to $CHROMIUM, which is not a program"
  [ -n "${CHROMIUM:-}" ] || CHROMIUM=$(first_working chromium chromium-browser google-chrome \
    "/Applications/Chromium.app/Contents/MacOS/Chromium" \
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome" \
    "$tools"/playwright/*/*/{chrome-headless-shell,headless_shell}) || return 1
  export CHROMIUM
}

has_firefox() {
  [ -n "${FIREFOX:-}" ] || FIREFOX=$(first_working firefox-esr firefox /Applications/Firefox.app/Contents/MacOS/firefox) || return 1
  export FIREFOX
}

has_webkit() { type WebKitWebDriver Xvfb >/dev/null 2>&1; }

# Installs Debian's packages if that needs no password.
apt_install() {
  local as_root=(env)
  [ "$(system_name)" = debian ] || return 1
  [ "$(id -u)" = 0 ] || as_root=(sudo -n env)
  "${as_root[@]}" true 2>/dev/null || return 1
  info "installing $* for the tests"
  "${as_root[@]}" apt-get update -qq &&
    "${as_root[@]}" DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends "$@" >/dev/null
}

download_go() {
  local platform
  case "$(uname -sm)" in
    "Linux x86_64") platform=linux-amd64 ;;
    "Linux aarch64") platform=linux-arm64 ;;
    "Darwin x86_64") platform=darwin-amd64 ;;
    "Darwin arm64") platform=darwin-arm64 ;;
    *) return 1 ;;
  esac
  rm -rf "$tools/go"
  download_archive "https://dl.google.com/go/go$GO_DOWNLOAD.$platform.tar.gz" sha256 "$tools" &&
    mkdir -p "$tools/bin" && ln -sf "$tools/go/bin/go" "$tools/bin/"
}

download_chromium() {
  may_download || return 1
  info "downloading Chromium with Playwright"
  PLAYWRIGHT_BROWSERS_PATH="$tools/playwright" node node_modules/playwright-core/cli.js install chromium-headless-shell
}

install_tool() {
  case "$1" in
    go) conda_install go "go-nocgo>=$GO_MIN" || download_go ;;
    python) conda_install python3 "python>=$PYTHON_MIN" || apt_install python3 ;;
    chromium) apt_install chromium chromium-headless-shell fonts-dejavu-core fonts-liberation || download_chromium ;;
    firefox) apt_install firefox-esr || conda_install firefox firefox ;;
    webkit) apt_install webkit2gtk-driver xvfb ;;
  esac
}

advice_variable() { echo "NETSPLIT_NO_$1" | tr '[:lower:]' '[:upper:]'; }

find_tools() {
  local tool variable
  for tool in "$@"; do
    variable=$(advice_variable "$tool")
    # The variable is set if the command that started this one has already tried.
    if [ -n "${!variable:-}" ] || "has_$tool" || { install_tool "$tool" && "has_$tool"; }; then continue; fi
    [ -z "${NETSPLIT_CI:-}" ] || die "CI skips no tests, but $tool is missing: $(install_advice "$tool")"
    export "$variable=$(install_advice "$tool")"
  done
}

# `report_skip TOOL TEST` succeeds if the tool is missing. tests/browser/support/tools.mjs words its lines alike.
report_skip() {
  local variable
  variable=$(advice_variable "$1")
  [ -n "${!variable:-}" ] && echo "skip $2 (needs $1: ${!variable})"
}

# Prints the name of the one Rust test that needs a tool.
unit_test_with() {
  case "$1" in
    go) echo a_go_program_grows_from_its_start_and_its_bug_is_found_and_told ;;
    python) echo random_programs_print_what_cpython_prints ;;
  esac
}

need_chromium() {
  find_tools chromium
  [ -z "${NETSPLIT_NO_CHROMIUM:-}" ] || die "this command needs Chromium or Chrome: $NETSPLIT_NO_CHROMIUM"
}

# Without the parts that draw windows, each test takes about half a second less of CPU time.
prefer_headless_shell() { export CHROMIUM="${CHROMIUM:-$(command -v chromium-headless-shell || true)}"; }

need_wasi_target() { rustup target list --installed | grep -qx wasm32-wasip1 || rustup target add wasm32-wasip1; }
