#!/bin/sh
# Runs Maven on a JDK 25, whatever the default Java of the machine is.
#
# JDK:   JAVA_HOME if it is 25, else the first JDK 25 in the usual places.
# Maven: the one on the PATH; without one, Apache Maven $MAVEN_VERSION is fetched once from Maven Central
#        into ~/.m2/wrapper and its SHA-512 is checked.
set -eu
MAVEN_VERSION=3.9.11

is25() { [ -x "$1/bin/javac" ] && "$1/bin/javac" -version 2>&1 | grep -q '^javac 25'; }

if [ -z "${JAVA_HOME:-}" ] || ! is25 "$JAVA_HOME"; then
    JAVA_HOME=
    for candidate in /usr/lib/jvm/*25* /opt/java/*25* /opt/jdk*25* "$HOME"/.sdkman/candidates/java/25* /Library/Java/JavaVirtualMachines/*25*/Contents/Home; do
        if is25 "$candidate"; then JAVA_HOME=$candidate; break; fi
    done
fi
if [ -z "$JAVA_HOME" ]; then
    echo "mvnw: no JDK 25 found; install one (Debian: temurin-25-jdk or openjdk-25-jdk) or set JAVA_HOME to it" >&2
    exit 1
fi
export JAVA_HOME
# Maven 3's own libraries use Unsafe and native access; that is known and not this project's to mend.
MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
# Each plugin runs for moments: the JVM's second compiler would take a third of the build's processor time, and not give it back.
MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m $MAVEN_OPTS"
export MAVEN_OPTS

if command -v mvn >/dev/null 2>&1; then exec mvn "$@"; fi

home=$HOME/.m2/wrapper/apache-maven-$MAVEN_VERSION
if [ ! -x "$home/bin/mvn" ]; then
    archive=apache-maven-$MAVEN_VERSION-bin.tar.gz
    url=https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$MAVEN_VERSION/$archive
    work=$(mktemp -d); trap 'rm -rf "$work"' EXIT
    echo "mvnw: fetching Apache Maven $MAVEN_VERSION" >&2
    curl -fsSL -o "$work/$archive" "$url"
    echo "$(curl -fsSL "$url.sha512")  $work/$archive" | sha512sum -c --status || { echo "mvnw: $archive: wrong checksum" >&2; exit 1; }
    mkdir -p "$HOME/.m2/wrapper" && tar -xzf "$work/$archive" -C "$HOME/.m2/wrapper"
fi
exec "$home/bin/mvn" "$@"
