package org.quorate.rest.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.access.UserConfig;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class InventoryTest {
    private final Map<String, String> files = new HashMap<>(Map.of(".vmlist", """
            {"version": 1, "ids": {"100": {"node": "n1", "type": "qemu", "version": 1},
                                   "101": {"node": "n2", "type": "lxc", "version": 1}}}
            """));
    private final Map<String, String> measured = new HashMap<>();

    private Map<String, Object> find(Stream<Inventory.Entry> entries, String id) {
        return entries.map(Inventory.Entry::fields)
                .filter(fields -> id.equals(fields.get("id")))
                .findFirst()
                .orElse(Map.of());
    }

    /** The second node is off. */
    private Inventory inventory(String accounts) {
        var tree = (ClusterTree) Proxy.newProxyInstance(
                ClusterTree.class.getClassLoader(),
                new Class<?>[] {ClusterTree.class},
                (_, _, words) -> Optional.ofNullable(files.get(words[0]))
                        .orElseThrow(() -> new TreeException(TreeError.ENOENT, "there is none"))
                        .getBytes(UTF_8));
        return new Inventory(
                new TreeTexts(tree),
                UserConfig.parse(accounts),
                new Measurements(measured),
                Map.of("n1", true, "n2", false));
    }

    @Test
    void aGuestIsShownWithWhatItsFilesSay() {
        files.put(
                "nodes/n1/qemu-server/100.conf", "#a note\nname: web\ntags: a;b\nlock: backup\n\n[old]\nname: shop\n");
        files.put("ha/manager_status", "{\"service_status\":{\"vm:100\":{\"node\":\"n1\",\"state\":\"started\"}}}");
        measured.put("pve-vm-9.0/100", "10:web:running:0:1800000000:2:0.1:1024:512:0:0:0:0:0:0:600");
        assertThat(find(inventory("pool:shop:our shop:100,7:local:\n").guests(), "qemu/100"))
                .containsEntry("name", "web")
                .containsEntry("status", "running")
                .containsEntry("tags", "a;b")
                .containsEntry("lock", "backup")
                .containsEntry("pool", "shop")
                .containsEntry("hastate", "started")
                .containsEntry("memhost", 600L);
    }

    @Test
    void ofWhatIsOnANodeThatIsOffOnlyTheSizeIsKnown() {
        files.put("storage.cfg", "dir: local\n\tpath /srv\n\tcontent iso,backup\n\n");
        measured.put("pve-vm-9.0/101", "10:db:running:0:1800000000:2:0.1:1024:512");
        measured.put("pve-storage-9.0/n2/local", "1800000000:4096:1024");
        assertThat(find(inventory("").guests(), "lxc/101"))
                .containsEntry("status", "unknown")
                .containsEntry("maxmem", 1024L)
                .doesNotContainKeys("uptime", "mem", "cpu");
        assertThat(find(inventory("").storages(), "storage/n2/local"))
                .containsEntry("status", "unknown")
                .containsEntry("maxdisk", 4096L)
                .doesNotContainKeys("disk");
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
        var storages = inventory("").storages().map(Inventory.Entry::fields).toList();
        assertThat(storages)
                .extracting(storage -> storage.get("id"))
                .containsExactlyInAnyOrder("storage/n1/local", "storage/n2/local", "storage/n1/far");
        assertThat(find(inventory("").storages(), "storage/n1/local"))
                .containsEntry("plugintype", "dir")
                .containsEntry("content", "backup,iso")
                .containsEntry("shared", false)
                .containsEntry("status", "available")
                .containsEntry("disk", 1024L);
        assertThat(find(inventory("").storages(), "storage/n1/far"))
                .containsEntry("shared", true)
                .containsEntry("status", "unknown");
    }

    @Test
    void poolsAndZonesAreThere() {
        files.put("sdn/zones.cfg", "simple: inner\n\tnodes n1\n");
        assertThat(find(inventory("").zones(), "sdn/n1/inner")).containsEntry("sdn", "inner");
        assertThat(inventory("pool:shop:::\n").pools())
                .singleElement()
                .extracting(Inventory.Entry::privilege, Inventory.Entry::place)
                .containsExactly("Pool.Audit", "/pool/shop");
    }
}
