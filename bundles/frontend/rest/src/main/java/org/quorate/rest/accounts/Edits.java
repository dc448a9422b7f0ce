package org.quorate.rest.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.UserConfig;
import org.quorate.rest.response.ApiException;

/** What the changes of accounts have in common. */
final class Edits {
    static final String PLACE = "/access";

    private Edits() {}

    /** Writes the next file without checking privileges; routes call {@link Rights#change}, except to roll back. */
    static void change(Accounts accounts, Accounts.Change change) throws InterruptedException {
        try {
            accounts.change(change);
        } catch (AccessRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    static ApiException missing(String kind, String id) {
        return ApiException.notFound(kind + " '" + id + "'");
    }

    /** Before anything is changed. */
    static void checkPassword(String password) {
        int length = password.getBytes(UTF_8).length;
        if (length < AccessControl.SHORTEST_PASSWORD || length > AccessControl.LONGEST_PASSWORD) {
            throw ApiException.invalid(
                    "password",
                    "has " + length + " bytes; the length must be " + AccessControl.SHORTEST_PASSWORD + " to "
                            + AccessControl.LONGEST_PASSWORD);
        }
    }

    static List<String> groupsOf(UserConfig file, String user) {
        return file.entries(UserConfig.Kind.GROUP).entrySet().stream()
                .filter(group -> UserConfig.words(group.getValue().getOrDefault("users", ""))
                        .contains(user))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What is given takes the place of what was there. */
    static void put(Map<String, String> fields, String name, @Nullable Object given) {
        if (given != null) {
            fields.put(name, given instanceof Boolean truth ? truth ? "1" : "0" : given.toString());
        }
    }
}
