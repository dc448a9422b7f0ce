package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.diagnosed.Diagnosed;
import com.example.diagnosed.Inactive;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bundle, log and settings commands on one node with a plugin. */
@Tag("system")
class ShellAdministrationTest {
    private static final String NETWORK = "127.89." + ProcessHandle.current().pid() % 250 + ".";
    private static final String PLUGIN = "com.example.diagnosed";

    @TempDir
    static Path directory;

    private static LoneNode node;

    @BeforeAll
    static void start() throws Exception {
        var deploy = Files.createDirectories(directory.resolve("home/deploy"));
        TestPlugin.of(PLUGIN, "1.0.0", Diagnosed.class).write(deploy.resolve("diagnosed.jar"));
        TestPlugin.of("com.example.empty", "1.0.0").write(deploy.resolve("empty.jar"));
        node = LoneNode.start(directory, LoneNode.configuration("udpu", NETWORK + 1, NETWORK + 2));
        Await.until(
                "the plugins run",
                () -> node.shell("example:settings; bundle:diag com.example.empty")
                                .exitCode()
                        == 0);
    }

    @AfterAll
    static void stop() throws Exception {
        if (node != null) {
            node.close();
            System.out.println(log());
        }
    }

    private static String succeeds(String command) throws Exception {
        var result = node.shell(command);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private static String fails(String command) throws Exception {
        var result = node.shell(command);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        assertThat(result.output()).doesNotContain("Exception", "coerce");
        return result.output();
    }

    private static String log() throws Exception {
        return Files.readString(node.home().resolve("log/quorate.log"));
    }

    @Test
    void felixCommandsTakeIdsAndNames() throws Exception {
        assertThat(succeeds("""
                        headers 0; inspect cap osgi.identity org.quorate.tasks
                        which org.quorate.shell org.quorate.node.NodeHome
                        felix:stop org.quorate.ha.ocf; bundle:diag org.quorate.ha.ocf
                        felix:start org.quorate.ha.ocf; felix:refresh org.quorate.ha.ocf; help; status:log"""))
                .contains("System Bundle", "org.quorate.tasks", "Loaded from: org.quorate.api", "is stopped")
                .contains("felix:stop org.quorate.ha.ocf");
        assertThat(fails("felix:stop 0")).contains("the framework itself");
        assertThat(fails("headers nosuch")).contains("usage: felix:headers [BUNDLE...]");
    }

    @Test
    void uninstallProtectsTheDistributionAndNamesTheFile() throws Exception {
        assertThat(fails("bundle:uninstall org.quorate.api")).contains("part of the distribution");
        assertThat(succeeds("bundle:uninstall com.example.empty")).contains("deploy/empty.jar");
    }

    @Test
    void diagExplainsComponentsRequirementsAndFaults() throws Exception {
        var jar = TestPlugin.of("com.example.unresolved", "1.0.0")
                .header("Import-Package", "com.example.absent, org.quorate.tree;version=\"[7,8)\"")
                .write(directory.resolve("unresolved.jar"));
        // The plugin manager would refuse these two.
        var inactive =
                TestPlugin.of("com.example.inactive", "1.0.0", Inactive.class).write(directory.resolve("inactive.jar"));
        succeeds("felix:install " + jar.toUri() + "; felix:start " + inactive.toUri());
        assertThat(fails("example:crash")).contains("failed in plugin " + PLUGIN, "out of order");
        assertThat(fails("example:never")).contains("quorate bundle diag com.example.inactive");
        assertThat(succeeds("bundle:diag"))
                .contains(
                        "failed to activate: java.lang.IllegalStateException: no licence",
                        "waits for a service java.lang.Runnable that matches (vendor=none)",
                        "command example:crash threw",
                        "needs package com.example.absent, which no bundle provides",
                        "needs package org.quorate.tree version 7.0.0 or later, below 8.0.0, but only finds version 1.");
        assertThat(succeeds("log:tail -n 500")).contains("at com.example.diagnosed.Diagnosed.crash");
        Await.match("ERROR .*Failing.*no licence", ShellAdministrationTest::log);
        assertThat(log()).doesNotContain("ServiceEvent");
    }

    @Test
    void aSettingIsCheckedAppliedMaskedAndKeptOverARestart() throws Exception {
        assertThat(fails("settings:set example attempts 10")).contains("must be a whole number from 1 to 9");
        assertThat(
                        succeeds(
                                "settings:set example pin 00815x; settings:set example attempts 7; settings:show example; status:log"))
                .contains("attempts = 7  (node)", "Number of attempts.", "Default: 3", "pin = ********")
                .doesNotContain("00815x");
        Await.until(
                "the component has the settings",
                () -> node.shell("example:settings").output().equals("7 00815x\n"));
        succeeds("settings:set example attempts 8");
        Await.until("the Log Service has delivered", () -> log().contains("activated with 8 attempts"));
        assertThat(log()).containsOnlyOnce("activated with 8 attempts").doesNotContain("00815x");

        succeeds("settings:unset example attempts");
        node.close();
        node = LoneNode.start(directory, Files.readString(node.config()));
        Await.until(
                "the file is applied",
                () -> node.shell("example:settings; bundle:diag com.example.empty")
                        .output()
                        .startsWith("3 00815x\ncom.example.empty"));
    }
}
