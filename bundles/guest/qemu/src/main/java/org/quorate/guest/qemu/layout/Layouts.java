package org.quorate.guest.qemu.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.events.EventLog;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Keeps the layout of each VM in the cluster file {@code qemu-layout/ID}: its name, then a line with the VM's {@link Fingerprint}. A
 * record is written before every first launch, so a VM that has run without one has run under release 0.2.0. Thread safe.
 */
public record Layouts(ClusterTree tree, @Nullable EventLog events) {
    static final String DIRECTORY = "qemu-layout";

    /**
     * Returns the layout for a launch, and records it if the VM has no record. Blocks on the cluster.
     *
     * @param incoming the layout of a migration's source, which the launch must use
     */
    public Layout forLaunch(GuestSpec guest, Optional<Layout> incoming, Consumer<String> log)
            throws IOException, InterruptedException {
        try {
            var layout = read(guest.id(), guest.settings());
            if (layout.isEmpty()) {
                layout = incoming.isPresent() ? incoming : Optional.of(infer(guest, log));
            }
            write(guest.id(), guest.settings(), layout.get());
            var used = incoming.orElse(layout.get());
            if (used == Layout.RELEASE_0_2) {
                log.accept("the VM has the hardware layout of release 0.2.0; see " + path(guest.id()));
            }
            return used;
        } catch (TreeException e) {
            throw new IOException("cannot use " + path(guest.id()) + ": " + e.getMessage(), e);
        }
    }

    /** Returns the recorded layout, or that of release 0.2.0 if the VM has run without a record. Blocks on the cluster. */
    public Optional<Layout> find(GuestSpec guest) throws TreeException, IOException, InterruptedException {
        var layout = read(guest.id(), guest.settings());
        return layout.isEmpty() && events != null && hasRun(guest.id(), new PastRuns(events))
                ? Optional.of(Layout.RELEASE_0_2)
                : layout;
    }

    private Layout infer(GuestSpec guest, Consumer<String> log) throws TreeException, InterruptedException {
        long id = guest.id();
        var unknown = "this node's event log is not available";
        if (events != null) {
            var runs = new PastRuns(events);
            if (hasRun(id, runs)) {
                return Layout.RELEASE_0_2;
            }
            // Release 0.2.0 writes no meta, and Proxmox VE records no events.
            if (runs.silent().isEmpty() || (guest.settings().containsKey("meta") && runs.hasCreation(id))) {
                return Layout.PROXMOX;
            }
            unknown = String.join(", ", runs.silent()) + " did not answer";
        }
        log.accept("the VM gets the hardware layout of Proxmox VE, although " + unknown
                + "; if release 0.2.0 has run it, write 0.2 to " + path(id) + ", then stop and start it");
        return Layout.PROXMOX;
    }

    /** Returns whether a VM without a record has run. A file with its ID is that of an earlier VM. */
    boolean hasRun(long id, PastRuns runs) throws TreeException {
        return runs.includes(
                id,
                tree.has(path(id))
                        ? Optional.of(Instant.ofEpochSecond(tree.entry(path(id)).mtimeSeconds() + 1L))
                        : Optional.empty());
    }

    /** Returns a VM's recorded layout. A file without a fingerprint is the operator's choice, and applies to the present VM. */
    Optional<Layout> read(long id, Map<String, String> settings) throws TreeException, IOException {
        var lines = lines(id);
        if (lines.isEmpty()
                || (lines.size() > 1 && !Fingerprint.parse(lines.get(1)).matches(Fingerprint.of(settings)))) {
            return Optional.empty();
        }
        return Optional.of(Layout.of(lines.getFirst())
                .orElseThrow(() -> new IOException(path(id) + " names an unknown layout; write proxmox or 0.2 to it")));
    }

    /** Records a VM's layout. */
    public void write(long id, Map<String, String> settings, Layout layout) throws TreeException, InterruptedException {
        var lines = List.of(layout.id(), Fingerprint.of(settings).toString());
        if (!lines.equals(lines(id))) {
            tree.makeFolders(DIRECTORY);
            ClusterTree.await(tree.put(path(id), (String.join("\n", lines) + "\n").getBytes(UTF_8)));
        }
    }

    private List<String> lines(long id) throws TreeException {
        return new String(tree.contentOrEmpty(path(id)), UTF_8)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String path(long id) {
        return DIRECTORY + "/" + id;
    }
}
