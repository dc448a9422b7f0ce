package org.quorate.access.users;

import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;

/** Names the API tokens that have received root access from an upgrade, until an administrator confirms or revokes it. */
@Component(property = HealthCheck.NAME + "=tokens")
public final class RootGrantsCheck implements HealthCheck {
    private final RootGrants grants;

    /** Creates the check. */
    @Activate
    public RootGrantsCheck(@Reference TokenUpgrade upgrade) {
        grants = upgrade.grants();
    }

    @Override
    public List<Finding> check() {
        var upgraded = grants.valid().stream()
                .filter(RootGrants.Grant::upgraded)
                .map(RootGrants.Grant::token)
                .distinct()
                .map(token -> Finding.ofCluster(
                        Severity.WARNING,
                        "API token " + token + " has kept its root access from before the upgrade",
                        "revoke it with 'quorate user token set " + token.replaceFirst("!(?=[^!]*$)", " ")
                                + " --root-access 0', or confirm it with 1"));
        var invalid = grants.invalidLines().stream()
                .limit(1)
                .map(line -> Finding.ofCluster(
                        Severity.WARNING,
                        RootGrants.FILE + ": line " + line + " is invalid and grants nothing",
                        "delete it, and use 'quorate user token set USER NAME --root-access 1'"));
        return Stream.concat(upgraded, invalid).toList();
    }
}
