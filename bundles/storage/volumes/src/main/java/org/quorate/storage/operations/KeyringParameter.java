package org.quorate.storage.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.storage.driver.SecretFiles;

/** The keyring of an {@code rbd} storage. A request has its text; a command names a file, because other users can see a command line. */
final class KeyringParameter {
    static final String NAME = "keyring";

    private KeyringParameter() {}

    /** Returns the validated text. No error contains the value. */
    static String text(String value, OperationContext context) {
        if (value.isEmpty()) {
            return value;
        }
        var content = context.isCommand() ? read(value) : value.getBytes(UTF_8);
        if (SecretFiles.cephKeys(content).isEmpty()) {
            throw OperationException.invalid(
                    NAME, "has no valid key of a client; use the output of 'ceph auth get client.NAME'");
        }
        return SecretFiles.lines(content).collect(Collectors.joining("\n"));
    }

    private static byte[] read(String path) {
        var file = new File(path);
        if (!file.isAbsolute() || !file.isFile() || file.length() > OpenParameters.MAX_VALUE_CHARS) {
            throw OperationException.invalid(NAME, "must be the absolute path of a keyring file of at most 64 KiB");
        }
        try {
            return Files.readAllBytes(file.toPath());
        } catch (IOException _) {
            throw OperationException.invalid(NAME, "cannot be read; check the permissions of the file");
        }
    }
}
