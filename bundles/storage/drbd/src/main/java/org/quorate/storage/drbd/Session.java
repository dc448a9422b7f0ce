package org.quorate.storage.drbd;

import java.io.Closeable;
import java.io.IOException;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Inspection;
import org.quorate.storage.drbd.core.Step;

/** Exclusive access to one resource on one node, until it is closed. Not thread safe. The messages of failures are for the operator. */
interface Session extends Closeable {
    /** Opens sessions on any node. */
    @FunctionalInterface
    interface Opener {
        Session open(String node, String resource) throws IOException, InterruptedException;
    }

    Copy state() throws IOException, InterruptedException;

    Inspection inspect() throws IOException, InterruptedException;

    void run(Step step) throws IOException, InterruptedException;

    @Override
    void close();
}
