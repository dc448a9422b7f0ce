package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.storage.service.Site.allocate;
import static org.quorate.storage.service.Site.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts replace the mount programs, so no server is contacted. */
class NetworkStorageTest {
    private static final String MOUNT = "echo \"$1 $2 remote rw 0 0\" >> mounts";
    private static final String NFS = "nfs: nas\n\tpath @/nas\n\texport /srv\n";
    private static final String CIFS = "cifs: nas\n\tpath @/nas\n\tserver 127.0.0.1\n\tshare vms\n";

    private final Site site;
    private final NodeStorage node;

    NetworkStorageTest(@TempDir Path directory) throws IOException {
        site = new Site(directory, NFS + "\tserver ::1\n\toptions vers=4.2\n");
        node = site.node("n1");
    }

    @Test
    void anExportIsMountedOnceOnFirstUse() throws Exception {
        site.program("mount.nfs", MOUNT);
        assertThat(status(node, "nas").problem()).isEmpty();
        assertThat(site.calls()).isEmpty();
        assertThat(allocate(node, "nas", "", "").shared()).isTrue();
        assertThat(node.list("nas")).hasSize(1);
        assertThat(status(node, "nas").usage()).isPresent();
        assertThat(site.calls()).containsExactly("mount.nfs [::1]:/srv @/nas -o vers=4.2");
    }

    @Test
    void aFailedMountIsReportedAndNothingIsWrittenBeneathIt() throws Exception {
        assertThatThrownBy(() -> node.list("nas")).hasMessageContaining("install the package nfs-common");
        assertThat(site.directory.resolve("nas")).doesNotExist();
        site.program("mount.nfs", "echo access denied >&2; exit 32");
        assertThatThrownBy(() -> allocate(node, "nas", "", "")).hasMessageEndingWith("exit code 32: access denied");
        assertThat(site.directory.resolve("nas")).isEmptyDirectory();
        assertThat(status(node, "nas").problem().orElseThrow()).contains("access denied");
    }

    @Test
    void thePasswordIsPassedOnStandardInput() throws Exception {
        site.configure(CIFS + "\tusername ann\n\tdomain OPS\n\tsubdir /a\n\tsmbversion 3.11\n");
        site.program("mount.cifs", "test \"$PASSWD_FD\" = 0 && cat > password && " + MOUNT);
        assertThatThrownBy(() -> node.list("nas")).hasMessageContaining("priv/storage/nas.pw");
        site.files.put("priv/storage/nas.pw", "password=se,cret\n");
        assertThat(node.list("nas")).isEmpty();
        assertThat(site.calls())
                .containsExactly("mount.cifs //127.0.0.1/vms/a @/nas -o soft,nobrl,username=ann,domain=OPS,vers=3.11");
        // mount.cifs would take a line ending as part of the password.
        assertThat(Files.readString(site.directory.resolve("password"))).isEqualTo("se,cret");
    }

    @Test
    void keysCannotBecomeOptions() throws Exception {
        site.program("mount.nfs", MOUNT);
        site.program("mount.cifs", MOUNT);
        for (var config : List.of(
                NFS + "\tserver -f",
                CIFS + "\tusername a,uid=0",
                CIFS + "\tdomain a,b",
                CIFS + "\toptions ro,password=x")) {
            site.configure(config + "\n");
            assertThatThrownBy(() -> node.list("nas")).hasMessageContaining("storage.cfg");
        }
        assertThat(site.calls()).isEmpty();
    }
}
