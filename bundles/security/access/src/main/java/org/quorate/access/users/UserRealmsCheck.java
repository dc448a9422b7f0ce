package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Realm;
import org.quorate.access.UserConfig;
import org.quorate.access.files.TreeFiles;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.pve.formats.Spelling;
import org.quorate.spi.health.HealthCheck;
import org.quorate.tree.ClusterTree;

/** Reports the users of {@code user.cfg} whose realm is not in {@code domains.cfg}, with one finding per realm. */
@Component(property = HealthCheck.NAME + "=realms")
public final class UserRealmsCheck implements HealthCheck {
    private static final Pattern USER = Pattern.compile(UserConfig.ANY_USER_ID);
    private static final int MAX_FINDINGS = 20;

    private record User(int line, String id) {}

    private final ParsedFile<Map<String, List<User>>> usersByRealm;
    private final ParsedFile<Set<String>> realms;

    /** Creates the check. */
    @Activate
    public UserRealmsCheck(@Reference ClusterTree tree) {
        var files = new TreeFiles(tree);
        usersByRealm = new ParsedFile<>(files, AccountFiles.USERS, UserRealmsCheck::usersByRealm);
        realms = new ParsedFile<>(
                files,
                Realm.FILE,
                text -> DomainsConfig.parse(text.getBytes(UTF_8)).realms().keySet());
    }

    /** Skips malformed IDs, which {@link AccountFileCheck} reports. */
    private static Map<String, List<User>> usersByRealm(String text) {
        var users = new LinkedHashMap<String, List<User>>();
        var lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var fields = lines.get(i).split(":", 3);
            var id = fields.length > 1 && fields[0].strip().equals("user") ? fields[1].strip() : "";
            if (USER.matcher(id).matches()) {
                users.computeIfAbsent(UserConfig.realmOf(id), _ -> new ArrayList<>())
                        .add(new User(i + 1, id));
            }
        }
        return users;
    }

    @Override
    public List<Finding> check() {
        var known = realms.current();
        return usersByRealm.current().entrySet().stream()
                .filter(realm -> !known.contains(realm.getKey()))
                .limit(MAX_FINDINGS)
                .map(realm -> finding(realm.getKey(), realm.getValue(), known))
                .toList();
    }

    private static Finding finding(String realm, List<User> users, Set<String> known) {
        var first = users.getFirst();
        return Finding.ofCluster(
                Severity.WARNING,
                AccountFiles.USERS + ": line " + first.line() + ": realm '" + realm + "' does not exist, so user '"
                        + first.id() + "'" + (users.size() > 1 ? " and " + (users.size() - 1) + " more" : "")
                        + " cannot log in with a password" + Spelling.hint(realm, known),
                "correct or remove the user, or add the realm to " + Realm.FILE);
    }
}
