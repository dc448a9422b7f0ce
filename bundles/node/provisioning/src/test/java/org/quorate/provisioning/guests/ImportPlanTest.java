package org.quorate.provisioning.guests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ImportPlanTest {
    private static final String VM = "nodes/new/qemu-server/100.conf";
    private static final String NAS = "nfs: nas\n\tserver 10.0.0.9\n\texport /a\n\tcontent images\n";
    private static final String ENABLED = "[OPTIONS]\nenable: 1\n";

    private final Map<String, String> own = new TreeMap<>(Map.of(VM, "scsi0: local:100/vm-100-disk-0.raw\n"));
    private final Map<String, String> cluster = new TreeMap<>();
    private final List<String> volumes = new ArrayList<>();

    private ImportPlan plan() {
        var excerpt = FileSet.ofTexts(Inventory.excerpt(FileSet.ofTexts(cluster)));
        return ImportPlan.of("new", FileSet.ofTexts(own), new Inventory(excerpt, volumes, List.of()));
    }

    @Test
    void listsEveryChange() {
        own.put("nodes/new/lxc/101.conf", "rootfs: fast:vm-101-disk-0\n");
        own.put("firewall/100.fw", "[RULES]\n");
        own.put("storage.cfg", "lvmthin: fast\n\tvgname pve\n\tthinpool data\n\n" + NAS);
        own.put("user.cfg", "pool:web::100:fast:\npool:db::101::\n");
        cluster.put("storage.cfg", NAS + "\tnodes n1\n");
        cluster.put("user.cfg", "pool:db::::\n");

        assertThat(plan().changes())
                .containsExactly(
                        "import VM 100, with firewall/100.fw",
                        "import CT 101",
                        "add the storage fast (lvmthin), restricted to new",
                        "share the cluster's definition of the storage nas, and add new to its nodes",
                        "share the cluster's definition of the storage local",
                        "extend the cluster's pool db by /vms/101",
                        "add the pool web with /vms/100, /storage/fast");
        assertThat(plan().obstacles()).isEmpty();
        assertThat(plan().risks()).isEmpty();
    }

    @Test
    void anIdOfAnyTypeOfGuestCollides() {
        cluster.put("nodes/n1/lxc/100.conf", "hostname: a\n");
        assertThat(plan().obstacles())
                .singleElement()
                .asString()
                .contains("VM 100", "CT 100 on n1", "clone or restore");
    }

    @Test
    void aVolumeWithTheIdOfAGuestOfTheClusterIsAnObstacle() {
        own.put(VM, "scsi0: local:200/vm-200-disk-0.raw\n");
        cluster.put("nodes/n1/qemu-server/200.conf", "name: a\n");
        assertThat(plan().obstacles()).singleElement().asString().contains("would belong to VM 200");
    }

    @Test
    void aGuestFromAnEarlierMembershipHasItsOwnRemedy() {
        cluster.put(VM, "name: old\n");
        assertThat(plan().obstacles()).singleElement().asString().contains("delete " + VM + " in the cluster");
    }

    @Test
    void whateverStillNamesTheIdInTheClusterIsAnObstacle() {
        cluster.put("ha/resources.cfg", "vm: 100\n\tstate started\n");
        cluster.put("replication.cfg", "local: 100-0\n\ttarget n2\n");
        cluster.put("jobs.cfg", "vzdump: night\n\tschedule daily\n\tvmid 7,100\n");
        cluster.put("user.cfg", "user:joe@pve:1:0::::::\npool:old::100::\nacl:1:/vms/100:joe@pve:PVEVMAdmin:\n");
        cluster.put("firewall/100.fw", ENABLED);
        volumes.addAll(List.of("san:vm-100-disk-0", "san:vm-200-disk-0", "local:100/vm-100-disk-0.raw"));

        assertThat(plan().obstacles())
                .singleElement()
                .asString()
                .contains("an HA resource, the replication job 100-0, an entry in the backup job night, an entry in the"
                        + " pool old, an ACL entry for joe@pve, firewall/100.fw, the volume san:vm-100-disk-0, which");
    }

    @Test
    void aBusyManagedOrForeignGuestIsAnObstacle() {
        own.put(VM, "lock: backup\n");
        own.put("nodes/new/qemu-server/101.conf", "lock: suspended\n");
        own.put("nodes/new/lxc/102.conf", "hostname: a\n");
        own.put("nodes/old/lxc/103.conf", "hostname: b\n");
        own.put("ha/resources.cfg", "ct: 102\n");

        assertThat(plan().obstacles())
                .satisfiesExactly(
                        text -> assertThat(text).contains("VM 100 is locked (backup)"),
                        text -> assertThat(text).contains("ha-manager remove ct:102"),
                        text -> assertThat(text).contains("CT 103 belongs to node old"));
    }

    @Test
    void aStorageWithAnotherLocationTypeOrSharingHasAnotherMeaning() {
        own.put("storage.cfg", NAS + "\ndir: a1\n\tpath /a\n\ndir: b1\n\tpath /b\n");
        cluster.put(
                "storage.cfg", NAS.replace("/a", "/b") + "\nlvm: a1\n\tvgname a\n\ndir: b1\n\tpath /b\n\tshared 1\n");

        assertThat(plan().obstacles())
                .satisfiesExactly(
                        text -> assertThat(text).contains("nas", "export /a here, /b there", "rename the storage"),
                        text -> assertThat(text).contains("a1", "type dir here, lvm there"),
                        text -> assertThat(text).contains("b1", "shared not set here, 1 there"));
    }

    @Test
    void defaultsAndOptionsDoNotChangeTheMeaning() {
        own.put("storage.cfg", NAS + "\tprune-backups keep-last=9\n\ndir: b1\n\tpath /b/\n\tshared 0\n");
        cluster.put("storage.cfg", NAS + "\tpath /mnt/pve/nas\n\tshared 1\n\ndir: b1\n\tpath /b\n");

        assertThat(plan().obstacles()).isEmpty();
        assertThat(plan().warnings()).anyMatch(text -> text.contains("prune-backups keep-last=9 here, not set there"));
    }

    @Test
    void aSharedDefinitionMustServeSnapshotsAndSnippetsToo() {
        own.put(VM, "cicustom: user=local:snippets/a.yml\n\n[before]\nscsi0: local:100/vm-100-disk-0.raw\n");
        cluster.put("storage.cfg", "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n\tdisable\n");

        assertThat(plan().obstacles())
                .satisfiesExactly(
                        text -> assertThat(text).contains("disabled in the cluster"),
                        text -> assertThat(text).contains("content type images", "VM 100"),
                        text -> assertThat(text).contains("content type snippets", "VM 100"));
    }

    @Test
    void aStorageWithASecretMustExistInTheCluster() {
        var share = "cifs: smb\n\tserver a\n\tshare b\n\tusername c\n";
        own.put("storage.cfg", share + "\ncifs: inline\n\tserver a\n\tshare c\n\toptions vers=3,password=hidden\n");
        own.put("priv/storage/smb.pw", "password=hidden\n");
        assertThat(plan().obstacles()).hasSize(2).allMatch(text -> text.contains("secrets are never imported"));

        cluster.put("storage.cfg", share + "\ncifs: inline\n\tserver a\n\tshare c\n");
        assertThat(plan().obstacles()).isEmpty();
        assertThat(plan().toString()).doesNotContain("hidden");
    }

    @Test
    void neitherSideShowsUsersOrSecrets() {
        own.put("user.cfg", "user:joe@pve:1:0::::::\npool:web::100::\nacl:1:/:joe@pve:Administrator:\n");
        own.put("priv/shadow.cfg", "joe:hash:\n");
        own.put("storage.cfg", "cifs: smb\n\tserver a\n\tshare b\n\tpassword hidden\n");

        var brought = Belongings.of(FileSet.ofTexts(own), "new");
        assertThat(brought.files()).containsOnlyKeys(VM, "storage.cfg", "user.cfg");
        assertThat(brought.text("user.cfg")).isEqualTo("pool:web::100::\n");
        assertThat(brought.text("storage.cfg")).doesNotContain("hidden");
        assertThat(Inventory.excerpt(FileSet.ofTexts(own)).toString()).doesNotContain("user:joe", "hash", "scsi0");
    }

    @Test
    void aclEntriesForAPoolOfTheSameNameAreARisk() {
        own.put("user.cfg", "pool:shop::::\npool:shop/web::100::\n");
        cluster.put("user.cfg", "acl:1:/pool/shop:@staff:PVEVMAdmin:\nacl:1:/vms:joe@pve:PVEAuditor:\n");

        assertThat(plan().risks()).singleElement().asString().contains("pool shop/web", "@staff as PVEVMAdmin");
        assertThat(plan().warnings()).anyMatch(text -> text.contains("joe@pve as PVEAuditor on /vms"));
    }

    @Test
    void firewallNamesMustMeanTheSameInTheCluster() {
        var names = "[ALIASES]\noffice 10.0.0.1\n[IPSET staff]\noffice\n[group web]\nIN ACCEPT -source +dc/staff\n";
        own.put("firewall/100.fw", "[ALIASES]\nmine 10.0.0.2\n[RULES]\nGROUP web\nIN DROP -source mine,Lab\n");
        own.put("firewall/cluster.fw", names.replace("[IPSET", "lab 10.0.0.3\nmine 10.0.0.4\nunused 10.0.0.5\n[IPSET"));
        cluster.put("firewall/cluster.fw", names.replace("10.0.0.1", "10.9.9.9").replace("staff\n", "staff # all\n"));

        assertThat(plan().risks())
                .satisfiesExactly(
                        text -> assertThat(text).contains("VM 100", "alias lab", "the cluster lacks"),
                        text -> assertThat(text).contains("alias office", "different in the cluster"));
    }

    @Test
    void aGuestMustNotLoseItsFirewall() {
        own.put("firewall/100.fw", ENABLED);
        own.put("firewall/cluster.fw", ENABLED);
        assertThat(plan().risks()).singleElement().asString().contains("turn it off for VM 100");

        cluster.put("firewall/cluster.fw", ENABLED);
        assertThat(plan().risks()).isEmpty();
    }

    @Test
    void namesWhatStaysBehind() {
        own.put(VM, "hostpci0: mapping=gpu,pcie=1\ncpu: custom-fast\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0\n");
        own.put("mapping/pci.cfg", "gpu\n\tmap node=new\n");
        own.put("virtual-guest/cpu-models.conf", "cpu-model: fast\n");
        own.put("sdn/vnets.cfg", "vnet: other\n");
        own.put("storage.cfg", "dir: off\n\tpath /a\n\tdisable 1\n");
        own.put("pve-root-ca.pem", "certificate");

        assertThat(plan().warnings())
                .satisfiesExactly(
                        text -> assertThat(text).contains("storage off is not imported"),
                        text -> assertThat(text).contains("CPU model fast", "VM 100"),
                        text -> assertThat(text).contains("PCI mapping gpu", "VM 100"),
                        text -> assertThat(text)
                                .contains("users")
                                .endsWith("and mapping/pci.cfg, sdn/vnets.cfg, virtual-guest/cpu-models.conf"));
    }
}
