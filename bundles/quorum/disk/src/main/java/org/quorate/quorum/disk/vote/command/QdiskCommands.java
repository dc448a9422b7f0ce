package org.quorate.quorum.disk.vote.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.disk.vote.DiskSetup;
import org.quorate.quorum.qdisk.QuorumDisk;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;

/** Adds, shows and removes the quorum disk. */
@Component(service = QdiskCommands.class)
@GogoCommand(scope = "pvecm", function = "qdisk")
public final class QdiskCommands {
    private static final String USAGE = "setup DEVICE [--label LABEL] [--force], status, or remove";

    private final QuorumDisk state;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable DiskSetup setup;

    /** Creates the command. */
    @Activate
    public QdiskCommands(@Reference QuorumDisk state) {
        this.state = state;
    }

    /** Shows the slots of the quorum disk, the holder of its vote, and the reason. */
    @Descriptor("Shows the slots of the quorum disk, the holder of its vote, and the reason")
    public ProgramResult qdisk() throws CommandFailedException {
        var status = state.disk()
                .orElseThrow(() -> failure("this node uses no quorum disk; add one with 'pvecm qdisk setup DEVICE'"));
        return ProgramResult.of(0, StatusOutput.text(status), StatusOutput.document(status));
    }

    /** Adds or removes the quorum disk. */
    @Descriptor("Adds or removes the quorum disk, which gives one vote to the surviving partition")
    @Audited
    public ProgramResult qdisk(@Descriptor(USAGE) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var words = new ArrayList<>(List.of(arguments));
        try {
            if (words.isEmpty() || words.equals(List.of("status"))) {
                return qdisk();
            }
            if (words.equals(List.of("remove"))) {
                return done(Required.service(setup, "quorum disk").remove());
            }
            boolean force = words.remove("--force");
            var label = takeLabel(words);
            if (words.size() != 2 || !words.getFirst().equals("setup")) {
                throw failure("expected " + USAGE);
            }
            if (!words.getLast().matches("/\\P{Cntrl}+")) {
                throw failure("the device must be an absolute path, such as /dev/disk/by-id/NAME");
            }
            return done(Required.service(setup, "quorum disk").add(Path.of(words.getLast()), label, force));
        } catch (QuorumRefusedException e) {
            throw failure(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> takeLabel(List<String> words) throws CommandFailedException {
        int at = words.indexOf("--label");
        if (at < 0) {
            return Optional.empty();
        }
        words.remove(at);
        if (at == words.size() || !words.get(at).matches(QuorumDiskOptions.LABEL)) {
            throw failure("--label needs 1 to 64 letters, digits, dots, hyphens or underscores");
        }
        return Optional.of(words.remove(at));
    }

    private static ProgramResult done(String report) {
        return ProgramResult.of(0, report, Map.of("message", report.strip()));
    }

    private static CommandFailedException failure(String problem) {
        return new CommandFailedException("qdisk: " + problem);
    }
}
