package org.quorate.storage.driver;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;

/**
 * A validated request for a disk image or {@code subvol} directory.
 *
 * @param file the file name, if the caller chose one
 */
record NewImage(long guest, Optional<String> file, String format, long bytes) {
    private static final String FORMATS = "raw|qcow2|vmdk|subvol";
    private static final String FORMATS_RULE = "raw, qcow2, vmdk or subvol";
    private static final String FILE = "[A-Za-z0-9_][A-Za-z0-9_.+-]{0,199}\\.(" + FORMATS + ")";

    static NewImage of(StorageSettings storage, Allocation request) throws StorageException {
        var file = request.name()
                .map(name -> name.replaceFirst("^" + request.guest() + "/", ""))
                .map(name -> name.equals("vm-" + request.guest() + "-cloudinit")
                        ? name + "." + request.format().orElse("raw")
                        : name);
        if (file.isPresent() && !file.get().matches(FILE)) {
            throw new StorageException("'" + request.name().orElseThrow() + "' is not a name for a disk of guest "
                    + request.guest() + "; use a name such as vm-" + request.guest() + "-disk-0.raw");
        }
        var implied = file.map(name -> name.substring(name.lastIndexOf('.') + 1));
        var stated = request.format().or(() -> implied);
        var format = stated.isPresent()
                ? stated.get()
                : Keys.optional(storage, "format", FORMATS, FORMATS_RULE).orElse("raw");
        if (!format.matches(FORMATS)) {
            throw new StorageException("the format '" + format + "' is not supported; use " + FORMATS_RULE);
        }
        if (implied.isPresent() && !implied.get().equals(format)) {
            throw new StorageException(
                    "the name " + file.orElseThrow() + " does not match the format; end it with ." + format);
        }
        if (format.equals("subvol") && !storage.content().contains("rootdir")) {
            throw new StorageException("it does not allow the content type rootdir; add that to its key content");
        }
        return new NewImage(request.guest(), file, format, request.bytes());
    }

    /** Returns the chosen file name, or the first whose number no format uses. */
    String fileName(List<String> existing) throws StorageException {
        if (file.isPresent()) {
            if (existing.contains(file.get())) {
                throw new StorageException(
                        "volume " + guest + "/" + file.get() + " already exists; choose another name");
            }
            return file.get();
        }
        return (format.equals("subvol") ? "subvol" : "vm") + DiskNames.firstFree(guest, existing) + "." + format;
    }

    /** Creates the image. Never replaces a file, and removes its own after a failure. */
    void create(Path path, StorageTools programs) throws IOException, StorageException, InterruptedException {
        if (format.equals("subvol")) {
            Files.createDirectory(path);
        } else {
            Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
        }
        boolean complete = false;
        try {
            switch (format) {
                case "subvol" -> {}
                case "raw" -> {
                    try (var image = new RandomAccessFile(path.toFile(), "rw")) {
                        image.setLength(bytes);
                        image.getFD().sync();
                    }
                }
                default ->
                    programs.run(
                            DiskImages.QEMU_IMG,
                            DiskImages.TIMEOUT,
                            List.of("create", "-q", "-f", format, path.toString(), Long.toString(bytes)));
            }
            if (Thread.interrupted()) { // the caller has already reported a failure
                throw new InterruptedException();
            }
            complete = true;
        } finally {
            if (!complete) {
                Files.deleteIfExists(path);
            }
        }
    }
}
