package org.quorate.tools.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The requests and rows of {@link GuestsPart}. */
final class GuestMetrics {
    /** The number of guests with which the operations are compared. */
    static final int FEW = 50;

    static final String PVE2 = "guests.pve2.";

    /** A request, in which {@code %d} stands for a guest's ID. */
    record Request(String id, String text, boolean tenant) {}

    static final List<Request> LISTS = List.of(
            new Request("vms", "GET /nodes/n1/qemu", false),
            new Request("resources", "GET /cluster/resources", false),
            new Request("resources.tenant", "GET /cluster/resources", true),
            new Request("content", "GET /nodes/n1/storage/" + GuestSite.STORAGE + "/content", false),
            new Request("users", "GET /access/users", false),
            new Request("users.tenant", "GET /access/users", true),
            new Request("acl", "GET /access/acl", false),
            new Request("pools", "GET /pools", false),
            new Request("ha.resources", "GET /cluster/ha/resources", false),
            new Request("ha.status", "GET /cluster/ha/status/current", false),
            new Request("firewall", "GET /cluster/firewall/rules", false));

    /** The last one destroys its guest. */
    static final List<Request> OPERATIONS = List.of(
            new Request("status", "GET /nodes/n1/qemu/%d/status/current", false),
            new Request("set", "PUT /nodes/n1/qemu/%d/config?memory=4096", false),
            new Request("destroy", "DELETE /nodes/n1/qemu/%d", false));

    static final Metric STALLS = node("stalls", "HA stalls reported while the guests were written", "", 0);
    static final Metric CPU_WITH_FEW = node("idle.cpu.few", "CPU per node at rest, " + FEW + " guests", "% core", 2);
    static final Metric CPU = node("idle.cpu", "CPU per node at rest", "% core", 2);
    static final Metric MEMORY = node("idle.memory", "resident memory at rest", "MB", 0);
    static final Metric RESTART = node("restart", "restart, until the node is writable", "s", 1);
    static final Metric RESTART_LIST = node("restart.list", "restart, until it has listed its VMs", "s", 1);

    /** By their keys in the output of {@link Pve2Load}. */
    static final Map<String, Metric> SOCKET = new TreeMap<>(Map.of(
            "versions_ms", socket("versions", "file versions"),
            "guest_ms", socket("guest", "properties of one guest"),
            "guests_ms", socket("guests", "properties of all guests")));

    private GuestMetrics() {}

    /** Returns the rows in report order. */
    static List<Metric> of(BenchOptions options) {
        var rows = new ArrayList<Metric>();
        LISTS.forEach(list -> rows.add(list(list, options.guests())));
        for (var operation : OPERATIONS) {
            rows.add(operation(operation, FEW));
            rows.add(operation(operation, options.guests()));
        }
        rows.addAll(List.of(STALLS, CPU_WITH_FEW, CPU, MEMORY, RESTART, RESTART_LIST));
        rows.addAll(SOCKET.values());
        return rows;
    }

    static Metric list(Request list, int guests) {
        return new Metric(
                "Lists with " + guests + " guests",
                "guests.list." + list.id(),
                list.text() + (list.tenant() ? ", as a tenant" : ""),
                "ms",
                0);
    }

    static Metric operation(Request operation, int guests) {
        return new Metric(
                "Operations on one guest",
                "guests." + operation.id() + (guests == FEW ? ".few" : ""),
                operation.id() + ", among " + guests + " guests",
                "ms",
                1);
    }

    private static Metric node(String id, String text, String unit, int digits) {
        return new Metric("Nodes with stopped guests", "guests." + id, text, unit, digits);
    }

    private static Metric socket(String id, String text) {
        return new Metric("CPU time of a request to pve2", PVE2 + id, text, "ms", 3);
    }
}
