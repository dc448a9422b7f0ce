# shellcheck shell=bash disable=SC2154
# Functions of ./site and ./proxmox, which define here, dir, NODES and setup.

DISTRIBUTION=$here/../../../../distribution
TIMEOUT_SECONDS=300

run() {
    "$here/containers" run "$dir" "$1" "set -e; $2" </dev/null
}

run_on_all() {
    run_on "$1" "${NODES[@]}"
}

# run_on COMMAND N...: runs the command on these containers in parallel.
run_on() {
    local n pids=() pid
    for n in "${@:2}"; do
        run "$n" "$1" &
        pids+=($!)
    done
    for pid in "${pids[@]}"; do
        wait "$pid"
    done
}

await() {
    local deadline=$((SECONDS + TIMEOUT_SECONDS)) output
    until output=$(run "$1" "$2" 2>&1); do
        [ $SECONDS -lt $deadline ] || { echo "${0##*/}: timeout on n$1: $2"$'\n'"$output" >&2; exit 1; }
        sleep 0.5
    done
}

# up ROOT PACKAGE...: boots containers from a root of ./root, publishes the packages, calls setup, and waits for Ctrl-C.
up() {
    local root name n debs=${QUORATE_DEBS:-$DISTRIBUTION/target} newest=()
    [ ! -e "$dir" ] || { echo "${0##*/}: $dir exists; name a new directory" >&2; exit 1; }
    for name in "${@:2}"; do
        compgen -G "$debs/${name}_*.deb" >/dev/null || { echo "${0##*/}: $debs has no package $name; build the distribution" >&2; exit 1; }
        newest+=("$(ls -t "$debs/${name}"_*.deb | sed -n 1p)")
    done
    root=$("$here/root" "$1")
    "$DISTRIBUTION/packaging/apt-repository" --temporary-key "$dir/share/first" "${newest[@]}" >/dev/null
    # The containers end with this pipe, even if this script is killed. Their own session keeps Ctrl-C away from them.
    exec 4> >(exec setsid "$here/containers" serve "$dir" "$root" ${#NODES[@]})
    server=$!
    trap 'kill $server 2>/dev/null; wait $server' EXIT
    trap exit INT TERM
    for n in "${NODES[@]}"; do
        await "$n" 'systemctl is-system-running | grep -qE "running|degraded"'
    done
    setup 4>&-
    echo "The site is up; Ctrl-C stops it. Try: $0 run $dir 1 'pvecm status'"
    wait $server
}
