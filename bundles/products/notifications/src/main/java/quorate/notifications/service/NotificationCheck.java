package quorate.notifications.service;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;
import org.quorate.tree.TreeException;
import quorate.notifications.config.ConfigProblems;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.delivery.Trust;

/** Shows failing targets and the problems between the two configuration files in {@code quorate doctor}. */
@Component(property = HealthCheck.NAME + "=notifications")
public final class NotificationCheck implements HealthCheck {
    private static final String READ_LOG = "look for 'notifications:' in the node's log";

    private final Site site;

    /** Creates the check. */
    @Activate
    public NotificationCheck(@Reference Site site) {
        this.site = site;
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<Finding>();
        site.problems().forEach(problem -> findings.add(Finding.ofNode(Severity.WARNING, problem, READ_LOG)));
        try {
            site.queues().stream()
                    .filter(queue -> queue.active() && !queue.problem().isEmpty())
                    .map(NotificationCheck::failing)
                    .forEach(findings::add);
            for (var problem : ConfigProblems.betweenFiles(NotificationConfig.read(site.tree()))) {
                findings.add(Finding.ofCluster(
                        Severity.WARNING, problem.toString(), "edit the file, or use 'quorate notification'"));
            }
            Trust.ofSite(site.tree());
        } catch (CertificateException e) {
            findings.add(
                    Finding.ofCluster(Severity.WARNING, String.valueOf(e.getMessage()), "replace or remove the file"));
        } catch (TreeException | IOException e) {
            findings.add(
                    Finding.ofNode(Severity.WARNING, "cannot read the state of the notifications: " + e, READ_LOG));
        }
        return findings;
    }

    /** The server's reply is part of the remedy: in the message, each different reply would be a new finding, and so a new notification. */
    private static Finding failing(Site.Queue queue) {
        return new Finding(
                Severity.WARNING,
                queue.sender().equals(Site.Queue.LEADER),
                "delivery to the target " + queue.target() + " has failed",
                "correct or disable it, and run 'quorate notification test " + queue.target()
                        + "'; the last error was: " + queue.problem());
    }
}
