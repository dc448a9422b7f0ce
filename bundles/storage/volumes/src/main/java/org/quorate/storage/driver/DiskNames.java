package org.quorate.storage.driver;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Numbers the disks of a guest. */
final class DiskNames {
    private DiskNames() {}

    /** Returns {@code -GUEST-disk-N} with the lowest number that no existing name has, whatever its prefix and format. */
    static String firstFree(long guest, Collection<String> existing) {
        var used = existing.stream()
                .map(name -> name.replaceFirst("^[a-z]+", "").replaceFirst("\\.[a-z0-9]+$", ""))
                .collect(Collectors.toSet());
        return IntStream.rangeClosed(0, used.size())
                .mapToObj(number -> "-" + guest + "-disk-" + number)
                .filter(name -> !used.contains(name))
                .findFirst()
                .orElseThrow();
    }
}
