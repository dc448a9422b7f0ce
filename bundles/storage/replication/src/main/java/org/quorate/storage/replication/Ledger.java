package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.spi.guest.ReplicaGuard;

/** The durable record of one guest's copies on this node. The caller has reserved the guest before it saves. */
final class Ledger {
    private static final String GUESTS = "replication/guests";
    private static final String ROLE = "role ";

    /** By volume ID. */
    final Map<String, Copy> copies = new TreeMap<>();

    /** A committed staging file that has not been applied completely. */
    Optional<Path> staged;

    final long guest;

    /** Applies to the replicas and the originals. */
    Origin origin;

    private final StateFile file;
    private final StateFile unsettled;

    Ledger(Path state, long guest) throws IOException {
        this.guest = guest;
        file = new StateFile(state.resolve(GUESTS).resolve(Long.toString(guest)));
        unsettled = new StateFile(state.resolve(ReplicaGuard.UNSETTLED).resolve(Long.toString(guest)));
        var values = file.read();
        try {
            var time = values.getProperty("time");
            origin = new Origin(
                    values.getProperty("lineage", ""),
                    History.parse(values.getProperty("history", History.FIRST.text())),
                    Long.parseLong(values.getProperty("number", "0")),
                    time != null ? Instant.ofEpochSecond(Long.parseLong(time)) : file.modified());
            staged = Optional.ofNullable(values.getProperty("staged")).map(Path::of);
            for (var key : values.stringPropertyNames()) {
                if (key.startsWith(ROLE)) {
                    var id = key.substring(ROLE.length());
                    copies.put(
                            id,
                            new Copy(
                                    Copy.Role.valueOf(values.getProperty(key)),
                                    values.getProperty("mark " + id, ""),
                                    values.getProperty("identity " + id, ""),
                                    values.getProperty("stamp " + id, "")));
                }
            }
        } catch (IllegalArgumentException e) {
            throw file.corrupt(e);
        }
    }

    /** Lists the guests that have a record. */
    static List<Long> guests(Path state) throws IOException {
        return StateFile.names(state.resolve(GUESTS)).stream()
                .filter(name -> name.matches("[0-9]{1,9}"))
                .map(Long::valueOf)
                .toList();
    }

    boolean has(String volume, Copy.Role role) {
        var copy = copies.get(volume);
        return copy != null && copy.role() == role;
    }

    boolean any(Copy.Role role) {
        return copies.values().stream().anyMatch(copy -> copy.role() == role);
    }

    void save() throws IOException {
        boolean settled = staged.isEmpty() && !any(Copy.Role.INCOMPLETE);
        if (!settled) {
            unsettled.write(Map.of());
        }
        var values = new HashMap<String, String>();
        staged.ifPresent(path -> values.put("staged", path.toString()));
        copies.forEach((id, copy) -> values.putAll(Map.of(
                ROLE + id, copy.role().name(),
                "mark " + id, copy.mark(),
                "identity " + id, copy.identity(),
                "stamp " + id, copy.stamp())));
        if (values.isEmpty()) {
            file.delete();
        } else {
            values.putAll(Map.of(
                    "lineage", origin.lineage(),
                    "history", origin.history().text(),
                    "number", Long.toString(origin.number()),
                    "time", Long.toString(origin.time().getEpochSecond())));
            file.write(values);
        }
        if (settled) {
            unsettled.delete();
        }
    }
}
