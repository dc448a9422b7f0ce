#!/bin/bash
# Runs the same cpg_bench against three corosync daemons and three Quorate nodes, in turns, and appends key=value lines to a file.
#   compare_cpg.sh OUT PATH_OF_QUORATE [REPS [TRANSPORT ["SIZES"]]]     (CPG_BENCH=path of the program)
# Needs root. It creates and removes the clusters; sumcpg.py summarizes the file. corosync runs both with its default real-time
# priority and without it, because on few cores that priority starves the clients.
set -u
[ $# -ge 2 ] || { sed -n '2,5p' "$0"; exit 2; }
here=$(cd "$(dirname "$0")" && pwd)
OUT=$1 QUORATE=$(realpath "$2") REPS=${3:-5} TRANSPORT=${4:-knet} SIZES=${5:-"64 1024 65536"}
B=$(realpath "${CPG_BENCH:-./cpg_bench}")
for program in "$QUORATE" "$B"; do
  [ -x "$program" ] || { echo "$program is not a program; see the usage at the top of $0" >&2; exit 2; }
done
state=$(mktemp -d)
daemons="realtime-corosync corosync quorate"

cluster() { # daemon arguments of cluster.sh
  local daemon=$1; shift
  CLBENCH=$state/$daemon CLBENCH_PFX=cmp${daemon:0:1} "$here/cluster.sh" "$@"
}
remove() {
  for daemon in $daemons; do cluster "$daemon" corosync-stop; cluster "$daemon" down; done
  rm -rf "$state"
}
trap remove EXIT

client() { # daemon node arguments of cpg_bench
  local daemon=$1 node=$2; shift 2
  cluster "$daemon" exec "$node" timeout -k 1 60 "$B" "$@" -m 3 -p "$(cluster "$daemon" pid "$node")"
}
throughput() { # daemon size senders seconds
  local group=g$RANDOM pids=()
  for k in 1 2 3; do
    send=(); [[ $3 == *$k* ]] && send=(-S)
    client "$1" $k thr -g $group -s "$2" -t "$4" "${send[@]}" | sed "s/^/senders=$3 /" &
    pids+=($!)
  done
  wait "${pids[@]}"
}
latency() { # daemon size
  local group=g$RANDOM pids=()
  for k in 2 3; do
    nsenter -t "$(cat "$state/$1/node$k/holder.pid")" -n -m "$B" lat -g $group -m 3 &
    pids+=($!)
  done
  client "$1" 1 lat -g $group -s "$2" -n $(($2 > 4096 ? 500 : 3000)) -S
  kill "${pids[@]}"; wait "${pids[@]}"
}
round() { # daemon seconds
  for size in $SIZES; do
    throughput "$1" "$size" 1 "$2"
    throughput "$1" "$size" 123 "$2"
    latency "$1" "$size"
  done
}

for daemon in $daemons; do
  cluster "$daemon" up 3 || exit 1
  cluster "$daemon" corosync-conf "$TRANSPORT"
done
cluster quorate quorate-start "$QUORATE"
cluster quorate corosync-wait 3 || exit 1
for file in "$state"/corosync/node?/etc-corosync/corosync.conf; do
  printf 'system {\n sched_rr: no\n}\n' >>"$file"
done
for daemon in realtime-corosync corosync; do
  cluster "$daemon" corosync-start
  cluster "$daemon" corosync-wait 3 || exit 1
done

# The JVM compiles its code during the first load.
round quorate 5 >/dev/null
for rep in $(seq "$REPS"); do
  for daemon in $daemons; do
    round "$daemon" "${T:-2}" | sed "s/^/transport=$daemon rep=$rep /" >>"$OUT"
  done
done
