#!/bin/sh
# Usage: archive.sh DISTRIBUTION CACHE [MODE]
#
# Records the AOT caches in lib, with their checksums. They hold the loaded classes of the client commands, of a node, and of
# a node with the REST API. Each training node forms an encrypted ring with a peer on loopback addresses, and writes files.
# If the user may create namespaces, it also mounts the cluster file system and serves the IPC sockets.
#
# The distribution works without the caches, so a failure is only reported. CACHE keeps the result for the next build with the same
# jars and the same JVM. The modes are:
#   train  record the caches unless CACHE has them for these jars (default)
#   reuse  also accept those of other bundles, which only slows the start of the changed classes
#   skip   record nothing, because packaging/build.sh supplies the caches
# shellcheck disable=SC2154 # java25.sh sets java
set -u
distribution=$(readlink -f -- "$1")
cache=$(readlink -m -- "$2")
mode=${3:-train}
lib=$distribution/lib

# The IPC sockets and their files have fixed names, which cluster software on this machine may use. The first call is a trial.
# shellcheck disable=SC2016 # the inner shell expands them
isolate='ip link set lo up && for directory in /run /dev/shm /var/lib/rrdcached; do
    [ ! -d $directory ] || mount -n -t tmpfs training $directory || exit
done && exec "$@"'
isolated=${4:-false} # only the script itself passes this argument
if ! $isolated && unshare --net --mount sh -c "$isolate" sh ls "$lib" "${TMPDIR:-/tmp}" >/dev/null 2>&1; then
    exec unshare --net --mount sh -c "$isolate" sh "$0" "$distribution" "$cache" "$mode" true
fi

. "$lib/java25.sh"
. "$lib/aot.sh"
# The packages copy the upgraded jar, and their runtime has no compiler.
if [ ! -d "$distribution/runtime" ]; then
    "$java" -XX:TieredStopAtLevel=1 "$(dirname -- "$0")/UpgradeClassFiles.java" "$lib/picocli.jar" \
        || echo "picocli is not archived, pvecm will start slower" >&2
fi
[ "$mode" != skip ] || exit 0
if [ "$mode" = reuse ] && cp -p "$cache"/*/* "$lib" 2>/dev/null && aot_is_valid node; then
    exit 0
fi
rm -f "$lib"/*.aot "$lib"/*.aot.cksum
key=$(cat "$lib"/*.jar "$lib/aot.sh" "$lib/jit.options" "$distribution"/system/*.jar "$distribution/bin/quorate" "$0" "${java%/bin/*}/release" \
    | sha256sum | cut -c1-32)-$isolated
if [ -d "$cache/$key" ]; then
    cp -p "$cache/$key"/* "$lib"
    exit 0
fi

home=$(mktemp -d)
node=
peer=
trap 'kill -KILL $node $peer 2>/dev/null; wait; umount -l "$home/pve" 2>/dev/null; rm -rf "$home"' EXIT
trap 'exit 1' HUP INT TERM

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

# configure: writes the configuration of both nodes. The network is random, so that concurrent builds do not collide.
configure() {
    network=127.$(shuf -i 1-254 -n 1).$(shuf -i 1-254 -n 1)
    mkdir -p "$home/n1/etc" "$home/pve"
    (umask 077 && head -c 256 /dev/urandom >"$home/n1/etc/authkey")
    cat >"$home/n1/etc/corosync.conf" <<END
totem {
    version: 2
    cluster_name: training
    config_version: 1
    transport: knet
    crypto_cipher: aes256
    crypto_hash: sha256
}
nodelist {
    node {
        name: n1
        nodeid: 1
        ring0_addr: $network.1
    }
    node {
        name: n2
        nodeid: 2
        ring0_addr: $network.2
    }
}
quorum {
    provider: corosync_votequorum
}
logging {
    to_syslog: no
}
END
    cp -pR "$home/n1" "$home/n2"
}

# client JAVA_OPTION COMMAND...: runs the commands against n1, with the options of bin/quorate, which the JVM compares.
client() {
    option=$1
    shift
    LC_ALL=C.UTF-8 QUORATE_HOME=$home/n1 "$java" "$option" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
        -Dquorate.distribution="$distribution" -cp "$lib/org.quorate.cli.jar" org.quorate.cli.packaging.TrainingRun \
        "wait-quorate --timeout 120" "shell -c tree:put training text" "shell -c tree:rm training" "pvecm status" "$@"
}

use_mount() (
    cd "$home/pve" && mkdir training && echo one >training/new && echo two >>training/new && mv training/new training/file \
        && ls -l . training && cat training/file .members .vmlist .version && rm -r training
)

# start_node NAME NODE_OPTION...
start_node() {
    name=$1
    shift
    if $isolated; then set -- --ipc "$@"; fi
    if $mounts; then set -- --mount "$home/pve" "$@"; fi
    QUORATE_JAVA_OPTS="-XX:AOTCacheOutput=$home/$name.aot" bin/quorate node --home "$home/n1" --name n1 "$@" >>"$home/out" 2>&1 &
    node=$!
}

# train CLIENT_ARGUMENT...: uses the node and stops it. The node writes its cache when it exits.
train() {
    if ! { client "$@" && { ! $mounts || use_mount; }; } >/dev/null 2>"$home/errors"; then
        echo "the training of lib/$name.aot is incomplete, so the start will be slower: $(head -n 5 "$home/errors")" >&2
        tail -n 20 "$home/out" "$home/n1/log/quorate.log" >&2
        complete=false
    fi
    kill "$node"
    timeout 180 tail --pid="$node" -s 0.1 -f /dev/null || kill -KILL "$node"
    node=
    install_cache "$name"
}

mounts=false
if $isolated && [ -c /dev/fuse ] && (: </dev/fuse) 2>/dev/null; then mounts=true; fi
configure
QUORATE_JAVA_OPTS=-XX:TieredStopAtLevel=1 bin/quorate node --home "$home/n2" --name n2 >>"$home/out" 2>&1 &
peer=$!

start_node node
train -Xshare:auto

start_node node-rest --rest 127.0.0.1:0
train -XX:AOTCacheOutput="$home/client.aot" help status "feature list" "pvesh get /cluster/status" "qm list" "ha-manager status" \
    "pvesh get /cluster/resources --output-format json" "pveum user add training@pve --password" "pveum user list" \
    "pvesh create /access/ticket --username training@pve --password"
install_cache client

if $complete; then
    rm -rf "$cache"
    mkdir -p "$cache/new"
    cp -p "$lib"/*.aot "$lib"/*.aot.cksum "$cache/new" && mv "$cache/new" "$cache/$key"
fi
exit 0
