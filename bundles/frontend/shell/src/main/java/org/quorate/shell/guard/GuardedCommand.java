package org.quorate.shell.guard;

import java.io.InterruptedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Job;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginContext;
import org.quorate.containment.PluginFaults;
import org.quorate.operations.CommandDispatcher;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.shell.command.Lockout;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.threads.Supervised;

/**
 * Runs a command, and converts its failures to {@link CommandFailedException}. A command has no deadline, because it may legitimately run
 * until the user interrupts it. It runs on Gogo's thread, which carries its standard streams.
 */
public sealed class GuardedCommand extends CommandProxy permits GuardedCommands.CommandProxy {
    private final String scope;
    private final String function;
    private final CommandProxy command;
    private final CommandService service;
    private final AtomicInteger abandoned = new AtomicInteger();

    /** Guards one function of a service. */
    public GuardedCommand(String scope, String function, CommandProxy command, CommandService service) {
        super(command, function);
        this.scope = scope;
        this.function = function;
        this.command = command;
        this.service = service;
    }

    /** Returns the scope. */
    public String scope() {
        return scope;
    }

    /** Returns the name without the scope. */
    public String function() {
        return function;
    }

    /** Returns the name with the scope. */
    public String name() {
        return scope + ":" + function;
    }

    /** Returns whether the command belongs to a bundle of the distribution. */
    public boolean isBuiltIn() {
        return service.origin().builtIn();
    }

    /** Returns the methods that Gogo chooses from, fewest parameters first; empty if the component is not available. */
    public List<Method> overloads() {
        return Usage.overloads(function, service.methods());
    }

    /** Returns the syntax of each operation behind this command; empty if it is a Gogo method. */
    public List<CommandSyntax> declared() {
        return dispatcher().map(dispatcher -> dispatcher.syntax(name())).orElse(List.of());
    }

    private Optional<CommandDispatcher> dispatcher() {
        return command.getClass() == CommandProxy.class && command.getTarget() instanceof DeclaredCommand declared
                ? Optional.of(declared.dispatcher())
                : Optional.empty();
    }

    /** Returns whether the declaration keeps one of these arguments out of the audit log. */
    public boolean hasSecret(List<String> arguments) {
        return dispatcher()
                .map(dispatcher -> dispatcher.hasSecret(name(), arguments))
                .orElseGet(() -> arguments.size() > publicArguments());
    }

    /** Returns whether the command has a secret parameter. */
    public boolean takesSecrets() {
        return dispatcher()
                .map(dispatcher -> dispatcher.takesSecrets(name()))
                .orElseGet(() -> publicArguments() < Integer.MAX_VALUE);
    }

    private int publicArguments() {
        return overloads().stream()
                .filter(method -> method.isAnnotationPresent(Audited.class))
                .mapToInt(method -> method.getAnnotation(Audited.class).arguments())
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /** Returns the descriptions of the command's variants, one per line. */
    public String description() {
        var declared = declared();
        return declared.isEmpty()
                ? Usage.description(overloads())
                : declared.stream().map(CommandSyntax::description).distinct().collect(Collectors.joining("\n"));
    }

    /** Returns the usage of all variants. */
    public String usage() {
        var declared = declared();
        return declared.isEmpty()
                ? Usage.of(name(), overloads())
                : declared.stream().map(syntax -> syntax.usage(name())).collect(Collectors.joining("\n"));
    }

    /** Runs the command as a completion function. Returns its candidates; none if it fails or is overdue. */
    public List<String> candidates(CommandSession session, List<String> arguments) {
        return PluginCode.attempt(
                        service.origin(),
                        "completion " + name(),
                        () -> command.execute(session, new ArrayList<>(arguments)) instanceof List<?> list
                                ? list.stream().map(String::valueOf).toList()
                                : null)
                .orElse(List.of());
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
    public @Nullable Object execute(CommandSession session, List<Object> arguments) throws Exception {
        if (abandoned.get() >= PluginCalls.MAX_ABANDONED) {
            throw new CommandFailedException(name() + ": " + abandoned.get()
                    + " earlier calls are still blocked; update or remove plugin " + service.origin());
        }
        var words = arguments.stream()
                .takeWhile(CharSequence.class::isInstance)
                .map(String::valueOf)
                .toList();
        var returned = new CountDownLatch(1);
        try {
            watch(returned);
            var result = invoke(session, arguments);
            if (result == null && !service.origin().builtIn() && promisesResult()) {
                PluginFaults.report(service.origin(), "command " + name() + " returned null", null);
            }
            var masked = MaskedResults.of(name(), result, session);
            LastCommand.record(session, this, words, masked);
            return masked;
        } catch (CommandFailedException | InterruptedException | InterruptedIOException e) {
            throw e;
        } catch (InvocationTargetException e) { // how Gogo passes on an Error
            throw failure(Objects.requireNonNullElse(e.getCause(), e));
        } catch (Throwable e) {
            throw failure(e);
        } finally {
            returned.countDown();
        }
    }

    private @Nullable Object invoke(CommandSession session, List<Object> arguments) throws Exception {
        try (var _ = PluginContext.enter(service.origin())) {
            if (getTarget() == null) {
                throw new CommandFailedException(
                        name() + " is not available, because its component failed; see quorate bundle diag "
                                + service.origin().name());
            }
            Lockout.check(session, name(), arguments);
            return command.execute(session, parsesItsArguments() ? asText(arguments) : arguments);
        } finally {
            ungetTarget();
        }
    }

    private boolean parsesItsArguments() {
        var overloads = overloads();
        return overloads.size() == 1
                && List.of(overloads.getFirst().getParameterTypes()).equals(List.of(String[].class));
    }

    /** Gogo would read an unquoted {@code 007} or {@code 1d} as a number, and pass on {@code 7} or {@code 1.0}. */
    private static List<Object> asText(List<Object> arguments) {
        var texts = new ArrayList<>(arguments);
        texts.replaceAll(argument -> argument instanceof CharSequence text ? text.toString() : argument);
        return texts;
    }

    private boolean promisesResult() {
        var overloads = overloads();
        return !overloads.isEmpty()
                && overloads.stream()
                        .map(Method::getReturnType)
                        .noneMatch(type -> type == void.class || type == Object.class);
    }

    private CommandFailedException failure(Throwable cause) {
        if (Thread.currentThread().isInterrupted()) {
            return new CommandFailedException(name() + ": interrupted");
        }
        FailureLog.write("command " + name(), cause);
        var message = Objects.requireNonNullElse(cause.getMessage(), "")
                .lines()
                .findFirst()
                .orElse("");
        if (cause instanceof IllegalArgumentException) {
            var problem = message.isBlank() || message.startsWith("Cannot coerce") ? "" : ": " + message;
            return new CommandFailedException(("wrong arguments for " + name() + problem + "\n" + usage()).strip());
        }
        if (!service.origin().builtIn() && (cause instanceof RuntimeException || cause instanceof Error)) {
            PluginFaults.threw(service.origin(), "command " + name(), cause);
            return new CommandFailedException(name() + " failed in plugin " + service.origin()
                    + (message.isBlank() ? "" : ": " + message) + "; see the node's log");
        }
        boolean explained = !message.isBlank() && !(cause instanceof NullPointerException || cause instanceof Error);
        return new CommandFailedException(explained ? message : name() + " failed; see the node's log");
    }

    /** Gogo ends the job of an interrupted command at once. A plugin's command that is still running some time later is blocked. */
    private void watch(CountDownLatch returned) {
        var job = Job.Utils.current();
        if (job == null || service.origin().builtIn()) {
            return;
        }
        var thread = Thread.currentThread();
        Thread.ofVirtual().name("shell-command-watch").start(Supervised.logged(() -> {
            try {
                awaitEnd(job);
                if (!returned.await(PluginCode.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    abandoned.incrementAndGet();
                    PluginFaults.blocked(service.origin(), "interrupted command " + name(), PluginCode.TIMEOUT, thread);
                    returned.await();
                    abandoned.decrementAndGet();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private static void awaitEnd(Job job) throws InterruptedException {
        synchronized (job) {
            while (job.status() != Job.Status.Done) {
                job.wait();
            }
        }
    }
}
