package org.quorate.access.users;

import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.users.FactorState.Outcome;
import org.quorate.tree.TreeException;

/**
 * Verifies a TOTP code or a recovery key under a cluster-wide lock, so that replay protection and lockout hold across nodes. While the
 * cluster file system is not writable, TOTP state is kept in this node's memory, and recovery keys are refused. Thread safe.
 */
final class FactorVerifier {
    private static final System.Logger LOG = System.getLogger(FactorVerifier.class.getName());
    private static final String TOTP = "totp:";
    private static final String RECOVERY = "recovery:";
    private static final Pattern RECOVERY_KEY = Pattern.compile("\\p{XDigit}{4}(-\\p{XDigit}{4}){3}");

    private final FactorStore store;

    /** By user; guarded by this. */
    private final Map<String, FactorState> unwritten = new HashMap<>();

    FactorVerifier(FactorStore store) {
        this.store = store;
    }

    /** Returns whether the response is accepted, and uses it up. The prefix that names its type is optional. */
    boolean verify(FactorPolicy policy, String response, Instant now)
            throws AccessRefusedException, InterruptedException {
        var text = response.replaceAll("[\\s\\p{Z}]", ""); // apps show a code in groups
        boolean isRecovery =
                text.startsWith(RECOVERY) || RECOVERY_KEY.matcher(text).matches();
        var value = text.replaceFirst("^(" + TOTP + "|" + RECOVERY + ")", "");
        var user = policy.user();
        try (var _ = store.lock()) {
            var state = withUsedCodes(user, store.state(user));
            var outcome = isRecovery ? state.tryRecovery(value, now) : state.tryTotp(value, policy.oldSecrets(), now);
            store.write(user, outcome.next());
            written(user);
            return report(user, state, outcome, now);
        } catch (TreeException e) {
            if (isRecovery) {
                throw new AccessRefusedException("a recovery key cannot be marked as used (" + e.getMessage()
                        + "); use a TOTP code, or the shell on a node");
            }
            LOG.log(Level.WARNING, "a TOTP attempt of {0} is recorded on this node only: {1}", user, e.getMessage());
            return verifyLocally(policy, value, now);
        }
    }

    /** Local failures are dropped here, because an administrator on another node could not reset them. */
    private synchronized FactorState withUsedCodes(String user, FactorState stored) {
        return stored.withUsedCodesOf(unwritten.getOrDefault(user, stored));
    }

    private synchronized void written(String user) {
        unwritten.remove(user);
    }

    private synchronized boolean verifyLocally(FactorPolicy policy, String code, Instant now)
            throws AccessRefusedException {
        var stored = store.state(policy.user());
        var local = unwritten.getOrDefault(policy.user(), stored);
        var state = stored.withUsedCodesOf(local).withFailuresOf(local);
        var outcome = state.tryTotp(code, policy.oldSecrets(), now);
        unwritten.put(policy.user(), outcome.next());
        return report(policy.user(), state, outcome, now);
    }

    private static boolean report(String user, FactorState before, Outcome outcome, Instant now) {
        var after = outcome.next().factors();
        if (after.isTotpLocked() && !before.factors().isTotpLocked()) {
            LOG.log(
                    Level.WARNING,
                    "TOTP of {0} is locked after {1} wrong codes; log in with a recovery key, or call unlock-tfa",
                    user,
                    FactorState.MAX_TOTP_FAILURES);
        }
        if (after.lockedUntil(now).isPresent()
                && before.factors().lockedUntil(now).isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "the second factors of {0} are locked for an hour after {1} wrong recovery keys",
                    user,
                    FactorState.MAX_RECOVERY_FAILURES);
        }
        return outcome.accepted();
    }
}
