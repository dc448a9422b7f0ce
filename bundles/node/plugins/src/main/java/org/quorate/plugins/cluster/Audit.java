package org.quorate.plugins.cluster;

/** Records a step of a rollout. */
interface Audit {
    /** The user of the steps that a node takes by itself. */
    String SYSTEM = "system";

    void record(String user, String action, String outcome);
}
