package org.quorate.provisioning.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.guests.FileSet;
import org.quorate.provisioning.guests.ImportPlan;

class ApiInventoryTest {
    private static final String ROUTES = """
            {"cluster/resources?type=vm": [{"vmid": 100, "node": "n1", "type": "lxc"}],
             "cluster/status": [{"type": "cluster", "name": "c"}, {"type": "node", "name": "n1", "local": 1}],
             "storage": [
               {"storage": "nas", "type": "nfs", "server": "a", "export": "/a", "path": "/mnt/pve/nas", "shared": 1,
                "content": "images", "digest": "00"},
               {"storage": "san", "type": "lvm", "vgname": "san", "shared": "1", "content": "images"}],
             "nodes/n1/storage/nas/content": [],
             "nodes/n1/storage/san/content": [{"volid": "san:vm-101-disk-0", "content": "images"}],
             "pools": [{"poolid": "a"}, {"poolid": "a/b"}],
             "pools/a": {"members": [{"type": "storage", "storage": "nas"}]},
             "pools?poolid=a%2Fb": [{"members": [{"vmid": 101}]}],
             "access/acl": [{"path": "/vms/101", "type": "group", "ugid": "staff", "roleid": "PVEAdmin", "propagate": 1}],
             "cluster/ha/resources": [{"sid": "vm:101"}],
             "cluster/replication": [{"id": "101-0", "target": "n2"}],
             "cluster/backup": [{"id": "night", "vmid": "101"}],
             "cluster/firewall/options": {"enable": 1},
             "cluster/firewall/aliases": [{"name": "office", "cidr": "10.0.0.1"}],
             "cluster/firewall/ipset": [{"name": "staff"}],
             "cluster/firewall/ipset/staff": [{"cidr": "office"}, {"cidr": "10.0.0.2", "nomatch": 1}],
             "cluster/firewall/groups": [{"group": "web"}],
             "cluster/firewall/groups/web": [
               {"enable": 1, "type": "in", "action": "ACCEPT", "macro": "SSH", "source": "+staff", "log": "nolog"},
               {"enable": 0, "type": "in", "action": "DROP"}]}
            """;
    private static final FileSet OWN = FileSet.ofTexts(Map.of(
            "nodes/new/qemu-server/100.conf", "name: a\n",
            "nodes/new/qemu-server/101.conf", "name: b\n",
            "storage.cfg", "nfs: nas\n\tserver a\n\texport /a\n",
            "firewall/101.fw", "[OPTIONS]\nenable: 1\n[RULES]\nGROUP web\n",
            "firewall/cluster.fw",
                    "[OPTIONS]\nenable: 1\n[ALIASES]\noffice 10.0.0.1\n[IPSET staff]\n!10.0.0.2\noffice\n"
                            + "[group web]\nIN SSH(ACCEPT) -source +staff\n"));

    private final Map<String, JsonValue> routes =
            new HashMap<>(Json.createReader(new StringReader(ROUTES)).readObject());

    private ImportPlan plan() throws ProvisioningException {
        return ImportPlan.of("new", OWN, ApiInventory.read(path -> {
            var data = routes.get(path);
            if (data == null) {
                throw ProvisioningException.environment("status 501");
            }
            return data;
        }));
    }

    @Test
    void theRoutesOfProxmoxVeShowCollisionsAndEqualDefinitions() throws Exception {
        assertThat(plan().obstacles())
                .satisfiesExactly(
                        text -> assertThat(text).contains("CT 100 on n1"),
                        text -> assertThat(text)
                                .contains("HA resource", "job 101-0", "job night", "pool a/b", "@staff", "san:vm-101"));
        assertThat(plan().changes()).contains("share the cluster's definition of the storage nas");
        assertThat(plan().risks()).isEmpty();
        assertThat(plan().warnings()).noneMatch(text -> text.contains("not checked"));
    }

    @Test
    void aMissingRouteIsReportedAndOneForGuestsIsFatal() throws Exception {
        routes.remove("cluster/backup");
        assertThat(plan().warnings()).contains("not checked: the backup jobs: status 501");

        routes.remove("cluster/resources?type=vm");
        assertThatThrownBy(this::plan).hasMessage("status 501");
    }
}
