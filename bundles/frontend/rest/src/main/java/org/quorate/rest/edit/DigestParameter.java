package org.quorate.rest.edit;

import jakarta.ws.rs.FormParam;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.Digest;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Field;

/** The {@code digest} parameter of a POST, PUT or DELETE route, as a {@code @BeanParam}. */
public final class DigestParameter {
    @FormParam("digest")
    @Field(
            value = "refuse the change unless the file still has this digest",
            pattern = "[0-9a-fA-F]{0,64}",
            rule = "the digest from a previous reply",
            optional = true)
    private @Nullable String digest;

    /** Creates the parameter without a value, which accepts any content. */
    public DigestParameter() {}

    /** Creates the parameter with a value. */
    public static DigestParameter of(@Nullable String digest) {
        var parameter = new DigestParameter();
        parameter.digest = digest;
        return parameter;
    }

    /** Returns the digest that the client expects, in lowercase; empty if it sent none. */
    public Optional<String> expected() {
        return Optional.ofNullable(digest).filter(text -> !text.isEmpty()).map(text -> text.toLowerCase(Locale.ROOT));
    }

    /**
     * Checks the content of a file. Call this inside the update, while the file is locked.
     *
     * @throws ApiException with status 409 if the client expects other content
     */
    public void check(String file, byte[] content) {
        if (expected().filter(wanted -> !wanted.equals(Digest.of(content))).isPresent()) {
            throw ApiException.conflict("detected modified configuration: " + file
                    + " has another digest; read it again and repeat the change");
        }
    }
}
