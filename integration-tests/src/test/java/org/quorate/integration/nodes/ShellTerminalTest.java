package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.diagnosed.Diagnosed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;

/** The shell and the programs of one node, as a user at a terminal of 80 columns sees them. */
@Tag("system")
@Timeout(90)
class ShellTerminalTest {
    private static final String NETWORK = "127.81." + ProcessHandle.current().pid() % 250 + ".";
    private static final int COLUMNS = 80;
    private static final String PROMPT = "quorate@n1> ";
    private static final String ESCAPE = "\033";

    @TempDir
    static Path directory;

    private static LoneNode node;

    @BeforeAll
    static void start() throws Exception {
        Requires.programs("script", "stty");
        var deploy = Files.createDirectories(directory.resolve("home/deploy"));
        TestPlugin.of("com.example.diagnosed", "1.0.0", Diagnosed.class).write(deploy.resolve("diagnosed.jar"));
        TestPlugin.of("com.example.watched", "1.0.0").write(deploy.resolve("watched.jar"));
        node = LoneNode.start(
                directory,
                LoneNode.configuration("udpu", NETWORK + 1, NETWORK + 2)
                        .replaceFirst("(?s)node \\{\\s+name: n2.*?}", ""));
        Await.until(
                "the node runs its plugins",
                () -> node.shell("example:settings; bundle:diag com.example.watched; file:sync")
                                .exitCode()
                        == 0);
        succeeds("user add alice@pve --email alice@example.com --comment \"" + "A long comment. ".repeat(9)
                + "\"; user token add alice@pve t1");
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    private static String succeeds(String command) throws Exception {
        var result = node.shell(command);
        assertThat(result.exitCode()).as(command + ": " + result.output()).isZero();
        return result.output();
    }

    private static Path distribution() {
        return Path.of("../distribution/target/quorate").toAbsolutePath().normalize();
    }

    /** Runs a command line of sh on a pseudoterminal. */
    private static String atTerminal(String line) {
        var setup = "stty cols %d; unset COLUMNS NO_COLOR; export TERM=xterm PATH='%s':\"$PATH\" QUORATE_HOME='%s'; "
                .formatted(COLUMNS, distribution().resolve("bin"), node.home());
        return Command.of("env", "SHELL=/bin/sh", "script", "-qc", setup + line, "/dev/null")
                .run()
                .output()
                .replace("\r", "");
    }

    private static String withoutColor(String text) {
        return text.replaceAll(ESCAPE + "\\[\\d+m", "");
    }

    /** Returns the words of the commands that list or show something, and that need no argument. */
    private static List<String> listings() throws Exception {
        return Files.readAllLines(distribution().resolve("lib/commands.tsv")).stream()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields[4].matches("(?s)(List|Show).*")
                        && !String.join("\t", fields).contains("\toperand required"))
                .map(fields -> fields[0])
                .filter(words -> !words.startsWith("corosync ") && !words.equals("pvecm leavecheck")) // for programs
                .distinct()
                .toList();
    }

    @Test
    void everyListingFitsAndSaysSomething() throws Exception {
        var shown = new ArrayList<String>();
        for (var command : listings()) {
            var output = new ByteArrayOutputStream();
            try (var channel = ShellSocket.connect(node.home().resolve("run"))) {
                var hello = new Hello(false, "xterm", COLUMNS, 0, "quorate " + command);
                if (ShellCalls.exchange(channel, hello, "", output, OutputStream.nullOutputStream()) != 0) {
                    continue; // this node lacks the device or the server
                }
            }
            var text = withoutColor(output.toString(UTF_8));
            assertThat(text).as(command).isNotBlank().doesNotContainPattern("0x0000000\\d");
            assertThat(text.lines()).as(command).allMatch(line -> line.length() <= COLUMNS, "fits");
            if (text.lines().count() == 1) {
                assertThat(text).as(command + " prints more than titles").doesNotContainPattern("\\w  +\\w");
            }
            assertThat(node.shell("quorate " + command).output())
                    .as(command + " in a pipe")
                    .doesNotContain(ESCAPE);
            shown.add(command);
        }
        assertThat(shown)
                .contains("role list", "cluster status", "vm list", "bundle list", "node threads")
                .hasSizeGreaterThan(80);
    }

    @Test
    void theProgramsAreStyledOnlyAtATerminal() throws Exception {
        var piped = succeeds("role:list");
        for (var line : List.of(
                "quorate role list",
                "pveum role list",
                "pvesh get /access/roles",
                "quorate shell -c 'role list' </dev/null")) {
            var text = withoutColor(atTerminal(line));
            assertThat(text.lines()).as(line).allMatch(row -> row.length() <= COLUMNS, "fits");
            assertThat(text)
                    .as(line)
                    .contains(Pattern.compile("\\w+\\.[\\w.]+")
                            .matcher(piped)
                            .results()
                            .map(found -> found.group())
                            .toList());
        }
        assertThat(atTerminal("quorate role list | cat")).isEqualTo(piped);
        assertThat(atTerminal("quorate role list --json")).isEqualTo(succeeds("json (role:list)"));
        assertThat(atTerminal("quorate status"))
                .contains(ESCAPE + "[32mYes", "n1 (local)")
                .doesNotContain("0x0000");
        assertThat(atTerminal("quorate status | cat")).contains("0x00000001");
        assertThat(atTerminal("NO_COLOR=1 quorate status; TERM=dumb pvecm status"))
                .contains("1 (n1)")
                .doesNotContain(ESCAPE, "0x0000");
        assertThat(atTerminal("quorate group list; quorate group list | wc -c")).isEqualTo("No groups.\n0\n");
        assertThat(atTerminal("quorate host status")).containsPattern("total: [\\d.]+ [GMT]iB");
    }

    @Test
    void oneSpellingWorksInsideAndOutside() throws Exception {
        var roles = succeeds("role:list");
        assertThat(List.of(succeeds("role list"), succeeds("quorate role list"), succeeds("quorate role:list")))
                .containsOnly(roles);
        assertThat(succeeds("user token list alice@pve --json"))
                .isEqualTo(succeeds("json (user:token list alice@pve)"));
        assertThat(succeeds("example settings")).isEqualTo(succeeds("example:settings"));
        assertThat(succeeds("help user token add; quorate user token list --help"))
                .contains("usage: user token add USERID", "usage: user token list");
        assertThat(node.shell("ha stats").output()).contains("unknown command stats; the commands are add,");
        assertThat(atTerminal("quorate help")).containsPattern("Commands of plugins:\\s+example +crash, settings");
    }

    @Test
    void aScriptKeepsTheReleasedShortNames() throws Exception {
        assertThat(succeeds("settings list")).isEqualTo(succeeds("plugin:settings list"));
        assertThat(succeeds("quorate settings list")).isEqualTo(succeeds("settings:list"));
        assertThat(succeeds("status")).contains("Votequorum information");
        try (var prompt = new Prompt()) {
            assertThat(prompt.run("settings list")).contains("org.quorate.clusterfs");
        }
    }

    @Test
    void jsonReachesAFileInEverySpelling() throws Exception {
        var json = "{\"a\":[1,2],\"b\":\"it's 100%\"}";
        var quoted = '"' + json.replace("\"", "\\\"") + '"';
        succeeds("file put script.json " + quoted);
        node.program()
                .run("file", "put", "program.json", json, "--home", node.home().toString());
        try (var prompt = new Prompt()) {
            prompt.run("file put prompt.json " + quoted);
        }
        for (var name : List.of("script", "program", "prompt")) {
            assertThat(succeeds("file show " + name + ".json").strip()).as(name).isEqualTo(json);
        }
        assertThat(succeeds("file show none || echo \"C:\\users\\d {1,2}\""))
                .endsWith("does not exist\nC:\\users\\d {1,2}\n");
    }

    @Test
    void thePromptCompletesWatchesAndPipesPlainText() throws Exception {
        try (var prompt = new Prompt()) {
            assertThat(prompt.run("quorate use\tto\tli\talice@pve")).contains("t1", "TOKENID");
            assertThat(prompt.run("exam\tset\t"))
                    .contains(succeeds("example:settings").strip());
            assertThat(prompt.run("user list | grep --color=never alice")).contains("A long comment. ".repeat(8));
            prompt.type("watch -n 0.1 file show watched.txt\r");
            prompt.until("does not exist");
            succeeds("file put watched.txt appeared");
            prompt.until("appeared");
            prompt.type("q");
            assertThat(prompt.run("threads quorate-ring")).contains("at org.quorate.");
        }
    }

    @Test
    void theHistorySurvivesTheSessionWithoutSecrets() throws Exception {
        try (var prompt = new Prompt()) {
            for (var line : List.of(
                    "user show alice@pve",
                    "fence device add pdu fence_dummy pin=hunter1",
                    "quorate user add bob@pve --password hunter2",
                    "echo hunter333 | user passwd alice@pve",
                    "echo a && each [1] { status:put key hunter4 }",
                    "setings set example pin hunter5",
                    "x = (file put priv/a \"hunter6\")",
                    "echo hunter8 > /nowhere/priv/a",
                    "eval 'tree:put priv/a hunter9'",
                    "watch --wrong tree:put priv/a hunter7")) {
                prompt.run(line);
            }
        }
        assertThat(succeeds("cluster log")).contains("user:passwd alice@pve: done");
        try (var prompt = new Prompt()) {
            assertThat(withoutColor(prompt.run("history")))
                    .contains("user show alice@pve")
                    .doesNotContain("hunter");
        }
        var file = node.home().resolve("run/shell.history");
        assertThat(file).content().doesNotContain("hunter");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void noCommandTakesTheShellAway() throws Exception {
        var commands = new ArrayList<>(
                List.of("frameworklevel 1", "bundlelevel -s 99 org.quorate.shell", "scr:disable ShellServer"));
        for (var bundle : List.of(
                "org.quorate.shell", "org.quorate.config", "org.apache.felix.scr", "org.apache.felix.gogo.runtime")) {
            commands.addAll(List.of("bundle stop " + bundle, "felix:stop " + bundle));
        }
        for (var command : commands) {
            var result = node.shell(command);
            assertThat(result.exitCode()).as(command).isOne();
            assertThat(result.output()).as(command).contains("because the shell needs it");
        }
        succeeds("bundle stop org.quorate.ha.ocf; bundle start org.quorate.ha.ocf");
    }

    @Test
    void aWatchedBundleFollowsItsArtifactThroughTheChecksOfAnUpdate() throws Exception {
        var repository = directory.resolve("repository");
        var jar = Files.createDirectories(repository.resolve("com/example/watched/1-SNAPSHOT"))
                .resolve("watched-1-SNAPSHOT.jar");
        TestPlugin.of("com.example.watched", "1.0.0").write(jar);
        succeeds("bundle watch com.example.watched --artifact com.example:watched:1-SNAPSHOT --repository "
                + repository);

        TestPlugin.of("com.example.watched", "1.0.1").write(jar);
        Await.match("updated", () -> succeeds("bundle watch"));
        assertThat(succeeds("bundle list")).containsPattern("ACTIVE +1.0.1 +com.example.watched");

        TestPlugin.of("com.example.watched", "1.0.2")
                .header("Import-Package", "com.example.absent")
                .write(jar);
        Await.match("failed .*com.example.absent", () -> succeeds("bundle watch"));
        assertThat(succeeds("bundle list")).containsPattern("ACTIVE +1.0.1 +com.example.watched");
        assertThat(succeeds("cluster log")).contains("bundle:update com.example.watched");
        assertThat(succeeds("bundle watch com.example.watched --remove")).isEmpty();
    }

    /** An interactive session. */
    private static final class Prompt implements AutoCloseable {
        private static final String MARK = "mark-42";

        private final FrameChannel channel = ShellSocket.connect(node.home().resolve("run"));

        Prompt() throws IOException {
            channel.write(new Hello(true, "xterm", COLUMNS, 24, "").frame());
            until(PROMPT);
        }

        void type(String text) throws IOException {
            channel.write(new Frame(FrameType.STDIN, text.getBytes(UTF_8)));
        }

        /** Returns the output up to a mark that the echo of the input does not contain. */
        String run(String line) throws IOException {
            type(line + "\recho mark-%(6*7)\r");
            return until(MARK);
        }

        String until(String text) throws IOException {
            var shown = new StringBuilder();
            while (shown.indexOf(text) < 0) {
                shown.append(new String(channel.read().orElseThrow().payload(), UTF_8));
            }
            return shown.toString();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
