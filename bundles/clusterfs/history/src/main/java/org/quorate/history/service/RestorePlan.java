package org.quorate.history.service;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.history.HistoryException;
import org.quorate.tree.RuntimeState;

/**
 * Selects the changes of a restore or rollback. It leaves alone whatever decides where a service runs: {@link RuntimeState}, and the node
 * that has a guest's configuration.
 */
final class RestorePlan {
    private static final Pattern GUEST = Pattern.compile("nodes/[^/]+/(qemu-server|lxc|openvz)/[1-9][0-9]*\\.conf");
    private static final Pattern FENCE_DEVICES = Pattern.compile("ha/fence\\.cfg|priv/fence(/.*)?", Pattern.DOTALL);

    /** Exists while HA has services. */
    private static final String HA_OWNER = "ha/owner";

    private final StepReader reader;
    private final String path;
    private final long now;
    private final List<String> nodes;
    private final Map<String, Delta> changes = new TreeMap<>();

    /** The entries that stay or return, so that their directories must not be removed. */
    private final Set<String> kept = new HashSet<>();

    /**
     * Prepares a plan.
     *
     * @param path empty for a rollback
     * @param now the current step
     * @param nodes the names of the directories in {@code nodes}
     */
    RestorePlan(StepReader reader, String path, long now, List<String> nodes) {
        this.reader = reader;
        this.path = path;
        this.now = now;
        this.nodes = nodes;
    }

    /** Returns the changes that lead to a version, sorted by path. */
    List<Delta> to(String version) throws SQLException, HistoryException {
        long then = reader.step(version);
        if (RuntimeState.contains(path)) {
            throw new HistoryException(path + ": is runtime state, and an old version could let two nodes act at once;"
                    + " read it in .history/" + version + " instead");
        }
        if (!path.isEmpty() && reader.at(path, then).isEmpty()) {
            throw new HistoryException(path + ": did not exist in version " + version
                    + "; use 'quorate file history' to see when it existed, or 'quorate file remove' to remove it");
        }
        var differences = reader.differences(path, now, then);
        var guests = new HashMap<Long, String>();
        for (var delta : differences) {
            if (isGuest(delta)) {
                delta.before().ifPresent(state -> guests.put(state.inode(), delta.path()));
            }
        }
        boolean keepsDevices = path.isEmpty() && reader.at(HA_OWNER, now).isPresent();
        for (var delta : differences) {
            if (isGuest(delta) && delta.before().isEmpty()) {
                restoreGuest(delta, guests, version);
            } else if ((isGuest(delta) && delta.after().isEmpty()) || isExcluded(delta.path(), keepsDevices)) {
                delta.before().ifPresent(_ -> kept.add(delta.path()));
            } else {
                changes.put(delta.path(), delta);
            }
        }
        kept.forEach(entry -> parents(entry).forEach(changes::remove));
        for (var parent : changes.isEmpty() ? List.<String>of() : parents(path)) {
            if (reader.at(parent, now).isEmpty()) {
                changes.put(parent, new Delta(parent, Optional.empty(), reader.at(parent, then)));
            }
        }
        return List.copyOf(changes.values());
    }

    /**
     * No node uses a {@code corosync.conf} with an older version. Old fence devices could switch the wrong machine, or leave a node that
     * runs services without a device.
     */
    private boolean isExcluded(String entry, boolean keepsDevices) {
        return RuntimeState.contains(entry)
                || (path.isEmpty() && entry.equals("corosync.conf"))
                || (keepsDevices && FENCE_DEVICES.matcher(entry).matches());
    }

    private static boolean isGuest(Delta delta) {
        return GUEST.matcher(delta.path()).matches()
                && delta.before().filter(State::isDirectory).isEmpty()
                && delta.after().filter(State::isDirectory).isEmpty();
    }

    /**
     * Restores a configuration that has left its path. It goes to the node that has the guest or had it last, because the guest may be
     * running there.
     *
     * @param guests by inode: the configurations that have changed or appeared since
     */
    private void restoreGuest(Delta delta, Map<Long, String> guests, String version)
            throws SQLException, HistoryException {
        var old = delta.after().orElseThrow();
        var place = guests.containsKey(old.inode()) ? guests.get(old.inode()) : lastPlace(delta.path());
        boolean within = path.isEmpty() || place.equals(path) || place.startsWith(path + "/");
        if (within && fileOf(place).equals(fileOf(delta.path()))) {
            var change = new Delta(place, reader.at(place, now), delta.after());
            if (!place.equals(delta.path())) {
                kept.add(place);
            }
            if (!change.isNone()) {
                changes.put(place, change);
            }
        } else if (delta.path().equals(path)) {
            throw new HistoryException(path + ": the guest has since become " + place + ", and may be running there;"
                    + " to restore its configuration, copy .history/" + version + "/" + path + " to that path");
        }
    }

    /** Returns the path that has, or last had, the configuration with the same guest ID. */
    private String lastPlace(String guest) throws SQLException {
        var name = guest.substring(guest.lastIndexOf('/'));
        var removals = new HashMap<String, Long>();
        for (var node : nodes) {
            for (var type : List.of("qemu-server", "lxc", "openvz")) {
                var directory = "nodes/" + node + "/" + type;
                var place = directory + name;
                if (reader.at(place, now).isPresent()) {
                    return place;
                }
                if (fileOf(place).equals(fileOf(guest))
                        && reader.at(directory, now).isPresent()) {
                    reader.changes(place, 1).forEach(change -> removals.put(place, change.version()));
                }
            }
        }
        return removals.keySet().stream()
                .max(Comparator.comparing(removals::get))
                .orElse(guest);
    }

    /** Returns the type and ID, as in {@code lxc/100.conf}. */
    private static String fileOf(String guest) {
        return guest.substring(guest.indexOf('/', "nodes/".length()) + 1);
    }

    private static List<String> parents(String entry) {
        return IntStream.range(0, entry.length())
                .filter(index -> entry.charAt(index) == '/')
                .mapToObj(index -> entry.substring(0, index))
                .toList();
    }
}
