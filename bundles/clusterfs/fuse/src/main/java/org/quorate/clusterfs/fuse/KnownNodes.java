package org.quorate.clusterfs.fuse;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.quorate.tree.TreeEntry;

/**
 * The nodes the kernel got by lookups and did not forget yet: what it may have cached. Bounded by the kernel's own memory
 * of them, which it gives up under pressure. Thread safe.
 */
final class KnownNodes {
    /** How often the kernel looked a node up, and under which name and when it saw it last. */
    private record Known(Cached.Name name, boolean directory, long lookups, long toldNanos) {}

    private final ConcurrentHashMap<Long, Known> nodes = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    KnownNodes(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The kernel is about to be told of an entry; counts as one lookup. */
    void told(TreeEntry entry) {
        var first = new Known(
                new Cached.Name(entry.parent(), entry.name()),
                entry.kind() == TreeEntry.Kind.DIRECTORY,
                1,
                nanos.getAsLong());
        nodes.merge(
                entry.inode(),
                first,
                (old, one) -> new Known(one.name(), one.directory(), old.lookups() + 1, one.toldNanos()));
    }

    /** The kernel itself gave an entry another name. */
    void moved(TreeEntry entry) {
        var name = new Cached.Name(entry.parent(), entry.name());
        nodes.computeIfPresent(
                entry.inode(), (inode, old) -> new Known(name, old.directory(), old.lookups(), old.toldNanos()));
    }

    /** The kernel dropped so many lookups. */
    void forget(long inode, long lookups) {
        var known = nodes.get(inode);
        while (known != null) {
            boolean done = known.lookups() <= lookups
                    ? nodes.remove(inode, known)
                    : nodes.replace(
                            inode,
                            known,
                            new Known(known.name(), known.directory(), known.lookups() - lookups, known.toldNanos()));
            known = done ? null : nodes.get(inode);
        }
    }

    /** Whether the kernel has a node, and was told of it less than so long ago. */
    boolean wasTold(long inode, long withinNanos) {
        var known = nodes.get(inode);
        return known != null && nanos.getAsLong() - known.toldNanos() < withinNanos;
    }

    /** Returns the name under which the kernel has last seen a node. */
    Optional<Cached.Name> name(long inode) {
        return Optional.ofNullable(nodes.get(inode)).map(Known::name);
    }

    /** Returns whether the kernel has a node as a directory. */
    boolean isDirectory(long inode) {
        var known = nodes.get(inode);
        return known != null && known.directory();
    }

    /** The root is always known. */
    boolean contains(long inode) {
        return inode == 0 || nodes.containsKey(inode);
    }

    /** All of them, except the root. */
    void forEach(BiConsumer<Long, Cached.Name> consumer) {
        nodes.forEach((inode, known) -> consumer.accept(inode, known.name()));
    }

    int size() {
        return nodes.size();
    }

    /** For {@link MountState}: inode, parent, name, lookups and kind of each. */
    List<?> save() {
        var rows = new ArrayList<List<?>>();
        nodes.forEach((inode, known) -> rows.add(
                List.of(inode, known.name().parent(), known.name().name(), known.lookups(), known.directory())));
        return rows;
    }

    void restore(List<?> saved) {
        for (var each : saved) {
            var row = (List<?>) each;
            var name = new Cached.Name((Long) row.get(1), (String) row.get(2));
            boolean directory = row.size() > 4 && (Boolean) row.get(4); // releases up to 0.3.0 do not save it
            nodes.put((Long) row.get(0), new Known(name, directory, (Long) row.get(3), nanos.getAsLong()));
        }
    }
}
