package org.quorate.access.users;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Realm;

/**
 * Decides what a user must present in addition to the password.
 *
 * @param keys that field of the user in {@code user.cfg}
 */
record FactorPolicy(String user, String keys, Realm realm) {
    /** In the {@code keys} field, refers to {@code priv/tfa.cfg}. Any other value is a list of old-style secrets. */
    private static final Pattern REFERENCE = Pattern.compile("x(!.*)?");

    static boolean isReference(String keys) {
        return REFERENCE.matcher(keys).matches();
    }

    static List<String> words(String list) {
        return Arrays.stream(list.split("[\\s,;]+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private Map<String, String> realmOptions() {
        return Totp.pairs(realm.properties().getOrDefault("tfa", ""), ",");
    }

    /** Returns the valid TOTP secrets in the {@code keys} field. */
    List<Totp> oldSecrets() {
        return words(keys).stream()
                .flatMap(key -> Totp.ofOldSecret(key, realmOptions()).stream())
                .toList();
    }

    /**
     * Returns the factors that the user can present, as the JSON of a challenge ticket; empty if the password is sufficient.
     *
     * @throws AccessRefusedException if a factor is required and none can be verified
     */
    Optional<String> challenge(FactorFile file) throws AccessRefusedException {
        var factors = file.user(user);
        boolean hasTotp = !factors.usableTotp().isEmpty() || !oldSecrets().isEmpty();
        if (realm.properties().containsKey("tfa")) {
            var required = "realm " + realm.name() + " requires a second factor";
            if (!"oath".equals(realmOptions().get("type"))) {
                throw new AccessRefusedException(required + " of a type that Quorate cannot verify; use an API token");
            }
            if (!hasTotp) {
                throw new AccessRefusedException(
                        required + ", and " + user + " has no TOTP factor; ask an administrator to add one");
            }
        }
        var offered = new ArrayList<String>();
        if (hasTotp) {
            offered.add("\"totp\":true");
        }
        var recovery = factors.recovery().unused();
        if (!recovery.isEmpty()) {
            offered.add("\"recovery\":"
                    + FactorFile.JSON.createArrayBuilder(recovery).build());
        }
        if (!offered.isEmpty()) {
            return Optional.of("{" + String.join(",", offered) + "}");
        }
        boolean hasKeys = isReference(keys) ? file.find(user).isEmpty() : !keys.isEmpty();
        if (hasKeys || factors.entries().stream().anyMatch(UserFactors.Entry::isEnabled)) {
            throw new AccessRefusedException(user + " has a second factor, but no usable TOTP secret or recovery key;"
                    + " ask an administrator to add one, or use an API token");
        }
        return Optional.empty();
    }

    /** Refuses the tickets of a user who could not log in now, unless the user may just have used the last recovery key. */
    void checkTicket(FactorFile file) throws AccessRefusedException {
        if (realm.properties().containsKey("tfa") || !file.user(user).recovery().isValid()) {
            var _ = challenge(file);
        }
    }

    @Override
    public String toString() {
        return "second factors of " + user;
    }
}
