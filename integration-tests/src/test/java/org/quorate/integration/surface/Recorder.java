package org.quorate.integration.surface;

import static java.util.stream.Collectors.groupingBy;

import jakarta.json.JsonString;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.quorate.integration.nodes.Await;

/**
 * Runs the probes against a distribution and writes a recording. Prints every request with its reply. The script
 * {@code src/test/surface/record} runs this program in namespaces of its own, and describes the arguments.
 */
public final class Recorder {
    private static final Pattern TASK = Pattern.compile("\\{\"data\":\"(UPID:([^:]+):[^\"]+)\"}");
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("quorate.surface.timeout", 90));
    private static final int MAX_PRINTED_CHARACTERS = 2000;

    /** Each failed step can take the whole timeout, and later steps usually fail for the same reason. */
    private static final int MAX_FAILURES = Integer.getInteger("quorate.surface.failures", 3);

    private record Started(Probe probe, Process process) {}

    private final ProbeCluster cluster;
    private final Recording recording = new Recording();
    private final Map<String, Started> nodes = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    private Recorder(ProbeCluster cluster) {
        this.cluster = cluster;
    }

    /** Takes the distribution, its release or {@code next}, the probe directory, the working directory and the output directory. */
    public static void main(String[] arguments) throws IOException {
        var release =
                Optional.of(arguments[1]).filter(name -> !name.equals("next")).map(Version::parse);
        var recorder = new Recorder(new ProbeCluster(Path.of(arguments[0]), Path.of(arguments[3])));
        var probes = Probe.readAll(Path.of(arguments[2])).stream()
                .filter(probe -> release.isEmpty() || probe.since().compareTo(release.get()) <= 0)
                .toList();
        recorder.runAll(probes);
        recorder.recording.write(Path.of(arguments[4]));
        recorder.failures.forEach(System.err::println);
        System.exit(recorder.failures.isEmpty() ? 0 : 1);
    }

    /** Runs the files in order, and those whose names begin with the same number concurrently. */
    private void runAll(List<Probe> probes) {
        var stages = probes.stream()
                .collect(groupingBy(probe -> probe.file().split("-", 2)[0], TreeMap::new, groupingBy(Probe::file)));
        for (var files : stages.values()) {
            try (var threads = Executors.newCachedThreadPool()) {
                files.values().forEach(file -> threads.execute(() -> runFile(file)));
            }
        }
    }

    private void runFile(List<Probe> probes) {
        for (var probe : probes) {
            if (failures.size() >= MAX_FAILURES) {
                return;
            }
            try {
                run(probe);
            } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
                System.out.println("FAILED " + probe.key() + ": " + e);
                failures.add(probe.file() + ": " + probe.key() + ": " + e);
            }
        }
    }

    private void run(Probe probe) throws IOException, InterruptedException {
        switch (probe.verb()) {
            case OK, REFUSE -> record(probe, send(probe));
            case SETUP -> {
                var reply = send(probe);
                if (!Reply.isSuccess(reply.status()) && probe.option("until").isEmpty()) {
                    throw new IOException(reply.toString());
                }
            }
            case START -> nodes.put(probe.node(), new Started(probe, cluster.start(probe)));
            case STOP -> {
                var node = nodes.remove(probe.request());
                if (node == null) {
                    throw new IOException("this node was not started");
                }
                node.process().destroy();
                record(node.probe(), new Reply(ProbeCluster.exitCode(node.process()), "", ""));
            }
            case INVENTORY -> new Inventory(cluster, probe.request()).addTo(recording);
            case NO_SUCCESS, NO_REFUSAL, FORWARDS -> {}
        }
    }

    private Reply send(Probe probe) throws IOException, InterruptedException {
        long start = System.nanoTime();
        var until = probe.option("until");
        var reply =
                until.isPresent() ? poll(cluster.expand(until.get()), () -> cluster.send(probe)) : cluster.send(probe);
        var task = TASK.matcher(reply.output().strip());
        // The tasks below /cluster/config restart the node, so the probe files wait for them.
        if (task.matches() && !probe.request().contains(" /cluster/config")) {
            var path = "/nodes/" + task.group(2) + "/tasks/" + task.group(1) + "/status";
            System.out.println("task " + poll("\"stopped\"", () -> cluster.get(probe.node(), path)));
        }
        var text = reply.toString();
        System.out.printf(
                "%s %s (%d ms)%n    %s%n",
                probe.verb(),
                probe.key(),
                Duration.ofNanos(System.nanoTime() - start).toMillis(),
                text.substring(0, Math.min(text.length(), MAX_PRINTED_CHARACTERS))
                        .replace("\n", "\n    "));
        var save = probe.option("save");
        if (save.isPresent()) {
            var words = save.get().split(" ", 2);
            cluster.set(words[0], capture(words[1], reply));
        }
        return reply;
    }

    private interface Request {
        Reply send() throws IOException, InterruptedException;
    }

    private static Reply poll(String expression, Request request) {
        var pattern = Pattern.compile(expression, Pattern.DOTALL);
        var result = new AtomicReference<>(new Reply(-1, "", ""));
        Await.within(TIMEOUT, "the reply matches " + expression, () -> {
            var reply = request.send();
            if (!pattern.matcher(reply.toString()).find()) {
                throw new IOException(reply.toString());
            }
            result.set(reply);
            return true;
        });
        return result.get();
    }

    private static String capture(String expression, Reply reply) throws IOException {
        var matcher = Pattern.compile(expression, Pattern.DOTALL).matcher(reply.output());
        if (!matcher.find()) {
            throw new IOException(expression + " is not in the reply " + reply);
        }
        return matcher.group(1);
    }

    /** A program's text can look like a JSON number, and {@code json} prints an empty string for a command without a result. */
    private static boolean isResult(Probe probe, JsonValue value) {
        if (!probe.request().startsWith(Probe.SHELL)) {
            return value instanceof JsonStructure;
        }
        return probe.option("may").isEmpty()
                && !(value instanceof JsonString text && text.getString().isEmpty());
    }

    private void record(Probe probe, Reply reply) throws IOException {
        var ignored =
                probe.option("ignore").map(paths -> List.of(paths.split(" "))).orElse(List.of());
        var facts = new TreeMap<String, String>();
        facts.put(Recording.STATUS, Integer.toString(reply.status()));
        Shape.json(reply.output())
                .filter(value -> isResult(probe, value))
                .ifPresent(value -> facts.putAll(Shape.of(value, ignored)));
        var value = probe.option("value");
        if (value.isPresent()) {
            facts.put("value", capture(value.get(), reply));
        }
        recording.put(probe.file(), probe.key(), facts);
    }
}
