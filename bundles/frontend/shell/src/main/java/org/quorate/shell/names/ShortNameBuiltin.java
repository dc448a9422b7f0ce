package org.quorate.shell.names;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.apache.felix.gogo.jline.Builtin;
import org.apache.felix.service.command.CommandSession;
import org.quorate.shell.guard.GuardedCommand;

/** Gogo's built-in commands, with a {@code type} that describes the command that a short name runs. */
public final class ShortNameBuiltin extends Builtin {
    /** Gogo searches the variable {@code SCOPE} itself, so it gets a view of the session in which the resolved scope comes first. */
    @Override
    public boolean type(CommandSession session, String[] arguments) throws Exception {
        if (arguments.length == 0
                || arguments[arguments.length - 1].contains(":")
                || !(ShortNameSession.commandOf(session, arguments[arguments.length - 1])
                        instanceof GuardedCommand command)) {
            return super.type(session, arguments);
        }
        var scopes = command.name().split(":", 2)[0] + ":" + session.get("SCOPE");
        var view = (CommandSession) Proxy.newProxyInstance(
                CommandSession.class.getClassLoader(),
                new Class<?>[] {CommandSession.class},
                (_, method, values) ->
                        method.getName().equals("get") && Arrays.asList(values).contains("SCOPE")
                                ? scopes
                                : method.invoke(session, values));
        return super.type(view, arguments);
    }
}
