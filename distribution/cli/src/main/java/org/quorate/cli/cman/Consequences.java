package org.quorate.cli.cman;

/** Describes the effect of omitting an element or attribute that no converter reads. */
final class Consequences {
    private static final String UNKNOWN =
            "Quorate has no equivalent, so it has no effect; check its spelling and whether you need it";
    private static final String KNET = "the nodes use knet, which sends unicast UDP to the addresses in the nodelist";

    private Consequences() {}

    static String of(String tag) {
        return switch (tag) {
            case CmanFile.TEXT -> "it has no meaning in cluster.conf";
            case "multicast", "altmulticast", "interface" -> KNET;
            case "logging" ->
                "the nodes log to syslog and log/quorate.log; edit the logging section of corosync.conf to change that";
            case "dlm", "gfs_controld", "clvmd" -> "Quorate has no DLM, so GFS2 and clustered LVM cannot run on it";
            case "fencedevice" -> "no converted fence method uses this device, so it fences no node";
            case "vm" ->
                "HA does not manage this libvirt guest; add it with 'quorate ha add' and the agent heartbeat:VirtualDomain";
            case "ip", "fs", "netfs", "clusterfs", "script" ->
                "no converted service uses this resource, so HA does not manage it";
            case "action" -> "HA uses monitor.seconds and timeout.seconds of org.quorate.ha for all services";
            default -> UNKNOWN;
        };
    }

    static String of(String tag, String attribute) {
        return switch (tag + " " + attribute) {
            case "cluster alias" -> "the cluster is known only by its name";
            case "cman keyfile", "totem keyfile" -> "the cluster uses the new key in etc/authkey";
            case "cman transport", "cman broadcast", "altname mcast", "altname ttl" -> KNET;
            case "cman cluster_id" -> "the name and the key identify the cluster";
            case "altname port" -> "the link uses UDP port 5405 plus its link number";
            case "totem secauth" -> "cluster traffic is always encrypted with the new key";
            case "totem netmtu" -> "knet discovers the packet size of each link";
            case "fence_daemon post_fail_delay" ->
                "a failed node is fenced after fence.delay.seconds of org.quorate.ha; set it in etc/quorate.json on each node";
            case "fence_daemon post_join_delay" ->
                "a node that is absent at startup is fenced after start.delay.seconds of org.quorate.ha; set it in etc/quorate.json on each node";
            case "fence_daemon clean_start" ->
                "startup fencing cannot be disabled; confirm an absent node with 'quorate fence ack'";
            case "service exclusive", "pvevm exclusive" ->
                "other services may run on the same node; add a negative resource-affinity rule";
            case "service depend", "pvevm depend" -> "the service starts without waiting for the other one";
            case "service restart_expire_time", "pvevm restart_expire_time" ->
                "restarts are not counted over a period of time";
            case "ip monitor_link" -> "the address does not move when its network link fails";
            case "fs self_fence", "netfs self_fence", "clusterfs self_fence" ->
                "if unmounting fails, the service enters the state error and the node is not rebooted";
            case "fs force_unmount", "netfs force_unmount", "clusterfs force_unmount" ->
                "the default of heartbeat:Filesystem applies, which kills the processes that use the mount";
            default -> UNKNOWN;
        };
    }
}
