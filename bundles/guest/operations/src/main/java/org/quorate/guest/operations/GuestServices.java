package org.quorate.guest.operations;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.Guests;
import org.quorate.guest.Migrations;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.tasks.Tasks;
import org.quorate.terminal.Consoles;

/** Looks up the guest services for each call, so that guests can be read without them, and translates their failures. */
@Component(service = {GuestServices.class, Consoles.class})
public final class GuestServices implements Consoles {
    /** The exit code for invalid arguments. */
    static final int USAGE = 2;

    private final Demands demands;
    private final Consumer<String> output;

    /** One call of a service, with the open parameters. */
    interface Call<T> {
        T run(Map<String, String> parameters) throws GuestException, InterruptedException;
    }

    /** Prints to {@code System.out}, which the shell redirects to the session of the calling thread. */
    @Activate
    public GuestServices(@Reference Demands demands) {
        this(demands, line -> System.out.println(line));
    }

    GuestServices(Demands demands, Consumer<String> output) {
        this.demands = demands;
        this.output = output;
    }

    Optional<Guests> findGuests() {
        return demands.find(Guests.class);
    }

    Guests guests() {
        return findGuests().orElseThrow(() -> OperationException.unavailable("guests"));
    }

    Migrations migrations() {
        return demands.find(Migrations.class).orElseThrow(() -> OperationException.unavailable("guests"));
    }

    Tasks tasks() {
        return demands.find(Tasks.class).orElseThrow(() -> OperationException.unavailable("tasks"));
    }

    void print(String line) {
        output.accept(Table.printable(line));
    }

    ProgramResult follow(String upid) throws InterruptedException {
        return new TaskFollower(tasks(), this::print).follow(upid);
    }

    @Override
    public Endpoint locate(Caller caller, String type, long id, Optional<String> port) throws InterruptedException {
        var arguments = port.stream().toList();
        return switch (call(() -> caller, Map.of(), _ -> guests().console(caller, type, id, "terminal", arguments))) {
            case GuestConsole.Socket(var path) -> new Consoles.Socket(path);
            case GuestConsole.Program(var command) -> new Consoles.Program(command);
        };
    }

    static <T> T call(OperationContext context, Map<String, String> parameters, Call<T> call)
            throws InterruptedException {
        try {
            return call.run(parameters);
        } catch (GuestException e) {
            var message = String.valueOf(e.getMessage());
            var kind = switch (e.kind()) {
                case INVALID -> Kind.INVALID;
                case NOT_FOUND -> Kind.MISSING;
                case DENIED -> Kind.DENIED;
                case CONFLICT -> Kind.CONFLICT;
                case UNSUPPORTED -> Kind.UNSUPPORTED;
                case FAILED -> Kind.FAILED;
            };
            throw kind == Kind.INVALID && !context.isCommand()
                    ? OperationException.invalid(culprit(message, parameters), message)
                    : new OperationException(kind, message);
        }
    }

    /** Returns the first parameter that a message names. */
    private static String culprit(String message, Map<String, String> parameters) {
        return Pattern.compile("[^\\w-]+")
                .splitAsStream(message)
                .filter(parameters::containsKey)
                .findFirst()
                .orElse("parameters");
    }
}
