# shellcheck shell=bash disable=SC2154
# Finds or installs the tools that `dev` needs. Each `need_` function does nothing if its tool is already there.
# Like `dev`, this file must run under bash 3.2, which macOS ships.

# The linter oxlint needs this version.
NODE_MIN=20.19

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
    "node "* | "npm "*) echo "install Node $NODE_MIN or later from https://nodejs.org" ;;
    "chromium ubuntu") echo "sudo apt install chromium-browser" ;;
    "chromium debian") echo "sudo apt install chromium" ;;
    "chromium fedora") echo "sudo dnf install chromium" ;;
    "chromium macos") echo "brew install --cask google-chrome" ;;
    "chromium "*) echo "install Chromium or Chrome, and set CHROMIUM to its path" ;;
    "firefox debian") echo "sudo apt install firefox-esr" ;;
    "firefox ubuntu") echo "sudo snap install firefox" ;;
    "firefox fedora") echo "sudo dnf install firefox" ;;
    "firefox macos") echo "brew install --cask firefox" ;;
    "webkit debian" | "webkit ubuntu") echo "sudo apt install webkit2gtk-driver xvfb" ;;
    "webkit "*) echo "on Debian or Ubuntu, sudo apt install webkit2gtk-driver xvfb" ;;
    "go fedora") echo "sudo dnf install golang" ;;
    "go ubuntu") echo "sudo snap install go --classic" ;;
    "go macos") echo "brew install go" ;;
    "python debian" | "python ubuntu") echo "sudo apt install python3" ;;
    "python fedora") echo "sudo dnf install python3" ;;
    "python macos") echo "brew install python" ;;
    *) echo "conda install --channel conda-forge $1" ;;
  esac
}

# Being on the PATH is not enough: macOS has a `cc`, and Ubuntu a `chromium-browser`, that only ask to be installed.
works() { "$1" --version >/dev/null 2>&1; }

# `is_at_least 1.22 1.24.3` compares the first two numbers of the versions.
is_at_least() {
  local major_min minor_min major minor
  IFS=. read -r major_min minor_min <<<"$1"
  IFS=. read -r major minor _ <<<"$2"
  ((major > major_min || (major == major_min && minor >= minor_min)))
}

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
      is_at_least "$NODE_MIN" "${version#v}" || echo "Node ${version#v} is older than version $NODE_MIN"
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
  mkdir -p "$cache"
  cmp -s xtask/rustc "$cache/rustc" || cp xtask/rustc "$cache/rustc"
  [ "$(cat "$stamp" 2>/dev/null)" != "$PWD" ] || return 0
  find . -name node_modules -prune -o -name '*.rs' -exec touch {} +
  # Cargo ignores the times of files in its own checkouts, such as that of `cargo install --git`.
  rm -rf "$cache"/target/{,*/}*/.fingerprint/netsplit-*
  echo "$PWD" >"$stamp"
}

# Makes Cargo compile our crates with xtask/rustc. The wrapper's path is part of the names of Cargo's output, so all
# checkouts use the copy that `claim_cache` makes.
lint_while_compiling() {
  [ "$(system_name)" != windows ] || return 0
  export RUSTC_WORKSPACE_WRAPPER="$cache/rustc"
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

may_download() { [ -z "${NETSPLIT_BUILD_TOOLS:-}" ]; }

# `download_archive URL SUFFIX FOLDER` unpacks an archive only if it matches the checksum in URL.SUFFIX.
download_archive() {
  local url=$1 archive="$cache/tools-target/archive" expected
  may_download || return 1
  info "downloading $url"
  mkdir -p "$cache/tools-target" "$3"
  fetch "$url" >"$archive" && expected=$(fetch "$url.$2" | awk '{ print $1; exit }') || return 1
  if [ -z "$expected" ] || [ "$(sha256_of "$archive")" != "$expected" ]; then
    info "the download doesn't match its checksum"
    return 1
  fi
  tar -xzf "$archive" -C "$3"
}

download_tool() {
  local binary=$1 version=$2 folder="$cache/tools-target/download" url suffix=sha256sum file
  url=$(release_url "$binary" "$version") || return 1
  [ "$binary" != trunk ] || suffix=sha256
  download_archive "$url" "$suffix" "$folder" || return 1
  file=$(find "$folder" -type f -name "$binary")
  has_tool "$file" "$version" && mkdir -p "$tools/bin" && mv "$file" "$tools/bin/"
}

# The tools run for seconds per build, so optimising them would cost more time than it saves.
cargo_install() {
  CARGO_TARGET_DIR="$cache/tools-target" CARGO_PROFILE_DEV_DEBUG=0 CARGO_PROFILE_DEV_DEBUG_ASSERTIONS=false \
    cargo install --debug --force --no-default-features --root "$tools" "$@"
}

# `conda_install BINARY PACKAGE` installs a package of conda-forge into the cache. It needs micromamba, but not root.
conda_install() {
  command -v micromamba >/dev/null || return 1
  info "installing $2 from conda-forge"
  micromamba create --quiet --yes --prefix "$tools/$1" --override-channels --channel conda-forge "$2" >&2 || return 1
  mkdir -p "$tools/bin" && ln -sf "$tools/$1/bin/$1" "$tools/bin/"
}

need_tool() {
  local crate=$1 binary=$2 version=$3
  shift 3
  # An outdated copy in the cache would hide a suitable one further down the PATH.
  has_tool "$tools/bin/$binary" "$version" || rm -f "$tools/bin/$binary"
  if has_tool "$binary" "$version" || download_tool "$binary" "$version"; then return; fi
  if [ "$binary" = trunk ] && conda_install trunk "trunk=$version"; then return; fi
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

# Only the published site is split. The tool can't print its version, so this asks Cargo.
need_splitter() {
  local crate=wasm_split_cli_support version=0.2.4
  [[ $(cargo install --list --root "$tools") != *"$crate v$version:"* ]] || return 0
  info "building $crate $version (once)"
  cargo_install "$crate" --version "=$version" --features build-binary --locked
}

need_npm() {
  need_programs node npm
  local stamp=node_modules/.netsplit-lock
  if cmp -s package-lock.json "$stamp"; then return; fi
  info "installing the npm packages of package-lock.json"
  npm ci --no-fund --no-audit
  cp package-lock.json "$stamp"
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
