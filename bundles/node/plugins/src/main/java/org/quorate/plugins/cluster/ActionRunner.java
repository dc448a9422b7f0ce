package org.quorate.plugins.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.input.Excerpt;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.LocalPlugins;
import org.quorate.plugins.rollout.Agent;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.tree.TreeException;

/** Performs the actions of the {@link Agent} on this node. Not thread safe. */
final class ActionRunner {
    private static final int MAX_PROBLEM_CHARS = 1000;

    private final LocalPlugins local;
    private final JarStore store;
    private final CommittedState committed;
    private final UnconfirmedPlugins unconfirmed;
    private final Audit audit;

    ActionRunner(
            LocalPlugins local, JarStore store, CommittedState committed, UnconfirmedPlugins unconfirmed, Audit audit) {
        this.local = local;
        this.store = store;
        this.committed = committed;
        this.unconfirmed = unconfirmed;
        this.audit = audit;
    }

    Set<String> unconfirmed() {
        return unconfirmed.names();
    }

    /** Returns the reason if the action failed. */
    Optional<String> run(Agent.Action action) throws InterruptedException {
        try {
            switch (action) {
                case Agent.Sync _ -> committed.sync();
                case Agent.Prune(var sha256) -> store.delete(sha256);
                case Agent.Check(var name, var target) when target.isEmpty() -> local.checkRemoval(name);
                case Agent.Check(var name, var target) -> {
                    var found = local.check(store.verified(Artifact.digestOf(target)))
                            .name();
                    if (!found.equals(name)) {
                        throw new PluginException("the JAR contains " + found + " instead of " + name);
                    }
                }
                case Agent.Try(var trial) -> {
                    unconfirmed.set(trial.name(), true);
                    apply(trial.user(), trial.name(), trial.target(), false);
                }
                case Agent.Converge(var name, var target) -> {
                    boolean undo = unconfirmed.names().contains(name);
                    if (!runs(name, target)) {
                        apply(Audit.SYSTEM, name, target, undo);
                    } else if (target.isEmpty()) {
                        change(name, Optional.empty(), undo); // the list may be incomplete while the node starts
                    }
                    unconfirmed.set(name, false);
                }
            }
            return Optional.empty();
        } catch (PluginException | TreeException | IOException | RuntimeException e) {
            return Optional.of(describe(e));
        }
    }

    private boolean runs(String name, Optional<Artifact> target) {
        var digest = local.list().stream()
                .filter(plugin -> plugin.name().equals(name))
                .map(LocalPlugins.Installed::sha256)
                .collect(Collectors.joining());
        return digest.equals(Artifact.digestOf(target));
    }

    private void change(String name, Optional<Path> jar, boolean undo) throws PluginException, InterruptedException {
        if (undo) {
            local.undo(name, jar);
        } else if (jar.isPresent()) {
            local.activate(jar.get());
        } else {
            local.deactivate(name);
        }
    }

    private void apply(String user, String name, Optional<Artifact> target, boolean undo)
            throws PluginException, IOException, InterruptedException {
        var action = target.map(jar -> "activate " + name + " " + jar.version() + " (sha256 " + jar.sha256() + ")")
                .orElse("deactivate " + name);
        try {
            change(
                    name,
                    target.isPresent() ? Optional.of(store.verified(target.get().sha256())) : Optional.empty(),
                    undo);
            if (!runs(name, target)) {
                throw new PluginException("the node does not list the expected version after the change; see its log");
            }
            audit.record(user, action, "done");
        } catch (PluginException | IOException | RuntimeException e) {
            audit.record(user, action + ": " + describe(e), "failed");
            throw e;
        }
    }

    private static String describe(Exception e) {
        return Excerpt.of(
                e instanceof PluginException || e instanceof TreeException
                        ? String.valueOf(e.getMessage())
                        : e.toString(),
                MAX_PROBLEM_CHARS);
    }
}
