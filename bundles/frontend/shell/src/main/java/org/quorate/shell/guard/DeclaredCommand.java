package org.quorate.shell.guard;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.operations.CommandDispatcher;
import org.quorate.operations.LocalCaller;
import org.quorate.operations.reply.ReplyText;
import org.quorate.shell.command.Operator;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.SessionVariables;
import org.quorate.spi.operation.OperationContext;

/** The Gogo function behind the operations with one noun and verb. */
public record DeclaredCommand(CommandDispatcher dispatcher, String name) implements Function {
    private record SessionContext(CommandSession session) implements OperationContext {
        @Override
        public Caller caller() {
            return new LocalCaller(Objects.toString(session.get(SessionVariables.USER), UserConfig.ROOT));
        }

        @Override
        public boolean isCommand() {
            return true;
        }

        @Override
        public InputStream input() {
            return System.in;
        }

        @Override
        public OutputStream output() {
            return System.out;
        }

        @Override
        public InputStream keyboard() {
            var process = Process.Utils.current();
            return process == null || process.isTty(0) ? session.getKeyboard() : process.in(); // piped or redirected
        }

        @Override
        public PrintStream console() {
            return session.getConsole();
        }

        @Override
        public void warn(String line) {
            if (session.get(Operator.VARIABLE) instanceof Operator operator) {
                operator.warn(line);
            }
        }

        @Override
        public boolean confirm(String question) {
            return !(session.get(Operator.VARIABLE) instanceof Operator operator) || operator.confirm(question);
        }
    }

    /** Gogo's entry for any function name, which is the first argument. Without it, {@code type} reports the command as missing. */
    public @Nullable Object _main(CommandSession session, Object[] line) throws Exception {
        return execute(session, Arrays.asList(line).subList(1, line.length));
    }

    @Override
    public @Nullable Object execute(CommandSession session, List<Object> arguments) throws Exception {
        if (arguments.size() == 1 && String.valueOf(arguments.getFirst()).equals("--json")) {
            return session.execute("json (" + name + ")");
        }
        var texts = new ArrayList<String>();
        for (var argument : arguments) {
            switch (argument) {
                case null -> throw new CommandFailedException(name + ": an argument has no value; check its variable");
                case CharSequence text -> texts.add(text.toString());
                // A list is the content of the file here, not several arguments.
                case Object content
                when name.equals("tree:put") -> texts.add(String.valueOf(session.convert(String.class, content)));
                case Collection<?> list -> list.forEach(element -> texts.add(String.valueOf(element)));
                case Object[] array -> Stream.of(array).map(String::valueOf).forEach(texts::add);
                default -> texts.add(argument.toString());
            }
        }
        var result = dispatcher.run(new SessionContext(session), name, texts);
        // Gogo would print these in Java's notation.
        boolean structured = result instanceof Map
                || result instanceof Optional
                || (result instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Map);
        return result != null && structured ? ProgramResult.of(ProgramResult.OK, ReplyText.of(result), result) : result;
    }
}
