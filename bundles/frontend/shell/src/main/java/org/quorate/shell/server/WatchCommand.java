package org.quorate.shell.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.gogo.runtime.Closure;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import org.quorate.shell.language.Quotes;
import org.quorate.shell.language.Rewriter;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** Repeats a command. Gogo's own {@code watch} refuses {@code -n}, prints no results, and runs the command without the session's user. */
public final class WatchCommand implements Function {
    private static final String USAGE = """
            usage: watch [OPTIONS] COMMAND...
              -n, --interval SECONDS  time between two runs (default: 1)
              -a, --append            do not clear the screen
            Quote a pipeline. Ctrl-C ends the command; at the prompt, so does any key.""";
    private static final int INVALID = 2;
    private static final Pattern INTERVAL = Pattern.compile("(?:-n|--interval=?)(.*)");
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final String CLEAR = "\033[H\033[2J";

    /** Gogo's entry for any function name, which is the first argument. Without it, {@code type} reports the command as missing. */
    public @Nullable Object _main(CommandSession session, Object[] line) throws Exception {
        return execute(session, Arrays.asList(line).subList(1, line.length));
    }

    @Override
    public @Nullable Object execute(CommandSession caller, List<Object> arguments) throws Exception {
        var words = new ArrayList<>(arguments);
        var interval = Duration.ofSeconds(1);
        boolean append = false;
        while (!words.isEmpty() && String.valueOf(words.getFirst()).startsWith("-")) {
            var option = String.valueOf(words.removeFirst());
            var seconds = INTERVAL.matcher(option);
            if (option.equals("--help") || option.equals("-?")) {
                return USAGE;
            } else if (option.equals("-a") || option.equals("--append")) {
                append = true;
            } else if (seconds.matches()) {
                interval = interval(
                        seconds.group(1).isEmpty() && !words.isEmpty()
                                ? String.valueOf(words.removeFirst())
                                : seconds.group(1));
            } else {
                throw invalid("unknown option " + option);
            }
        }
        if (words.isEmpty()) {
            throw invalid("the command is missing");
        }
        if (!(caller instanceof NodeSession session) || session.screen().isEmpty()) {
            throw new CommandFailedException("watch: needs a terminal; run it in an interactive shell");
        }
        repeat(
                session,
                words,
                interval,
                !append && session.screen().orElseThrow().escapes());
        return null;
    }

    private static CommandFailedException invalid(String problem) {
        return new CommandFailedException("watch: " + problem + "\n" + USAGE, INVALID);
    }

    private static Duration interval(String text) throws CommandFailedException {
        var interval = text.matches("\\d{1,6}(\\.\\d{1,3})?") ? Duration.parse("PT" + text + "S") : Duration.ZERO;
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            throw invalid("-n: found '" + text + "', must be a number of seconds, at least 0.1");
        }
        return interval;
    }

    private static void repeat(NodeSession session, List<Object> words, Duration interval, boolean clear)
            throws Exception {
        var command = words.size() == 1 && words.getFirst() instanceof Closure block
                ? block
                : new Closure(session, null, Rewriter.rewrite(statement(words)));
        var title = Table.printable(words.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        var process = Process.Utils.current();
        if (session.get(Shell.VAR_TERMINAL) instanceof Terminal terminal) {
            terminal.enterRawMode(); // the prompt restores the settings
        }
        do {
            var screen = new ByteArrayOutputStream();
            var out = new PrintStream(screen, true, UTF_8);
            out.printf("%s%tT  %s%n%n", clear ? CLEAR : "\n", LocalTime.now(ZoneId.systemDefault()), title);
            try {
                var result = command.execute(session, null, new SessionChannels(InputStream.nullInputStream(), out));
                session.print(result, out, out, NodeSession.reachesClient(process));
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                out.println(Failure.report(e));
            }
            screen.writeTo(process.out());
        } while (!process.out().checkError() && !awaitKey(session.getKeyboard(), interval));
    }

    /** One argument is a program. Of several, each stays one word, except for a pipe. */
    private static String statement(List<Object> words) {
        return words.stream()
                .map(String::valueOf)
                .map(word -> words.size() == 1 || word.matches("[\\w:.-]+|\\|") ? word : Quotes.literal(word))
                .collect(Collectors.joining(" "));
    }

    private static boolean awaitKey(InputStream keyboard, Duration timeout) throws IOException, InterruptedException {
        for (var left = timeout; left.isPositive() && keyboard.available() == 0; left = left.minus(POLL)) {
            Thread.sleep(POLL);
        }
        return keyboard.available() > 0 && keyboard.read() >= 0;
    }
}
