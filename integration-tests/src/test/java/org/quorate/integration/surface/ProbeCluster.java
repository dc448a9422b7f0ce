package org.quorate.integration.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends requests to the programs and nodes of a distribution. Node {@code nN} has the home {@code nN} and the address 127.0.1.N. */
final class ProbeCluster {
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{(url:)?([a-z-]+)}}");
    private static final long PROGRAM_TIMEOUT_SECONDS = 120;

    private final Path distribution;
    private final Path directory;
    private final Map<String, String> variables = new ConcurrentHashMap<>();
    private final Map<String, RestClient> clientsByCa = new ConcurrentHashMap<>();

    ProbeCluster(Path distribution, Path directory) {
        this.distribution = distribution;
        this.directory = directory;
    }

    Path distribution() {
        return distribution;
    }

    void set(String variable, String value) {
        variables.put(variable, value);
    }

    /** Sends the request of a probe once. A shell command runs as {@code json (COMMAND)}. */
    Reply send(Probe probe) throws IOException, InterruptedException {
        var request = expand(probe.request());
        var input = expand(probe.option("input").orElse("").replace("\\n", "\n").replace("\\t", "\t"));
        if (request.startsWith(Probe.SHELL)) {
            return command(probe, "json (" + request.substring(Probe.SHELL.length()) + ")", input);
        }
        if (request.startsWith(Probe.PROGRAM)) {
            return program(probe, input);
        }
        var words = List.of(request.split(" ", 3));
        var text = words.size() > 2 ? words.getLast() : "";
        var type = text.startsWith("{") ? "application/json" : RestClient.FORM;
        var body = text.getBytes(UTF_8);
        var upload = probe.option("upload");
        if (upload.isPresent() || !input.isEmpty()) {
            type = "application/octet-stream";
            body = upload.isPresent() ? Files.readAllBytes(directory.resolve(upload.get())) : input.getBytes(UTF_8);
        }
        var caller = expand(probe.option("as").orElse(RestClient.ROOT));
        return rest(probe.node()).call(api(probe.node()), caller, words.get(0), words.get(1), type, body);
    }

    Reply get(String node, String path) throws IOException, InterruptedException {
        return rest(node).call(api(node), RestClient.ROOT, "GET", path, RestClient.FORM, new byte[0]);
    }

    ShellClient shell(String node) {
        return new ShellClient(directory.resolve(node));
    }

    /** Starts the program of a probe. Its output goes to the file {@code NODE.log}. */
    Process start(Probe probe) throws IOException {
        return script(probe, "exec ")
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(probe.node() + ".log").toFile())
                .start();
    }

    /** Returns the exit code of a process; kills it if it does not exit in time. */
    static int exitCode(Process process) throws IOException, InterruptedException {
        if (!process.waitFor(PROGRAM_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException("the program did not exit within " + PROGRAM_TIMEOUT_SECONDS + " s");
        }
        return process.exitValue();
    }

    private Reply command(Probe probe, String command, String input) throws IOException {
        try {
            return shell(probe.node()).run(command, input);
        } catch (EOFException e) {
            if (probe.option("may").filter("close the session"::equals).isEmpty()) {
                throw e;
            }
            return new Reply(0, "", e.toString());
        }
    }

    private Reply program(Probe probe, String input) throws IOException, InterruptedException {
        var output = Files.createTempFile(directory, "program", ".out");
        var errors = Files.createTempFile(directory, "program", ".err");
        var process = script(probe, "")
                .redirectInput(Files.writeString(Files.createTempFile(directory, "program", ".in"), input)
                        .toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        return new Reply(
                exitCode(process),
                new String(Files.readAllBytes(output), UTF_8),
                new String(Files.readAllBytes(errors), UTF_8));
    }

    private ProcessBuilder script(Probe probe, String prefix) throws IOException {
        var script = prefix + expand(probe.request().substring(Probe.PROGRAM.length()));
        var builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        var environment = builder.environment();
        environment.put("QUORATE_HOME", directory.resolve(probe.node()).toString());
        environment.put(
                "PATH",
                String.join(
                        File.pathSeparator,
                        distribution.resolve("bin").toString(),
                        directory.resolve("fixture/bin").toString(),
                        System.getenv("PATH")));
        return builder;
    }

    private static String api(String node) {
        return "https://127.0.1." + node.substring(1) + ":8006/api2/json";
    }

    /** Selects the client by the node's CA, which changes when the node joins a cluster. */
    private RestClient rest(String node) throws IOException {
        var ca = shell(node).output("tree:cat pve-root-ca.pem");
        var client = clientsByCa.get(ca);
        if (client == null) {
            try {
                client = new RestClient(ca);
            } catch (GeneralSecurityException e) {
                throw new IOException("the CA certificate of " + node + " is invalid", e);
            }
            clientsByCa.put(ca, client);
        }
        return client;
    }

    /** Replaces {@code {{NAME}}} and {@code {{url:NAME}}} with saved values. */
    String expand(String text) throws IOException {
        var matcher = VARIABLE.matcher(text);
        var result = new StringBuilder();
        while (matcher.find()) {
            var value = variables.get(matcher.group(2));
            if (value == null) {
                throw new IOException("no earlier probe has saved " + matcher.group(2));
            }
            matcher.appendReplacement(
                    result,
                    Matcher.quoteReplacement(matcher.group(1) == null ? value : URLEncoder.encode(value, UTF_8)));
        }
        return matcher.appendTail(result).toString();
    }
}
