package org.quorate.guest.service;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.support.StagedGuests;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/**
 * Keeps the {@link BootRecord} while the guest manager is idle. Otherwise the first guest that is created after a boot would be started as
 * if the machine had just booted.
 */
@Component(service = MachineBoot.class, immediate = true)
public final class MachineBoot {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Duration IMPORT_POLL = Duration.ofMillis(200);

    private final BootRecord record;
    private final StagedGuests staged;
    private final boolean startsGuests;
    private @Nullable Thread thread;

    /** Starts a thread only in the first process after a boot. It exits when the node is quorate. */
    @Activate
    public MachineBoot(@Reference NodeHome home, @Reference NodeIdentity identity, @Reference ClusterTree tree) {
        record = new BootRecord(home.state().resolve("guests-boot"), BOOT_ID);
        staged = new StagedGuests(home.state());
        // In local mode, a cluster member is quorate on its own, and its guests may be running on other nodes.
        startsGuests = identity.nodeId() != 0 || Files.notExists(home.configFile());
        if (startsGuests && record.isDue()) {
            var files = new GuestFiles(tree, identity.name());
            thread = Thread.ofVirtual()
                    .name("quorate-guest-boot")
                    .start(Supervised.logged(() -> finishWithoutGuests(files)));
        }
    }

    private void finishWithoutGuests(GuestFiles files) {
        try {
            awaitImport();
            ColdStart.awaitQuorum(files.tree(), Thread::sleep);
            if (files.list(files.node()).isEmpty()) {
                record.finish();
            }
        } catch (InterruptedException _) {
            // the bundle is stopping
        }
    }

    /** Waits until a node that has joined a cluster with its guests has imported them, so that the cold start finds them all. */
    void awaitImport() throws InterruptedException {
        while (staged.isPending()) {
            Thread.sleep(IMPORT_POLL);
        }
    }

    @Deactivate
    void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    BootRecord record() {
        return record;
    }

    boolean startsGuests() {
        return startsGuests;
    }
}
