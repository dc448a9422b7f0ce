package org.quorate.access.users;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The factors and counters of one user, and the rules for replay and lockout. Has no I/O.
 *
 * @param factors the user's record in {@code priv/tfa.cfg}
 */
record FactorState(UserFactors factors, Counters counters) {
    static final int MAX_TOTP_FAILURES = 8;
    static final int MAX_RECOVERY_FAILURES = 100;
    private static final Duration LOCKOUT = Duration.ofHours(1);

    /**
     * The state for which the format of {@code priv/tfa.cfg} has no place.
     *
     * @param oldSecretUsedSeconds the start of the last step that was accepted for a secret in {@code user.cfg}
     */
    record Counters(int totpFailures, int recoveryFailures, long oldSecretUsedSeconds) {
        static final Counters ZERO = new Counters(0, 0, 0);

        Counters withFailures(int totp, int recovery) {
            return new Counters(totp, recovery, oldSecretUsedSeconds);
        }
    }

    /** The result of an attempt, and the state to store. */
    record Outcome(boolean accepted, FactorState next) {}

    Outcome tryTotp(String code, List<Totp> oldSecrets, Instant now) {
        if (factors.isTotpLocked() || factors.lockedUntil(now).isPresent()) {
            return new Outcome(false, this);
        }
        return useCode(code, oldSecrets, now)
                .map(next -> new Outcome(true, next))
                .orElseGet(() -> {
                    int failures = counters.totpFailures() + 1;
                    var next = failures < MAX_TOTP_FAILURES
                            ? new FactorState(factors, counters.withFailures(failures, counters.recoveryFailures()))
                            : new FactorState(
                                    factors.lockTotp(), counters.withFailures(0, counters.recoveryFailures()));
                    return new Outcome(false, next);
                });
    }

    /** Uses up the code for every secret that yields it, because a user may have enrolled one secret twice. */
    private Optional<FactorState> useCode(String code, List<Totp> oldSecrets, Instant now) {
        var next = factors;
        long oldUsed = counters.oldSecretUsedSeconds();
        boolean matched = false;
        for (var entry : factors.usableTotp()) {
            var step = entry.totp().stepOf(code, now);
            if (step.isPresent()) {
                if (step.getAsLong() <= entry.lastCount()) {
                    return Optional.empty();
                }
                next = next.replace(entry, entry.withLastCount(step.getAsLong()));
                matched = true;
            }
        }
        for (var secret : oldSecrets) {
            var step = secret.stepOf(code, now);
            if (step.isPresent()) {
                oldUsed = secret.startSeconds(step.getAsLong());
                if (oldUsed <= counters.oldSecretUsedSeconds()) {
                    return Optional.empty();
                }
                matched = true;
            }
        }
        return matched ? Optional.of(new FactorState(next, new Counters(0, 0, oldUsed))) : Optional.empty();
    }

    Outcome tryRecovery(String key, Instant now) {
        if (factors.lockedUntil(now).isPresent()) {
            return new Outcome(false, this);
        }
        var rest = factors.recovery().use(key);
        if (rest.isPresent()) {
            return new Outcome(true, new FactorState(factors.withRecovery(rest.get()), counters).unlock());
        }
        int failures = counters.recoveryFailures() + 1;
        var next = failures < MAX_RECOVERY_FAILURES
                ? new FactorState(factors, counters.withFailures(counters.totpFailures(), failures))
                : new FactorState(
                        factors.lockUntil(now.plus(LOCKOUT)), counters.withFailures(counters.totpFailures(), 0));
        return new Outcome(false, next);
    }

    FactorState unlock() {
        return new FactorState(factors.unlock(), counters.withFailures(0, 0));
    }

    /** Adds the used codes of a state that could not be stored. */
    FactorState withUsedCodesOf(FactorState unwritten) {
        var next = factors;
        for (var entry : factors.usableTotp()) {
            long used = unwritten
                    .factors()
                    .find(entry.id())
                    .map(UserFactors.Entry::lastCount)
                    .orElse(0L);
            if (used > entry.lastCount()) {
                next = next.replace(entry, entry.withLastCount(used));
            }
        }
        long oldUsed =
                Math.max(counters.oldSecretUsedSeconds(), unwritten.counters().oldSecretUsedSeconds());
        return new FactorState(next, new Counters(counters.totpFailures(), counters.recoveryFailures(), oldUsed));
    }

    /** Adds the TOTP failures and the TOTP lock of a state that could not be stored. */
    FactorState withFailuresOf(FactorState unwritten) {
        int failures = Math.max(counters.totpFailures(), unwritten.counters().totpFailures());
        return new FactorState(
                unwritten.factors().isTotpLocked() ? factors.lockTotp() : factors,
                counters.withFailures(failures, counters.recoveryFailures()));
    }
}
