package org.quorate.fence.command;

import java.util.Optional;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.fence.FenceAdministration;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FencePlan;
import org.quorate.fence.FenceRefusedException;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.command.SessionVariables;

/** Reviews and commits a staged fence configuration, and manages the limit on fence actions. */
@Component(service = AdministrationCommands.class)
@GogoCommand(
        scope = "fence",
        function = {"pending", "commit", "discard", "limit", "resume"})
public final class AdministrationCommands {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable FenceAdministration administration;

    private interface Call<T> {
        T apply(FenceAdministration service) throws FenceRefusedException, InterruptedException;
    }

    /** Shows the changes and problems of the staged file. */
    @Descriptor("Shows the changes and problems of ha/fence.cfg.new")
    public FenceChange pending(
            @Descriptor("also query the status of its devices")
                    @Parameter(
                            names = {"-t", "--test"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean test)
            throws CommandFailedException, InterruptedException {
        return call(service -> service.pending(test));
    }

    /** Validates, tests and activates the staged file. */
    @Descriptor("Validates ha/fence.cfg.new, tests its devices, and replaces ha/fence.cfg with it")
    @Audited
    public FenceChange commit(
            CommandSession session,
            @Descriptor("commit even if a device fails its status test")
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force)
            throws CommandFailedException, InterruptedException {
        return call(service -> service.commit(Optional.empty(), force, user(session)));
    }

    /** Removes the staged file. */
    @Descriptor("Removes ha/fence.cfg.new")
    @Audited
    public String discard() throws CommandFailedException, InterruptedException {
        return call(service -> {
            service.discard(Optional.empty());
            return "The staged change was discarded.";
        });
    }

    /** Shows the limit on fence actions. */
    @Descriptor("Shows the limit on fence actions and the actions that count towards it")
    public FenceLimit limit() throws CommandFailedException, InterruptedException {
        return call(FenceAdministration::limit);
    }

    /** Clears the count of recent fence actions. */
    @Descriptor("Clears the count of recent fence actions, so that fencing continues")
    @Audited
    public String resume(CommandSession session) throws CommandFailedException, InterruptedException {
        return call(service -> AdministrationText.resumed(service.resume(user(session))));
    }

    FencePlan dryRun(String node) throws CommandFailedException, InterruptedException {
        return call(service -> service.dryRun(node));
    }

    private static String user(CommandSession session) {
        return String.valueOf(session.get(SessionVariables.USER));
    }

    private <T> T call(Call<T> call) throws CommandFailedException, InterruptedException {
        try {
            return call.apply(Required.service(administration, "fencing"));
        } catch (FenceRefusedException e) {
            throw new CommandFailedException("fence: " + e.getMessage());
        }
    }
}
