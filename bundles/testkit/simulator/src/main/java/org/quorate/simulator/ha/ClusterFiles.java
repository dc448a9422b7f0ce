package org.quorate.simulator.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.Ports.Proof;
import org.quorate.ha.manager.Request;
import org.quorate.simulator.ha.model.SimulatedStore;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** The HA files of one process, on its replica. The methods of {@link HaStore} block; the others do not. */
final class ClusterFiles extends SimulatedStore {
    final Writes writes;

    private final HaWorld world;
    private final NodeProcess process;
    private final Volume volume;
    private boolean awaitingWrite;
    private Optional<Errno> error = Optional.empty();

    ClusterFiles(HaWorld world, NodeProcess process, Volume volume) {
        this.world = world;
        this.process = process;
        this.volume = volume;
        this.writes = new Writes(world, process, volume);
    }

    // ---- waiting

    /** Returns whether the polling thread still waits for a write, even if its call had to give up early. */
    boolean isAwaitingWrite() {
        return awaitingWrite;
    }

    /** Begins a write, and blocks the polling thread until it has ended. */
    void await(Consumer<Writes.Done> write) throws TreeException, InterruptedException {
        if (!awaitingWrite && process.isAlive()) {
            awaitingWrite = true;
            error = Optional.of(Errno.EBUSY);
            write.accept(result -> {
                awaitingWrite = false;
                error = result;
            });
            world.blockedCalls.await(process, () -> !awaitingWrite);
        }
        if (!process.isAlive()) {
            throw new InterruptedException("the process has ended");
        }
        if (error.isPresent()) {
            throw new TreeException(TreeError.valueOf(error.get().name()), "the write was not acknowledged");
        }
    }

    @Override
    public long catchUp() throws TreeException, InterruptedException {
        await(writes::sync);
        return version();
    }

    // ---- files

    long version() {
        return volume.tree().version();
    }

    boolean has(String path) {
        return volume.tree().find(path) != null;
    }

    @Override
    protected Optional<File> find(String path) {
        return Optional.ofNullable(volume.tree().find(path)).flatMap(this::decode);
    }

    @Override
    protected Stream<File> below(String directory) {
        return list(directory).stream()
                .flatMap(entry -> entry.isDirectory() ? below(entry.path()) : decode(entry).stream());
    }

    private Optional<File> decode(Entry entry) {
        Optional<Object> content = entry.name().endsWith(".cfg")
                ? Optional.of(new String(entry.content(), UTF_8))
                : world.documents.decode(entry);
        return content.map(value -> new File(entry.path(), value, entry.inode(), entry.version()));
    }

    @Override
    protected void put(String path, Object value) throws TreeException, InterruptedException {
        await(done -> writes.put(path, world.documents.encode(value), done));
    }

    /** Returns the entries of a directory without temporary files, the oldest first. */
    private List<Entry> list(String path) {
        var tree = volume.tree();
        var directory = tree.find(path);
        var entries = new ArrayList<>(directory == null ? List.of() : tree.children(directory.inode()));
        entries.removeIf(entry -> entry.name().startsWith("."));
        entries.sort(Comparator.comparingLong(Entry::version));
        return entries;
    }

    @Override
    public void remove(String path) throws TreeException, InterruptedException {
        await(done -> writes.delete(path, done));
    }

    @Override
    public boolean areUsed() {
        return has(RESOURCES) || has(PLAN);
    }

    @Override
    public List<String> nodeDirectories() {
        return list("nodes").stream().map(Entry::name).toList();
    }

    void ask(Request request, Writes.Done done) {
        writes.put(REQUESTS + "/" + world.unique(), world.documents.encode(request), done);
    }

    void record(String node, Proof proof, Writes.Done done) {
        writes.put(PROOFS + node, world.documents.encode(proof), done);
    }

    static String guestPath(String guest, String node) {
        return "nodes/" + node + "/qemu-server/" + guest.substring("vm:".length()) + ".conf";
    }

    /** Returns the node that has a guest's configuration; the empty string if none has. */
    String location(String guest) {
        for (var machine : world.machines) {
            if (has(guestPath(guest, machine.name))) {
                return machine.name;
            }
        }
        return "";
    }
}
