package org.quorate.shell.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.felix.gogo.jline.Posix;
import org.apache.felix.gogo.jline.Procedural;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.shell.guard.PluginConverters;
import org.quorate.shell.language.Quotes;
import org.quorate.shell.wire.Hello;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

/** Quotes and lists mean what they mean in bash. */
class LanguageTest {
    private final ThreadIOImpl threadIO = new ThreadIOImpl();
    private final CommandProcessorImpl processor = new CommandProcessorImpl(threadIO);
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void start() {
        threadIO.start();
        add("mark", (_, words) -> words.stream().map(word -> "<" + word + ">").collect(Collectors.joining()));
        add("input", (_, _) -> new String(System.in.readAllBytes(), UTF_8).strip());
        add("fail", (_, _) -> {
            throw new CommandFailedException("refused");
        });
        add("two", (_, _) -> ProgramResult.of(2, "two\n", 2));
        processor.addCommand("gogo", new Posix(processor), "grep");
        List.of("each", "break").forEach(name -> processor.addCommand("gogo", new Procedural(), name));
    }

    @AfterEach
    void stop() {
        processor.stop();
        threadIO.stop();
    }

    private void add(String name, Function function) {
        processor.addCommand("test", function, name);
    }

    private String run(String program) throws Exception {
        var out = new PrintStream(output, true, UTF_8);
        try (var session = new NodeSession.Factory(processor, new PluginConverters(processor, List::of), Map::of)
                .open(Hello.command(""), Set.of(), InputStream.nullInputStream(), out, out)) {
            session.print(session.execute(program), out, out, true);
        }
        var text = output.toString(UTF_8).strip().replace('\n', '/');
        output.reset();
        return text;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x{1,2}y",
                "{1..3}",
                "{\"a\":1,\"b\":[2,{\"c\":null}]}",
                "{ a }",
                "",
                " ",
                "*",
                "~/a?",
                "(a) [b] <c>",
                "50% done",
                "%(1+2)",
                "it's",
                "'a'",
                "a'",
                "C:\\users\\",
                "\\\\u",
                "007",
                "null",
                "a; b | c && d # e",
                "5 $",
                "$x",
                "$(fail)",
                "`a`",
                "a=b",
                "\u00e4\t!"
            })
    void textStaysTextInQuotesAndInVariables(String text) throws Exception {
        var quoted = '"' + text.replaceAll("[\"\\\\$]", "\\\\$0") + '"';
        var shown = "<" + text + ">";
        assertThat(run("mark " + quoted + " " + Quotes.literal(text))).isEqualTo(shown + shown);
        assertThat(run("v = " + quoted + "; mark \"$v\" \"${v}\" \"a $v b\""))
                .isEqualTo(shown + shown + "<a " + text + " b>");
        assertThat(run("f = { mark \"$1\" }; f " + quoted)).isEqualTo(shown);
        assertThat(run("mark $(v = " + quoted + "; 1)x (mark " + quoted + ")")).isEqualTo("<1x><" + shown + ">");
        assertThat(run("mark --o=" + quoted + " " + quoted + "x")).isEqualTo("<--o=" + text + "><" + text + "x>");
        assertThat(run("input <<< " + quoted)).isEqualTo(text.strip());
    }

    @Test
    void anyTextSurvivesQuoting() throws Exception {
        var alphabet = "au'\"\\$%{},*~()[] ;|&#=<>!/";
        var random = new Random(81);
        for (int i = 0; i < 300; i++) {
            var text = random.ints(random.nextInt(7), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            var program = "v = \"" + text.replaceAll("[\"\\\\$]", "\\\\$0") + "\"; mark \"$v\" \"-$v\"";
            assertThat(run(program)).as(program).isEqualTo("<" + text + "><-" + text + ">");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        x = 5; mark "$x" "${x}th" "'$x'" "$x.txt" "is $x." "\\$x"  => <5><5th><'5'><5.txt><is 5.><$x>
        a.b = 1; mark "$a.b" "$none" "a$none" "${none:-d}" "$."   => <1><><a><d><$.>
        l = [a "b,c"]; mark "$l" "${l[1]}" "n=${#l}"              => <a b,c><b,c><n=2>
        mark "is $(mark "{a,b}")" "C:\\users" "a\\nb"              => <is <{a,b}>><C:\\users><a\\nb>
        mark x{1,2} 'a'/ %(1+2) p{1,2}"{a,b}"                     => <[x1, x2]><a/><3><[p1{a,b}, p2{a,b}]>
        m = ["k" = "{1,2}"]; $m get "k" # it's a "comment         => {1,2}
        fail || mark b                                           => refused/<b>
        mark a || mark b                                         => <a>
        mark a && mark b                                         => <a>/<b>
        two && mark b                                            => two
        two || mark b                                            => two/<b>
        fail && mark b || mark c                                 => refused/<c>
        mark a || mark b && mark c                               => <a>/<c>
        mark a | grep --color=never b || mark c                  => <c>
        f = { fail || mark "$1" }; f "{x,y}"                     => refused/<{x,y}>
        each [1 2] { mark $it && break || mark no }              => <1>
        """)
    void programsMeanWhatTheyMeanInBash(String program, String expected) throws Exception {
        assertThat(run(program)).isEqualTo(expected);
    }

    @Test
    void aListContinuesOnTheNextLineAndKeepsItsHereDocument() throws Exception {
        assertThat(run("mark a ||\n mark b")).isEqualTo("<a>");
        assertThat(run("fail || input <<END\n\"{1,2}\"\nEND")).isEqualTo("refused/\"{1,2}\"");
    }

    @Test
    void theLastFailureIsThatOfTheList() {
        assertThatThrownBy(() -> run("fail && mark b")).hasMessage("refused");
        assertThatThrownBy(() -> run("mark a ||")).hasMessageContaining("need a command on each side");
    }
}
