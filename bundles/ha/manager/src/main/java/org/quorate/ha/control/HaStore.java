package org.quorate.ha.control;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeException;

/** The HA files in the cluster file system. Reads use the local replica; writes return when they are acknowledged. */
public interface HaStore {
    /** A file that the operator edits. */
    record TextFile(String text, long inode, long version) {
        /** A file that does not exist. */
        public static final TextFile ABSENT = new TextFile("", 0, 0);
    }

    /** Returns whether a service was ever configured. */
    boolean areUsed();

    /** Waits until this node has all changes made so far, and returns the version. */
    long catchUp() throws TreeException, InterruptedException;

    /** Returns {@code ha/resources.cfg}. */
    TextFile resources();

    /** Returns {@code ha/rules.cfg}. */
    TextFile rules();

    /** Returns {@code ha/groups.cfg}. */
    TextFile groups();

    /** Returns the scheduler's options in {@code datacenter.cfg}. */
    default Scheduling scheduling() {
        return Scheduling.DEFAULT;
    }

    /** Returns the saved copy of the last valid rules. */
    Optional<String> validRules();

    /** Saves a copy of valid rules. */
    void writeValidRules(String text) throws TreeException, InterruptedException;

    /** Returns the cluster that the files belong to. */
    Optional<Owner> owner();

    /** Records the cluster that the files belong to. */
    void write(Owner owner) throws TreeException, InterruptedException;

    /** Removes the record of {@link #owner}. */
    void removeOwner() throws TreeException, InterruptedException;

    /** Returns the current plan. */
    Plan plan();

    /** Returns the node that wrote the plan; empty if there is no plan. */
    String master();

    /** Replaces the plan. */
    void write(Plan plan, String master) throws TreeException, InterruptedException;

    /** Returns a node's last status; empty if it never took part. */
    Optional<NodeDocument> node(String name);

    /** Replaces a node's status. */
    void write(String name, NodeDocument node) throws TreeException, InterruptedException;

    /** Returns the version at which a node last wrote its status; 0 if it never did. */
    long statusVersion(String node);

    /** Returns the names of the directories in {@code nodes}. */
    List<String> nodeDirectories();

    /** Returns the pending requests by their paths, the oldest first. */
    Map<String, Request> requests();

    /** Removes a request, if it exists. */
    void remove(String path) throws TreeException, InterruptedException;

    /** Returns the claims by service, the oldest first. */
    Map<String, List<Claim>> claims();

    /** Creates a claim. */
    void claim(String service, Place place, Map<String, String> options) throws TreeException, InterruptedException;

    /** Removes a claim, if it exists. */
    void release(String service, Place place) throws TreeException, InterruptedException;
}
