package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.quorate.access.users.FactorFile.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.HmacUtils;

/** The member {@code recovery} of a user in {@code priv/tfa.cfg}: an HMAC of each key, or null once the key is used. */
record RecoveryKeys(JsonObject json) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int COUNT = 10;
    private static final int RANDOM_BYTES = 8;

    /** Returns new keys of the form {@code 0123-4567-89ab-cdef}. */
    static List<String> generate() {
        return Stream.generate(() -> randomHex().replaceAll("(.{4})(?!$)", "$1-"))
                .limit(COUNT)
                .toList();
    }

    private static String randomHex() {
        var bytes = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    static RecoveryKeys of(List<String> keys, Instant now) {
        var secret = randomHex();
        var hashes = keys.stream().map(key -> hash(secret, key)).toList();
        return new RecoveryKeys(JSON.createObjectBuilder()
                .add("secret", secret)
                .add("entries", JSON.createArrayBuilder(hashes))
                .add("created", now.getEpochSecond())
                .build());
    }

    private static String hash(String secret, String key) {
        return new HmacUtils("HmacSHA256", secret).hmacHex(key);
    }

    private String secret() {
        return json.getString("secret", "");
    }

    private JsonArray entries() {
        return json.get("entries") instanceof JsonArray entries ? entries : JsonValue.EMPTY_JSON_ARRAY;
    }

    boolean isValid() {
        return !secret().isEmpty() && json.get("entries") instanceof JsonArray;
    }

    /** Returns the positions of the keys that can still be used. */
    List<Integer> unused() {
        return IntStream.range(
                        0,
                        isValid() && json.getBoolean("enable", true) ? entries().size() : 0)
                .filter(index -> entries().get(index) instanceof JsonString)
                .boxed()
                .toList();
    }

    /** Returns the keys without the given one; empty if it is not an unused key. */
    Optional<RecoveryKeys> use(String key) {
        return unused().stream()
                .filter(index -> MessageDigest.isEqual(
                        entries().getString(index).getBytes(UTF_8),
                        hash(secret(), key.toLowerCase(Locale.ROOT)).getBytes(UTF_8)))
                .findFirst()
                .map(index -> new RecoveryKeys(JSON.createObjectBuilder(json)
                        .add("entries", JSON.createArrayBuilder(entries()).setNull(index))
                        .build()));
    }

    @Override
    public String toString() {
        return "recovery keys";
    }
}
