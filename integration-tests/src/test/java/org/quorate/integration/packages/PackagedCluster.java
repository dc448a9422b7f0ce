package org.quorate.integration.packages;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Containers on which an operator installs the packages and runs a cluster. */
final class PackagedCluster implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);

    /** The content of {@code src/test/containers/machine/password}. */
    static final String PASSWORD = "password of the test";

    static final String APT = "DEBIAN_FRONTEND=noninteractive apt-get -y -q --no-install-recommends ";

    private final List<Integer> numbers;
    private final Containers machines;

    PackagedCluster(Path directory) throws IOException {
        this(directory, ALL.size());
    }

    PackagedCluster(Path directory, int count) throws IOException {
        numbers = ALL.subList(0, count);
        Packages.copyTo(directory.resolve("share/first"));
        machines = new Containers(directory, count, Debian.selected());
    }

    Containers machines() {
        return machines;
    }

    /** Installs both packages, and adds the names {@code nN-corosync} for the addresses of the second network. */
    void install() {
        machines.typeOnEach(numbers, """
                for n in 1 2 3; do echo "10.10.10.$n n$n-corosync.example.org n$n-corosync"; done >>/etc/hosts
                /opt/site/install-packages /share/first
                """);
    }

    /** Runs {@code pvecm add} without a terminal, and answers its questions. */
    String join(int machine, String arguments) {
        return machines.type(machine, "printf 'yes\\n%s\\n' | pvecm add %s".formatted(PASSWORD, arguments));
    }

    void awaitVotes(int machine, int votes) {
        machines.await(machine, "pvecm status", "Quorate: +Yes.*Total votes: +" + votes + "\n");
    }

    /** Waits until a file that the first machine writes is visible on the others. */
    void awaitReplication(int from, int... others) {
        var text = "written-" + System.nanoTime();
        machines.await(from, "echo " + text + " >/etc/pve/probe; echo stored", "^stored");
        for (int other : others) {
            machines.await(other, "cat /etc/pve/probe", text);
        }
    }

    /** Changes {@code corosync.conf} as the manuals describe, with sed as the editor, and increases its version. */
    void editConfiguration(int machine, String sedScript) {
        machines.type(machine, """
                cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new
                version=$(sed -n 's/.*config_version: //p' /etc/pve/corosync.conf)
                sed -E -i -e '%s' -e "s/config_version: .*/config_version: $((version + 1))/" /etc/pve/corosync.conf.new
                cp /etc/pve/corosync.conf /etc/pve/corosync.conf.bak
                mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
                """.formatted(sedScript));
    }

    /** Prints the journals, for the report of a failed test. */
    void printJournals() {
        numbers.forEach(machine -> machines.attempt(machine, "journalctl --no-pager -n 150 -u 'quorate*'"));
    }

    @Override
    public void close() throws IOException {
        machines.close();
    }
}
