# shellcheck shell=bash disable=SC2154
# Finds or installs the tools that `dev` needs. Each `need_` function does nothing if its tool is already there.
# Like `dev`, this file must run under bash 3.2, which macOS ships.

system_name() {
  case "$(uname -s)" in
    Darwin) echo macos && return ;;
    MINGW* | MSYS* | CYGWIN*) echo windows && return ;;
  esac
  # ID_LIKE covers derived systems. Ubuntu is like Debian, so it comes first.
  case "$(grep -E '^ID(_LIKE)?=' "${OS_RELEASE:-/etc/os-release}" 2>/dev/null)" in
    *ubuntu*) echo ubuntu ;;
    *debian*) echo debian ;;
    *fedora*) echo fedora ;;
  esac
}

windows_suffix() { [ "$(system_name)" != windows ] || echo .exe; }

install_advice() {
  case "$1 $(system_name)" in
    "rustup "*) echo "install it from https://rustup.rs and open a new shell" ;;
    "cc debian" | "cc ubuntu") echo "sudo apt install build-essential" ;;
    "cc fedora") echo "sudo dnf install gcc" ;;
    "cc macos") echo "xcode-select --install" ;;
    "cc "*) echo "install gcc or clang" ;;
    "node debian") echo "sudo apt install nodejs npm (before Debian 13, use https://nodejs.org)" ;;
    "node ubuntu") echo "sudo snap install node --classic" ;;
    "node fedora") echo "sudo dnf install nodejs npm" ;;
    "npm debian" | "npm ubuntu") echo "sudo apt install npm" ;;
    "npm fedora") echo "sudo dnf install npm" ;;
    "node macos" | "npm macos") echo "brew install node" ;;
    "node "* | "npm "*) echo "install Node 20.1 or later from https://nodejs.org" ;;
    "chromium ubuntu") echo "sudo apt install chromium-browser" ;;
    "chromium fedora") echo "sudo dnf install chromium" ;;
    "chromium macos") echo "brew install --cask google-chrome" ;;
    "chromium "*) echo "install one of them, and set CHROMIUM to its path" ;;
  esac
}

# Being on the PATH is not enough: macOS has a `cc`, and Ubuntu a `chromium-browser`, that only ask to be installed.
works() { "$1" --version >/dev/null 2>&1; }

# Prints why a program can't be used, or nothing.
problem_with() {
  local version
  case "$1" in
    rustup) command -v rustup >/dev/null || echo "rustup is missing" ;;
    # On Windows, rustup sets up Microsoft's linker.
    cc) [ "$(system_name)" = windows ] || works cc || echo "the C compiler cc, which Rust needs for linking, is missing" ;;
    npm) ! works node || command -v npm >/dev/null || echo "npm is missing" ;;
    node)
      version=$(node --version 2>/dev/null) || { echo "Node is missing" && return; }
      version=${version#v}
      [[ ${version%%.*} -ge 20 && $version != 20.0.* ]] || echo "Node $version is older than version 20.1"
      ;;
  esac
}

# Reports all missing programs together, before anything slow starts.
need_programs() {
  local program problem report=
  for program in "$@"; do
    problem=$(problem_with "$program")
    [ -z "$problem" ] || report+=$'\n'"  $problem: $(install_advice "$program")"
  done
  [ -z "$report" ] || die "install the following, then run the command again:$report"
}

# Prints the first capture of a sed pattern in a file, so that each pinned version is stated in only one place.
read_pin() {
  local found
  found=$(sed -n "s/$2/\\1/p" "$1" | head -n 1)
  [ -n "$found" ] || die "$1 no longer states a version where dev looks for it: $2"
  printf '%s\n' "$found"
}

# Prints the items of a one-line array in rust-toolchain.toml.
toolchain_list() { read_pin rust-toolchain.toml "^$1 = \\[\\(.*\\)\\]" | tr -d '",'; }

has_rust() {
  local installed part
  installed=$(rustup component list --toolchain "$1" --installed 2>/dev/null) || return 1
  for part in $(toolchain_list components) $(toolchain_list targets); do
    grep -q -- "$part" <<<"$installed" || return 1
  done
}

# Cargo takes a file that is older than a build as unchanged, even if another checkout made that build. So a checkout
# that takes over the cache marks its sources as new.
claim_cache() {
  local stamp="$cache/last-checkout"
  [ "$(cat "$stamp" 2>/dev/null)" != "$PWD" ] || return 0
  mkdir -p "$cache"
  find . -name node_modules -prune -o -name '*.rs' -exec touch {} +
  echo "$PWD" >"$stamp"
}

need_rust() {
  need_programs rustup cc
  claim_cache
  local channel part flags=()
  channel=$(read_pin rust-toolchain.toml '^channel = "\(.*\)"')
  if has_rust "$channel"; then return; fi
  for part in $(toolchain_list components); do flags+=(--component "$part"); done
  for part in $(toolchain_list targets); do flags+=(--target "$part"); done
  info "installing Rust $channel with ${flags[*]}"
  rustup toolchain install "$channel" --profile minimal --no-self-update "${flags[@]}"
}

has_tool() { [ "$("$1" --version 2>/dev/null)" = "$(basename "$1") $2" ]; }

# Prints the address of a tool's official binary for this machine, or fails if there is none.
release_url() {
  local binary=$1 version=$2 target
  case "$(uname -sm)" in
    "Linux x86_64") target=x86_64-unknown-linux-musl ;;
    "Linux aarch64") target=aarch64-unknown-linux-gnu ;;
    "Darwin x86_64") target=x86_64-apple-darwin ;;
    "Darwin arm64") target=aarch64-apple-darwin ;;
    *) return 1 ;;
  esac
  case "$binary" in
    trunk) echo "https://github.com/trunk-rs/trunk/releases/download/v$version/trunk-$target.tar.gz" ;;
    *) echo "https://github.com/$binary/$binary/releases/download/$version/$binary-$version-$target.tar.gz" ;;
  esac
}

fetch() { curl --fail --silent --show-error --location --proto =https --connect-timeout 10 --max-time 300 "$1"; }

sha256_of() { { sha256sum "$1" 2>/dev/null || shasum -a 256 "$1"; } | awk '{ print $1 }'; }

# Each release publishes a checksum beside its archive. Nothing is unpacked or run unless it matches.
download_tool() {
  local binary=$1 version=$2 folder="$cache/tools-target/download" url suffix=sha256sum expected file
  [ -z "${NETSPLIT_BUILD_TOOLS:-}" ] || return 1
  url=$(release_url "$binary" "$version") || return 1
  [ "$binary" != trunk ] || suffix=sha256
  info "downloading $url"
  mkdir -p "$folder" "$tools/bin"
  fetch "$url" >"$folder/archive" && expected=$(fetch "$url.$suffix" | awk '{ print $1; exit }') || return 1
  if [ -z "$expected" ] || [ "$(sha256_of "$folder/archive")" != "$expected" ]; then
    info "the download doesn't match its checksum"
    return 1
  fi
  tar -xzf "$folder/archive" -C "$folder" || return 1
  file=$(find "$folder" -type f -name "$binary")
  has_tool "$file" "$version" && mv "$file" "$tools/bin/"
}

# The tools run for seconds per build, so optimising them would cost more time than it saves.
cargo_install() {
  CARGO_TARGET_DIR="$cache/tools-target" CARGO_PROFILE_DEV_DEBUG=0 CARGO_PROFILE_DEV_DEBUG_ASSERTIONS=false \
    cargo install --debug --force --no-default-features --root "$tools" "$@"
}

need_tool() {
  local crate=$1 binary=$2 version=$3
  shift 3
  # An outdated copy in the cache would hide a suitable one further down the PATH.
  has_tool "$tools/bin/$binary" "$version" || rm -f "$tools/bin/$binary"
  if has_tool "$binary" "$version" || download_tool "$binary" "$version"; then return; fi
  info "building $crate $version (once; this takes a few minutes)"
  set -- "$crate" --version "=$version" --bin "$binary" "$@"
  # A tool's own lockfile can name a version that the registry no longer has, so retry without it.
  cargo_install "$@" --locked || cargo_install "$@"
}

need_site_tools() {
  local trunk bindgen
  trunk=$(read_pin Trunk.toml '^trunk-version = "=\(.*\)"')
  bindgen=$(read_pin Cargo.toml '^wasm-bindgen = .*"=\([0-9.]*\)".*')
  need_tool wasm-bindgen-cli wasm-bindgen "$bindgen"
  need_tool trunk trunk "$trunk" --features rustls
  rm -rf "$cache/tools-target"
}

need_npm() {
  need_programs node npm
  local stamp=node_modules/.netsplit-lock
  if cmp -s package-lock.json "$stamp"; then return; fi
  info "installing the npm packages of package-lock.json"
  npm ci --no-fund --no-audit
  cp package-lock.json "$stamp"
}

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

apt_install() {
  as_root apt-get update -qq
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends "$@"
}

# The tests compare random programs with CPython.
need_python() {
  if works "${PYTHON:-python3}"; then return; fi
  [ "$(system_name)" = debian ] || die "the tests need Python 3.11 or later: install it, or set PYTHON to its path"
  info "installing Python for the tests"
  apt_install python3
}

# The tests build nodes in Go and Rust as WASI modules. Go has that target since 1.21, and the programs need 1.22.
need_wasi_compilers() {
  rustup target list --installed | grep -qx wasm32-wasip1 || rustup target add wasm32-wasip1
  if go version 2>/dev/null | grep -Eq ' go1\.(2[2-9]|[3-9][0-9])'; then return; fi
  command -v micromamba >/dev/null || die "the tests need Go 1.22 or later: install it from https://go.dev/dl"
  info "installing Go for the tests"
  micromamba create --quiet --yes --prefix "$tools/go" --channel conda-forge 'go-nocgo>=1.22'
  mkdir -p "$tools/bin" && ln -sf "$tools/go/bin/go" "$tools/go/bin/gofmt" "$tools/bin/"
}

find_chromium() {
  local name
  for name in chromium chromium-browser google-chrome \
    "/Applications/Chromium.app/Contents/MacOS/Chromium" \
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"; do
    if works "$name"; then command -v "$name" && return; fi
  done
  return 1
}

need_chromium() {
  export CHROMIUM="${CHROMIUM:-$(find_chromium)}"
  if [ -x "$CHROMIUM" ]; then return; fi
  [ -z "$CHROMIUM" ] || die "CHROMIUM is set to $CHROMIUM, which is not a program"
  [ "$(system_name)" = debian ] || die "the browser tests need Chromium or Chrome: $(install_advice chromium)"
  info "installing Chromium for the browser tests"
  apt_install chromium chromium-headless-shell fonts-dejavu-core fonts-liberation
  CHROMIUM=$(find_chromium)
}

# Without the parts that draw windows, each test takes about half a second less of CPU time.
prefer_headless_shell() { export CHROMIUM="${CHROMIUM:-$(command -v chromium-headless-shell || true)}"; }

# Elsewhere than on Debian, the journeys of a missing browser are skipped.
need_other_browsers() {
  if [ "$(system_name)" != debian ] || type firefox-esr WebKitWebDriver Xvfb >/dev/null 2>&1; then return; fi
  info "installing Firefox and WebKit for the journeys"
  apt_install firefox-esr webkit2gtk-driver xvfb
}

need_site() {
  [ "$(system_name)" != windows ] || die "on Windows, build the site in WSL: https://learn.microsoft.com/windows/wsl/install"
  need_programs rustup cc node npm
  need_rust
  need_site_tools
  need_npm
  # Trunk needs this folder to exist before the hooks fill it.
  mkdir -p www/generated
}
