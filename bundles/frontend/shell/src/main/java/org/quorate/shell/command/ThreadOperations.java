package org.quorate.shell.command;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Field;

/** Shows the platform threads of the node's process. */
@Component
public final class ThreadOperations implements OperationProvider {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** A thread. The stack is empty in the list of all threads. */
    public record Row(
            long id,
            String name,
            String state,
            long cpuMillis,
            Optional<String> blockedBy,
            boolean deadlocked,
            List<String> stack)
            implements Reply {}

    @Operation(
            "List the threads of this node, or show the stacks of some.\nVirtual threads are not included; 'jcmd PID Thread.dump_to_file FILE' has them.")
    @Command("node|shell threads {thread}")
    @ReadOnly
    public ProgramResult threads(
            @Field("an id, or a part of the name") Optional<String> thread,
            @Field("show the stacks of all threads") boolean stacks)
            throws CommandFailedException {
        var bean = ManagementFactory.getThreadMXBean();
        boolean withStacks = stacks || thread.isPresent();
        var deadlocked = Objects.requireNonNullElse(bean.findDeadlockedThreads(), new long[0]);
        var rows = Stream.of(bean.dumpAllThreads(false, false, withStacks ? Integer.MAX_VALUE : 0))
                .filter(info -> thread.isEmpty() || matches(info, thread.get()))
                .sorted(Comparator.comparingLong(ThreadInfo::getThreadId))
                .map(info -> new Row(
                        info.getThreadId(),
                        name(info.getThreadName()),
                        info.getThreadState().name(),
                        Math.max(0, bean.getThreadCpuTime(info.getThreadId())) / NANOS_PER_MILLI,
                        Optional.ofNullable(info.getLockOwnerName()).map(ThreadOperations::name),
                        LongStream.of(deadlocked).anyMatch(id -> id == info.getThreadId()),
                        Stream.of(info.getStackTrace())
                                .map(StackTraceElement::toString)
                                .toList()))
                .toList();
        if (rows.isEmpty()) {
            throw new CommandFailedException(
                    "no thread has the id or name " + thread.orElse("") + "; see 'quorate node threads'");
        }
        return ProgramResult.of(ProgramResult.OK, withStacks ? stacks(rows) : table(rows), rows);
    }

    private static boolean matches(ThreadInfo info, String text) {
        return text.matches("\\d+")
                ? text.equals(Long.toString(info.getThreadId()))
                : name(info.getThreadName()).contains(text);
    }

    /** Gogo names a thread after its statement, whose arguments can be secret. */
    private static String name(String thread) {
        return thread.startsWith("pipe-") ? thread.split("\\s", 2)[0] : thread;
    }

    private static String table(List<Row> rows) {
        var table = new Table("ID", "State", "CPU time", "Name");
        rows.forEach(row -> table.row(Long.toString(row.id), state(row), cpu(row), Table.printable(row.name)));
        return table.toString();
    }

    private static String stacks(List<Row> rows) {
        return rows.stream()
                .map(row -> "Thread %d \"%s\" %s%s, CPU time %s\n"
                                .formatted(
                                        row.id,
                                        Table.printable(row.name),
                                        state(row),
                                        row.blockedBy
                                                .map(owner -> " on a lock of \"" + Table.printable(owner) + "\"")
                                                .orElse(""),
                                        cpu(row))
                        + row.stack.stream()
                                .map(frame -> "\tat " + frame + "\n")
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }

    private static String state(Row row) {
        return row.deadlocked ? "DEADLOCKED" : row.state;
    }

    private static String cpu(Row row) {
        return String.format(Locale.ROOT, "%.2f s", row.cpuMillis / 1000.0);
    }
}
