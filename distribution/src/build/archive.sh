#!/bin/sh
# archive.sh DISTRIBUTION CACHE: makes lib/node.jsa and lib/client.aot, the classes of a node and of programs that ask it, in the
# form in which the JVM has them in memory. A node then starts with a fifth less work, pvecm with a third less, and the nodes of one
# machine share that memory. To know the classes, a node is started, joins a ring of its own on a loopback address, is asked for its
# votes, and is stopped.
#
# Everything works without the archives, so a machine on which this fails gets a line and no archive. The same jars and
# the same JVM give the same archives: they are kept in CACHE.
set -u
distribution=$1
cache=$2
node=$distribution/lib/node.jsa
client=$distribution/lib/client.aot

. "$distribution/lib/java25.sh"
# The packages copy the upgraded jar, and their runtime has no compiler.
if [ ! -d "$distribution/runtime" ]; then
    "$java" -XX:TieredStopAtLevel=1 "$(dirname -- "$0")/UpgradeClassFiles.java" "$distribution/lib/picocli.jar" \
        || echo "picocli is not archived, pvecm will start slower" >&2
fi
key=$(cat "$distribution"/lib/*.jar "$distribution"/system/*.jar "$distribution/bin/quorate" \
    "$(dirname -- "$(dirname -- "$java")")/release" | sha256sum | cut -c1-32)
if [ -f "$cache/$key.jsa" ] && [ -f "$cache/$key.aot" ]; then
    cp -p "$cache/$key.jsa" "$node"
    cp -p "$cache/$key.aot" "$client"
    exit 0
fi

home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT
if QUORATE_JAVA_OPTS="-XX:ArchiveClassesAtExit=$node" \
    "$distribution/bin/quorate" demo --nodes 1 --no-mount --dir "$home" --detach >"$home/out" 2>&1; then
    # With the options of bin/quorate, which the JVM compares.
    "$java" -XX:AOTCacheOutput="$client" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
        -jar "$distribution/lib/org.quorate.cli.jar" pvecm --home "$home/n1" status >"$home/client" 2>&1
    # The node writes its classes when it ends; on a busy machine that takes longer than a demo waits for an end.
    pid=$(cat "$home/n1/run/quorate.pid")
    kill "$pid"
    left=120
    while [ "$left" -gt 0 ] && kill -0 "$pid" 2>/dev/null; do
        left=$((left - 1))
        sleep 1
    done
    "$distribution/bin/quorate" demo --stop --dir "$home" >>"$home/out" 2>&1
fi
[ -f "$client" ] || echo "no class archive, pvecm will start slower: $(tail -n 1 "$home/client")" >&2
[ -f "$node" ] || echo "no class archive, nodes will start slower: $(tail -n 1 "$home/out")" >&2
if [ -f "$node" ] && [ -f "$client" ]; then
    mkdir -p "$cache"
    rm -f "$cache"/*.jsa "$cache"/*.aot
    cp -p "$node" "$cache/$key.jsa"
    cp -p "$client" "$cache/$key.aot"
fi
exit 0
