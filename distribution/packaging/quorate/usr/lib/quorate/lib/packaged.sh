# shellcheck shell=sh disable=SC1090,SC2034,SC2154 # shares variables with bin/quorate
# Sourced by bin/quorate in the Debian package: applies the packaged defaults and /etc/default/quorate.

# Run from the active release, whose files dpkg never replaces (libexec/releases). A new plugin project records the path of the SDK,
# so that command keeps the permanent path.
if [ -L "$distribution/current" ] && [ "${1:-} ${2:-}" != "plugin new" ]; then
    exec "$distribution/current/bin/quorate" "$@"
fi

# has_option NAME ARGUMENT...
has_option() {
    wanted=$1
    shift
    for argument; do
        case $argument in "$wanted" | "$wanted"=*) return 0 ;; esac
    done
    return 1
}

# The environment takes precedence over the file.
defaults=/etc/default/quorate
given_home=${QUORATE_HOME:-}
given_java_options=${QUORATE_JAVA_OPTS:-}
QUORATE_HOME=/var/lib/quorate
defaults_error=
refused=/run/quorate-pve/refused # written by quorate-pve when the node has refused its settings
if [ "$*" = node ] && [ -w $refused ] \
    && [ "$(cat $refused && rm $refused)" = "$(cat $defaults /etc/corosync/quorate.* 2>/dev/null | cksum)" ]; then
    given_java_options=-Dquorate.settings.refused=true
elif [ -r "$defaults" ]; then
    # A separate shell finds the first error, so that it cannot end this one.
    if ! output=$(QUORATE_HOME=$QUORATE_HOME sh -ec '. "$1"' sh "$defaults" 2>&1 >/dev/null); then
        defaults_error=$(printf '%s\n' "${output:-$defaults: a command failed}" | sed -n "s|^sh: \([0-9]*\): $defaults:|$defaults:\1:|; \$p")
        defaults_error="$defaults_error; write each setting as NAME=\"VALUE\", with both quotes and no spaces around ="
    fi
    set +eu
    if [ -z "$defaults_error" ]; then . "$defaults"; else command . "$defaults" 2>/dev/null; fi
    set -eu
fi
export QUORATE_SYSTEM_HOME="$QUORATE_HOME"
export QUORATE_HOME="${given_home:-$QUORATE_SYSTEM_HOME}"

# Exit code 2 keeps systemd from restarting the node.
refuse() {
    printf 'quorate: %s\n' "$@" >&2
    exit 2
}

# After an upgrade whose restart was deferred, a node before 0.3.0 needs its own programs: it lacks the calls of pveum, and does not ask
# before it endangers the quorum.
running=
if ! has_option --home "$@" && [ -r "$QUORATE_HOME/run/quorate.pid" ]; then
    read -r pid <"$QUORATE_HOME/run/quorate.pid" || true
    running=$(readlink "/proc/$pid/exe") || true
    running=${running%/runtime/bin/java}
fi
if [ "${running%/*}" = "${distribution%/*}" ] && [ -x "$running/bin/quorate" ] && [ ! -e "$running/lib/commands.tsv" ]; then
    case ${1:-} in
        pve* | qm | pct | ha-manager | corosync-* | shell | firewall) exec "$running/bin/quorate" "$@" ;;
        plugin) [ "${2:-}" = new ] || exec "$running/bin/quorate" "$@" ;;
    esac
    if cut -f1 "$distribution/lib/commands.tsv" | cut -d' ' -f1,2 | grep -qxF -- "${1:-} ${2:-}"; then
        refuse "the node still runs the previous release; restart it to use '$1 $2'"
    fi
fi

# check_java_options JAVA ARGUMENT...
# The JVM exits with 1 for an invalid option, as after a crash, so it first gets a dry run. Agents would run twice, and are left out.
check_java_options() {
    [ -n "${QUORATE_JAVA_OPTS:-}" ] || return 0
    for argument; do
        shift
        case $argument in
            -agentlib:* | -agentpath:* | -javaagent:* | -Xrun* | -XX:StartFlightRecording*) ;;
            *) set -- "$@" "$argument" ;;
        esac
    done
    program=$1
    shift
    status=0
    output=$("$program" --dry-run "$@" 2>&1 </dev/null) || status=$?
    [ "$status" = 1 ] || return 0
    origin=$defaults
    [ -z "$given_java_options" ] || origin="the environment"
    printf '%s\n' "$output" >&2
    refuse "Java does not start with QUORATE_JAVA_OPTS=\"$QUORATE_JAVA_OPTS\"; correct the variable in $origin (a heap size is written as -Xmx4g)"
}

# Only the machine's own node gets the mount and the port; a node in another home would compete for them.
case "${1:-} ${2:--}" in "node -"*) starts_node=true ;; *) starts_node=false ;; esac
if $starts_node && [ "${QUORATE_HOME%/}" = "${QUORATE_SYSTEM_HOME%/}" ] && ! has_option --home "$@" && ! has_option --help "$@"; then
    [ -z "$defaults_error" ] || refuse "$defaults_error"
    options_file=$defaults
    QUORATE_JAVA_OPTS=${given_java_options:-${QUORATE_JAVA_OPTS:-}}
    rest=8006
    if [ -e /etc/systemd/system/pve-cluster.service.d/20-quorate-pve.conf ]; then # quorate-pve is active
        has_option --proxmox "$@" || set -- "$@" --proxmox
        rest=
        # Clients wait for this start, and 10-resources.conf raises the priority of the unit's session only after it.
        [ -z "${NOTIFY_SOCKET:-}" ] || echo -10 2>/dev/null >/proc/self/autogroup || true
    fi
    if ! has_option --local "$@"; then
        set -f
        set -- "$@" ${QUORATE_OPTIONS:-}
        set +f
        rest=${QUORATE_REST-$rest}
        has_option --rest "$@" || [ -z "$rest" ] || set -- "$@" --rest "$rest"
    fi
    ipc=no
    [ ! -e /usr/lib/systemd/system/quorate.service.d/compat.conf ] || ipc=yes # a file of quorate-compat
    case ${QUORATE_IPC:-$ipc} in
        yes) has_option --ipc "$@" || set -- "$@" --ipc ;;
        no) ;;
        *) refuse "$defaults: QUORATE_IPC is \"$QUORATE_IPC\"; set it to yes or no" ;;
    esac
    name=${QUORATE_NAME-$(uname -n | cut -d. -f1)}
    has_option --name "$@" || [ -z "$name" ] || set -- "$@" --name "$name"
    mount=${QUORATE_MOUNT-/etc/pve}
    has_option --mount "$@" || [ -z "$mount" ] || set -- "$@" --mount "$mount"
    "$distribution/libexec/check-conflicts" "$@" || exit 2
else
    QUORATE_JAVA_OPTS=$given_java_options
    if [ -n "$defaults_error" ]; then
        printf 'quorate: warning: %s\n' "$defaults_error" >&2
        # If the error hides the home that the file sets, the command would work on another node.
        if [ -z "$given_home" ] && [ "$QUORATE_HOME" = /var/lib/quorate ] && ! has_option --home "$@" \
            && grep '^[^#]*QUORATE_HOME *=' "$defaults" | grep -qvE "=[\"']?/var/lib/quorate[\"']?\$"; then
            echo "quorate: QUORATE_HOME cannot be read from $defaults; correct the file, or give --home" >&2
            exit 1
        fi
    fi
fi
