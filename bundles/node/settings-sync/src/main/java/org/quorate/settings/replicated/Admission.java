package org.quorate.settings.replicated;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.health.Finding;
import org.quorate.health.Severity;

/**
 * Decides which content of the settings files a node applies. A change for an installed plugin is held back until it has passed the health
 * gate. Content is given by path, with one character per byte. Not thread safe.
 */
final class Admission {
    /** Compares two sets of layers of a PID. */
    interface Effect {
        /** Returns whether an installed plugin would receive other values. */
        boolean differs(String pid, List<Layer> active, List<Layer> next) throws IOException;
    }

    private final AcceptedFiles files;
    private final RefusedSettings refused;
    private final AcceptedFiles.Check check;

    /** The content that is active on trial, by PID. A restart ends the trial with a refusal. */
    private final Map<String, AcceptedFiles> trials = new HashMap<>();

    private final TreeMap<String, Map<String, String>> pending = new TreeMap<>();

    /** The content that was active before the last admitted change, by PID. */
    private final Map<String, Map<String, String>> replaced = new HashMap<>();

    private Map<String, String> latest = Map.of();

    Admission(Path state, AcceptedFiles.Check check) {
        this.files = new AcceptedFiles(state.resolve("plugin-settings"));
        this.refused = new RefusedSettings(state.resolve("plugin-settings-refused"));
        this.check = check;
    }

    /** Takes the current content of all files that concern this node. */
    void update(Map<String, String> current, Effect effect) throws IOException {
        latest = current;
        pending.clear();
        var preview = files.preview(current, check);
        var accepted = files.texts();
        var admitted = current;
        var pids = new TreeSet<>(pids());
        pids.addAll(preview.pids());
        for (var pid : pids) {
            var content = of(pid, current);
            boolean isRefused = refused.keepIfSame(pid, content);
            boolean isNew = !isRefused
                    && !trials.containsKey(pid)
                    && !content.equals(of(pid, accepted))
                    && effect.differs(pid, files.layers(pid), preview.layers(pid));
            if (isNew) {
                pending.put(pid, content);
            }
            if (isNew || isRefused || trials.containsKey(pid)) {
                admitted = replaced(admitted, pid, of(pid, accepted));
            }
        }
        files.update(admitted, check);
    }

    private static Map<String, String> of(String pid, Map<String, String> all) {
        var content = new TreeMap<>(all);
        content.keySet().removeIf(path -> !Scope.pid(path).equals(pid));
        return content;
    }

    private static Map<String, String> replaced(Map<String, String> all, String pid, Map<String, String> content) {
        var result = new HashMap<>(all);
        result.keySet().removeIf(path -> Scope.pid(path).equals(pid));
        result.putAll(content);
        return result;
    }

    /** Returns the content of a PID's files as it was last read. */
    Map<String, String> latest(String pid) {
        return of(pid, latest);
    }

    /** Returns a PID that waits for the gate, with its content. */
    Optional<Map.Entry<String, Map<String, String>>> nextPending() {
        return Optional.ofNullable(pending.firstEntry());
    }

    /** Returns whether this content was active before the last admitted change. */
    boolean isPrevious(String pid, Map<String, String> content) {
        return content.equals(replaced.get(pid));
    }

    boolean isOnTrial(String pid) {
        return trials.containsKey(pid);
    }

    boolean isSettled() {
        return pending.isEmpty() && trials.isEmpty();
    }

    /** Returns the layers that a PID would have with this content. */
    List<Layer> preview(String pid, Map<String, String> content) {
        return files.preview(content, check).layers(pid);
    }

    void beginTrial(String pid, Map<String, String> content) {
        trials.put(pid, files.preview(content, check));
        refused.beginTrial(pid, content);
    }

    void endTrial(String pid) {
        trials.remove(pid);
        refused.endTrial(pid);
    }

    /** Ends a trial, and keeps its content. */
    void admit(String pid, Map<String, String> content) {
        endTrial(pid);
        pending.remove(pid);
        refused.remove(pid);
        replaced.put(pid, of(pid, files.texts()));
        files.update(replaced(files.texts(), pid, content), check);
    }

    /** Holds this content back until it changes. */
    void refuse(String pid, Map<String, String> content, String reason) {
        pending.remove(pid);
        refused.put(pid, content, reason);
    }

    /** Returns the reasons by PID. */
    Map<String, String> refusals() {
        return refused.reasons();
    }

    void save() throws IOException {
        files.save();
        refused.save();
    }

    List<String> pids() {
        return Stream.of(files.pids(), trials.keySet(), refused.reasons().keySet())
                .flatMap(pids -> pids.stream())
                .toList();
    }

    /** Returns the active layers of a PID by ascending precedence. */
    List<Layer> layers(String pid) {
        return trials.getOrDefault(pid, files).layers(pid);
    }

    List<Finding> problems(String pid) {
        var problems = new ArrayList<>(files.problems(pid));
        Optional.ofNullable(refused.reasons().get(pid))
                .ifPresent(reason -> problems.add(Finding.ofNode(
                        Severity.WARNING,
                        "the new settings of " + pid + " were refused: " + reason
                                + "; the previous settings stay active",
                        "correct them with 'quorate plugin settings set " + pid
                                + "'; to test the same values again, run that on this node")));
        return problems;
    }
}
