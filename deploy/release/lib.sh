# shellcheck shell=bash
# Functions that the release scripts share.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 1
}

# Prints the calling script's first comment, and exits with the given code.
usage() {
  sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0"
  exit "$1"
}

require_programs() {
  local program
  for program in "$@"; do
    command -v "$program" >/dev/null || fail "$program is not on the PATH. Install it, and run the command again."
  done
}

project_version() {
  sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml"
}
