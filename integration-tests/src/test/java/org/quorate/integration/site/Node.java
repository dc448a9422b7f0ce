package org.quorate.integration.site;

import org.quorate.integration.corosync.Command.Answer;
import org.quorate.integration.packages.Containers;

/** A machine of the site. Scripts run in Bash as root, stop at the first command that fails, and are printed with their output. */
public final class Node {
    private final int id;
    private final Containers machines;
    private final Faults faults;

    Node(int id, Containers machines, Faults faults) {
        this.id = id;
        this.machines = machines;
        this.faults = faults;
    }

    public int id() {
        return id;
    }

    public String name() {
        return "n" + id;
    }

    public String address(Network network) {
        return network.address(id);
    }

    public Faults faults() {
        return faults;
    }

    /** Runs a script that must succeed, and returns its output and errors. */
    public String run(String script) {
        return machines.type(id, script);
    }

    /** Runs a script that may fail. */
    public Answer attempt(String script) {
        return machines.attempt(id, script);
    }

    Answer attemptQuietly(String script) {
        return start(script).awaitExit();
    }

    /** Starts a script in the background. */
    public Containers.Job start(String script) {
        return machines.start(id, script);
    }

    /** Repeats a script until its output contains the pattern, in which a dot also matches a line break. */
    public void await(String script, String pattern) {
        machines.await(id, script, pattern);
    }

    /** Waits until the node is quorate with exactly this many votes. */
    public void awaitVotes(int votes) {
        await("pvecm status", "Quorate: +Yes.*Total votes: +" + votes + "\n");
    }

    public boolean isOn() {
        return machines.isOn(id);
    }

    /** Shuts the machine down, and waits until it is off. */
    public void powerOff() {
        machines.powerOff(id);
    }

    /** Kills all processes of the machine at once. Unsynced writes survive; {@link KernelVm} loses them. */
    public void cutPower() {
        machines.cutPower(id);
    }

    /** Starts a machine that is off, without waiting. */
    public void powerOn() {
        machines.powerOn(id);
    }

    /** Starts a machine that is off, and waits until systemd has started all units. */
    public void boot() {
        powerOn();
        machines.awaitBoot(id);
    }

    public void reboot() {
        machines.reboot(id);
    }

    @Override
    public String toString() {
        return name();
    }
}
