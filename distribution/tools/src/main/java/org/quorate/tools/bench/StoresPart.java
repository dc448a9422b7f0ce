package org.quorate.tools.bench;

import java.io.PrintStream;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;
import org.quorate.tools.bench.Stores.Store;

/** Many clients that make files through the Java service, beside as many of etcd and ZooKeeper. */
final class StoresPart {
    static final int CLIENTS = 32;

    /** Of the peers. Their clients are a process that has just started, and need a long warm-up. */
    private static final int PEER_SECONDS = 8;

    /** Of ours, each as long as one that counts: a longer one would fill the tree. */
    private static final int WARM_WINDOWS = 5;

    private final BenchOptions options;
    private final Stores stores;
    private final Figures figures;
    private final PrintStream progress;

    StoresPart(BenchOptions options, Stores stores, Figures figures, PrintStream progress) {
        this.options = options;
        this.stores = stores;
        this.figures = figures;
        this.progress = progress;
    }

    void run(QuorateNodes ours) throws StartException {
        for (int window = 0; window < WARM_WINDOWS; window++) {
            ours.created(CLIENTS, Operation.SMALL_BYTES, options.seconds());
        }
        for (Store store : Store.values()) {
            double files = ours.created(CLIENTS, Operation.SMALL_BYTES, options.seconds());
            double theirs = measure(store);
            figures.add(Side.OURS, Ids.beside(store), files);
            figures.add(Side.PEER, Ids.beside(store), theirs);
            progress.printf("stores: %.0f files/s; %s: %.0f op/s%n", files, store.text(), theirs);
        }
    }

    /** The better of two windows; the first may be spent on an election, or on compiling. */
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
