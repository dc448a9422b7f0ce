package org.quorate.pve.edit;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;

/** The {@code digest} parameter of an operation that changes a file. */
public record DigestParameter(
        @Field(
                value = "refuse the change unless the file still has this digest",
                pattern = "[0-9a-fA-F]{0,64}",
                rule = "the digest from a previous reply",
                optional = true)
        @Nullable
        String digest) {
    /** Accepts any content. */
    public static final DigestParameter ANY = new DigestParameter(null);

    /** Returns the digest that the client expects, in lowercase; empty if it sent none. */
    public Optional<String> expected() {
        return Optional.ofNullable(digest).filter(text -> !text.isEmpty()).map(text -> text.toLowerCase(Locale.ROOT));
    }

    /**
     * Checks the content of a file. Call this inside the update, while the file is locked.
     *
     * @throws OperationException with status 409 if the client expects other content
     */
    public void check(String file, byte[] content) {
        if (expected().filter(wanted -> !wanted.equals(Digest.of(content))).isPresent()) {
            throw OperationException.conflict("detected modified configuration: " + file
                    + " has another digest; read it again and repeat the change");
        }
    }

    /** Refuses an empty digest in a command, where an unset shell variable would otherwise disable the check. */
    public void refuseEmpty(OperationContext context) {
        if (context.isCommand() && "".equals(digest)) {
            throw OperationException.conflict("--digest is empty; give the digest of the file, or omit the option");
        }
    }
}
