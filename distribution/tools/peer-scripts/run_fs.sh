#!/bin/bash
# File-system figures on one node of a cluster (any mounted file system).
#   run_fs.sh NODE DIR OUT LABEL REPS      (FSBENCH=path of the program)
# DIR is a path inside node NODE.  Creates and removes sub-directories of DIR.
set -u
here=$(cd "$(dirname "$0")" && pwd)
K=$1 DIR=$2 OUT=$3 LABEL=$4 REPS=${5:-3} F=${FSBENCH:-./fsbench} T=${T:-4}
x() { timeout 120 "$here/cluster.sh" exec "$K" "$@"; }
b() { x "$F" "$@" | sed "s/^/fs=$LABEL rep=$rep /" >> "$OUT"; }
for rep in $(seq "$REPS"); do
  d=$DIR/fsb$rep
  x mkdir -p "$d/c1" "$d/c4" "$d/o" "$d/r" "$d/m" || exit 1
  b "$d/c1" create 1 "$T" 200
  b "$d/c4" create 4 "$T" 200
  b "$d/o" overwrite 1 "$T" 200
  b "$d/o" overwrite 4 "$T" 200
  b "$d/o" rename 1 "$T" 200
  b "$d/o" overwrite 1 "$T" 4096
  b "$d/o" overwrite 1 "$T" 131072
  b "$d/r" fill 1 1000 200
  b "$d/r" read 1 "$T" 1000
  b "$d/r" read 4 "$T" 1000
  b "$d/r" list 1 "$T" 0
  b "$d/r" liststat 1 "$T" 0
  b "$d/m" mkdir 1 "$T" 0
  x rm -rf "$d"
done
