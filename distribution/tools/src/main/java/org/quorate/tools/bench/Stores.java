package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/**
 * etcd and ZooKeeper in the namespaces, one at a time, run by {@code stores.sh} and loaded by the Java programs beside it. Neither waits
 * for a disk, like our {@code synchronous} {@code NORMAL}.
 */
final class Stores {
    private static final String SCRIPT = "stores.sh";
    private static final Path ZOOKEEPER_JAR = Path.of("/usr/share/java/zookeeper.jar");
    private static final int SPARE_SECONDS = 90;

    /** With what the scripts call it, its load program, and what that is to do. */
    enum Store {
        ZOOKEEPER("ZooKeeper", "zk", "ZkBench.java", "create"),
        ETCD("etcd", "etcd", "EtcdBench.java", "put");

        private final String text;
        private final String word;
        private final String program;
        private final String operation;

        Store(String text, String word, String program, String operation) {
            this.text = text;
            this.word = word;
            this.program = program;
            this.operation = operation;
        }

        String text() {
            return text + " " + operation;
        }
    }

    private final Path scripts;
    private final Path jars;
    private final Namespaces namespaces;
    private final Children children;
    private final List<ProcessHandle> servers = new ArrayList<>();

    /**
     * Nothing is started yet.
     *
     * @param jars folder with etcd's Java client and all that it needs
     */
    Stores(Path scripts, Path jars, Namespaces namespaces, Children children) {
        this.scripts = scripts;
        this.jars = jars;
        this.namespaces = namespaces;
        this.children = children;
    }

    /** Says what is missing, before anything is measured. */
    void check() throws StartException {
        if (!Files.isDirectory(jars)) {
            throw StartException.environment(
                    "--store-jars " + jars + " is not a directory; it must contain jetcd-core and its dependencies");
        }
        var etcd = children.run(List.of("env", "etcd", "--version"), SPARE_SECONDS);
        if (etcd.exitCode() != 0 || !Files.exists(ZOOKEEPER_JAR)) {
            throw StartException.environment("etcd or ZooKeeper is missing; install etcd-server and zookeeper");
        }
    }

    /** With nothing in it. */
    synchronized void start(Store store) throws StartException {
        var words = new ArrayList<>(List.of("env", "ZK_JAVA_OPTS=-Xmx512m -Dzookeeper.forceSync=no"));
        words.addAll(namespaces.wordsOf(SCRIPT, store.word, "start", "--unsafe-no-fsync"));
        var answer = children.run(words, SPARE_SECONDS);
        if (answer.exitCode() != 0) {
            throw StartException.environment(
                    scripts.resolve(SCRIPT) + ": " + answer.text().strip());
        }
        for (int node = 1; node <= BenchOptions.USUAL_NODES; node++) {
            Path file = namespaces.folder(node).resolve(store.word + ".pid");
            try {
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).ifPresent(servers::add);
            } catch (IOException e) {
                throw StartException.environment(file + ": " + Reason.of(e));
            }
        }
    }

    /** Operations in a second, of clients that are spread over the servers; they warm up for half as long before. */
    double load(Store store, int clients, int sizeBytes, int seconds) throws StartException {
        var endpoints = children.run(namespaces.wordsOf(SCRIPT, store.word, "endpoints"), SPARE_SECONDS);
        // Never both: each has a Netty that the other cannot use.
        var classes = store == Store.ETCD ? jars + "/*" : ZOOKEEPER_JAR.toString();
        var words = new ArrayList<>(namespaces.words("exec", "1"));
        words.addAll(List.of(System.getProperty("java.home") + "/bin/java", "-cp", classes));
        words.addAll(List.of(
                scripts.resolve(store.program).toString(), endpoints.text().strip()));
        words.addAll(List.of("" + clients, "" + seconds, "" + sizeBytes, store.operation));
        var answer = children.run(words, SPARE_SECONDS + 2 * seconds);
        // A client that fails prints a trace and does nothing more, while the program ends well.
        if (answer.exitCode() != 0 || answer.text().contains("\tat ")) {
            throw StartException.environment(store.program + " failed: " + reason(answer));
        }
        return KeyValues.parse(answer.text()).number("ops_s");
    }

    private static String reason(Children.Answer answer) {
        return answer.text()
                .lines()
                .filter(line -> line.contains("Exception") || line.contains("error"))
                .findFirst()
                .orElse("exit code " + answer.exitCode());
    }

    /** Kills the servers that run; asked to end, the last of etcd's would wait for the others. */
    synchronized void stop() {
        servers.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(server -> server.onExit().join());
        servers.clear();
    }
}
