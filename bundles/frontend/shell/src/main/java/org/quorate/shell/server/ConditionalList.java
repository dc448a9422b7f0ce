package org.quorate.shell.server;

import java.io.InterruptedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;
import org.quorate.shell.language.Rewriter;
import org.quorate.shell.result.ExitCodes;

/** Runs {@code a && b || c} as bash does. A member fails if it throws, or if its exit code is not 0. */
record ConditionalList(NodeSession session) implements Function {
    private static final Object ERROR_CODE = new Object();

    /** Gogo implements {@code break} and {@code continue} with these classes, which are not accessible. */
    private static final Set<String> JUMPS = Set.of("BreakException", "ContinueException");

    @SuppressWarnings("ReferenceEquality")
    private record Outcome(
            @Nullable Object result, @Nullable Exception failure) {
        boolean hasErrorCode() {
            return result == ERROR_CODE;
        }

        boolean succeeded() {
            return failure == null && !hasErrorCode() && ExitCodes.of(result) == ExitCodes.OK;
        }
    }

    /** Defines the functions that the {@link Rewriter} calls. */
    static void install(NodeSession session) {
        session.put(Rewriter.LIST, new ConditionalList(session));
        session.put(Rewriter.FAILED, (Function) (_, _) -> ERROR_CODE);
    }

    /** Prints the outcome of each member but the last that runs, which is the outcome of the list. */
    @Override
    public @Nullable Object execute(CommandSession caller, List<Object> parts) throws Exception {
        var process = Process.Utils.current();
        var last = run(parts.getFirst());
        for (int i = 1; i < parts.size(); i += 2) {
            if (parts.get(i).equals("&&") == last.succeeded()) {
                if (last.failure != null) {
                    process.err().println(Failure.report(last.failure));
                } else if (!last.hasErrorCode()) {
                    session.print(last.result, process.out(), process.err(), NodeSession.reachesClient(process));
                }
                last = run(parts.get(i + 1));
            }
        }
        if (last.failure != null) {
            throw last.failure;
        }
        if (last.hasErrorCode()) {
            process.error(ExitCodes.FAILED);
            return null;
        }
        return last.result;
    }

    private Outcome run(Object member) throws Exception {
        try {
            return new Outcome(((Function) member).execute(session, null), null);
        } catch (InterruptedException | InterruptedIOException | CancellationException | RejectedExecutionException e) {
            throw e;
        } catch (Exception e) {
            if (JUMPS.contains(e.getClass().getSimpleName())) {
                throw e;
            }
            return new Outcome(null, e);
        }
    }
}
