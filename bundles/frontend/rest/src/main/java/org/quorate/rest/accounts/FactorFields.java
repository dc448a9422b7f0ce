package org.quorate.rest.accounts;

import jakarta.ws.rs.FormParam;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SecondFactors;
import org.quorate.rest.accounts.FactorReplies.CreatedFactor;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Field;

/** The parameters of a new second factor. */
public final class FactorFields {
    @FormParam("type")
    @Field(
            value = "type of the factor",
            pattern = "totp|recovery",
            rule = "totp or recovery; other types are not supported")
    private @Nullable String type;

    @FormParam("description")
    @Field(value = "name of the device; not stored for recovery keys", optional = true)
    private @Nullable String description;

    @FormParam("totp")
    @Field(value = "for totp: otpauth://totp/LABEL?secret=BASE32", longest = 1024, optional = true)
    private @Nullable String uri;

    @FormParam("value")
    @Field(value = "for totp: the current code", optional = true)
    private @Nullable String code;

    CreatedFactor addTo(SecondFactors factors, String user) throws AccessRefusedException, InterruptedException {
        if (SecondFactors.RECOVERY.equals(type)) {
            if (uri != null || code != null) {
                throw ApiException.invalid(uri != null ? "totp" : "value", "applies only to type totp");
            }
            return new CreatedFactor(SecondFactors.RECOVERY, Optional.of(factors.addRecoveryKeys(user)));
        }
        if (uri == null || code == null) {
            throw ApiException.invalid(uri == null ? "totp" : "value", "is required for type totp");
        }
        try {
            var id = factors.addTotp(user, description == null ? "" : description, uri, code)
                    .orElseThrow(() -> ApiException.invalid(
                            "value", "is not the current code; check the secret and the clocks of device and node"));
            return new CreatedFactor(id, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("totp", String.valueOf(e.getMessage()));
        }
    }
}
