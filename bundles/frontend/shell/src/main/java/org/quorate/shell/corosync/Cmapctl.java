package org.quorate.shell.corosync;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.KeyMap;
import org.quorate.config.cmap.KeyRefusedException;
import org.quorate.shell.result.ExitCodes;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

/** {@code corosync-cmapctl}: configuration and state as keys. */
@Component(service = Function.class)
@GogoCommand(scope = "corosync", function = "corosync-cmapctl")
public final class Cmapctl extends CorosyncProgram {
    private static final Duration LOOK = Duration.ofMillis(200);

    private static final String USAGE = """

            usage:  corosync-cmapctl [-b] [-DdghsqTCt] [-p filename] [-m map] [params...]

                -b show binary values

                -m select map to use
                      The  default  map is 'icmap' which contains configuration information and some runtime variables used by corosync.\s
                      A 'stats' map is also available which displays network statistics - in great detail when knet is used as the transport.
            Set key:
                corosync-cmapctl -s key_name type value

                where type is one of ([i|u][8|16|32|64] | flt | dbl | str | bin)
                for bin, value is file name (or - for stdin)

                map can be either 'icmap' (the default) which contains corosync
                configuration information, or 'stats' which contains statistics
                about the networking and IPC traffic in some detail.

            Clear stats:
                corosync-cmapctl -C [knet|ipc|totem|schedmiss|all]
                The 'stats' map is implied

            Load settings from a file:
                corosync-cmapctl -p filename

                the format of the file is:
                [^[^]]<key_name>[ <type> <value>]
                Keys prefixed with single caret ('^') are deleted (see -d).
                Keys (actually prefixes) prefixed with double caret ('^^') are deleted by prefix (see -D).
                <type> and <value> are optional (not checked) in above cases.
                Other keys are set (see -s) so both <type> and <value> are required.

            Delete key:
                corosync-cmapctl -d key_name...

            Delete multiple keys with prefix:
                corosync-cmapctl -D key_prefix...

            Get key:
                corosync-cmapctl [-b] -g key_name...

            Quiet mode:
                corosync-cmapctl [-b] -q -g key_name...

            Display all keys:
                corosync-cmapctl [-b]

            Display keys with prefix key_name:
                corosync-cmapctl [-b] key_name...

            Track changes on keys with key_name:
                corosync-cmapctl [-b] -t key_name

            Track changes on keys with key prefix:
                corosync-cmapctl [-b] -T key_prefix

            """;

    private final KeyMap keyMap;

    /** Of this node. */
    @Activate
    public Cmapctl(@Reference KeyMap keyMap) {
        super(Options.Syntax.CMAPCTL, USAGE, false);
        this.keyMap = keyMap;
    }

    @Override
    String changingOptions() {
        return "sdDpC";
    }

    @Override
    ProgramResult run(Options options, CommandSession session)
            throws CommandFailedException, IOException, InterruptedException {
        var map = options.value('m').orElse("icmap");
        if (!List.of("default", "icmap", "stats").contains(map)) {
            return ProgramResult.failed("invalid map name, must be 'default', 'icmap' or 'stats'");
        }
        boolean statistics = map.equals("stats");
        var words = options.rest();
        if (options.has('h')) {
            return usage();
        }
        if (options.has('C')) {
            return clear(options.values().getOrDefault('C', ""));
        }
        if (options.has('p')) {
            return apply(KeySetting.ofFile(Path.of(options.values().getOrDefault('p', ""))), statistics);
        }
        boolean needsKey = List.of('g', 's', 'd', 'D', 't', 'T').stream().anyMatch(options::has);
        if (needsKey && words.isEmpty()) {
            return ProgramResult.failed("Expected key after options");
        }
        if (options.has('s')) {
            return words.size() < 3
                    ? ProgramResult.failed("At least 3 parameters are expected for set")
                    : apply(List.of(KeySetting.of(words, session.getKeyboard())), statistics);
        }
        if (options.has('D')) {
            return apply(words.stream().map(KeySetting.DeletePrefix::new).toList(), statistics);
        }
        if (options.has('d')) {
            return apply(words.stream().map(KeySetting.Delete::new).toList(), statistics);
        }
        if (options.has('t') || options.has('T')) {
            return track(statistics, words.getFirst(), options.has('T'), session);
        }
        var keys = keys(statistics);
        var style = new Style(options.has('q'), options.has('b'));
        return options.has('g') ? get(keys, words, style) : list(keys, words, style);
    }

    private SortedMap<String, CmapValue> keys(boolean statistics) throws CommandFailedException {
        try {
            return statistics ? keyMap.statistics() : keyMap.keys();
        } catch (KeyRefusedException e) {
            throw new CommandFailedException(e.reason());
        }
    }

    private ProgramResult clear(String what) throws CommandFailedException {
        if (!List.of("knet", "totem", "ipc", "schedmiss", "all").contains(what)) {
            return ProgramResult.failed("argument to -C should be 'knet', 'totem', 'ipc', 'schedmiss' or 'all'");
        }
        try {
            keyMap.clearStatistics(what);
        } catch (KeyRefusedException e) {
            throw new CommandFailedException(e.reason());
        }
        return ProgramResult.done();
    }

    /** One after the other, whatever becomes of those before. With the original it is no error if a prefix cannot be deleted. */
    private ProgramResult apply(List<? extends KeySetting> settings, boolean statistics)
            throws CommandFailedException, InterruptedException {
        var told = new StringBuilder();
        int code = ExitCodes.OK;
        for (var setting : settings) {
            try {
                switch (setting) {
                    case KeySetting.Set set -> told.append(keyMap.set(set.key(), set.value()));
                    case KeySetting.Delete delete -> told.append(keyMap.delete(delete.key()));
                    case KeySetting.DeletePrefix delete -> {
                        for (var key : keys(statistics).keySet()) {
                            if (key.startsWith(delete.key())) {
                                told.append(deleteOther(key));
                            }
                        }
                    }
                }
            } catch (KeyRefusedException e) {
                told.append(setting.failure()).append(". Error ").append(e.code());
                told.append(e.reason().isEmpty() ? "\n" : "\n" + e.reason() + "\n");
                code = ExitCodes.FAILED;
            }
        }
        return new ProgramResult(code, "", told.toString(), Optional.empty());
    }

    /** A prefix takes no settings of the cluster along. */
    private String deleteOther(String key) throws KeyRefusedException, InterruptedException {
        return keyMap.added().containsKey(key)
                ? keyMap.delete(key)
                : new KeySetting.Delete(key).failure() + ". Error CS_ERR_ACCESS\n";
    }

    private static ProgramResult get(SortedMap<String, CmapValue> keys, List<String> words, Style style) {
        var errors = new StringBuilder();
        var found = new TreeMap<String, CmapValue>();
        for (var word : words) {
            var value = keys.get(word);
            if (value == null) {
                errors.append("Can't get key ").append(word).append(". Error CS_ERR_NOT_EXIST\n");
            } else {
                found.put(word, value);
            }
        }
        int code = errors.isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
        return new ProgramResult(
                code, text(found, style), errors.toString(), errors.isEmpty() ? Optional.of(found) : Optional.empty());
    }

    private static ProgramResult list(SortedMap<String, CmapValue> keys, List<String> prefixes, Style style) {
        var text = new StringBuilder();
        var all = new TreeMap<String, CmapValue>();
        for (var prefix : prefixes.isEmpty() ? List.of("") : prefixes) {
            var found = new TreeMap<String, CmapValue>(keys);
            found.keySet().removeIf(key -> !key.startsWith(prefix));
            text.append(text(found, style));
            all.putAll(found);
        }
        return ProgramResult.of(all.isEmpty() ? ExitCodes.FAILED : ExitCodes.OK, text.toString(), all);
    }

    /** Until the input ends or has a q in it. */
    private ProgramResult track(boolean statistics, String word, boolean prefix, CommandSession session)
            throws CommandFailedException, InterruptedException {
        Predicate<String> wanted = prefix ? key -> key.startsWith(word) : word::equals;
        PrintStream console = session.getConsole();
        console.println("Type \"q\" to finish");
        var over = new CountDownLatch(1);
        Thread.ofVirtual().name("shell-quit").start(() -> awaitQuit(session.getKeyboard(), over));
        var before = keys(statistics);
        while (!over.await(LOOK.toNanos(), TimeUnit.NANOSECONDS)) {
            var after = keys(statistics);
            var touched = new TreeMap<>(before);
            touched.putAll(after);
            for (var key : touched.keySet()) {
                var old = before.get(key);
                var next = after.get(key);
                if (wanted.test(key) && next == null && old != null) {
                    console.println("delete> " + Style.PLAIN.line(key, old));
                } else if (wanted.test(key) && next != null && !next.equals(old)) {
                    console.println((old == null ? "create> " : "modify> ") + Style.PLAIN.line(key, next));
                }
            }
            before = after;
        }
        return ProgramResult.done();
    }

    private static void awaitQuit(InputStream input, CountDownLatch over) {
        try {
            for (int c = input.read(); c >= 0 && c != 'q'; c = input.read()) {}
        } catch (IOException _) {
            // the client is gone
        }
        over.countDown();
    }

    private static String text(SortedMap<String, CmapValue> keys, Style style) {
        var text = new StringBuilder();
        keys.forEach((key, value) -> text.append(style.line(key, value)).append('\n'));
        return text.toString();
    }

    /** How a key is shown: its value alone, and whether bytes are shown at all. */
    private record Style(boolean quiet, boolean binary) {
        private static final Style PLAIN = new Style(false, false);

        private String line(String key, CmapValue value) {
            if (value.type().equals("bin") && !binary) {
                return quiet ? "" : key + " (bin)";
            }
            return quiet ? value.text() : key + " (" + value.type() + ") = " + value.text();
        }
    }
}
