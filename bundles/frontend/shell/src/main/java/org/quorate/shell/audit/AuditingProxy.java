package org.quorate.shell.audit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.service.command.CommandSession;
import org.quorate.shell.result.ExitCodes;
import org.quorate.spi.command.SessionVariables;
import org.quorate.tree.Author;

/** Runs a command and reports the call if {@link AuditPolicy} requires it. It is a {@link CommandProxy} so that {@code help} finds the target. */
final class AuditingProxy extends CommandProxy {
    /** Receives the audit records. */
    interface Recorder {
        void record(String user, String action, String outcome);
    }

    /** The session ended while the command ran; the change may still have been made. */
    private static final String INTERRUPTED = "interrupted";

    private final String scope;
    private final String name;
    private final CommandProxy command;
    private final Recorder recorder;

    AuditingProxy(String scope, String name, CommandProxy command, Recorder recorder) {
        super(command, name);
        this.scope = scope;
        this.name = name;
        this.command = command;
        this.recorder = recorder;
    }

    @Override
    public Object getTarget() {
        return command.getTarget();
    }

    @Override
    public void ungetTarget() {
        command.ungetTarget();
    }

    @Override
    public Object execute(CommandSession session, List<Object> arguments) throws Exception {
        var target = getTarget(); // held during the call, so that the component is activated only once
        try {
            Optional<List<String>> recorded =
                    target == null ? Optional.empty() : AuditPolicy.recorded(scope, name, target, arguments);
            return recorded.isEmpty()
                    ? command.execute(session, arguments)
                    : audited(session, arguments, recorded.get());
        } finally {
            ungetTarget();
        }
    }

    private Object audited(CommandSession session, List<Object> arguments, List<String> recorded) throws Exception {
        var user = String.valueOf(session.get(SessionVariables.USER));
        var action = scope + ":" + name
                + recorded.stream().map(argument -> " " + argument).collect(Collectors.joining());
        var outcome = "failed";
        try {
            // The history of the cluster file system records the user of a change.
            var result = scope.equals("tree")
                    ? ScopedValue.where(Author.CURRENT, new Author(user, ""))
                            .call(() -> command.execute(session, arguments))
                    : command.execute(session, arguments);
            if (ExitCodes.of(result) != ExitCodes.FAILED) {
                outcome = "done";
            }
            return result;
        } catch (InterruptedException e) {
            outcome = INTERRUPTED;
            throw e;
        } finally {
            boolean interrupted =
                    !outcome.equals("done") && Thread.currentThread().isInterrupted();
            recorder.record(user, action, interrupted ? INTERRUPTED : outcome);
        }
    }
}
