package org.quorate.tools.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.quorate.launcher.StartException;

/** A cluster under measurement: Quorate or the peer. Nodes are numbered from 1. Not thread-safe unless stated. */
interface BenchCluster {
    /**
     * Delivery rates, averaged over the nodes.
     *
     * @param messages messages per second
     * @param megabytes megabytes (10^6 bytes) per second
     * @param cores mean number of cores used by all nodes together
     * @param rotationMicros mean token rotation time; empty if unknown
     * @param gcMillis garbage collection pauses of all nodes
     */
    record Throughput(
            double messages, double megabytes, double cores, OptionalDouble rotationMicros, List<Double> gcMillis) {
        /** Returns the CPU cost; empty if nothing was delivered. */
        OptionalDouble cpuSecondsPerGigabyte() {
            return megabytes > 0 ? OptionalDouble.of(cores / megabytes * 1000) : OptionalDouble.empty();
        }
    }

    /** Latency from send to self-delivery, in microseconds. */
    record Latency(double p50, double p99) {}

    /** Returns the series under which results are recorded. */
    Series series();

    /** Returns the product name and version. */
    String name();

    /** Returns the effective token timeout in milliseconds. */
    int tokenMillis() throws StartException;

    /** Writes the configuration of all nodes. */
    void configure() throws StartException;

    /** Starts the process of a configured node without waiting. May be called concurrently for different nodes. */
    Process launch(int node) throws StartException;

    /** Stops a node cleanly and waits until it has exited. */
    void terminate(int node, Duration timeout) throws StartException, InterruptedException;

    /** Throws if a node has exited by itself. Thread-safe. */
    void checkAlive() throws StartException;

    /** Returns the rings of a node since its last launch. Thread-safe. */
    RingLog rings(int node);

    /** Returns whether the nodes mount a file system. */
    boolean hasMounts();

    /** Returns the mount point of a node that has a ring; empty until it is mounted. May be called concurrently for different nodes. */
    Optional<Path> mount(int node) throws StartException;

    /** Starts all nodes at once and returns the seconds until the last one is quorate in a full ring. */
    double startAll() throws StartException, InterruptedException;

    /**
     * Returns the seconds from the last transport opening to the full ring during {@link #startAll}; empty if unknown.
     */
    OptionalDouble formed() throws StartException;

    /** Stops a node cleanly, starts it and returns the seconds until it is quorate in a full ring. */
    double restart(int node) throws StartException, InterruptedException;

    /** Measures throughput while the first {@code senders} nodes send. */
    Throughput throughput(int sizeBytes, int senders, int warmSeconds, int seconds)
            throws StartException, InterruptedException;

    /** Measures latency on one node with one message outstanding and a pause after each delivery. */
    Latency latency(int node, int sizeBytes, int count, int pauseMillis, int warmSeconds)
            throws StartException, InterruptedException;

    /**
     * Returns the maximum latency in seconds of {@code count} messages. May be called concurrently for different
     * nodes.
     */
    double longest(int node, int sizeBytes, int count, int pauseMillis) throws StartException, InterruptedException;

    /** Returns each node's mount point as seen from this process; empty if the file system is not mounted. */
    List<Path> trees() throws StartException, InterruptedException;

    /** Returns the ring ID of node 1, which changes with every membership change. */
    String ring() throws StartException;

    /** Returns the memory usage of each running node, including its file system. */
    List<Memory> memory() throws StartException;

    /** Returns the CPU time that the running nodes have used, including their file systems. */
    Duration cpu() throws StartException;

    /** Returns the bytes that a running node, including its file system, has written to disks since its launch. */
    long diskBytes(int node) throws StartException;

    /** Waits until node 1 is in a ring with this number of members. */
    void awaitMembers(int members) throws StartException, InterruptedException;

    /** Kills a node and returns the seconds until node 1 is in a ring without it. */
    double kill(int node) throws StartException, InterruptedException;

    /** Stops all nodes. */
    void stop() throws InterruptedException;
}
