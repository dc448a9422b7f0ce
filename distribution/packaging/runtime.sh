#!/bin/sh
# Usage: runtime.sh DISTRIBUTION OUTPUT
#
# Links the Java runtime of the packages. Keeps an existing OUTPUT if the JDK and this script are unchanged.
set -eu
distribution=$1
output=$2
. "$distribution/lib/java25.sh"
# shellcheck disable=SC2154 # java25.sh sets it
jdk=${java%/bin/java}

# Plugins may use any part of Java SE, so the list is not limited to what the built-in bundles import.
modules=java.se,jdk.charsets,jdk.crypto.cryptoki,jdk.dynalink,jdk.httpserver,jdk.naming.dns,jdk.naming.rmi,jdk.net,jdk.nio.mapmode
modules=$modules,jdk.sctp,jdk.security.auth,jdk.security.jgss,jdk.unsupported,jdk.xml.dom,jdk.zipfs
# Diagnostics: jcmd, Flight Recorder, JMX and the debugger.
modules=$modules,jdk.jcmd,jdk.jdwp.agent,jdk.jfr,jdk.management,jdk.management.agent,jdk.management.jfr

key=$({ cat "$jdk/release" "$0"; command -v strip; } | sha256sum)
if [ -f "$output/.key" ] && [ "$(cat "$output/.key")" = "$key" ]; then
    exit 0
fi
rm -rf "$output"
"$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --add-modules "$modules" --no-header-files --no-man-pages --output "$output"

# A node is headless, and these libraries would need X11 and ALSA.
rm -f "$output/lib/libawt_xawt.so" "$output/lib/libjawt.so" "$output/lib/libjsound.so" "$output/lib/libsplashscreen.so"

# A JDK from a Linux distribution has the CA certificates of this machine. A node uses those of its own machine instead.
rm -f "$output/lib/security/cacerts"

# The JVM's crash reports need the symbols of libjvm.so.
if command -v strip >/dev/null 2>&1; then
    find "$output/bin" "$output/lib" -type f \( -perm -u+x -o -name '*.so' \) ! -name libjvm.so -exec strip --strip-unneeded {} +
else
    echo "strip is not installed, so the runtime keeps its symbols, which lintian reports; install binutils" >&2
fi

# The JDK classes for a node that cannot use its AOT cache. The object layout must be the one that bin/quorate selects for a node.
"$output/bin/java" -Xshare:dump -XX:+UseCompactObjectHeaders -Xmx128m >/dev/null
echo "$key" >"$output/.key"
