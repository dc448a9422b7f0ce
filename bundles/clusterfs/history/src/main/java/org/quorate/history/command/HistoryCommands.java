package org.quorate.history.command;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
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
import org.quorate.history.Difference;
import org.quorate.history.HistoryException;
import org.quorate.history.Restored;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;
import org.quorate.history.TreeHistory;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.command.SessionVariables;

/** Shows and restores earlier versions of the cluster file system. A version is a number, {@code now}, or a snapshot name. */
@Component(service = HistoryCommands.class)
@GogoCommand(
        scope = "tree",
        function = {"history", "diff", "restore", "rollback", "snapshots"})
public final class HistoryCommands {
    private static final int MAX_CHANGES = 100_000;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable TreeHistory history;

    private interface Call<T> {
        T apply(TreeHistory history) throws HistoryException;
    }

    /** Lists changes to the cluster file system, or to one path, newest first. */
    @Descriptor("Lists changes to the cluster file system, or to one path, newest first")
    public List<TreeChange> history(
            @Descriptor("maximum number of changes")
                    @Parameter(
                            names = {"-n", "--number"},
                            absentValue = "20")
                    int number)
            throws CommandFailedException {
        return history(number, "");
    }

    /** Lists changes to the cluster file system, or to one path, newest first. */
    @Descriptor("Lists changes to the cluster file system, or to one path, newest first")
    public List<TreeChange> history(
            @Descriptor("maximum number of changes")
                    @Parameter(
                            names = {"-n", "--number"},
                            absentValue = "20")
                    int number,
            @Descriptor("path") String path)
            throws CommandFailedException {
        if (number < 1 || number > MAX_CHANGES) {
            throw new CommandFailedException("-n: found " + number + ", must be 1 to " + MAX_CHANGES);
        }
        return call(service -> service.changes(clean(path), number));
    }

    /** Shows the differences between two versions, line by line for a file. */
    @Descriptor("Shows the differences between two versions, line by line for a file")
    public List<Difference> diff(@Descriptor("path") String path, @Descriptor("version") String from)
            throws CommandFailedException {
        return diff(path, from, TreeHistory.NOW);
    }

    /** Shows the differences between two versions, line by line for a file. */
    @Descriptor("Shows the differences between two versions, line by line for a file")
    public List<Difference> diff(
            @Descriptor("path") String path, @Descriptor("version") String from, @Descriptor("other version") String to)
            throws CommandFailedException {
        return call(service -> service.diff(clean(path), from, to));
    }

    /** Restores a file or directory to an earlier version: restore {@code PATH@VERSION}. */
    @Descriptor("Restores a file or directory to an earlier version: restore PATH@VERSION")
    @Audited
    public Restored restore(CommandSession session, @Descriptor("PATH@VERSION") String what)
            throws CommandFailedException {
        int at = what.lastIndexOf('@');
        var path = clean(what.substring(0, Math.max(at, 0)));
        if (path.isEmpty()) {
            throw new CommandFailedException(
                    what
                            + ": must be PATH@VERSION, for example storage.cfg@41; tree:rollback VERSION restores the whole cluster file system");
        }
        return restoreAs(session, path, what.substring(at + 1));
    }

    /** Rolls the cluster file system back to an earlier version, except runtime state, guest locations and corosync.conf. */
    @Descriptor(
            "Rolls the cluster file system back to an earlier version, except runtime state, guest locations and corosync.conf")
    @Audited
    public Restored rollback(CommandSession session, @Descriptor("version") String version)
            throws CommandFailedException {
        return restoreAs(session, "", version);
    }

    private Restored restoreAs(CommandSession session, String path, String version) throws CommandFailedException {
        var user = session.get(SessionVariables.USER) instanceof String name
                ? name
                : System.getProperty("user.name") + "@pam";
        return call(service -> service.restore(path, version, user));
    }

    /** Lists snapshots of replaced local replicas that held changes no other node has. */
    @Descriptor("Lists snapshots of replaced local replicas that held changes no other node has")
    public List<Snapshot> snapshots() throws CommandFailedException {
        return call(TreeHistory::snapshots);
    }

    private <T> T call(Call<T> call) throws CommandFailedException {
        try {
            return call.apply(Required.service(history, "history"));
        } catch (HistoryException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    private static String clean(String path) {
        return Arrays.stream(path.split("/")).filter(part -> !part.isEmpty()).collect(Collectors.joining("/"));
    }
}
