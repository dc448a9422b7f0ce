package org.quorate.simulator.ha;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.clusterfs.tree.Entry;

/**
 * Replaces the JSON form of the HA files, whose parsing would take most of a run's time. A file contains the number of an immutable
 * value, padded to a typical size. Equal values give equal files.
 */
final class Documents {
    private static final int BYTES = 500;

    private final List<Object> values = new ArrayList<>();
    private final Map<Object, Integer> numbers = new HashMap<>();

    byte[] encode(Object value) {
        int number = numbers.computeIfAbsent(value, _ -> values.size());
        if (number == values.size()) {
            values.add(value);
        }
        return ByteBuffer.allocate(BYTES).putInt(number).array();
    }

    /** Returns empty for a file that has no content yet. */
    Optional<Object> decode(Entry file) {
        return file.size() == 0
                ? Optional.empty()
                : Optional.of(values.get(ByteBuffer.wrap(file.content()).getInt()));
    }
}
