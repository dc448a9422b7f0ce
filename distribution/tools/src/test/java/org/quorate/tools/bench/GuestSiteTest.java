package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.UserConfig;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.StorageConfig;

class GuestSiteTest {
    @Test
    void theFilesOfTheSiteAreValidAndReferToEachOther(@TempDir Path directory) throws Exception {
        var mount = directory.resolve("pve");
        var site = new GuestSite(mount, directory.resolve("disks"), 3);

        assertThat(site.configure(100)).isEqualTo(20);
        site.addGuests(GuestSite.FIRST_ID, 100);

        var storages = StorageConfig.parse(Files.readAllBytes(mount.resolve(StorageConfig.FILE)));
        assertThat(storages.problems()).isEmpty();
        var users = UserConfig.parse(Files.readAllBytes(mount.resolve("user.cfg")));
        assertThat(users.pools()).hasSize(20);
        assertThat(users.rules()).hasSize(21);
        var resources = ResourcesFile.parse(Files.readString(mount.resolve(ResourcesFile.PATH)));
        assertThat(resources.values())
                .hasSize(20)
                .allMatch(resource -> resource.error().isEmpty());
        var guests = users.pools().values().stream()
                .flatMap(pool -> pool.guests().stream())
                .toList();
        assertThat(guests)
                .hasSize(100)
                .containsAll(resources.values().stream()
                        .map(resource -> Long.valueOf(resource.name()))
                        .toList());
        for (long id : guests) {
            var path = GuestType.QEMU.path("n" + ((id - GuestSite.FIRST_ID) % 3 + 1), id);
            var config = GuestConfig.parse(path, GuestType.QEMU, Files.readAllBytes(mount.resolve(path)));
            assertThat(config.problems()).isEmpty();
            var volume = GuestDisk.all(GuestType.QEMU, config.current().values())
                    .getFirst()
                    .volumeId()
                    .orElseThrow();
            assertThat(Path.of(
                            storages.find(volume.storage()).orElseThrow().path().orElseThrow(),
                            "images",
                            volume.name()))
                    .exists();
        }
    }
}
