package org.quorate.storage.upload;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The parameters that describe an uploaded file. */
record UploadedFile(
        @Field(value = "content type", pattern = "iso|vztmpl|import", rule = "iso, vztmpl or import")
        String content,

        @Field(value = "name of the file; in a multipart body, the last part, with the file itself", longest = 255)
        String filename,

        @Field(value = "expected checksum", pattern = "[0-9A-Fa-f]+", rule = "hexadecimal digits")
        Optional<String> checksum,

        @Name(ALGORITHM)
        @Field(
                value = "algorithm of the checksum",
                pattern = "md5|sha(1|224|256|384|512)",
                rule = "md5, sha1, sha224, sha256, sha384 or sha512")
        Optional<String> algorithm) {
    private static final String ALGORITHM = "checksum-algorithm";

    /** Returns the name without its directories, and with underscores for unusual characters. */
    String safeName() {
        var name = filename.replaceFirst("(?s).*[/\\\\]", "").replaceAll("[^A-Za-z0-9_.-]", "_");
        var extensions = switch (content) {
            case "iso" -> List.of(".iso", ".img");
            case "vztmpl" -> List.of(".tar", ".tar.gz", ".tar.xz", ".tar.zst", ".tar.bz2");
            default -> List.of(".ova", ".qcow2", ".raw", ".vmdk");
        };
        var compared = content.equals("import") ? name : name.toLowerCase(Locale.ROOT);
        if (extensions.stream().noneMatch(end -> compared.endsWith(end) && !compared.equals(end))) {
            throw OperationException.invalid(
                    "filename",
                    "has the wrong extension; content " + content + " needs one of " + String.join(" ", extensions));
        }
        return name;
    }

    String extension() {
        return filename.substring(filename.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /** Returns the digest for the checksum; SHA-256 for the task log if there is none. */
    MessageDigest newDigest() {
        if (checksum.isPresent() != algorithm.isPresent()) {
            throw OperationException.invalid("checksum", "must be given together with " + ALGORITHM);
        }
        try {
            var digest = MessageDigest.getInstance(algorithm.orElse("sha256").replace("sha", "SHA-"));
            int digits = 2 * digest.getDigestLength();
            if (checksum.isPresent() && checksum.get().length() != digits) {
                throw OperationException.invalid(
                        "checksum", "must have " + digits + " digits for " + digest.getAlgorithm());
            }
            return digest;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
