package org.quorate.access;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads and changes the second factors in {@code priv/tfa.cfg}. The calling code checks privileges. Every method throws {@link
 * AccessRefusedException} if the file is invalid; a change also does without quorum, and returns when all nodes have it. An OSGi service; thread
 * safe.
 */
@ProviderType
public interface SecondFactors {
    /** The type of time-based one-time passwords. */
    String TOTP = "totp";

    /** The type and the ID of a user's recovery keys. */
    String RECOVERY = "recovery";

    /**
     * A factor, without its secret.
     *
     * @param type {@link #TOTP}, {@link #RECOVERY}, or a type that cannot be verified, such as {@code webauthn}
     * @param createdSeconds seconds since the epoch; 0 if unknown
     */
    record Factor(String id, String type, String description, long createdSeconds, boolean enabled) {}

    /**
     * The factors of one user.
     *
     * @param totpLocked whether TOTP codes are refused after too many failures
     * @param lockedUntil when the lock on all factors expires; empty if there is none
     */
    record Enrollment(List<Factor> factors, boolean totpLocked, Optional<Instant> lockedUntil) {
        /** Copies the list. */
        public Enrollment {
            factors = List.copyOf(factors);
        }
    }

    /** Returns the users that have a record in the file, ordered by ID. */
    Map<String, Enrollment> enrollments() throws AccessRefusedException;

    /**
     * Adds a TOTP factor and returns its ID.
     *
     * @param uri {@code otpauth://totp/LABEL?secret=BASE32}
     * @param code the current code, which is used up
     * @throws IllegalArgumentException if the URI is invalid; the message quotes no secret
     * @return empty if the code is wrong
     */
    Optional<String> addTotp(String user, String description, String uri, String code)
            throws AccessRefusedException, InterruptedException;

    /**
     * Generates and returns recovery keys. They cannot be retrieved later.
     *
     * @throws AccessRefusedException also if the user has unused keys
     */
    List<String> addRecoveryKeys(String user) throws AccessRefusedException, InterruptedException;

    /** Changes the given attributes of a factor other than the recovery keys. Returns false if the factor does not exist. */
    boolean update(String user, String id, Optional<String> description, Optional<Boolean> enabled)
            throws AccessRefusedException, InterruptedException;

    /** Removes a factor. Returns false if it does not exist. */
    boolean remove(String user, String id) throws AccessRefusedException, InterruptedException;

    /** Removes the locks of a user and resets the failure counts. Returns whether the user was locked. */
    boolean unlock(String user) throws AccessRefusedException, InterruptedException;
}
