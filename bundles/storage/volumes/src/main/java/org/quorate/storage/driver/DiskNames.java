package org.quorate.storage.driver;

import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.spi.storage.Allocation;
import org.quorate.storage.StorageException;

/** Numbers the disks of a guest, and validates their names on block storage. */
final class DiskNames {
    static final Pattern BLOCK = Pattern.compile("(?:vm|base)-([1-9][0-9]{0,8})-[A-Za-z0-9_.+-]{1,100}");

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

    /** Returns the name of a block volume, which is then safe as an argument of a program. */
    static String valid(String name) throws StorageException {
        if (!BLOCK.matcher(name).matches()) {
            throw new StorageException("'" + name + "' is not a volume name; use a name such as vm-100-disk-0");
        }
        return name;
    }

    /** Validates a request for a block volume, and returns its name. */
    static String choose(Allocation request, Collection<String> existing) throws StorageException {
        if (!request.format().orElse("raw").equals("raw")) {
            throw new StorageException(
                    "the format '" + request.format().orElseThrow() + "' is not supported on block storage; use raw");
        }
        var name = request.name().orElseGet(() -> "vm" + firstFree(request.guest(), existing));
        var parts = BLOCK.matcher(name);
        if (!parts.matches() || Long.parseLong(parts.group(1)) != request.guest() || name.endsWith(".qcow2")) {
            throw new StorageException("'" + name + "' is not a name for a disk of guest " + request.guest()
                    + "; use a name such as vm-" + request.guest() + "-disk-0");
        }
        if (existing.contains(name)) {
            throw new StorageException("volume " + name + " already exists; choose another name");
        }
        return name;
    }
}
