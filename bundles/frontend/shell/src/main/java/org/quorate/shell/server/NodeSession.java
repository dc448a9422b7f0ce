package org.quorate.shell.server;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.shell.command.Lockout;
import org.quorate.shell.guard.PluginCode;
import org.quorate.shell.guard.PluginConverters;
import org.quorate.shell.language.Quotes;
import org.quorate.shell.language.Rewriter;
import org.quorate.shell.names.NounCommand;
import org.quorate.shell.names.ShortNameSession;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Hello;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.SessionVariables;

/** A Gogo session whose streams survive an interrupted command, and which guards the plugin code that formats and converts values. */
final class NodeSession extends ShortNameSession {
    /** Formatting a plugin's object can include the timeouts of converters and renderers. */
    private static final Duration FORMAT_TIMEOUT = PluginCode.TIMEOUT.multipliedBy(3);

    /** Creates the sessions of one server. The names of the nodes are by their decimal ID. */
    record Factory(
            CommandProcessorImpl processor, PluginConverters converters, Supplier<Map<String, String>> nodeNames) {
        NodeSession open(Hello hello, Set<ClientTrait> traits, InputStream in, OutputStream out, OutputStream err) {
            var session = new NodeSession(this, in, out, err);
            session.put(SessionVariables.USER, hello.user().isEmpty() ? Hello.systemUser() : hello.user());
            session.put(Lockout.OVER_SSH, traits.contains(ClientTrait.SSH));
            session.put(NounCommand.AT_PROMPT, hello.interactive());
            return session;
        }
    }

    private final PluginConverters converters;
    private final Supplier<Map<String, String>> nodeNames;
    private volatile Supplier<InputStream> keyboard;
    private volatile Optional<Screen> screen = Optional.empty();

    private NodeSession(Factory factory, InputStream in, OutputStream out, OutputStream err) {
        super(factory.processor, in, out, err);
        converters = factory.converters;
        nodeNames = factory.nodeNames;
        keyboard = () -> in;
        var standard = new SessionChannels(in, out);
        channels = new Channel[] {standard, standard, out.equals(err) ? standard : new SessionChannels(in, err)};
        Quotes.install(this);
        ConditionalList.install(this);
    }

    /** Rewrites a text before it runs. A parsed program runs as it is. */
    @Override
    public @Nullable Object execute(CharSequence program) throws Exception {
        return super.execute(program instanceof Parser.Program ? program : Rewriter.rewrite(program.toString()));
    }

    /** Returns whether the output of a command is neither piped, redirected nor captured. */
    static boolean reachesClient(Process process) {
        return process.isTty(1) && process.job().parent() == null;
    }

    /** Prints the result of a statement. It is styled only if it goes to the client, and that has a terminal. */
    void print(@Nullable Object result, PrintStream out, PrintStream err, boolean toClient) {
        if (result == null) {
            return;
        }
        String plain;
        if (result instanceof ProgramResult program) {
            err.print(program.errors());
            err.flush();
            plain = program.output();
        } else {
            var text = format(result, INSPECT);
            plain = text.isEmpty() ? "" : text + "\n";
        }
        out.print(screen.filter(_ -> toClient)
                .map(terminal -> new TerminalText(this, terminal, nodeNames).of(result, plain))
                .orElse(plain));
        out.flush();
    }

    void screen(Screen terminal) {
        screen = Optional.of(terminal);
    }

    /** Returns the terminal of the client; empty if its output goes to a pipe or a file. */
    Optional<Screen> screen() {
        return screen;
    }

    @Override
    protected boolean hasTerminal() {
        return screen.isPresent();
    }

    /** Sets the source of {@link #getKeyboard}, which is called on the thread of the command. */
    void keyboard(Supplier<InputStream> source) {
        keyboard = source;
    }

    @Override
    public InputStream getKeyboard() {
        return keyboard.get();
    }

    @Override
    public @Nullable Object doConvert(Class<?> type, Object value) {
        converters.install();
        return super.doConvert(type, value);
    }

    @Override
    public CharSequence format(@Nullable Object target, int level, Converter escape) throws Exception {
        converters.install();
        if (target == null || !PluginCode.isPlugin(target)) {
            return super.format(target, level, escape);
        }
        return PluginCalls.call(target, "formatting of " + target.getClass().getName(), FORMAT_TIMEOUT, () -> {
            var text = super.format(target, level, escape);
            return text == null ? null : text.toString();
        });
    }

    /** Throws if the result cannot be formatted. Gogo would call the result's {@code toString} again, without a guard. */
    @Override
    public CharSequence format(Object result, int level) {
        try {
            return format(result, level, this);
        } catch (Exception e) {
            throw new IllegalStateException("cannot print the result: " + Failure.message(e), e);
        }
    }
}
