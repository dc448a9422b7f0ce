package org.quorate.access.users;

import static org.quorate.access.SecondFactors.RECOVERY;
import static org.quorate.access.SecondFactors.TOTP;
import static org.quorate.access.users.FactorFile.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.access.SecondFactors.Enrollment;
import org.quorate.access.SecondFactors.Factor;

/** The record of one user in {@code priv/tfa.cfg}. Every member other than the two locks counts as a type of factor. */
record UserFactors(JsonObject json) {
    static final UserFactors NONE = new UserFactors(JsonValue.EMPTY_JSON_OBJECT);

    private static final String TOTP_LOCKED = "totp-locked";
    private static final String LOCKED_UNTIL = "tfa-locked-until";
    private static final String ENTRY = "entry";
    private static final String LAST_COUNT = "last-count";

    /**
     * One factor.
     *
     * @param index the position in the array of its type; -1 if the member is no array
     * @param json empty if the file has no object in this place
     */
    record Entry(String type, int index, JsonObject json) {
        String id() {
            return index < 0 ? type : json.getString("id", type + "-" + index);
        }

        boolean isEnabled() {
            return json.getBoolean("enable", true);
        }

        /** Parses the entry as TOTP; throws {@link IllegalArgumentException} if it is invalid. */
        Totp totp() {
            if (index < 0) {
                throw new IllegalArgumentException("'totp' must be an array");
            }
            return Totp.ofUri(used().getString(TOTP, ""));
        }

        /** Returns the last TOTP step that was accepted. */
        long lastCount() {
            return number(used(), LAST_COUNT);
        }

        JsonObject withLastCount(long step) {
            return JSON.createObjectBuilder(json)
                    .add(ENTRY, JSON.createObjectBuilder(used()).add(LAST_COUNT, step))
                    .build();
        }

        /** Returns the TOTP data in the form that it has after the first use. */
        private JsonObject used() {
            return json.get(ENTRY) instanceof JsonObject used
                    ? used
                    : JSON.createObjectBuilder()
                            .add(TOTP, json.getString(ENTRY, ""))
                            .build();
        }

        @Override
        public String toString() {
            return type + " factor";
        }
    }

    private static long number(JsonObject object, String name) {
        return object.get(name) instanceof JsonNumber number ? number.longValue() : 0;
    }

    private static JsonObject object(JsonValue value) {
        return value instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
    }

    List<Entry> entries() {
        var entries = new ArrayList<Entry>();
        json.forEach((type, value) -> {
            if (type.equals(TOTP_LOCKED) || type.equals(LOCKED_UNTIL) || value.equals(JsonValue.NULL)) {
                return;
            }
            if (value instanceof JsonArray several) {
                for (int i = 0; i < several.size(); i++) {
                    entries.add(new Entry(type, i, object(several.get(i))));
                }
            } else {
                entries.add(new Entry(type, -1, object(value)));
            }
        });
        return entries;
    }

    Optional<Entry> find(String id) {
        return entries().stream().filter(entry -> entry.id().equals(id)).findFirst();
    }

    /** Returns the TOTP entries that are enabled and valid. */
    List<Entry> usableTotp() {
        return entries().stream()
                .filter(entry -> entry.type().equals(TOTP) && entry.isEnabled())
                .filter(entry -> totpProblem(entry).isEmpty())
                .toList();
    }

    static Optional<String> totpProblem(Entry entry) {
        try {
            var _ = entry.totp();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    RecoveryKeys recovery() {
        return new RecoveryKeys(object(json.getOrDefault(RECOVERY, JsonValue.NULL)));
    }

    boolean isTotpLocked() {
        return json.getBoolean(TOTP_LOCKED, false);
    }

    Optional<Instant> lockedUntil(Instant now) {
        long seconds = Math.min(number(json, LOCKED_UNTIL), Instant.MAX.getEpochSecond());
        return seconds > now.getEpochSecond() ? Optional.of(Instant.ofEpochSecond(seconds)) : Optional.empty();
    }

    Enrollment enrollment(Instant now) {
        var factors = entries().stream()
                .map(entry -> new Factor(
                        entry.id(),
                        entry.type(),
                        entry.json().getString("description", ""),
                        number(entry.json(), "created"),
                        entry.isEnabled()))
                .toList();
        return new Enrollment(factors, isTotpLocked(), lockedUntil(now));
    }

    UserFactors withNew(String type, String id, String description, long createdSeconds, JsonValue data) {
        var others = json.get(type) instanceof JsonArray several ? several : JsonValue.EMPTY_JSON_ARRAY;
        var entry = JSON.createObjectBuilder()
                .add("id", id)
                .add("description", description)
                .add("created", createdSeconds)
                .add(ENTRY, data);
        return with(type, JSON.createArrayBuilder(others).add(entry).build());
    }

    UserFactors replace(Entry entry, JsonObject next) {
        return entry.index() < 0
                ? with(entry.type(), next)
                : with(
                        entry.type(),
                        JSON.createArrayBuilder(json.getJsonArray(entry.type()))
                                .set(entry.index(), next)
                                .build());
    }

    UserFactors without(Entry entry) {
        return entry.index() < 0 || json.getJsonArray(entry.type()).size() == 1
                ? without(entry.type())
                : with(
                        entry.type(),
                        JSON.createArrayBuilder(json.getJsonArray(entry.type()))
                                .remove(entry.index())
                                .build());
    }

    UserFactors withRecovery(RecoveryKeys keys) {
        return with(RECOVERY, keys.json());
    }

    UserFactors lockTotp() {
        return with(TOTP_LOCKED, JsonValue.TRUE);
    }

    UserFactors lockUntil(Instant end) {
        return with(LOCKED_UNTIL, JSON.createValue(end.getEpochSecond()));
    }

    UserFactors unlock() {
        return without(TOTP_LOCKED).without(LOCKED_UNTIL);
    }

    private UserFactors with(String name, JsonValue value) {
        return new UserFactors(JSON.createObjectBuilder(json).add(name, value).build());
    }

    private UserFactors without(String name) {
        return new UserFactors(JSON.createObjectBuilder(json).remove(name).build());
    }

    @Override
    public String toString() {
        return "second factors";
    }
}
