package org.quorate.settings.replicated;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/**
 * The configurations of this node. One in which settings of the tree stand is marked, and what the node has by itself is kept
 * in a second one. Whoever writes the first one anew takes the mark away: that is then what the node has by itself.
 */
record NodeSettings(ConfigurationAdmin admin, BundleDefaults defaults) {
    private static final String KEPT = "org.quorate.settings.replicated.kept";

    /** Keys with a dot in front are not shown to others. */
    private static final String MARK = ".quorate.tree";

    private static final String WHOSE = ".quorate.pid";
    private static final String ANYWHERE = "?";

    /** What the node has by itself for a PID, be it a default; nothing if it has no such configuration, or not yet. */
    Optional<Map<String, Object>> own(String pid) throws IOException {
        var present = existing("service.pid", pid);
        var own = present.isPresent() && isMarked(present.get()) ? existing(WHOSE, pid) : present;
        return own.map(NodeSettings::properties).map(settings -> {
            defaults.of(pid).forEach(settings::putIfAbsent);
            return settings;
        });
    }

    /** Returns the settings in use; empty if the PID has no configuration. */
    Map<String, Object> active(String pid) throws IOException {
        return existing("service.pid", pid).map(NodeSettings::properties).orElse(Map.of());
    }

    /** Returns the PIDs of the configurations of a factory. */
    List<String> ofFactory(String pid) throws IOException {
        return all("(service.factoryPid=" + pid + ")").stream()
                .map(Configuration::getPid)
                .sorted()
                .toList();
    }

    /**
     * Sets one of the node's own settings, or removes it if the value is null. A configuration without keys is deleted, so that it is absent
     * as it will be after a restart.
     *
     * @return whether cluster-wide settings are in use, which {@link TreeSettings} then applies again on top
     */
    boolean setOwn(String pid, String key, @Nullable Object value) throws IOException {
        var present = existing("service.pid", pid);
        var kept =
                present.isPresent() && isMarked(present.get()) ? existing(WHOSE, pid) : Optional.<Configuration>empty();
        var target = kept.or(() -> present);
        var settings = target.map(NodeSettings::properties).orElseGet(TreeMap::new);
        settings.remove(key);
        if (value != null) {
            settings.put(key, value);
        }
        kept.ifPresent(_ -> settings.put(WHOSE, pid));
        if (!settings.isEmpty()) {
            (target.isPresent() ? target.get() : create(pid)).updateIfDifferent(new Hashtable<>(settings));
        } else if (target.isPresent()) {
            target.get().delete();
        }
        return kept.isPresent();
    }

    private Configuration create(String pid) throws IOException {
        var parts = pid.split("~", 2);
        return parts.length == 1
                ? admin.getConfiguration(pid, ANYWHERE)
                : admin.getFactoryConfiguration(parts[0], parts[1], ANYWHERE);
    }

    /** Uses these settings, and keeps what the node has by itself. Whether they are others than before. */
    boolean replace(String pid, Map<String, Object> settings) throws IOException {
        var present = existing("service.pid", pid);
        if (present.isEmpty()) {
            return false;
        }
        if (!isMarked(present.get())) {
            var own = new Hashtable<>(properties(present.get()));
            own.put(WHOSE, pid);
            admin.getFactoryConfiguration(KEPT, pid, ANYWHERE).update(own);
        }
        var marked = new Hashtable<>(settings);
        marked.put(MARK, true);
        return present.get().updateIfDifferent(marked);
    }

    /** Uses again what the node has by itself. */
    void restore(String pid) throws IOException {
        var present = existing("service.pid", pid);
        var kept = existing(WHOSE, pid);
        if (present.isPresent() && kept.isPresent() && isMarked(present.get())) {
            present.get().update(new Hashtable<>(properties(kept.get())));
        }
        if (kept.isPresent()) {
            kept.get().delete();
        }
    }

    /** PIDs whose settings are not the node's own. */
    List<String> replaced() throws IOException {
        return all("(" + MARK + "=true)").stream()
                .map(Configuration::getPid)
                .sorted()
                .toList();
    }

    private static boolean isMarked(Configuration configuration) {
        return configuration.getProperties().get(MARK) != null;
    }

    private Optional<Configuration> existing(String key, String pid) throws IOException {
        return all("(" + key + "=" + pid + ")").stream().findFirst();
    }

    private List<Configuration> all(String filter) throws IOException {
        try {
            var found = admin.listConfigurations(filter);
            return found == null ? List.of() : Arrays.asList(found);
        } catch (InvalidSyntaxException e) {
            throw new AssertionError(e); // PIDs have no characters that mean something in a filter
        }
    }

    /** Without what is not a setting. */
    private static Map<String, Object> properties(Configuration configuration) {
        var properties = configuration.getProperties();
        var settings = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
        Collections.list(properties.keys()).forEach(key -> settings.put(key, properties.get(key)));
        settings.keySet().removeIf(key -> key.startsWith("service.") || key.equals(MARK) || key.equals(WHOSE));
        return settings;
    }
}
