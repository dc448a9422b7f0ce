#!/bin/sh
# Usage: archive.sh DISTRIBUTION CACHE
#
# Records the AOT caches in lib, with their checksums. They hold the loaded classes and the method profiles of a client command, of a
# node, and of a node with the REST API. Each training node runs alone on a loopback address.
#
# The distribution works without the caches, so a failure is only reported. CACHE keeps the result for the next build with the same
# jars and the same JVM.
# shellcheck disable=SC2154 # java25.sh sets java
set -u
distribution=$(readlink -f -- "$1")
cache=$(readlink -m -- "$2")
lib=$distribution/lib

. "$lib/java25.sh"
. "$lib/aot.sh"
rm -f "$lib"/*.aot "$lib"/*.aot.cksum
# The packages copy the upgraded jar, and their runtime has no compiler.
if [ ! -d "$distribution/runtime" ]; then
    "$java" -XX:TieredStopAtLevel=1 "$(dirname -- "$0")/UpgradeClassFiles.java" "$lib/picocli.jar" \
        || echo "picocli is not archived, pvecm will start slower" >&2
fi
key=$(cat "$lib"/*.jar "$lib/aot.sh" "$distribution"/system/*.jar "$distribution/bin/quorate" "$0" "${java%/bin/*}/release" \
    | sha256sum | cut -c1-32)
if [ -d "$cache/$key" ]; then
    cp -p "$cache/$key"/* "$lib"
    exit 0
fi

home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT

# Options of the second JVM, which writes a cache after its training run. By default, it would store machine code for this processor,
# and the paths of the jars on this machine. A JVM that uses the cache substitutes its own directory for /proc/self/cwd.
cd "$distribution" || exit
export JDK_AOT_VM_OPTIONS="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching \
-Djava.class.path=/proc/self/cwd/lib/org.quorate.cli.jar"

complete=true

# install_cache NAME
install_cache() {
    # The JVM deletes the configuration when the cache is complete.
    if [ -s "$home/$1.aot" ] && [ ! -e "$home/$1.aot.config" ] && install -m 644 "$home/$1.aot" "$lib"; then
        aot_checksums "$1" >"$lib/$1.aot.cksum"
    else
        echo "lib/$1.aot was not recorded, so the start will be slower: $(tail -n 1 "$home/out")" >&2
        complete=false
    fi
}

# start_node NAME DEMO_OPTION...
start_node() {
    name=$1
    shift
    QUORATE_JAVA_OPTS="-XX:AOTCacheOutput=$home/$name.aot" \
        "$distribution/bin/quorate" demo --nodes 1 --transport knet --no-mount --dir "$home/$name" --detach "$@" >>"$home/out" 2>&1
}

# stop_node NAME
# The node writes its cache when it exits. On a busy machine, that takes longer than 'demo --stop' waits.
stop_node() {
    pid=$(cat "$home/$1/n1/run/quorate.pid")
    kill "$pid"
    left=180
    while [ "$left" -gt 0 ] && kill -0 "$pid" 2>/dev/null; do
        left=$((left - 1))
        sleep 1
    done
    "$distribution/bin/quorate" demo --stop --dir "$home/$1" >>"$home/out" 2>&1
}

if start_node node --no-rest; then
    # With the options of bin/quorate, which the JVM compares.
    "$java" -XX:AOTCacheOutput="$home/client.aot" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
        -jar "$lib/org.quorate.cli.jar" pvecm --home "$home/node/n1" status >>"$home/out" 2>&1
    stop_node node
fi
install_cache client
install_cache node
start_node node-rest && stop_node node-rest
install_cache node-rest

if $complete; then
    rm -rf "$cache"
    mkdir -p "$cache/new"
    cp -p "$lib"/*.aot "$lib"/*.aot.cksum "$cache/new" && mv "$cache/new" "$cache/$key"
fi
exit 0
