package org.quorate.integration.nodes;

import com.example.leaks.Forgetful;
import com.example.leaks.LeakProbe;
import com.example.leaks.ServiceUser;
import com.example.rest.FaultyResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates of a bundle leave no class loader or thread behind. */
@Tag("system")
class LeakTest extends LeakChecks {
    private static final String PASSWORD = "a long secret";

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        startNode(directory, 1);
    }

    @Test
    void threeUpdatesOfEachBundleLeaveNoClassLoaderOrThread() throws Exception {
        var bundles = swappable();
        var before = measure();
        var script = new StringBuilder();
        bundles.forEach(bundle -> script.append(("leak:replace " + bundle + "; ").repeat(3)));
        run(script + COMMANDS);
        awaitReturnTo(before);
    }

    @Test
    void settingsThatArriveWhileABundleStopsLeaveNoComponent() throws Exception {
        var before = measure();
        run("leak:replaceQuickly org.quorate.fence 600; leak:replace org.quorate.fence; " + COMMANDS);
        awaitReturnTo(before);
    }

    @Test
    void settingsThatAreDeletedWhileABundleStartsLeaveNoComponent() throws Exception {
        var before = measure();
        run("leak:deleteWhileStarting org.quorate.fence 1000; leak:replace org.quorate.fence; " + COMMANDS);
        awaitReturnTo(before);
    }

    @Test
    void aPluginWithBlockedCallbacksLosesItsLockAndWatchWhenItStops() throws Exception {
        var before = measure();
        var jar = TestPlugin.of("com.example.forgetful", "1.0.0", Forgetful.class)
                .write(node.home().resolve("deploy/forgetful.jar"));
        Await.match("forgotten", () -> run("tree:locks"));
        run("leak:settle");
        for (var callback : List.of("QuorumListener.quorumChanged", "TreeListener", "ClusterTree.watch callback")) {
            Await.match("plugin com.example.forgetful 1.0.0: " + callback + " did not return", LeakTest::log);
        }
        Files.delete(jar);
        Await.until("the lock is released", () -> !run("tree:locks").contains("forgotten"));
        Await.match(
                "releasing the lock priv/lock/forgotten, because bundle com.example.forgetful has stopped",
                LeakTest::log);
        awaitReturnTo(before);
    }

    @Test
    void serviceLoaderFindsThePluginsProviderInEachVersionAndKeepsNoClassLoader() throws Exception {
        var plugin = "com.example.services";
        var jar = node.home().resolve("deploy/services.jar");
        for (var version : List.of("1.0.0", "1.0.1")) {
            TestPlugin.of(plugin, version, ServiceUser.class)
                    .header(
                            "-includeresource",
                            "META-INF/services/%s;literal='%s'"
                                    .formatted(ServiceUser.Codec.class.getName(), ServiceUser.Plain.class.getName()))
                    .write(jar);
            Await.match(plugin + "[^\\n]*" + version + "[^\\n]*active", () -> run("plugin:list"));
            Await.match(
                    "check=true, command=true, constructor=true, operation=true, queue=true, watch=true",
                    () -> node.shell("services:load; services:found").output());
            run("leak:track " + plugin);
        }

        Files.delete(jar);

        Await.match("^\\{}", () -> run("leak:measure"));
    }

    /** Uses a node of its own, because the whiteboard delays the release of other bundles. */
    @Test
    void updatesOfTheRestApiAndOfARestPluginLeaveNoClassLoader(@TempDir Path directory) throws Exception {
        var deploy = Files.createDirectories(directory.resolve("home/deploy"));
        TestPlugin.of("com.example.leaks", "1.0.0", LeakProbe.class).write(deploy.resolve("probe.jar"));
        var plugin = "com.example.rest";
        TestPlugin.of(plugin, "1.0.0", FaultyResource.class).write(deploy.resolve("rest.jar"));
        try (var server = LoneNode.start(directory, configuration(2), "--rest", "127.0.0.1:0")) {
            Await.until("the API listens", () -> server.shell("rest:port").exitCode() == 0);
            var password = Files.writeString(directory.resolve("password"), PASSWORD + "\n")
                    .toFile();
            server.program().run(password, "shell", "--home", server.home().toString(), "-c", "pveum:passwd root@pam");
            callPlugin(server);
            for (int i = 1; i <= 2; i++) {
                run(server, "leak:replace org.quorate.rest");
                callPlugin(server);
                run(server, "leak:track " + plugin);
                TestPlugin.of(plugin, "1.0." + i, FaultyResource.class).write(deploy.resolve("rest.jar"));
                Await.match(plugin + "[^\\n]*1.0." + i + "[^\\n]*active", () -> run(server, "plugin:list"));
                callPlugin(server);
            }
            Await.match("^\\{}", () -> run(server, "leak:measure"));
        }
    }

    private static void callPlugin(LoneNode server) throws Exception {
        var authority = run(server, "tree:cat pve-root-ca.pem");
        Await.until("the API listens", () -> server.shell("rest:port").exitCode() == 0);
        try (var api =
                new ApiClient("127.0.0.1:" + server.shell("rest:port").output().strip(), authority)) {
            api.login("root@pam", PASSWORD);
            Await.match(
                    "known", () -> api.call("GET", "cluster/faulty/record", "").body());
        }
    }

    private static String log() throws Exception {
        return Files.readString(node.home().resolve("log/quorate.log"));
    }
}
