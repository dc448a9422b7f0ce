# Sourced by the scripts in bin: sets java to a JDK or JRE 25, whatever the default Java of the machine is.
# The order is: the runtime of the distribution, JAVA_HOME, the usual places. Only reads the file "release" of each.

is25() {
    [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
    while read -r line; do
        case $line in 'JAVA_VERSION="25"' | 'JAVA_VERSION="25.'*) return 0 ;; esac
    done <"$1/release"
    return 1
}

java=
for candidate in "$distribution/runtime" "${JAVA_HOME:-}" /usr/lib/jvm/*25* /opt/java/*25* /opt/jdk*25* \
    "${HOME:-}"/.sdkman/candidates/java/25* /Library/Java/JavaVirtualMachines/*25*/Contents/Home; do
    if [ -n "$candidate" ] && is25 "$candidate"; then java=$candidate/bin/java; break; fi
done
if [ -z "$java" ]; then
    echo "quorate: no Java 25 found; install one (Debian: temurin-25-jdk or openjdk-25-jdk) or set JAVA_HOME to it" >&2
    exit 1
fi
