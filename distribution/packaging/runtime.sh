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

key=$(cat "$jdk/release" "$0" | sha256sum)
if [ -f "$output/.key" ] && [ "$(cat "$output/.key")" = "$key" ]; then
    exit 0
fi
rm -rf "$output"
"$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --add-modules "$modules" --no-header-files --no-man-pages --output "$output"

# A node is headless, and these libraries would need X11 and ALSA.
rm -f "$output/lib/libawt_xawt.so" "$output/lib/libjawt.so" "$output/lib/libjsound.so" "$output/lib/libsplashscreen.so"

# The JDK classes for a node that cannot use its AOT cache. The object layout must be the one that bin/quorate selects for a node.
"$output/bin/java" -Xshare:dump -XX:+UseCompactObjectHeaders -Xmx128m >/dev/null
echo "$key" >"$output/.key"
