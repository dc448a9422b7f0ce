package org.quorate.shell.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.ConfigurationTrials;
import org.quorate.config.SharedConfiguration;
import org.quorate.node.mode.PassiveMode;
import org.quorate.shell.result.PlanReport;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** The configuration of this node. */
@Component(service = ConfigCommands.class)
@GogoCommand(
        scope = "config",
        function = {"status", "plan", "apply", "confirm", "revert", "reload", "warnings"})
public final class ConfigCommands {
    /** The value of {@code --confirm-within} when the option is absent. Not empty, so that an unset variable in a script is an error. */
    static final String PERMANENT = "(none)";

    private static final Pattern WINDOW = Pattern.compile("([0-9]{1,9})([smh])");

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ActiveConfiguration configuration;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable SharedConfiguration shared;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ConfigurationTrials trials;

    /** Returns the version in use, a pending confirmation, and why another file is not used. */
    @Descriptor("Shows the active configuration version, a pending confirmation, and why the last file was rejected")
    public List<String> status() throws CommandFailedException {
        var lines = new ArrayList<String>();
        var inUse = "version " + Long.toUnsignedString(configuration().cluster().configVersion()) + " is in use";
        var service = Optional.ofNullable(trials);
        var pending = service.flatMap(ConfigurationTrials::pending).orElse(null);
        if (pending == null) {
            lines.add(inUse);
            service.flatMap(ConfigurationTrials::lastOutcome).ifPresent(outcome -> lines.add("last trial: " + outcome));
        } else {
            lines.add(inUse + ", with the unconfirmed changes of version " + Long.toUnsignedString(pending.version()));
            lines.add("reverts in " + pending.remaining().toSeconds() + " s unless you run '" + PassiveMode.pvecm()
                    + " config confirm'");
            pending.objections().forEach(objection -> lines.add("not ready to confirm: " + objection));
        }
        configuration().refused().forEach(problem -> lines.add("not used: " + problem));
        return lines;
    }

    /** Changes nothing. */
    @Descriptor("Shows the steps from the active configuration to the one in a file, without applying them")
    public PlanReport plan(@Descriptor("path of the file") String file) throws CommandFailedException {
        try {
            return PlanReport.of(
                    configuration().plan(Path.of(file)),
                    ClusterConfig.load(Path.of(file)).warnings());
        } catch (ConfigurationException e) {
            throw new CommandFailedException(e.getMessage() + "\nnothing was changed");
        }
    }

    /** Applies a file permanently, or on trial. */
    @Descriptor("Applies a corosync.conf on all nodes")
    @Audited
    public List<String> apply(
            @Descriptor("revert unless config:confirm follows within this time, such as 90s, 2m or 1h")
                    @Parameter(names = "--confirm-within", absentValue = PERMANENT)
                    String within,
            @Descriptor("path of the file") String file)
            throws CommandFailedException, InterruptedException {
        try {
            var next = ClusterConfig.load(Path.of(file));
            var version = "version " + Long.toUnsignedString(next.configVersion());
            var lines = new ArrayList<String>();
            next.warnings().forEach(warning -> lines.add("warning: " + warning));
            if (within.equals(PERMANENT)) {
                Required.service(shared, "shared configuration").replace(next.document());
                lines.addAll(status());
            } else {
                var window = window(within);
                trials().begin(next.document(), window);
                lines.addAll(trialStarted(
                        version,
                        within,
                        trials().pending()
                                .map(ConfigurationTrials.Pending::objections)
                                .orElse(List.of())));
            }
            return lines;
        } catch (ConfigurationException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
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

    static Duration window(String text) throws CommandFailedException {
        var matcher = WINDOW.matcher(text);
        if (!matcher.matches()) {
            throw new CommandFailedException(
                    "--confirm-within: found \"" + text + "\", must be a number with a unit, such as 90s, 2m or 1h");
        }
        long amount = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "h" -> Duration.ofHours(amount);
            case "m" -> Duration.ofMinutes(amount);
            default -> Duration.ofSeconds(amount);
        };
    }

    /** Needs quorum. */
    @Descriptor("Makes the configuration that awaits confirmation permanent")
    @Audited
    public String confirm(
            @Descriptor("confirm even if a node is missing or the ring has not switched")
                    @Parameter(names = "--force", presentValue = "true", absentValue = "false")
                    boolean force)
            throws CommandFailedException, InterruptedException {
        try {
            return "version " + Long.toUnsignedString(trials().confirm(force)) + " is confirmed";
        } catch (ConfigurationException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    /** Needs no quorum. */
    @Descriptor("Discards the configuration that awaits confirmation")
    @Audited
    public String revert() throws CommandFailedException, InterruptedException {
        try {
            return "version " + Long.toUnsignedString(trials().revert()) + " is reverted";
        } catch (ConfigurationException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private ConfigurationTrials trials() throws CommandFailedException {
        return Required.service(trials, "shared configuration");
    }

    /** As {@code corosync-cfgtool -R}, but for this node alone. */
    @Descriptor("Reloads corosync.conf on this node if it is valid; config:plan shows the steps")
    @Audited
    public void reload() throws CommandFailedException {
        try {
            configuration().reload();
        } catch (ConfigurationException e) {
            throw new CommandFailedException(e.getMessage() + "\nthe file was not applied; correct it and try again");
        }
    }

    /** What can be used but is not what its author may think. */
    @Descriptor("Lists the warnings about corosync.conf")
    public List<String> warnings() throws CommandFailedException {
        return configuration().cluster().warnings();
    }

    private ActiveConfiguration configuration() throws CommandFailedException {
        return Required.service(configuration, "configuration");
    }
}
