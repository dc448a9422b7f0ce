package org.quorate.cluster.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.cluster.operations.ConfigReplies.Step;
import org.quorate.cluster.operations.ConfigReplies.Steps;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.ConfigurationTrials;
import org.quorate.config.CorosyncConf;
import org.quorate.config.Problem;
import org.quorate.config.SharedConfiguration;
import org.quorate.node.demand.Demands;
import org.quorate.node.mode.PassiveMode;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.LineProblem;
import org.quorate.pve.edit.TreePath;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Plans and applies a {@code corosync.conf}, which can hold the key and name programs to run as root. Commands take a file, and routes its content. */
@Component
public final class ConfigChangeOperations implements OperationProvider {
    private static final String FILE = "corosync.conf";
    private static final String NEW_FILE = "absolute path of the new corosync.conf";

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public ConfigChangeOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    /** The parameter {@code content}. */
    public record Text(
            @Field(value = "the whole new corosync.conf", pattern = "(?s).*", rule = "text", longest = 262_144) @Secret
            String content) {}

    @Operation("Show the steps from the active configuration to the one in a file, without applying them.")
    @Command("config plan {file}")
    @Command("pvecm config plan {file}")
    @ReadOnly
    public PlanReport plan(@Field(NEW_FILE) LocalFile file) throws CommandFailedException {
        try {
            return PlanReport.of(
                    configuration().plan(file.path()),
                    ClusterConfig.load(file.path()).warnings());
        } catch (ConfigurationException e) {
            throw new CommandFailedException(e.getMessage() + "\nnothing was changed");
        }
    }

    @Operation("Show the steps from the active configuration to another one, without applying them.")
    @Route("POST /cluster/config/corosync/plan")
    @ReadOnly
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public Steps planContent(Text text) throws IOException {
        var file = Files.createTempFile("corosync", ".conf");
        try {
            Files.write(file, text.content.getBytes(UTF_8));
            var plan = PlanReport.of(
                    configuration().plan(file),
                    ClusterConfig.parse(text.content, FILE).warnings());
            return new Steps(
                    plan.steps().stream()
                            .map(step -> new Step(step.moment().toString(), step.what(), step.before(), step.after()))
                            .toList(),
                    plan.warnings().stream()
                            .map(warning -> LineProblem.of(0, false, warning))
                            .toList());
        } catch (ConfigurationException e) {
            return new Steps(
                    List.of(),
                    e.problems().stream().map(ConfigChangeOperations::error).toList());
        } finally {
            Files.delete(file);
        }
    }

    private static LineProblem error(Problem problem) {
        var unplaced = new Problem("", 0, problem.key(), problem.found(), problem.message(), problem.nextStep());
        return LineProblem.of(problem.line(), true, unplaced.toString().substring(": ".length()));
    }

    @Operation("Apply a corosync.conf on all nodes.")
    @Command("config apply {file}")
    @Command("pvecm config apply {file}")
    public List<String> apply(
            Caller caller,
            @Field(NEW_FILE) LocalFile file,
            @Field("revert unless 'config confirm' follows within this time, such as 90s, 2m or 1h")
                    @Name("confirm-within")
                    Optional<Window> within)
            throws ConfigurationException, InterruptedException {
        var next = ClusterConfig.load(file.path());
        activate(next.document(), within.map(Window::duration));
        var lines = new ArrayList<String>();
        next.warnings().forEach(warning -> lines.add("warning: " + warning));
        if (within.isPresent()) {
            lines.addAll(trialStarted(
                    "version " + Long.toUnsignedString(next.configVersion()),
                    within.get().text(),
                    trials().pending()
                            .map(ConfigurationTrials.Pending::objections)
                            .orElse(List.of())));
        } else {
            var status = new ConfigOperations(services.demands());
            lines.addAll(status.lines(status.state(caller)));
        }
        return lines;
    }

    @Operation("Apply a configuration with a higher config_version on all nodes, permanently or on trial.")
    @Route("PUT /cluster/config/corosync")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public void applyContent(
            Text text,
            @Field(
                            value =
                                    "seconds after which the nodes revert unless the change is confirmed; default: permanent",
                            least = 5,
                            most = 86_400)
                    @Name("confirm-within")
                    Optional<Long> seconds,
            DigestParameter digest)
            throws ConfigurationException, InterruptedException {
        digest.check(FILE, configuration().cluster().document().text().getBytes(UTF_8));
        activate(CorosyncConf.parse(text.content, FILE), seconds.map(Duration::ofSeconds));
    }

    private void activate(CorosyncConf next, Optional<Duration> window)
            throws ConfigurationException, InterruptedException {
        if (window.isPresent()) {
            trials().begin(next, window.get());
        } else {
            services.ofMember(SharedConfiguration.class, "shared configuration", OperationException.Kind.CONFLICT)
                    .replace(next);
        }
    }

    /** Reports a new trial. The members have loaded the file, but the ring switches later, or not at all. */
    static List<String> trialStarted(String version, String within, List<String> objections) {
        var lines = new ArrayList<String>();
        lines.add(version + " is loaded on all members; run '" + PassiveMode.pvecm() + " config confirm' within "
                + within + ", or they revert");
        objections.forEach(objection -> lines.add("not ready to confirm yet: " + objection));
        lines.add("'" + PassiveMode.pvecm() + " config status' shows whether the change is ready to confirm");
        return lines;
    }

    @Operation("Make the configuration that awaits confirmation permanent.")
    @Route(value = "POST /cluster/config/corosync/confirm", view = "noReply")
    @Command("config confirm")
    @Command("pvecm config confirm")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public String confirm(@Field("confirm even if a node is missing or the ring has not switched") boolean force)
            throws ConfigurationException, InterruptedException {
        return "version " + Long.toUnsignedString(trials().confirm(force)) + " is confirmed";
    }

    @Operation("Discard the configuration that awaits confirmation.\nThis needs no quorum.")
    @Route(value = "POST /cluster/config/corosync/revert", view = "noReply")
    @Command("config revert")
    @Command("pvecm config revert")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public String revert() throws ConfigurationException, InterruptedException {
        return "version " + Long.toUnsignedString(trials().revert()) + " is reverted";
    }

    static void noReply() {}

    @Operation("Reload corosync.conf on this node alone, if it is valid.")
    @Command("config reload")
    public void reload() throws CommandFailedException {
        try {
            configuration().reload();
        } catch (ConfigurationException e) {
            throw new CommandFailedException(e.getMessage() + "\nthe file was not applied; correct it and try again");
        }
    }

    private ActiveConfiguration configuration() {
        return services.ofMember(ActiveConfiguration.class, "configuration", OperationException.Kind.CONFLICT);
    }

    private ConfigurationTrials trials() {
        return services.ofMember(ConfigurationTrials.class, "shared configuration", OperationException.Kind.CONFLICT);
    }

    /** The time within which a change must be confirmed. */
    public record Window(
            @Field(value = "time", pattern = "[0-9]{1,9}[smh]", rule = "a number with a unit, such as 90s, 2m or 1h")
            String text) {
        Duration duration() {
            return Duration.parse("PT" + text);
        }
    }
}
