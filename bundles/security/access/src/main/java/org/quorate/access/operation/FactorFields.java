package org.quorate.access.operation;

import java.util.Optional;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SecondFactors;
import org.quorate.access.operation.FactorReplies.CreatedFactor;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;

/** The parameters of a new second factor. */
record FactorFields(
        @Field(
                value = "type of the factor",
                pattern = "totp|recovery",
                rule = "totp or recovery; other types are not supported")
        String type,

        @Field("name of the device; not stored for recovery keys")
        Optional<String> description,

        @Secret @Field(value = "for totp: otpauth://totp/LABEL?secret=BASE32", longest = 1024)
        Optional<String> totp,

        @Secret @Field("for totp: the current code") Optional<String> value) {

    CreatedFactor addTo(SecondFactors factors, String user) throws AccessRefusedException, InterruptedException {
        if (SecondFactors.RECOVERY.equals(type)) {
            if (totp.isPresent() || value.isPresent()) {
                throw OperationException.invalid(totp.isPresent() ? "totp" : "value", "applies only to type totp");
            }
            return new CreatedFactor(SecondFactors.RECOVERY, Optional.of(factors.addRecoveryKeys(user)));
        }
        if (totp.isEmpty() || value.isEmpty()) {
            throw OperationException.invalid(totp.isEmpty() ? "totp" : "value", "is required for type totp");
        }
        try {
            var id = factors.addTotp(user, description.orElse(""), totp.get(), value.get())
                    .orElseThrow(() -> OperationException.invalid(
                            "value", "is not the current code; check the secret and the clocks of device and node"));
            return new CreatedFactor(id, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw OperationException.invalid("totp", String.valueOf(e.getMessage()));
        }
    }
}
