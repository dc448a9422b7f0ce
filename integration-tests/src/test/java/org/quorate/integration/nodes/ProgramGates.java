package org.quorate.integration.nodes;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.quorate.integration.corosync.Command;

/** Holds a node's {@code qemu-img} or {@code qemu-nbd} before or after its work on one guest's disk, so that a test can act between two steps. */
record ProgramGates(Path directory) {
    /** The gate is a named pipe, on which the script blocks. It opens the pipe before it reports, so the test's write cannot block. */
    private static final String SCRIPT = """
            #!/bin/bash
            gates=${0%/*}
            program=${0##*/}
            step=$1
            [ "$program" = qemu-nbd ] && step=nbd
            arguments=$*
            pass() {
                for guest in $(grep -oP '(?<=vm-)[0-9]+' <<< "$arguments"); do
                    if [ -p "$gates/$guest.pipe" ] && [ "$(< "$gates/$guest.step")" = "$1-$step" ]; then
                        { touch "$gates/$guest.reached"; read -r; } <> "$gates/$guest.pipe"
                    fi
                done
            }
            pass before
            grep -qs "after-$step" "$gates"/*.step || exec "/usr/bin/$program" "$@"
            setpriv --pdeathsig KILL "/usr/bin/$program" "$@" || exit
            pass after
            """;

    /** Restarts a node with the gated programs. */
    void install(TestCluster cluster, int node) throws IOException {
        Files.createDirectories(directory);
        for (var program : new String[] {"qemu-img", "qemu-nbd"}) {
            Files.setPosixFilePermissions(
                    Files.writeString(directory.resolve(program), SCRIPT),
                    PosixFilePermissions.fromString("rwx------"));
        }
        if (cluster.isRunning(node)) {
            cluster.end(node);
        }
        cluster.restart(node, directory);
        cluster.awaitVotes(node, 3);
        Await.match(
                "(?=.*tree=synced)(?=.*mounted=yes)",
                () -> cluster.shell(node, "node:state").output());
    }

    /** Holds the next program that works on a guest's disk, at a step such as {@code after-convert} or {@code before-nbd}. */
    void close(int guest, String step) throws IOException, InterruptedException {
        Files.writeString(directory.resolve(guest + ".step"), step);
        Command.of("mkfifo", directory.resolve(guest + ".pipe").toString()).output();
    }

    boolean isReached(int guest) {
        return Files.exists(directory.resolve(guest + ".reached"));
    }

    /** Lets the program continue, if it is still alive. */
    void open(int guest) throws IOException {
        var pipe = directory.resolve(guest + ".pipe");
        try (var writer = new RandomAccessFile(pipe.toFile(), "rw")) {
            Files.delete(pipe);
            writer.write('\n');
        }
    }
}
