#!/bin/bash
# Three-node etcd or ZooKeeper in the namespaces of cluster.sh (Debian packages).
#   stores.sh etcd start|stop|endpoints     [etcd extra flags after start]
#   stores.sh zk   start|stop|endpoints     (ZK_JAVA_OPTS adds JVM options)
set -u
D=${CLBENCH:-${TMPDIR:-/tmp}/clbench}; NET=${CLBENCH_NET:-10.77.0}
S=${STORE_DIR:-$D}   # where the data goes; a tmpfs takes the disk out of the figures
nsx() { local k=$1; shift; exec nsenter -t "$(cat "$D/node$k/holder.pid")" -m -n -u -- "$@"; }
what=$1 cmd=$2; shift 2
case $what-$cmd in
etcd-endpoints) echo "http://$NET.1:2379,http://$NET.2:2379,http://$NET.3:2379" ;;
etcd-start)
  for k in 1 2 3; do
    rm -rf "$S/node$k/etcd"; mkdir -p "$S/node$k/etcd"
    ( nsx $k etcd --name n$k --data-dir "$S/node$k/etcd" --listen-peer-urls http://$NET.$k:2380 \
      --initial-advertise-peer-urls http://$NET.$k:2380 --listen-client-urls http://$NET.$k:2379 \
      --advertise-client-urls http://$NET.$k:2379 --initial-cluster-token bench --initial-cluster-state new \
      --initial-cluster "n1=http://$NET.1:2380,n2=http://$NET.2:2380,n3=http://$NET.3:2380" \
      --log-level warn "$@" ) </dev/null >"$D/node$k/etcd.log" 2>&1 &
    echo $! > "$D/node$k/etcd.pid"
  done ;;
zk-endpoints) echo "$NET.1:2181,$NET.2:2181,$NET.3:2181" ;;
zk-start)
  for k in 1 2 3; do
    rm -rf "$S/node$k/zk"; mkdir -p "$S/node$k/zk/data"; echo $k > "$S/node$k/zk/data/myid"
    cat > "$S/node$k/zk/zoo.cfg" <<E
tickTime=2000
initLimit=10
syncLimit=5
dataDir=$S/node$k/zk/data
clientPort=2181
clientPortAddress=$NET.$k
admin.enableServer=false
4lw.commands.whitelist=*
maxClientCnxns=0
server.1=$NET.1:2888:3888
server.2=$NET.2:2888:3888
server.3=$NET.3:2888:3888
E
    ( nsx $k java ${ZK_JAVA_OPTS:--Xmx512m} -cp /etc/zookeeper/conf:/usr/share/java/zookeeper.jar \
      org.apache.zookeeper.server.quorum.QuorumPeerMain "$S/node$k/zk/zoo.cfg" ) </dev/null >"$D/node$k/zk.log" 2>&1 &
    echo $! > "$D/node$k/zk.pid"
  done ;;
etcd-stop|zk-stop) for k in 1 2 3; do kill "$(cat "$D/node$k/$what.pid")" 2>/dev/null; done; sleep 2 ;;
*) sed -n 2,5p "$0"; exit 2 ;;
esac
