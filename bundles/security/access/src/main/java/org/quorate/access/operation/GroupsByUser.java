package org.quorate.access.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.access.UserConfig;

/** The group memberships in one version of {@code user.cfg}. */
final class GroupsByUser {
    private final Map<String, List<String>> groups = new HashMap<>();

    GroupsByUser(UserConfig file) {
        file.entries(UserConfig.Kind.GROUP)
                .forEach((group, fields) -> UserConfig.words(fields.getOrDefault("users", ""))
                        .forEach(user -> groups.computeIfAbsent(user, _ -> new ArrayList<>())
                                .add(group)));
    }

    /** Returns the names of a user's groups in ascending order. */
    List<String> of(String user) {
        return groups.getOrDefault(user, List.of());
    }
}
