package org.quorate.timeseries;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads the measurements that this node has recorded for all nodes, guests and storages. Thread safe; does not need quorum.
 *
 * <p>Each method returns all rows of the time frame, oldest first, also for an object that was never measured.
 */
@ProviderType
public interface TimeSeries {
    /** The period that ends now. */
    enum Timeframe {
        /** 60 rows of one minute. */
        HOUR,
        /** 1,440 rows of one minute. */
        DAY,
        /** 336 rows of 30 minutes. */
        WEEK,
        /** 1,440 rows of 30 minutes. */
        MONTH,
        /** 1,440 rows of six hours. */
        YEAR
    }

    /** How the minutes of a row are combined. */
    enum Consolidation {
        /** The mean. */
        AVERAGE,
        /** The highest one-minute mean. */
        MAX
    }

    /**
     * The measurements of one interval.
     *
     * @param time the end of the interval, in seconds since the epoch
     * @param values the known values by their names in Proxmox VE; traffic is in bytes per second, and CPU usage is a fraction
     */
    record Row(long time, Map<String, Double> values) {
        /** Copies the values. */
        public Row {
            values = Map.copyOf(values);
        }
    }

    /**
     * Returns the measurements of the cluster, as this node observed it.
     *
     * <ul>
     *   <li>{@code loadavg} and {@code loadmax}: the mean and the highest load average of the nodes
     *   <li>{@code memused} and {@code memtotal}: their sums, in bytes
     *   <li>{@code rotation}: the mean duration of a token rotation without a token hold, in seconds
     *   <li>{@code link0} to {@code link7}: the round-trip time from this node to its slowest peer on that link, in seconds
     * </ul>
     */
    List<Row> cluster(Timeframe timeframe, Consolidation consolidation) throws IOException;

    /** Returns the measurements of a node. */
    List<Row> node(String node, Timeframe timeframe, Consolidation consolidation) throws IOException;

    /** Returns the measurements of a virtual machine or container, on whichever nodes it ran. */
    List<Row> guest(long id, Timeframe timeframe, Consolidation consolidation) throws IOException;

    /** Returns the size and usage of a storage on one node. */
    List<Row> storage(String node, String storage, Timeframe timeframe, Consolidation consolidation) throws IOException;
}
