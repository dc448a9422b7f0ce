package org.quorate.inventory.command;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.inventory.Guest;
import org.quorate.inventory.NodeSummary;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;

/** An entry of {@code /cluster/resources}. */
public sealed interface ResourceReply extends Reply {
    /** A node. Its metrics are present only for callers with {@code Sys.Audit} on it. */
    record NodeItem(
            String id,
            String type,
            String node,
            String status,
            Optional<String> hastate,

            @Inline({
                "level", "uptime", "load", "cpu", "maxcpu", "iowait", "mem", "maxmem", "swap", "maxswap", "disk",
                "maxdisk"
            })
            Map<String, Object> metrics)
            implements ResourceReply {
        static NodeItem of(NodeSummary summary, Optional<String> haState) {
            var node = summary.node();
            var metrics = new TreeMap<>(summary.metrics());
            if (node.online()) {
                metrics.putIfAbsent("level", "");
            }
            return new NodeItem(
                    "node/" + node.name(), "node", node.name(), node.online() ? "online" : "offline", haState, metrics);
        }
    }

    /** A virtual machine or container. */
    record GuestItem(
            String id,
            String type,
            long vmid,
            String node,
            String status,
            Optional<String> name,
            Optional<Boolean> template,
            Optional<String> lock,
            Optional<String> tags,
            Optional<String> pool,
            Optional<String> hastate,

            @Inline({
                "uptime",
                "cpu",
                "maxcpu",
                "mem",
                "maxmem",
                "memhost",
                "disk",
                "maxdisk",
                "netin",
                "netout",
                "diskread",
                "diskwrite"
            })
            Map<String, Object> metrics)
            implements ResourceReply {
        static GuestItem of(Guest guest) {
            return new GuestItem(
                    guest.type() + "/" + guest.id(),
                    guest.type(),
                    guest.id(),
                    guest.node(),
                    guest.status(),
                    guest.name(),
                    guest.template(),
                    guest.lock(),
                    guest.tags(),
                    guest.pool(),
                    guest.haState(),
                    guest.metrics());
        }
    }

    /** A storage on one node. */
    record StorageItem(
            String id,
            String type,
            String storage,
            String node,
            String plugintype,
            String content,
            boolean shared,
            String status,
            @Inline({"disk", "maxdisk"}) Map<String, Object> metrics)
            implements ResourceReply {
        static StorageItem of(Storage storage) {
            return new StorageItem(
                    "storage/" + storage.node() + "/" + storage.name(),
                    "storage",
                    storage.name(),
                    storage.node(),
                    storage.type(),
                    storage.content(),
                    storage.shared(),
                    storage.available() ? "available" : "unknown",
                    storage.metrics());
        }
    }

    /** A network zone on one node. No node reports the status of a zone. */
    record ZoneItem(String id, String type, String sdn, String node, String status) implements ResourceReply {
        static ZoneItem of(Zone zone) {
            return new ZoneItem("sdn/" + zone.node() + "/" + zone.name(), "sdn", zone.name(), zone.node(), "unknown");
        }
    }

    /** A pool. */
    record PoolItem(String id, String type, String pool) implements ResourceReply {
        static PoolItem of(String pool) {
            return new PoolItem("/pool/" + pool, "pool", pool);
        }
    }
}
