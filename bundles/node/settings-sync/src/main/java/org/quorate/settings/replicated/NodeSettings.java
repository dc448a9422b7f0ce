package org.quorate.settings.replicated;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    static final String KEPT = "org.quorate.settings.replicated.kept";

    /** Keys with a dot in front are not shown to others. */
    private static final String MARK = ".quorate.tree";

    private static final String WHOSE = ".quorate.pid";
    private static final String ANYWHERE = "?";

    /** The prefix of kept keys. Without it, File Install would mistake the copy for the configuration of its file. */
    private static final String OWN = ".quorate.own.";

    private static final Set<String> BOOKKEEPING =
            Set.of(MARK, WHOSE, "service.pid", "service.factoryPid", "service.bundleLocation");

    /** The component that has replaced a configuration. */
    enum Writer {
        ALLOW_LIST,
        PLUGINS
    }

    /** Returns a copy of the node's own configuration; empty if it has none, or not yet. */
    Optional<Map<String, Object>> local(String pid) throws IOException {
        var present = existing("service.pid", pid);
        var own = present.isPresent() && isMarked(present.get()) ? existing(WHOSE, pid) : present;
        return own.map(NodeSettings::properties);
    }

    /** Like {@link #local}, with the defaults of the missing keys. */
    Optional<Map<String, Object>> own(String pid) throws IOException {
        return local(pid).map(settings -> {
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
        if (kept.isPresent()) {
            keep(pid, settings);
        } else if (!settings.isEmpty()) {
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

    /** Activates settings, and keeps the node's own. Returns whether the configuration has changed. */
    boolean replace(Writer writer, String pid, Map<String, Object> own, Map<String, Object> settings)
            throws IOException {
        keep(pid, own);
        var marked = new Hashtable<>(settings);
        marked.put(MARK, writer.name());
        var present = existing("service.pid", pid);
        return (present.isPresent() ? present.get() : create(pid)).updateIfDifferent(marked);
    }

    private void keep(String pid, Map<String, Object> own) throws IOException {
        var copy = new Hashtable<String, Object>(Map.of(WHOSE, pid));
        own.forEach((key, value) -> copy.put(OWN + key, value));
        admin.getFactoryConfiguration(KEPT, pid, ANYWHERE).updateIfDifferent(copy);
    }

    /** Uses again what the node has by itself. */
    void restore(String pid) throws IOException {
        var present = existing("service.pid", pid);
        var kept = existing(WHOSE, pid);
        if (present.isPresent() && kept.isPresent() && isMarked(present.get())) {
            var own = properties(kept.get());
            if (own.isEmpty()) {
                present.get().delete();
            } else {
                present.get().update(new Hashtable<>(own));
            }
        }
        if (kept.isPresent()) {
            kept.get().delete();
        }
    }

    /** PIDs whose settings are not the node's own. */
    List<String> replaced(Writer writer) throws IOException {
        return all("(" + MARK + "=" + writer + ")").stream()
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
        Collections.list(properties.keys())
                .forEach(key ->
                        settings.put(key.startsWith(OWN) ? key.substring(OWN.length()) : key, properties.get(key)));
        settings.keySet().removeIf(BOOKKEEPING::contains);
        return settings;
    }
}
