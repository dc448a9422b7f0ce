package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StorageConfigTest {
    private static final String SITE = """
            lvmthin: local-lvm
            \tthinpool data
            \tvgname pve
            \tcontent rootdir,images

            zfspool: tank
            \tpool rpool/data
            \tmountpoint /rpool/data
            \tsparse

            rbd: ceph
            \tkrbd 0
            \tpool vms

            pbs: vault
            \tdatastore main
            \tserver 192.0.2.8
            \tfingerprint aa:bb
            \tprune-backups keep-all=1
            \tusername backup@pbs

            dir: usb
            \tpath /mnt/usb/pve
            \tis_mountpoint /mnt/usb
            \tcontent-dirs backup=/saved

            nfs: nas
            \texport /vol
            \tserver 192.0.2.9
            \tnodes n1
            """;

    private static StorageConfig parse(String text) {
        return StorageConfig.parse(text.getBytes(UTF_8));
    }

    @Test
    void anOrdinaryFileHasNoProblemsAndGetsTheDefaults() {
        for (var text :
                List.of(SITE, "\uFEFF" + SITE, SITE.replace("\n", "\r\n"), SITE.strip(), SITE.replace("\t", "  "))) {
            var config = parse(text);
            assertThat(config.problems()).isEmpty();
            assertThat(config.storages())
                    .extracting(StorageDefinition::id)
                    .containsExactly("local-lvm", "tank", "ceph", "vault", "usb", "nas", "local");
            assertThat(config.find("tank").orElseThrow().values()).containsEntry("sparse", 1L);
            assertThat(config.find("nas").orElseThrow().values())
                    .containsAllEntriesOf(
                            Map.of("content", "images", "path", "/mnt/pve/nas", "shared", 1L, "nodes", "n1"));
            var usb = config.find("usb").orElseThrow();
            assertThat(usb.mountPoint()).contains("/mnt/usb");
            assertThat(usb.directory("backup")).contains("saved");
            assertThat(usb.directory("vztmpl")).contains("template/cache");
        }
    }

    @Test
    void unknownTypesAndKeysAreReportedButListedAndKept() throws FormatException {
        var text =
                "plugin: far\n\ttoken 7\n\tpassword hidden\n\ndir: near\n\tpath\u00A0/a\n\tShared 1\n\ndir: x\n\tpath /x\n";
        var config = parse(text);
        assertThat(config.find("far").orElseThrow().values())
                .containsEntry("token", "7")
                .doesNotContainKey("password");
        assertThat(config.problems()).extracting(FormatProblem::line).contains(1, 6, 7, 9);
        assertThat(config.problems().toString())
                .contains("no-break space", "did you mean shared?")
                .doesNotContain("hidden");
        assertThat(new String(
                        config.with(config.find("local").orElseThrow(), Map.of("disable", "1"))
                                .bytes(),
                        UTF_8))
                .startsWith(text)
                .endsWith("\tpath /var/lib/vz\n\tdisable 1\n");
    }

    @Test
    void aVolumeIdNamesItsOwnerAndFormat() {
        var clone = VolumeId.parse("nas:190/base-190-disk-0.qcow2/100/vm-100-disk-0.qcow2")
                .orElseThrow();
        assertThat(clone.owner()).contains(100L);
        assertThat(clone.format()).contains("qcow2");
        assertThat(new VolumeId("lvm", "vm-101-disk-0").owner()).contains(101L);
        assertThat(new VolumeId("nas", "vztmpl/debian.tar.zst").format()).contains("tzst");
        assertThat(new VolumeId("nas", "iso/100/a.iso").owner()).isEmpty();
        assertThat(new VolumeId("nas", "backup/vzdump-qemu-100-x.log").format()).isEmpty();
        assertThat(VolumeId.parse("none")).isEmpty();
        assertThat(VolumeId.parse("/mnt/a:b")).isEmpty();
    }
}
