package org.quorate.fence.ipmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentAnswer.Failed;
import org.quorate.spi.fence.AgentAnswer.Power;

/** With the service processor that the OpenIPMI project simulates. Its node is a file. */
@Tag("system")
class IpmiAgentTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Path SIMULATOR = Path.of("/usr/bin/ipmi_sim");

    /** Of this process alone, so that the port is free. */
    private static final String ADDRESS = address(ProcessHandle.current().pid());

    private static final String PORT = freePort();

    @TempDir
    static Path folder;

    private static Process simulator;

    private final IpmiAgent agent = new IpmiAgent();

    private static String address(long pid) {
        return "127.99." + pid / 250 % 250 + "." + (1 + pid % 250);
    }

    private static String freePort() {
        try (var probe = new DatagramSocket(0, InetAddress.getByName(ADDRESS))) {
            return Integer.toString(probe.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        boolean installed = Files.isExecutable(SIMULATOR);
        if (!installed) {
            System.err.println("SKIPPED: the tests with a service processor need the package openipmi");
        }
        assumeTrue(installed, "the package openipmi is not installed");
        var power = Files.writeString(folder.resolve("power"), "1");
        var script = Files.writeString(folder.resolve("chassis"), """
                #!/bin/sh
                while [ $# -gt 0 ]; do
                    case "$1" in
                        get) echo "power:$(cat %1$s)"; exit ;;
                        set) [ "$2" = power ] && printf "$3" > %1$s; exit ;;
                    esac
                    shift
                done
                """.formatted(power));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Files.writeString(folder.resolve("lan.conf"), """
                name "node"
                set_working_mc 0x20
                  startlan 1
                    addr %s %s
                    priv_limit admin
                    allowed_auths_callback none md2 md5 straight
                    allowed_auths_user none md2 md5 straight
                    allowed_auths_operator none md2 md5 straight
                    allowed_auths_admin none md2 md5 straight
                    guid a123456789abcdefa123456789abcdef
                  endlan
                  chassis_control "%s"
                  user 2 true "admin" "secret" admin 10 none md2 md5 straight
                """.formatted(ADDRESS, PORT, script));
        Files.writeString(folder.resolve("cmd.emu"), """
                mc_setbmc 0x20
                mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
                mc_enable 0x20
                """);
        simulator = new ProcessBuilder(
                        SIMULATOR.toString(), "-n", "-c", "lan.conf", "-f", "cmd.emu", "-s", folder.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        var agent = new IpmiAgent();
        var login = Map.of("ip", ADDRESS, "ipport", PORT, "username", "admin", "password", "secret");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (agent.run(AgentAction.STATUS, login, TIMEOUT) instanceof Failed(var reason)) {
            assertThat(simulator.isAlive() && System.nanoTime() < deadline)
                    .as("ipmi_sim starts: %s", reason)
                    .isTrue();
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (simulator != null) {
            simulator.destroy();
            simulator.waitFor();
        }
    }

    private AgentAnswer run(AgentAction action, String... more) throws InterruptedException {
        var parameters = new HashMap<>(
                Map.of("ip", ADDRESS, "ipport", PORT, "username", "admin", "password", "secret", "lanplus", "1"));
        for (int i = 0; i < more.length; i += 2) {
            parameters.put(more[i], more[i + 1]);
        }
        return agent.run(action, parameters, TIMEOUT);
    }

    @Test
    void aNodeIsSwitchedOffAndOn() throws Exception {
        assertThat(run(AgentAction.STATUS)).isEqualTo(new Power(true));
        assertThat(run(AgentAction.OFF)).isEqualTo(new AgentAnswer.Done());
        assertThat(folder.resolve("power")).hasContent("0");
        assertThat(run(AgentAction.STATUS)).isEqualTo(new Power(false));
        assertThat(run(AgentAction.OFF)).as("it is off").isEqualTo(new AgentAnswer.Done());
        assertThat(run(AgentAction.ON, "cipher", "3")).isEqualTo(new AgentAnswer.Done());
        assertThat(folder.resolve("power")).hasContent("1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "password | wrong   | the password is wrong",
                "username | nobody  | unknown user, or the user lacks the requested privilege level",
                "cipher   | 17      | the BMC rejected the cipher suite (status 4)",
                "cipher   | 5       | the built-in agent does not support cipher=5 (only 17, 3)",
                "privlvl  | KING    | the built-in agent does not support privlvl=KING (only ADMINISTRATOR, OPERATOR, USER)",
                "ipport   | 70000   | ipport 70000 is not a valid port",
                "ip       | ''      | parameter ip is missing"
            })
    void whatIsWrongIsNamed(String parameter, String value, String problem) throws Exception {
        assertThat(run(AgentAction.STATUS, parameter, value)).isEqualTo(new Failed(problem));
    }

    @Test
    void thatNobodyListensIsTold() throws Exception {
        var port = freePort();
        assertThat(run(AgentAction.STATUS, "ipport", port))
                .isEqualTo(
                        new Failed(ADDRESS + ":" + port + ": port unreachable; check that IPMI over LAN is enabled"));
    }

    @Test
    void whoDoesNotAnswerIsNotWaitedForLongerThanIsSaid() throws Exception {
        try (var deaf = new DatagramSocket(0, InetAddress.getByName(ADDRESS))) {
            var parameters = Map.of("ip", ADDRESS, "ipport", Integer.toString(deaf.getLocalPort()));
            assertThat(agent.run(AgentAction.OFF, parameters, Duration.ofMillis(300)))
                    .isInstanceOfSatisfying(
                            Failed.class, failed -> assertThat(failed.reason()).endsWith("does not respond"));
        }
    }
}
