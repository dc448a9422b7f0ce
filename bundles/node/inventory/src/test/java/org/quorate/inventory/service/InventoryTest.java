package org.quorate.inventory.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Storage;
import org.quorate.inventory.Zone;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.view.ClusterView;

class InventoryTest {
    private final Map<String, String> files = new HashMap<>(
            Map.of("nodes/n1/qemu-server/100.conf", "", "nodes/n2/lxc/101.conf", "", "nodes/n1.old/lxc/102.conf", ""));
    private final Map<String, String> measured = new HashMap<>();

    private static final Caller ROOT = new User(true, Set.of());

    private record User(boolean isRoot, Set<String> grants) implements Caller {
        @Override
        public String getName() {
            return "joe@pve";
        }

        @Override
        public boolean may(String privilege, String path) {
            return grants.contains(privilege + " " + path);
        }
    }

    private Storage storage(String node, String name) {
        return inventory("").storages(ROOT).stream()
                .filter(storage -> storage.node().equals(node) && storage.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The second node is offline. */
    private ResourceReader inventory(String accounts) {
        var tree = new MemoryTree();
        tree.texts().putAll(files);
        tree.texts().put("user.cfg", accounts);
        return new ResourceReader(
                ClusterView.of(tree),
                new Measurements(key -> Optional.ofNullable(measured.get(key))),
                Map.of("n1", true, "n2", false));
    }

    @Test
    void aGuestCombinesItsConfigurationAndMeasurements() {
        files.put(
                "nodes/n1/qemu-server/100.conf", "#a note\nname: web\ntags: a;b\nlock: backup\n\n[old]\nname: shop\n");
        files.put("ha/manager_status", "{\"service_status\":{\"vm:100\":{\"node\":\"n1\",\"state\":\"started\"}}}");
        measured.put("pve-vm-9.0/100", "10:web:running:0:1800000000:2:0.1:1024:512:0:0:0:0:0:0:600");
        var guest = inventory("pool:shop:our shop:100,7:local:\n")
                .guests(ROOT, _ -> true)
                .getFirst();
        assertThat(guest.name()).contains("web");
        assertThat(guest.status()).isEqualTo("running");
        assertThat(guest.tags()).contains("a;b");
        assertThat(guest.lock()).contains("backup");
        assertThat(guest.pool()).contains("shop");
        assertThat(guest.haState()).contains("started");
        assertThat(guest.metrics()).containsEntry("memhost", 600L);
    }

    @Test
    void resourcesOfAnOfflineNodeKeepOnlyTheirCapacity() {
        files.put("storage.cfg", "dir: local\n\tpath /srv\n\tcontent iso,backup\n\n");
        measured.put("pve-vm-9.0/101", "10:db:running:0:1800000000:2:0.1:1024:512");
        measured.put("pve-storage-9.0/n2/local", "1800000000:4096:1024");
        var guest = inventory("").guests(ROOT, _ -> true).getLast();
        assertThat(guest.status()).isEqualTo("unknown");
        assertThat(guest.metrics()).containsEntry("maxmem", 1024L).doesNotContainKeys("uptime", "mem", "cpu");
        assertThat(storage("n2", "local").available()).isFalse();
        assertThat(storage("n2", "local").metrics()).isEqualTo(Map.of("maxdisk", 4096L));
    }

    @Test
    void aStorageIsOnTheNodesThatItsSectionNames() {
        files.put("storage.cfg", """
                dir: local
                	path /srv
                	content iso,backup

                nfs: far
                	server 192.0.2.9
                	nodes n1
                	content images

                dir: off
                	disable
                """);
        measured.put("pve-storage-9.0/n1/local", "1800000000:4096:1024");
        assertThat(inventory("").storages(ROOT))
                .extracting(storage -> storage.node() + "/" + storage.name())
                .containsExactlyInAnyOrder("n1/local", "n2/local", "n1/far");
        assertThat(storage("n1", "local"))
                .isEqualTo(new Storage(
                        "local", "n1", "dir", "backup,iso", false, true, Map.of("maxdisk", 4096L, "disk", 1024L)));
        assertThat(storage("n1", "far")).isEqualTo(new Storage("far", "n1", "nfs", "images", true, false, Map.of()));
    }

    @Test
    void theLocalStorageExistsWithoutAFile() {
        assertThat(inventory("").storages(ROOT)).extracting(Storage::name).containsExactly("local", "local");
    }

    @Test
    void poolsAndZonesAreListed() {
        files.put("sdn/zones.cfg", "simple: inner\n\tnodes n1\n");
        assertThat(inventory("").zones(ROOT)).containsExactly(new Zone("inner", "n1"));
        assertThat(inventory("pool:shop:::\n").pools(ROOT)).containsExactly("shop");
    }

    @Test
    void eachKindNeedsItsOwnPrivilege() {
        files.put("sdn/zones.cfg", "simple: inner\n\tnodes n1\n\nsimple: outer\n");
        files.put("storage.cfg", "dir: one\n\tnodes n1\n\ndir: two\n");
        var user = new User(
                false,
                Set.of(
                        "VM.Audit /vms/101",
                        "Pool.Audit /pool/shop",
                        "SDN.Audit /sdn/zones/inner",
                        "Datastore.Audit /storage/one"));
        var inventory = inventory("pool:shop:::\npool:lab:::\n");
        assertThat(inventory.guests(user, _ -> true)).extracting(Guest::id).containsExactly(101L);
        assertThat(inventory.pools(user)).containsExactly("shop");
        assertThat(inventory.zones(user)).extracting(Zone::name).containsExactly("inner");
        assertThat(inventory.storages(user)).extracting(Storage::name).containsExactly("one");
    }
}
