# Sourced by the benchmark scripts. It finds a JDK, and builds Farkas if necessary.
# shellcheck shell=bash

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=../scripts/environment.sh
. "$root/scripts/environment.sh"
require_jdk
"$root/farkas" --version >/dev/null

class_path="$jar:${jar%/*}/lib/*"
# shellcheck disable=SC2034 # the scripts use it
programs=$root/benchmarks/src

# launch [JAVA-OPTION...] PROGRAM [ARGUMENT...]: replaces the shell with a Java program.
launch() {
  exec "$jdk/bin/java" -cp "$class_path" "-Dcheckout=$root" "$@"
}
