# shellcheck shell=bash disable=SC2034 # the scripts that source this file use its variables
# Shared by the steps of a release. It sets $home, $version and the temporary directory $work.

fail() {
  echo "${0##*/}: $1" >&2
  exit 1
}

require() { # programs
  local program
  for program; do command -v "$program" >/dev/null || fail "$program is not installed"; done
}

# Prints the comment at the top of the script for --help, and for too few arguments.
expect_arguments() { # the lowest number, the arguments
  local code=2
  case ${2-} in
    -h | --help) code=0 ;;
    -*) ;;
    *) (($# <= $1)) || return 0 ;;
  esac
  sed -nE '1d; /^#/!q; s/^# ?//p' "$0" >&$((code == 0 ? 1 : 2))
  exit "$code"
}

home=$(realpath "$(dirname "$0")/..")
version=$(sed -nE 's#^  <version>(.*)</version>#\1#p' "$home/pom.xml")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
