package org.quorate.tools.hasim;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.manager.Plan;
import org.quorate.simulator.ha.model.SimulatedStore;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** One node's access to the {@link SharedFiles}. Writes need quorum. */
final class Store extends SimulatedStore {
    private final Cluster cluster;
    private final SharedFiles files;
    private final Machine machine;

    Store(Cluster cluster, Machine machine) {
        this.cluster = cluster;
        this.files = cluster.files;
        this.machine = machine;
    }

    private void requireWritable() throws TreeException {
        catchUp();
        if (machine.writesFail) {
            throw new TreeException(TreeError.EIO, "simulated failure");
        }
    }

    @Override
    public long catchUp() throws TreeException {
        if (!cluster.isQuorate(machine.name)) {
            throw new TreeException(TreeError.EACCES, "no quorum");
        }
        return files.version;
    }

    @Override
    public boolean areUsed() {
        return true;
    }

    @Override
    public Scheduling scheduling() {
        return files.scheduling;
    }

    @Override
    public List<String> nodeDirectories() {
        return List.copyOf(cluster.machines.keySet());
    }

    @Override
    protected Optional<File> find(String path) {
        return Optional.ofNullable(files.byPath.get(path));
    }

    @Override
    protected Stream<File> below(String directory) {
        return files.byPath.subMap(directory + "/", directory + "/" + Character.MAX_VALUE).values().stream();
    }

    @Override
    protected void put(String path, Object value) throws TreeException {
        requireWritable();
        files.put(path, value);
    }

    @Override
    public void remove(String path) throws TreeException {
        requireWritable();
        files.version++;
        files.byPath.remove(path);
    }

    @Override
    public void write(Plan plan, String master) throws TreeException, InterruptedException {
        if (!cluster.mayPlan()) {
            throw new TreeException(TreeError.EPERM, "the cluster managers are paused");
        }
        requireWritable();
        cluster.planned(plan(), plan, master);
        super.write(plan, master);
    }
}
