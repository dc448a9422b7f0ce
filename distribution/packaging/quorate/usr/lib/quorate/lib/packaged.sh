# Sourced by bin/quorate in the Debian package: applies the packaged defaults and /etc/default/quorate.

# Run from the active release, whose files dpkg never replaces (libexec/releases). A new plugin project records the path of the SDK,
# so that command keeps the permanent path.
if [ -L "$distribution/current" ] && [ "${1:-} ${2:-}" != "plugin new" ]; then
    exec "$distribution/current/bin/quorate" "$@"
fi

# The environment takes precedence over the file.
given_home=${QUORATE_HOME:-}
given_java_options=${QUORATE_JAVA_OPTS:-}
QUORATE_HOME=/var/lib/quorate
if [ -r /etc/default/quorate ]; then
    set +u
    . /etc/default/quorate
    set -u
fi
export QUORATE_SYSTEM_HOME="$QUORATE_HOME"
export QUORATE_HOME="${given_home:-$QUORATE_SYSTEM_HOME}"

# has_option NAME ARGUMENT...
has_option() {
    wanted=$1
    shift
    for argument; do
        case $argument in "$wanted" | "$wanted"=*) return 0 ;; esac
    done
    return 1
}

# Only the machine's own node gets the mount and the port; a node in another home would compete for them.
if [ "${1:-}" = node ] && [ "${QUORATE_HOME%/}" = "${QUORATE_SYSTEM_HOME%/}" ] && ! has_option --home "$@" && ! has_option --help "$@"; then
    QUORATE_JAVA_OPTS=${given_java_options:-${QUORATE_JAVA_OPTS:-}}
    if ! has_option --local "$@"; then
        set -f
        set -- "$@" ${QUORATE_OPTIONS:-}
        set +f
        rest=${QUORATE_REST-8006}
        has_option --rest "$@" || [ -z "$rest" ] || set -- "$@" --rest "$rest"
    fi
    name=${QUORATE_NAME-$(uname -n | cut -d. -f1)}
    has_option --name "$@" || [ -z "$name" ] || set -- "$@" --name "$name"
    mount=${QUORATE_MOUNT-/etc/pve}
    has_option --mount "$@" || [ -z "$mount" ] || set -- "$@" --mount "$mount"
    "$distribution/libexec/check-conflicts" "$@" || exit 2
else
    QUORATE_JAVA_OPTS=$given_java_options
fi
