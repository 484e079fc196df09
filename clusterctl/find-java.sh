# Finds the Java for the scripts capi and clusterctl, which both define "fail".

oldest_java=25

# Sets "version" from the release file of a Java home, or fails.
read_java_version() {
  local pattern='(^|[^_])JAVA_VERSION="(1\.)?([0-9]+)'
  [[ -r $1/release && $(<"$1/release") =~ $pattern ]] && version=${BASH_REMATCH[3]}
}

# Sets "version" for $java; empty if it does not tell. Only a wrapper, such as a version manager's, costs a JVM.
identify_java() {
  local program
  program=$(readlink -f "$java" 2>/dev/null) || program=$java
  if [ "$program" = /usr/bin/java ] && [ -x /usr/libexec/java_home ]; then # macOS
    program=$(/usr/libexec/java_home 2>/dev/null)/bin/java || true
  fi
  read_java_version "${program%/bin/java}" ||
    version=$("$java" -version 2>&1 | sed -n 's/.*version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' | head -n 1) || true
}

# find_java KIND: sets "java" and "version". KIND is "JDK" or "Java runtime".
# It takes JAVA_HOME, or else the java on the PATH, or else an installed Java that is new enough.
find_java() {
  local needed="a $1 $oldest_java or newer" found home
  version=
  if [ -n "${JAVA_HOME:-}" ]; then
    java=$JAVA_HOME/bin/java
    [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it. Set it to $needed."
    identify_java
    [ "${version:-0}" -ge $oldest_java ] ||
      fail "JAVA_HOME is $JAVA_HOME, which is Java ${version:-of an unknown version}. Install $needed, such as Eclipse Temurin, and set JAVA_HOME to it."
    return
  fi
  found='There is no java on the PATH'
  if java=$(command -v java); then
    identify_java
    [ "${version:-0}" -lt $oldest_java ] || return 0
    found="$java is Java ${version:-of an unknown version}"
  fi
  for home in "${HOME:-}"/{.sdkman/candidates/java,.jdks}/* /usr/lib/jvm/* {"${HOME:-}",}/Library/Java/JavaVirtualMachines/*/Contents/Home; do
    java=$home/bin/java
    if [ -x "$java" ] && read_java_version "$home" && [ "$version" -ge $oldest_java ]; then return; fi
  done
  fail "$found. Install $needed, such as Eclipse Temurin. On Linux, put it in /usr/lib/jvm, or set JAVA_HOME to it."
}

# The path does not tell: on macOS, /usr/bin/java is a program that starts the real one.
ask_java_home() {
  "$java" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p'
}
