package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.config.HaConfigException;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.Rules;
import org.quorate.ha.config.RulesFile;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.tree.TreeException;

/**
 * The configuration in force. While a file is invalid or is being written, its previous content stays active. The last valid rules are
 * also saved in the cluster file system, so they survive restarts and changes of the master.
 */
final class Wanted {
    private static final long WRITING_NANOS = Duration.ofSeconds(2).toNanos();

    private final HaStore store;
    private final Ports.Host host;
    private final Edits resourceEdits = new Edits();
    private final Edits ruleEdits = new Edits();

    private volatile Map<String, ResourceConfig> resources = Map.of();
    private volatile Rules rules = Rules.NONE;
    private volatile String problem = "";

    /** The texts from which the above were parsed; null until a valid one was read. */
    private volatile @Nullable String resourcesText;

    private volatile @Nullable String rulesText;

    private String resourcesProblem = "";
    private String rulesProblem = "";
    private boolean rulesPending;

    /** Detects a file that is being written in place, and may be incomplete. */
    private static final class Edits {
        private long inode;
        private long version;
        private long sinceNanos;
        private boolean writing;

        boolean isComplete(TextFile file, long nowNanos) {
            long nextInode = file.text().isEmpty() ? 0 : file.inode();
            if (file.version() != version) {
                boolean replaced = inode != 0 && nextInode != 0 && nextInode != inode;
                writing = !replaced;
                sinceNanos = nowNanos;
            }
            inode = nextInode;
            version = file.version();
            writing &= nowNanos - sinceNanos <= WRITING_NANOS;
            return !writing;
        }
    }

    Wanted(Ports ports) {
        this.store = ports.store();
        this.host = ports.host();
    }

    void read() {
        readResources();
        readRules();
        var found = Stream.of(resourcesProblem, rulesProblem)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        if (!found.isEmpty() && !found.equals(problem)) {
            host.log(Level.ERROR, found);
        }
        problem = found;
    }

    private void readResources() {
        var file = store.resources();
        if (!resourceEdits.isComplete(file, host.nanos()) && isKnown()) {
            return;
        }
        try {
            if (!file.text().equals(resourcesText)) {
                resources = ResourcesFile.parse(file.text());
                resourcesText = file.text();
            }
            resourcesProblem = "";
        } catch (HaConfigException e) {
            resourcesProblem = "ha/resources.cfg: " + e.getMessage()
                    + (isKnown()
                            ? "; the previous configuration stays active until the file is fixed"
                            : "; this node manages no service until the file is fixed");
        }
    }

    private void readRules() {
        var file = store.rules();
        boolean complete = ruleEdits.isComplete(file, host.nanos());
        var error = complete ? useRules(file.text()) : "";
        if (!complete || !error.isEmpty()) {
            useSavedRules();
        }
        rulesPending = !complete && !file.text().equals(rulesText);
        if (complete) {
            rulesProblem = error.isEmpty()
                    ? ""
                    : "ha/rules.cfg: " + error
                            + (rulesText == null
                                    ? "; no valid rules are known, so no service is started or moved until the file is fixed"
                                    : "; the last valid rules stay active until the file is fixed");
        }
    }

    private void useSavedRules() {
        store.validRules().ifPresent(this::useRules);
    }

    /** Returns the error in the text; empty if the rules are now in force. */
    private String useRules(String text) {
        try {
            if (!text.equals(rulesText)) {
                rules = RulesFile.parse(text);
                rulesText = text;
            }
            return "";
        } catch (HaConfigException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Saves the rules in force. Every node calls this before it acts on them. */
    void saveRules() throws TreeException, InterruptedException {
        var text = rulesText;
        if (text != null && !store.validRules().equals(Optional.of(text))) {
            store.writeValidRules(text);
        }
    }

    /** Returns whether new rules are being written, so that placement should wait for them. */
    boolean areRulesPending() {
        return rulesPending;
    }

    /** Returns why no service may be placed; empty if the rules are known. */
    String hold() {
        return rulesText == null ? "waiting for a valid ha/rules.cfg" : "";
    }

    /** Returns whether the services are known: a node that has just started may find an invalid file. */
    boolean isKnown() {
        return resourcesText != null;
    }

    /** Returns the services by id. */
    Map<String, ResourceConfig> resources() {
        return resources;
    }

    Rules rules() {
        return rules;
    }

    /** Returns why a file is ignored; empty if none is. */
    String problem() {
        return problem;
    }
}
