package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.HaConfig;
import org.quorate.ha.config.HaProblem;
import org.quorate.ha.config.HaTexts;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.Rules;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.ha.manager.Claim;
import org.quorate.tree.TreeException;

/**
 * The configuration in force. While a file is being written, its previous content stays active. The last valid rules are
 * also saved in the cluster file system, so they survive restarts and changes of the master.
 */
final class Wanted {
    private static final long WRITING_NANOS = Duration.ofSeconds(2).toNanos();

    private final HaStore store;
    private final Ports.Host host;
    private final Edits resourceEdits = new Edits();
    private final Edits ruleEdits = new Edits();
    private final Edits groupEdits = new Edits();

    private volatile HaConfig config = HaConfig.EMPTY;
    private volatile Map<String, ResourceConfig> resources = Map.of();
    private volatile String problem = "";

    // The last complete text of each file; null until it was read.

    private volatile @Nullable String resourcesText;
    private volatile @Nullable String rulesText;
    private @Nullable String groupsText;

    private @Nullable HaTexts parsed;
    private HaConfig reported = HaConfig.EMPTY;
    private boolean rulesPending;
    private boolean groupsPending;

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

    void read(Set<String> nodes, Map<String, List<Claim>> claims) {
        long now = host.nanos();
        var resourcesFile = store.resources();
        if (resourceEdits.isComplete(resourcesFile, now) || resourcesText == null) {
            resourcesText = resourcesFile.text();
        }
        var saved = store.validRules();
        var rulesFile = store.rules();
        if (ruleEdits.isComplete(rulesFile, now)) {
            rulesText = rulesFile.text();
        } else if (rulesText == null) {
            rulesText = saved.orElse(null);
        }
        rulesPending = !rulesFile.text().equals(rulesText);
        var groupsFile = store.groups();
        if (groupEdits.isComplete(groupsFile, now)) {
            groupsText = groupsFile.text();
        }
        groupsPending = !groupsFile.text().equals(groupsText);
        use(new HaTexts(
                resourcesText,
                rulesText == null ? "" : rulesText,
                groupsText == null ? groupsFile.text() : groupsText,
                saved.orElse(config.validRules()),
                nodes));
        resources = withHidden(claims);
    }

    /** Logs only the problems between files; the file check logs the others. */
    private void use(HaTexts texts) {
        if (!texts.equals(parsed)) {
            parsed = texts;
            config = new HaConfig(texts);
        } else if (reported == config) {
            return;
        }
        if (areRulesPending()) {
            return; // a new group or rule may resolve a reference
        }
        var references = config.references();
        var logged = HaConfig.check(HaFile.RULES, texts.rules());
        references.stream()
                .filter(found -> !reported.references().contains(found) && !logged.contains(found))
                .forEach(found -> host.log(Level.WARNING, found.toString()));
        problem = config.problems().stream()
                .filter(found -> found.error() || references.contains(found))
                .map(HaProblem::toString)
                .collect(Collectors.joining("; "));
        reported = config;
    }

    /** Adds the claimed services that an invalid header may hide. They would otherwise count as removed, and be stopped. */
    private Map<String, ResourceConfig> withHidden(Map<String, List<Claim>> claims) {
        var lost = config.lostHeader(HaFile.RESOURCES).orElse(null);
        if (lost == null) {
            return config.resources();
        }
        var all = new TreeMap<>(config.resources());
        var error = "its section was not found; " + lost.place() + ": " + lost.message();
        claims.forEach((id, owners) -> all.putIfAbsent(
                id, ResourceConfig.unreadable(id, owners.getFirst().options(), error)));
        return all;
    }

    /** Saves the rules in force. Every node calls this before it acts on them. */
    void saveRules() throws TreeException, InterruptedException {
        var text = config.validRules();
        if (!rulesPending && !store.validRules().equals(Optional.of(text))) {
            store.writeValidRules(text);
        }
    }

    /** Returns whether new rules or groups are being written, so that placement should wait for them. */
    boolean areRulesPending() {
        return rulesPending || groupsPending;
    }

    /** Returns why no service may be placed; empty if the rules are known. */
    String hold() {
        return rulesText == null ? "waiting for ha/rules.cfg to be written" : "";
    }

    /** Returns whether the services have been read. */
    boolean isKnown() {
        return resourcesText != null;
    }

    /** Returns whether the services in force are those that the file has now. */
    boolean isCurrent() {
        return store.resources().text().equals(resourcesText);
    }

    /** Returns the services by id. */
    Map<String, ResourceConfig> resources() {
        return resources;
    }

    Rules rules() {
        return config.rules();
    }

    /** Returns the errors in the files and the problems between them; empty if there are none. */
    String problem() {
        return problem;
    }
}
