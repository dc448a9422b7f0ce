#!/bin/bash
# Three (or N) "machines" on one host: a network namespace and a mount
# namespace each, joined by one bridge.  Needs root.
#
#   cluster.sh up [N]                 create bridge, namespaces, private /run etc.
#   cluster.sh exec K CMD...          run CMD inside node K
#   cluster.sh corosync-conf T [opts] write configs; T = knet | knet-crypto | udpu | udp
#                                     opts: extra "totem" lines, ';' separated
#   cluster.sh corosync-start [K...]  start daemons (default: all) without waiting
#   cluster.sh quorate-start PROGRAM  start Quorate nodes with --ipc in their place
#   cluster.sh corosync-stop  [K...]  SIGTERM and wait
#   cluster.sh corosync-kill  K...    SIGKILL
#   cluster.sh corosync-wait N        wait until node 1..N all report N members
#   cluster.sh pid K                  pid of corosync of node K
#   cluster.sh cut K / heal K         drop all IP traffic of node K both ways
#   cluster.sh loss P / loss 0        random P percent inbound drop on every node
#   cluster.sh down                   remove everything
#
# State lives in $CLBENCH (default: clbench in $TMPDIR or /tmp).
set -u
D=${CLBENCH:-${TMPDIR:-/tmp}/clbench}
NET=${CLBENCH_NET:-10.77.0}
P=${CLBENCH_PFX:-clb}
MAC=02:77:00:00:00:%02x
mkdir -p "$D"
nodes() { ls "$D" | sed -n 's/^node\([0-9]*\)$/\1/p' | sort -n; }
nsx() { local k=$1; shift; nsenter -t "$(cat "$D/node$k/holder.pid")" -m -n -u -- "$@"; }

case "${1:-}" in
up)
  N=${2:-3}
  ip link add ${P}br type bridge mcast_snooping 0 2>/dev/null || exit 1
  ip link set ${P}br up
  { echo "127.0.0.1 localhost"; for k in $(seq "$N"); do echo "$NET.$k n$k"; done; } > "$D/hosts"
  for k in $(seq "$N"); do
    n=$D/node$k; mkdir -p "$n"/{etc-corosync,lib-corosync,log,etc-up,etc-wk,lib-up,lib-wk}
    chmod 755 "$n"
    ip netns add ${P}$k
    ip link add ${P}v$k type veth peer name eth0 netns ${P}$k
    ip link set ${P}v$k master ${P}br up
    ip -n ${P}$k addr add $NET.$k/24 dev eth0
    ip -n ${P}$k link set eth0 address "$(printf "$MAC" "$k")" up multicast on
    # All namespaces share the limit of 1024 learned neighbours, which 32 nodes nearly fill. Static entries do not count.
    for j in $(seq "$N"); do
      [ "$j" = "$k" ] || printf "neigh add $NET.$j lladdr $MAC dev eth0 nud permanent\n" "$j"
    done | ip -n ${P}$k -batch -
    ip -n ${P}$k link set lo up
    ip -n ${P}$k route add 224.0.0.0/4 dev eth0
    # the holder keeps the mount namespace alive
    ip netns exec ${P}$k unshare -m -u --propagation private bash -c '
      n=$1; k=$2
      echo n$k > /proc/sys/kernel/hostname
      # private views of /etc and /var/lib (nothing on the host changes)
      mount -t overlay overlay -o "lowerdir=/etc,upperdir=$n/etc-up,workdir=$n/etc-wk" /etc || echo "no overlayfs" >&2
      mount -t overlay overlay -o "lowerdir=/var/lib,upperdir=$n/lib-up,workdir=$n/lib-wk" /var/lib || echo "no overlayfs" >&2
      mkdir -p /etc/corosync /var/lib/corosync /var/log/corosync
      mount --bind "$n/etc-corosync" /etc/corosync
      mount --bind "$n/lib-corosync" /var/lib/corosync
      mount --bind "$n/log" /var/log/corosync
      mount --bind "$n/../hosts" /etc/hosts
      mount -t tmpfs tmpfs /run
      mkdir -p /run/corosync /run/lock
      echo $$ > "$n/holder.pid"
      exec sleep infinity' _ "$n" "$k" </dev/null >"$n/holder.log" 2>&1 &
    for i in $(seq 50); do [ -s "$n/holder.pid" ] && break; sleep 0.1; done
  done
  ;;
exec) k=$2; shift 2; exec nsenter -t "$(cat "$D/node$k/holder.pid")" -m -n -u -- "$@" ;;
corosync-conf)
  T=$2; EXTRA=$(echo "${3:-}" | tr ';' '\n')
  case $T in
    knet) tr=knet; c=none; h=none;;
    knet-crypto) tr=knet; c=aes256; h=sha256;;
    udpu) tr=udpu; c=none; h=none;;
    udp) tr=udp; c=none; h=none;;
    udpu-crypto) tr=udpu; c=aes256; h=sha256;;
  esac
  [ -f "$D/authkey" ] || head -c 256 /dev/urandom > "$D/authkey"
  for k in $(nodes); do
    n=$D/node$k
    cp "$D/authkey" "$n/etc-corosync/authkey"
    {
      echo "totem {"; echo " version: 2"; echo " cluster_name: bench"; echo " config_version: 1"
      echo " transport: $tr"; echo " crypto_cipher: $c"; echo " crypto_hash: $h"; echo "$EXTRA"
      if [ $tr = udp ]; then
        echo " interface {"; echo "  ringnumber: 0"; echo "  bindnetaddr: $NET.0"
        echo "  mcastaddr: 239.255.77.1"; echo "  mcastport: 5405"; echo " }"
      fi
      echo "}"
      echo "nodelist {"
      for j in $(nodes); do
        echo " node {"; echo "  ring0_addr: $NET.$j"; echo "  name: n$j"; echo "  nodeid: $j"; echo "  quorum_votes: 1"; echo " }"
      done
      echo "}"
      echo "quorum {"; echo " provider: corosync_votequorum"; echo "}"
      echo "logging {"; echo " to_logfile: yes"; echo " logfile: /var/log/corosync/corosync.log"; echo " to_syslog: no"
      echo " to_stderr: no"; echo " debug: off"; echo " timestamp: hires"; echo "}"
    } > "$n/etc-corosync/corosync.conf"
  done ;;
corosync-start)
  shift; ks=${*:-$(nodes)}
  for k in $ks; do
    ( exec nsenter -t "$(cat "$D/node$k/holder.pid")" -m -n -u -- corosync -f ) </dev/null >>"$D/node$k/log/stdout" 2>&1 &
    echo $! > "$D/node$k/nsenter.pid"
  done ;;
quorate-start)
  for k in $(nodes); do
    ( exec nsenter -t "$(cat "$D/node$k/holder.pid")" -m -n -u -- setsid "$2" node --home "$D/node$k/home" \
        --config /etc/corosync/corosync.conf --name "n$k" --ipc ) </dev/null >>"$D/node$k/log/stdout" 2>&1 &
    echo $! > "$D/node$k/nsenter.pid"
  done ;;
pid)  # nsenter execs, so the recorded pid is corosync itself
  cat "$D/node$2/nsenter.pid" ;;
corosync-stop)
  shift; ks=${*:-$(nodes)}
  for k in $ks; do kill -TERM "$(cat "$D/node$k/nsenter.pid")" 2>/dev/null; done
  for k in $ks; do
    for i in $(seq 100); do kill -0 "$(cat "$D/node$k/nsenter.pid")" 2>/dev/null || break; sleep 0.1; done
  done ;;
corosync-kill)
  shift; for k in "$@"; do kill -KILL "$(cat "$D/node$k/nsenter.pid")"; done ;;
corosync-wait)
  N=$2
  for i in $(seq $((100 * N))); do
    ok=0
    for k in $(nodes); do
      m=$(nsx "$k" corosync-quorumtool -s 2>/dev/null | sed -n 's/^Nodes: *//p'); [ "$m" = "$N" ] && ok=$((ok+1))
    done
    [ $ok -ge "$N" ] && exit 0
    sleep 0.1
  done; echo "no full membership" >&2; exit 1 ;;
cut)
  nsx "$2" nft -f - <<'E'
table inet cut {
  chain i { type filter hook input priority 0; policy accept; iifname "eth0" drop
  }
  chain o { type filter hook output priority 0; policy accept; oifname "eth0" drop
  }
}
E
  ;;
heal) nsx "$2" nft delete table inet cut ;;
loss)
  for k in $(nodes); do
    nsx "$k" nft delete table inet loss 2>/dev/null
    [ "$2" = 0 ] || nsx "$k" nft -f - <<E
table inet loss {
  chain i { type filter hook input priority 0; policy accept; iifname "eth0" numgen random mod 1000 < $(( $2 * 10 )) counter drop
  }
}
E
  done ;;
down)
  for k in $(nodes); do
    [ -f "$D/node$k/nsenter.pid" ] && kill -KILL "$(cat "$D/node$k/nsenter.pid")" 2>/dev/null
    kill "$(cat "$D/node$k/holder.pid")" 2>/dev/null
    ip netns del ${P}$k
    rm -rf "$D/node$k"
  done
  ip link del ${P}br ;;
*) sed -n '2,19p' "$0"; exit 2 ;;
esac
