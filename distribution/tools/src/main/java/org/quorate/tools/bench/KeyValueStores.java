package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * Runs etcd or ZooKeeper in the namespaces with {@code stores.sh} and its Java load generators. Both run without
 * fsync, which is comparable to Quorate's {@code synchronous} setting {@code NORMAL}.
 */
final class KeyValueStores {
    private static final String SCRIPT = "stores.sh";
    private static final Path ZOOKEEPER_JAR = Path.of("/usr/share/java/zookeeper.jar");
    private static final int SPARE_SECONDS = 90;

    /** A store, with its name in the scripts, its load generator and the measured operation. */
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
    private final ChildProcesses children;
    private final List<ProcessHandle> servers = new ArrayList<>();

    /**
     * Starts nothing.
     *
     * @param jars the directory with etcd's Java client and its dependencies
     */
    KeyValueStores(Path scripts, Path jars, Namespaces namespaces, ChildProcesses children) {
        this.scripts = scripts;
        this.jars = jars;
        this.namespaces = namespaces;
        this.children = children;
    }

    /** Checks the prerequisites before any measurement. */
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

    /** Starts an empty store. */
    synchronized void start(Store store) throws StartException {
        var argv = new ArrayList<>(List.of("env", "ZK_JAVA_OPTS=-Xmx512m -Dzookeeper.forceSync=no"));
        argv.addAll(namespaces.scriptArgv(SCRIPT, store.word, "start", "--unsafe-no-fsync"));
        var reply = children.run(argv, SPARE_SECONDS);
        if (reply.exitCode() != 0) {
            throw StartException.environment(
                    scripts.resolve(SCRIPT) + ": " + reply.text().strip());
        }
        for (int node = 1; node <= BenchOptions.DEFAULT_NODES; node++) {
            Path file = namespaces.directory(node).resolve(store.word + ".pid");
            try {
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).ifPresent(servers::add);
            } catch (IOException e) {
                throw StartException.environment(file + ": " + IoErrors.describe(e));
            }
        }
    }

    /** Returns the operations per second of clients spread over the servers, after a warm-up of half the duration. */
    double load(Store store, int clients, int sizeBytes, int seconds) throws StartException {
        var endpoints = children.run(namespaces.scriptArgv(SCRIPT, store.word, "endpoints"), SPARE_SECONDS);
        // The two clients need incompatible Netty versions.
        var classes = store == Store.ETCD ? jars + "/*" : ZOOKEEPER_JAR.toString();
        var argv = new ArrayList<>(namespaces.argv("exec", "1"));
        // The clients are source files, and the runtime of the packages has no compiler.
        var java = ModuleLayer.boot().findModule("jdk.compiler").isPresent()
                ? System.getProperty("java.home") + "/bin/java"
                : "java";
        argv.addAll(List.of(java, "-cp", classes));
        argv.addAll(List.of(
                scripts.resolve(store.program).toString(), endpoints.text().strip()));
        argv.addAll(List.of("" + clients, "" + seconds, "" + sizeBytes, store.operation));
        var reply = children.run(argv, SPARE_SECONDS + 2 * seconds);
        // A failed client prints a stack trace, but the program still exits with code 0.
        if (reply.exitCode() != 0 || reply.text().contains("\tat ")) {
            throw StartException.environment(store.program + " failed: " + reason(reply));
        }
        return KeyValues.parse(reply.text()).number("ops_s");
    }

    private static String reason(ChildProcesses.Output reply) {
        return reply.text()
                .lines()
                .filter(line -> line.contains("Exception") || line.contains("error"))
                .findFirst()
                .orElse("exit code " + reply.exitCode());
    }

    /** Kills the servers. After SIGTERM, the last etcd server would wait for the others. */
    synchronized void stop() {
        servers.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(server -> server.onExit().join());
        servers.clear();
    }
}
