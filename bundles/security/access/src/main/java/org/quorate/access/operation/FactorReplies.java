package org.quorate.access.operation;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.access.SecondFactors;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** The replies below {@code /access/tfa}. */
public final class FactorReplies {
    private FactorReplies() {}

    /** A second factor without its secret. */
    public record Factor(String id, String type, String description, long created, boolean enable) implements Reply {
        static Factor of(SecondFactors.Factor factor) {
            return new Factor(
                    factor.id(), factor.type(), factor.description(), factor.createdSeconds(), factor.enabled());
        }
    }

    /** The factors and locks of a user. */
    public record EnrolledUser(
            String userid,
            List<Factor> entries,
            @JsonName("totp-locked") boolean totpLocked,
            @JsonName("tfa-locked-until") Optional<Long> lockedUntil)
            implements Reply {
        static EnrolledUser of(String user, SecondFactors.Enrollment enrollment) {
            return new EnrolledUser(
                    user,
                    enrollment.factors().stream().map(Factor::of).toList(),
                    enrollment.totpLocked(),
                    enrollment.lockedUntil().map(Instant::getEpochSecond));
        }
    }

    /** A new factor. Only this reply contains recovery keys. */
    public record CreatedFactor(String id, Optional<List<String>> recovery) implements Reply {}
}
