package org.quorate.shell.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOError;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.felix.gogo.jline.Expander;
import org.apache.felix.gogo.jline.Highlighter;
import org.apache.felix.gogo.jline.Parser;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Job;
import org.jline.reader.EndOfFileException;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultHighlighter;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.jspecify.annotations.Nullable;
import org.quorate.node.NodeHome;
import org.quorate.shell.command.Operator;
import org.quorate.shell.command.SessionCommands;
import org.quorate.shell.names.NounCommand;
import org.quorate.shell.wire.SecretInput;

/** Reads, runs and prints statements. Gogo's own loop is not used, because it prints Java exceptions and exits on an Error. */
final class Prompt {
    private static final String PROFILE = "gosh_profile";
    private static final long INTERRUPT_TIMEOUT_MILLIS = 1000;

    private final NodeSession session;
    private final CommandSession jobs;
    private final Terminal terminal;
    private final NodeHome home;
    private final LineReader reader;
    private volatile boolean stopped;

    Prompt(NodeSession session, Terminal terminal, CommandInput input, NodeHome home, String node) {
        this.session = session;
        this.jobs = session;
        this.terminal = terminal;
        this.home = home;
        var history = new CommandHistory(session, home.run().resolve("shell.history"));
        reader = LineReaderBuilder.builder()
                .history(history)
                .terminal(terminal)
                .variables(session.getVariables())
                .completer(new LineCompleter(session))
                .highlighter(hasColor() ? new Highlighter(withNouns(session)) : new DefaultHighlighter())
                .parser(new Parser())
                .expander(new Expander(session) {
                    /** Elsewhere in a line, an exclamation mark is text, as in the token ID {@code alice@pve!backup}. */
                    @Override
                    public String expandHistory(History history, String line) {
                        return line.startsWith("!") ? super.expandHistory(history, line) : line;
                    }
                })
                .option(LineReader.Option.AUTO_FRESH_LINE, true)
                .build();
        session.put(Shell.VAR_TERMINAL, terminal);
        session.put(Shell.VAR_READER, reader);
        session.put(Shell.VAR_COMPLETIONS, new HashMap<>());
        session.put(Shell.VAR_PROCESSOR, session.processor());
        session.put(Shell.VAR_SESSION, session);
        session.put(Shell.VAR_PROMPT, "quorate@" + node + "> ");
        session.put("NODE", node);
        session.put("#TERM", (Function) (_, _) -> terminal.getType());
        session.put("#COLUMNS", (Function) (_, _) -> terminal.getWidth());
        session.put("#LINES", (Function) (_, _) -> terminal.getHeight());
        session.put("#PWD", (Function) (current, _) -> current.currentDir().toString());
        session.put(SessionCommands.LEAVE, (Runnable) this::stop);
        session.put(Operator.VARIABLE, new TerminalOperator(terminal));
        session.keyboard(() -> keyboard(input));
        session.setJobListener(this::jobChanged);
        terminal.handle(Terminal.Signal.INT, _ -> interrupt(jobs.foregroundJob()));
        terminal.handle(Terminal.Signal.TSTP, _ -> suspend(jobs.foregroundJob()));
    }

    private boolean hasColor() {
        return session.screen().filter(Screen::color).isPresent();
    }

    /** Returns a view in which a noun is a variable with a function, so that the highlighter does not mark it as a mistake. */
    private static CommandSession withNouns(CommandSession session) {
        return (CommandSession) Proxy.newProxyInstance(
                CommandSession.class.getClassLoader(), new Class<?>[] {CommandSession.class}, (_, method, values) -> {
                    var result = method.invoke(session, values);
                    return result == null
                                    && method.getName().equals("get")
                                    && session.get("*:" + values[0]) instanceof NounCommand noun
                            ? noun
                            : result;
                });
    }

    /** Ends the loop after the current statement. */
    void stop() {
        stopped = true;
    }

    /** Returns after {@link #stop} or at the end of the input. */
    void run() {
        attempt(this::readProfile);
        while (!stopped) {
            String line;
            try {
                reader.readLine(Shell.getPrompt(session), Shell.getRPrompt(session), (Character) null, null);
                line = reader.getBuffer().toString(); // the returned line lacks its backslashes
            } catch (UserInterruptException _) {
                continue;
            } catch (EndOfFileException | IOError _) {
                return;
            } finally {
                Thread.interrupted(); // JLine signals Ctrl-C with an interrupt, which can arrive late
            }
            attempt(() -> execute(line));
        }
    }

    private @Nullable Object readProfile() throws Exception {
        var own = home.etc().resolve(PROFILE);
        var profile = Files.exists(own)
                ? own.toUri()
                : Objects.requireNonNull(Prompt.class.getResource("/" + PROFILE))
                        .toURI();
        return session.execute(Shell.readScript(profile));
    }

    private @Nullable Object execute(String line) throws Exception {
        // With arguments or in a script, this short name is that of the file system's history.
        var result = session.execute(line.replaceFirst("^\\s*history\\s*(?=$|\\|)", "gogo:history "));
        session.put(Shell.VAR_RESULT, result);
        if (!Boolean.FALSE.equals(session.get(".Gogo.format"))) {
            var out = new PrintStream(terminal.output(), true, UTF_8);
            session.print(result, out, out, true);
        }
        for (Job job = jobs.foregroundJob(); job != null; job = jobs.foregroundJob()) { // resumed with fg
            awaitForeground(job, 0);
        }
        return result;
    }

    private void attempt(Callable<@Nullable Object> statement) {
        var attributes = terminal.getAttributes();
        try {
            statement.call();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            session.put(Shell.VAR_EXCEPTION, e);
            var red = hasColor() ? AttributedStyle.DEFAULT.foreground(AttributedStyle.RED) : AttributedStyle.DEFAULT;
            terminal.writer().println(new AttributedString(Failure.report(e), red).toAnsi(terminal));
        } finally {
            terminal.setAttributes(attributes);
            terminal.flush();
        }
    }

    private InputStream keyboard(CommandInput input) {
        var job = Job.Utils.current();
        return job != null && SecretInput.isReadBy(job.command())
                ? new HiddenInput(terminal, input, SecretInput.prompt(job.command()))
                : input;
    }

    /** A job that is cancelled before its thread starts never ends; it is suspended to release the prompt. */
    private static void interrupt(@Nullable Job job) {
        if (job != null) {
            job.interrupt();
            try {
                awaitForeground(job, INTERRUPT_TIMEOUT_MILLIS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            suspend(job);
        }
    }

    private static void suspend(@Nullable Job job) {
        if (job != null) {
            synchronized (job) {
                if (job.status() == Job.Status.Foreground) {
                    job.suspend();
                }
            }
        }
    }

    /** Waits for the next change of a foreground job; 0 is no timeout. */
    private static void awaitForeground(Job job, long timeoutMillis) throws InterruptedException {
        synchronized (job) {
            if (job.status() == Job.Status.Foreground) {
                job.wait(timeoutMillis);
            }
        }
    }

    private void jobChanged(Job job, Job.Status previous, Job.Status current) {
        if (isDetached(previous) || isDetached(current)) {
            reader.printAbove("[" + job.id() + "]  " + current + "  " + job.command());
        }
    }

    private static boolean isDetached(Job.Status status) {
        return status == Job.Status.Background || status == Job.Status.Suspended;
    }
}
