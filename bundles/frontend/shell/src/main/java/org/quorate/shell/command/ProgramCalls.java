package org.quorate.shell.command;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.stream.Collectors;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.operations.OperationIndex;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.names.NounCommand;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** Runs a command for a program such as {@code qm}. The arguments arrive URL-encoded, because Gogo's quotes cannot carry every text. */
@Component(service = ProgramCalls.class)
@GogoCommand(
        scope = "quorate",
        function = {"__call", "__plugins"})
public final class ProgramCalls {
    /** Returns the commands of plugins for {@code quorate help}, one {@code NOUN VERB} per line. */
    public String __plugins(CommandSession session) {
        return NounCommand.nouns(session).stream()
                .flatMap(noun -> NounCommand.verbs(session, noun).stream().map(verb -> noun + ":" + verb))
                .filter(name -> session.get(name) instanceof GuardedCommand command && !command.isBuiltIn())
                .filter(name -> OperationIndex.INSTALLED.absence(name).isEmpty()) // not a replaced built-in bundle
                .map(name -> Table.printable(name.replace(':', ' ')))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the result of the command, which is audited as if it had been typed. */
    public @Nullable Object __call(CommandSession session, String command, String[] encoded) throws Exception {
        if (!(session.get(command) instanceof Function function)) {
            throw new CommandFailedException(OperationIndex.INSTALLED
                    .absence(command)
                    .orElse("command not found: " + command.replace(':', ' ') + "; see 'quorate help'"));
        }
        var arguments = new ArrayList<Object>();
        for (var argument : encoded) {
            arguments.add(URLDecoder.decode(argument, StandardCharsets.UTF_8));
        }
        return function.execute(session, arguments);
    }
}
