package org.quorate.storage.operations;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;

class SystemDirectoriesTest {
    private record StorageAdministrator(String getName, boolean isRoot) implements Caller {
        @Override
        public boolean may(String privilege, String path) {
            return privilege.startsWith("Datastore.");
        }
    }

    private static final Caller TOKEN = new StorageAdministrator("ann@pve!terraform", false);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/etc/pve/priv",
                "//./etc/",
                "/mnt/../etc",
                "/var/lib",
                "/var/lib/quorate",
                "/home/ann/.ssh",
                "/lib64"
            })
    void onlyRootMountsStorageInASystemDirectory(String path) {
        var keys = Map.of("path", path);
        assertThatThrownBy(() -> SystemDirectories.requireOutside(TOKEN, "nfs", Map.of(), keys))
                .hasMessageContaining("root-equivalent");
        SystemDirectories.requireOutside(new RootCaller(), "nfs", Map.of(), keys);
        SystemDirectories.requireOutside(TOKEN, "nfs", keys, Map.of("disable", "1"));
        SystemDirectories.requireOutside(TOKEN, "dir", Map.of(), keys);
        assertThatThrownBy(() ->
                        SystemDirectories.requireOutside(TOKEN, "dir", keys, Map.of("content-dirs", "snippets=.")))
                .hasMessageContaining("root-equivalent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/mnt/pve/nfs", "/var/lib/vz", "/library", "/home/ann"})
    void contentDirectoriesCountToo(String path) {
        var keys = Map.of("path", path);
        SystemDirectories.requireOutside(TOKEN, "dir", Map.of(), keys);
        assertThatThrownBy(() -> SystemDirectories.requireOutside(
                        TOKEN, "dir", keys, Map.of("content-dirs", "iso=isos,snippets=.ssh")))
                .hasMessageContaining(path + "/.ssh");
    }
}
