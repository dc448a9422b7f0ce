package org.quorate.tools.bench;

import java.io.PrintStream;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;
import org.quorate.tools.bench.KeyValueStores.Store;

/** Compares concurrent file creation through the Java API with etcd and ZooKeeper. */
final class StoresPart {
    static final int CLIENTS = 32;

    /** The window of the peers. Their clients run in a new JVM and need a long warm-up. */
    private static final int PEER_SECONDS = 8;

    /** The number of Quorate's warm-up windows. A single long window would fill the file system. */
    private static final int WARM_WINDOWS = 5;

    private final BenchOptions options;
    private final KeyValueStores stores;
    private final Measurements measurements;
    private final PrintStream progress;

    StoresPart(BenchOptions options, KeyValueStores stores, Measurements measurements, PrintStream progress) {
        this.options = options;
        this.stores = stores;
        this.measurements = measurements;
        this.progress = progress;
    }

    void run(QuorateNodes quorate) throws StartException {
        for (int window = 0; window < WARM_WINDOWS; window++) {
            quorate.created(CLIENTS, Operation.SMALL_BYTES, options.seconds());
        }
        for (Store store : Store.values()) {
            double files = quorate.created(CLIENTS, Operation.SMALL_BYTES, options.seconds());
            double theirs = measure(store);
            measurements.add(Series.QUORATE, MetricIds.beside(store), files);
            measurements.add(Series.PEER, MetricIds.beside(store), theirs);
            progress.printf("stores: %.0f files/s; %s: %.0f op/s%n", files, store.text(), theirs);
        }
    }

    /** Returns the better of two windows; the first may include a leader election or JIT compilation. */
    private double measure(Store store) throws StartException {
        try {
            stores.start(store);
            return Math.max(window(store), window(store));
        } finally {
            stores.stop();
        }
    }

    private double window(Store store) throws StartException {
        return stores.load(store, CLIENTS, Operation.SMALL_BYTES, PEER_SECONDS);
    }
}
