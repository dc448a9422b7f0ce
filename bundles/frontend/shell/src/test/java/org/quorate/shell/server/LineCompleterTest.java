package org.quorate.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.jline.reader.Candidate;
import org.jline.reader.Parser.ParseContext;
import org.jline.reader.impl.DefaultParser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.containment.PluginOrigin;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;
import org.quorate.shell.guard.CommandService;
import org.quorate.shell.guard.GuardedCommand;

class LineCompleterTest {
    private final CommandProcessorImpl processor = new CommandProcessorImpl();
    private final CommandSession session = processor.createSession(
            InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());

    @BeforeEach
    void addCommands() {
        add("plugin", "list", List.of(Map.of("name", "com.example.a")));
        add("complete", "__node", List.of("n1", "n2"));
        add("quorate", "__tree", List.of(new Candidate("nodes/")));
    }

    @AfterEach
    void close() {
        session.close();
    }

    private void add(String scope, String name, Object result) {
        var proxy = new CommandProxy((Function) (_, _) -> result, name);
        processor.addCommand(
                scope,
                new GuardedCommand(scope, name, proxy, new CommandService(new PluginOrigin(scope, "1", true), proxy)),
                name);
    }

    @ParameterizedTest
    @CsvSource({
        "user token add, id, 'user:token ', add",
        "user token add, id, 'user:token list -', ''",
        "user token add, id, 'user:token add -', --mode",
        "user token add, id, 'user:token add --mode ', fast slow",
        "user token add, node, 'user:token add --mode fast ', n1 n2",
        "plugin remove, name, 'plugin:remove ', com.example.a",
        "file show, path, 'file:show ', nodes/",
        "acl add, path, 'acl:add ', ''"
    })
    void theSyntaxDeterminesTheCandidates(String words, String operand, String line, String expected) {
        var syntax = new CommandSyntax(
                List.of(words.split(" ")),
                "",
                List.of(new Argument(List.of(operand), "VALUE", "", true, false, List.of())),
                List.of(new Argument(List.of("mode"), "MODE", "", false, false, List.of("fast", "slow"))),
                false);

        var candidates = new LineCompleter(session)
                .complete(syntax, new DefaultParser().parse(line, line.length(), ParseContext.COMPLETE));

        assertThat(candidates.stream().map(Candidate::value).collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }
}
