# Sourced by `farkas` and `test`, with `root` set to the checkout's folder.
# shellcheck shell=bash

required_java=25

# In the C locale Java could not open a file whose name is not ASCII, and would print ? for it.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  "" | C | POSIX)
    unset LC_ALL
    export LC_CTYPE=C.UTF-8
    ;;
esac

# require_platform: one line and exit 5 where the built-in clang and solvers cannot run.
require_platform() {
  local platform
  platform=$(uname -sm 2>/dev/null) || return 0
  [ "$platform" = "Linux x86_64" ] && return 0
  echo "farkas: error: ${platform/ / on } is not supported:" \
    "Farkas needs Linux on x86-64 with glibc [unsupported-platform]" >&2
  exit 5
}

# java_version HOME: prints the feature version of the JDK in HOME; fails if there is no JDK.
java_version() {
  [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] || return 1
  local version=
  if [ -r "$1/release" ] && [[ $(<"$1/release") =~ (^|$'\n')JAVA_VERSION=\"([0-9]+) ]]; then
    version=${BASH_REMATCH[2]}
  fi
  if [ -z "$version" ]; then
    version=$("$1/bin/java" -version 2>&1 | sed -n 's/.*version "\([0-9]*\).*/\1/p' | head -n 1)
  fi
  [ -n "$version" ] && printf '%s\n' "$version"
}

# find_jdk: sets `jdk` to the folder of a JDK that is new enough, or fails.
find_jdk() {
  local candidate version on_path
  on_path=$(command -v javac 2>/dev/null) && on_path=$(readlink -f "$on_path")
  for candidate in "${JAVA_HOME:-}" "${JDK_25:-}" /usr/lib/jvm/* \
      "${SDKMAN_DIR:-${HOME:-}/.sdkman}"/candidates/java/* "${HOME:-}"/.jdks/* \
      "${on_path%/bin/javac}"; do
    [ -n "$candidate" ] || continue
    if version=$(java_version "$candidate") && [ "$version" -ge "$required_java" ]; then
      jdk=$candidate
      return 0
    fi
  done
  return 1
}

# require_jdk: find_jdk, or one message and exit 5 (resources).
require_jdk() {
  find_jdk && return 0
  cat >&2 <<END
farkas: no JDK $required_java or newer was found.
  Looked at JAVA_HOME, JDK_25, /usr/lib/jvm, ~/.sdkman, ~/.jdks and the PATH.
  Install one (for example Temurin $required_java from https://adoptium.net, or a package such as
  openjdk-$required_java-jdk where the system has it), or set JAVA_HOME to the folder of one.
END
  exit 5
}

# maven ARGUMENT...: runs Maven in the checkout. Maven may run on an older Java than the tool's. Its
# toolchain discovery reads JAVA*_HOME, which helps if the JDK lies where it would not look.
maven() {
  if ! command -v mvn >/dev/null 2>&1; then
    echo "farkas: Maven (mvn) was not found; it is needed to build. Debian: apt install maven" >&2
    return 5
  fi
  (
    cd "$root" || exit
    if few_processors; then export MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}"; fi
    JAVA25_HOME=$jdk mvn -B -ntp "$@"
  )
}

# compiling_maven ARGUMENT...: on our JDK, Maven compiles all modules in its own process, instead of
# starting javac for each.
compiling_maven() {
  JAVA_HOME=$jdk MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}" maven "$@"
}

# The Maven modules of the product, lowest first.
product_modules=(
  core pipeline solver c/program c/clang c/entries c/frontend c/checker c/machine c/suite
  c/search c/systems c/library c/app c/project c/diff c/evidence agent bytecode jvm cli
)

# The product of a build, and a stamp with the fingerprint of the sources that it was made from.
jar=$root/cli/target/farkas.jar
stamp=$root/cli/target/farkas.stamp

# What a training run leaves for later starts: classes loaded and linked, and where code is hot. It
# takes about a second of processor time off every run. Empty if this JDK cannot make it.
own_start_cache=$root/cli/target/farkas.aot
start_cache=${FARKAS_START_CACHE:-$own_start_cache}

processors=$(getconf _NPROCESSORS_ONLN 2>/dev/null || echo 4)

# The heap may take 60 % of the memory of the machine or of its control group, whichever is less;
# the rest is for native solvers and child processes. More than 1.5 GiB for each processor would
# only make collections longer, and above 30 GiB references double in size. An -Xmx overrides this.
java_options=(
  -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:+UseCompressedOops -XX:MaxRAMPercentage=60
  "-XX:ErgoHeapSizeLimit=$((1536 * (processors < 2 ? 2 : processors > 20 ? 20 : processors)))m"
  --enable-native-access=ALL-UNNAMED -Dorg.bytedeco.javacpp.nopointergc=true
  # Moving the start cache to a random address would rewrite most of its pages at every start.
  -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0
  # Code for each reflective accessor would take longer to generate than it saves.
  -Djdk.reflect.useNativeAccessorOnly=true
)

# With two processors the optimising compiler takes as much from the search as it gives back, and
# twice the processor's time. With more it works beside.
few_processors() {
  [ "$processors" -le 2 ]
}
if few_processors; then
  # That alone would shrink the code cache, which then causes full collections.
  java_options+=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m)
  # Code that runs only a few hundred times is quicker to interpret than to compile.
  java_options+=(-XX:Tier3InvocationThreshold=600 -XX:Tier3MinInvocationThreshold=300)
  java_options+=(-XX:Tier3CompileThreshold=3500)
  # Java would compile all that was hot when the start cache was made. A short run needs little of it.
  java_options+=(-XX:-AOTReplayTraining)
fi

# Large pages save most page faults of a short run. Java warns where the kernel has none.
large_pages=/sys/kernel/mm/transparent_hugepage/enabled
if [ -r $large_pages ] && [[ $(<$large_pages) == *'[madvise]'* ]]; then
  java_options+=(-XX:+UseTransparentHugePages)
fi

# libclang's crash recovery would take over SIGSEGV, which the JVM needs.
export LIBCLANG_DISABLE_CRASH_RECOVERY=1
# libclang then parses on Farkas's large stack. Setting this from Java takes longer.
export LIBCLANG_NOTHREADS=1

# run_farkas JAVA ARGUMENT...: runs Farkas's JVM, and exits with the documented code. Java itself
# exits with 1 if it cannot start or runs out of native memory, and no option changes that. So this
# shell stays as its parent, and Farkas reports its own 1 as 101 (see LauncherProcess).
run_farkas() {
  local java=$1 jvm signal status signalled=yes
  shift
  # A shell runs traps at once only while it waits for a background job. Such a job would lose its
  # standard input, and would ignore Ctrl-C.
  (
    trap - INT QUIT
    exec "$java" "-Dfarkas.launcherPid=$$" "$@"
  ) <&0 &
  jvm=$!
  for signal in HUP INT QUIT TERM; do
    # shellcheck disable=SC2064 # The signal and the process are meant as they are now.
    trap "signalled=yes; kill -s $signal $jvm 2>/dev/null" "$signal"
  done
  while [ -n "$signalled" ]; do
    signalled=
    wait "$jvm" 2>/dev/null
    status=$?
  done

  case $status in
    101) exit 1 ;;
    0 | 2 | 3 | 4 | 5 | 129 | 130 | 143) exit "$status" ;;
    132 | 133 | 134 | 135 | 136 | 139)
      cat >&2 <<END
farkas: error: Farkas's JVM crashed with signal $(kill -l "$status") [jvm-crashed]
  this is a bug in Farkas; please report it and attach the hs_err file that Java names above
END
      exit 4
      ;;
    *)
      cat >&2 <<END
farkas: error: Farkas's JVM could not start or was stopped, with exit code $status [jvm-failed]
  see Java's message above, if there is one; check the free memory, ulimit and FARKAS_JAVA_OPTS
END
      exit 5
      ;;
  esac
}

jar_sources=(pom.xml "${product_modules[@]/%//pom.xml}" "${product_modules[@]/%//src/main}")

# fingerprint: a hash of the names and contents of all that the jar is made from. Modification times
# say nothing: a checkout of an older commit, or a restored copy, may be newer than what it replaces.
fingerprint() {
  fingerprint_of "${jar_sources[@]}"
}

fingerprint_of() {
  local hash=cksum
  command -v sha256sum >/dev/null 2>&1 && hash=sha256sum
  (
    cd "$root" || exit
    find "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0 "$hash"
  ) | "$hash"
}

# up_to_date: whether the jar is there and was made from the sources as they are. A copy of the stamp
# has the time of the last comparison, which holds until the status of a source changes. No program
# can set that time back, as it can a modification time.
up_to_date() {
  [ -f "$jar" ] && [ -f "$stamp" ] || return 1
  local compared=$stamp.compared started changed
  if [ -f "$compared" ] && [ "$(<"$compared")" = "$(<"$stamp")" ] &&
    changed=$(cd "$root" && find "${jar_sources[@]}" -cnewer "$compared" -print -quit) &&
    [ -z "$changed" ]; then
    return 0
  fi
  printf -v started '%(%s)T' -1
  [ "$(fingerprint)" = "$(<"$stamp")" ] || return 1
  # Two seconds allow for file systems with coarse times.
  { cp "$stamp" "$compared.$$" && touch -d "@$((started - 2))" "$compared.$$" &&
    mv -f "$compared.$$" "$compared"; } 2>/dev/null
  return 0
}

# with_build_lock COMMAND...: one build at a time in this checkout. What the command starts runs the
# jar as it is (FARKAS_NO_BUILD), for it could only wait for the lock that we hold.
with_build_lock() {
  mkdir -p "$root/target" || return 5
  (
    if command -v flock >/dev/null 2>&1 && ! flock -n 9; then
      echo "waiting for another build in this folder…" >&2
      flock 9 || exit 5
    fi
    export FARKAS_NO_BUILD=1
    "$@" 9>&-
  ) 9>"$root/target/build.lock"
}

# source_commit: prints the commit of this clone, with "-modified" if the jar's sources differ from
# it. It prints nothing without Git. The commit is no part of the fingerprint, so a commit that
# changes no source causes no build.
source_commit() {
  local commit
  [ -e "$root/.git" ] || return 0
  commit=$(git -C "$root" rev-parse --short=9 HEAD 2>/dev/null) || return 0
  if [ -n "$(git -C "$root" --no-optional-locks status --porcelain -- "${jar_sources[@]}")" ]; then
    commit+=-modified
  fi
  printf '%s\n' "$commit"
}

# package_jar ARGUMENT...: Maven's `package` without tests. A Farkas that runs keeps the old jar,
# for it is unlinked, not overwritten. The stamp tells the sources as they were at its begin, so that
# what changes while it runs is seen.
package_jar() {
  mkdir -p "$root/target" "${jar%/*}" || return 5
  rm -f "$jar" "${jar%/*}"/lib/farkas-*.jar "$stamp" "$own_start_cache" || return 5
  local sources
  sources=$(fingerprint) || return 5
  compiling_maven -Dmaven.test.skip=true "-Dfarkas.commit=$(source_commit)" "$@" package || return
  printf '%s\n' "$sources" >"$stamp"
}

# The Spark module is built apart from the tool, so that only campaigns download Spark.
spark_home=$root/spark/target

spark_fingerprint() {
  fingerprint_of pom.xml spark/pom.xml spark/src/main
}

spark_up_to_date() {
  [ "$(spark_fingerprint)" = "$(cat "$spark_home/farkas-spark.stamp" 2>/dev/null)" ]
}

# package_spark ARGUMENT...: jars of an earlier version of Spark must not stay on the class path.
package_spark() {
  local sources
  rm -rf "$spark_home" && sources=$(spark_fingerprint) || return 5
  maven -f spark/pom.xml -Dmaven.test.skip=true "$@" package || return
  printf '%s\n' "$sources" >"$spark_home/farkas-spark.stamp"
}

benchmark_classes=$root/benchmarks/target/classes

# The benchmarks call the product's classes, so its stamp is one of their sources.
benchmarks_fingerprint() {
  fingerprint_of benchmarks/pom.xml benchmarks/src cli/target/farkas.stamp
}

benchmarks_up_to_date() {
  [ "$(benchmarks_fingerprint)" = "$(cat "$benchmark_classes.stamp" 2>/dev/null)" ]
}

# compile_benchmarks ARGUMENT...: the product must be built.
compile_benchmarks() {
  local sources
  rm -rf "${benchmark_classes%/*}" && sources=$(benchmarks_fingerprint) || return 5
  compiling_maven -Pbenchmarks -pl benchmarks -am -Dmaven.test.skip=true -Dmaven.main.skip \
    -Dmaven.resources.skip "$@" compile || return
  printf '%s\n' "$sources" >"$benchmark_classes.stamp"
}

# start_cache_present: whether there is a cache, or an empty file in its place, for the jar as it is.
start_cache_present() {
  [ -e "$start_cache" ] && ! [ "$jar" -nt "$start_cache" ]
}

# make_start_cache: trains on a shipped example. Without the cache all works the same, so a failure
# costs nothing but time: it leaves an empty file, so that it is tried once for a build.
make_start_cache() {
  start_cache_present && return 0
  local scratch made
  echo "preparing quicker starts (once for a build)…" >&2
  scratch=$(mktemp -d "${TMPDIR:-/tmp}/farkas-start.XXXXXX") || return 0
  # shellcheck disable=SC2064
  trap "rm -rf '$scratch'" EXIT # of the subshell that holds the lock
  made=$scratch/farkas.aot
  "$jdk/bin/java" "${java_options[@]}" "-XX:AOTCacheOutput=$made" -cp "$jar" \
    org.farkas.cli.release.StartCacheTraining "$root/examples" "$scratch/out" \
    >"$scratch/log" 2>&1
  [ -s "$made" ] || : >"$made"
  mv -f "$made" "$start_cache" 2>/dev/null
}
