package org.quorate.firewall.service;

import java.io.IOException;
import java.util.Set;

/** The packet filter of the machine. */
interface Kernel {
    /** Runs a script as one transaction. If it fails, nothing has changed. */
    void load(String script) throws IOException, InterruptedException;

    /** Returns the existing tables, each as {@code FAMILY NAME}. */
    Set<String> tables() throws IOException, InterruptedException;

    /** Returns whether the kernel can track connections on bridges. */
    boolean filtersBridges() throws IOException, InterruptedException;
}
