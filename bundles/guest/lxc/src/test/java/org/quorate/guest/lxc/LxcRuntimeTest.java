package org.quorate.guest.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.filter.Firewall;
import org.quorate.filter.GuestPort;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.plugin.kit.Await;
import org.quorate.storage.Volume;

/** Runs real containers from a busybox template, in network and mount namespaces of the test. */
@Tag("system")
class LxcRuntimeTest {
    private static final long ID = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    static Path shared;

    private static Optional<Process> namespaces = Optional.empty();
    private static HostTools host = new HostTools(List.of());

    @TempDir
    Path directory;

    private final Map<String, String> settings = new HashMap<>(Map.of("memory", "64"));
    private final Map<String, Volume> volumes = new HashMap<>();
    private final List<String> filtered = new ArrayList<>();
    private final List<String> log = new ArrayList<>();

    @BeforeAll
    static void createNamespacesAndTemplate() throws Exception {
        assumeTrue(
                Prerequisites.missing().isEmpty(), () -> Prerequisites.missing().orElseThrow());
        assumeTrue(HostTools.find("busybox").isPresent(), "not installed: busybox-static");
        Files.writeString(shared.resolve("subid"), "root:100000:65536\n");
        var holder = host.prepare(List.of("unshare", "--net", "--mount", "sh", "-ec", """
                mount -n -t tmpfs tmpfs /run
                for file in /etc/subuid /etc/subgid; do [ ! -e $file ] || mount -n --bind "$0/subid" $file; done
                mkdir /run/sys
                mount -n -t sysfs sysfs /run/sys
                for net in class/net devices/virtual/net; do mount -n --bind /run/sys/$net /sys/$net; done
                ip link add vmbr0 up type bridge
                ip address add 192.0.2.1/24 dev vmbr0
                cd "$0"
                mkdir -p root/bin root/sbin root/etc root/proc root/sys root/dev root/root
                cp "$(command -v busybox)" root/bin
                for name in sh cat hostname ip poweroff reboot stat touch ping nproc; do ln -s busybox root/bin/$name; done
                ln -s ../bin/busybox root/sbin/init
                mknod root/dev/null c 1 3
                echo '::sysinit:/bin/touch /dev/booted' > root/etc/inittab
                echo 'root:x:0:0::/root:/bin/sh' > root/etc/passwd
                tar -C root -cf - . | gzip -1 > template.tar.gz
                echo ready
                exec cat
                """, shared.toString()))
                .input(Redirect.PIPE)
                .start();
        namespaces = Optional.of(holder);
        assertThat(holder.inputReader().readLine()).isEqualTo("ready");
        host = new HostTools(List.of("nsenter", "--net", "--mount", "--target", Long.toString(holder.pid()), "--"));
    }

    @AfterAll
    static void leaveNamespaces() {
        namespaces.ifPresent(Process::destroyForcibly);
    }

    @AfterEach
    void stop() throws Exception {
        runtime().stop(ID);
    }

    @Test
    void anUnprivilegedContainerStartsFromADirectoryBelowAPrivateOne() throws Exception {
        settings.put("unprivileged", "1");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-x---"));
        subvolume("rootfs", "");
        install();
        start();
        assertThat(enter("stat -c %u:%a /")).isEqualTo("0:755\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void runsAContainer(String unprivileged) throws Exception {
        settings.putAll(Map.of(
                "unprivileged",
                unprivileged,
                "hostname",
                "web.example.com",
                "arch",
                System.getProperty("os.arch").replace("aarch64", "arm64"),
                "cores",
                "1",
                "cpulimit",
                "0.9",
                "cpuunits",
                "50",
                "features",
                "nesting=1,mknod=1,mount=nfs;cifs",
                "nameserver",
                "192.0.2.53"));
        settings.put(
                "net0",
                "name=eth0,bridge=vmbr0,firewall=1,hwaddr=BC:24:11:00:00:01,ip=192.0.2.10/24,gw=192.0.2.1,ip6=2001:db8::10/64,mtu=1400,type=veth");
        image("rootfs", "");
        subvolume("mp0", ",mp=/srv/my data,mountoptions=noexec");
        var bound = Files.createDirectory(directory.resolve("bound"));
        Files.setPosixFilePermissions(bound, PosixFilePermissions.fromString("rwxrwxrwx"));
        volume("mp1", bound.toString(), bound, ",mp=/bound,ro=1");
        runtime()
                .install(
                        spec(),
                        shared.resolve("template.tar.gz"),
                        Map.of("password", "secret", "ssh-public-keys", ContainerFilesTest.KEY),
                        log::add);
        start();

        var hash = enter("cat /etc/shadow").split(":", -1)[1];
        assertThat(enter("busybox mkpasswd -m sha512 secret " + hash.split("\\$", -1)[2]))
                .isEqualTo(hash + "\n");
        assertThat(enter("stat -c %u:%a /etc/shadow /root/.ssh /root/.ssh/*; cat /root/.ssh/authorized_keys"))
                .isEqualTo("0:600\n0:700\n0:600\n" + ContainerFilesTest.KEY + "\n");
        assertThat(log).noneMatch(line -> line.contains("secret"));
        assertThat(enter("busybox mknod /null c 1 3 && echo created; true").contains("created"))
                .isEqualTo(unprivileged.equals("0"))
                .isNotEqualTo(log.toString().contains("mknod has no effect"));

        assertThat(runtime().running()).containsExactly(ID);
        assertThat(host.run(TIMEOUT, "ip", "link", "show", "master", "vmbr0")).contains(filtered.getFirst());
        assertThat(
                        enter(
                                "hostname; nproc; stat -c %u:%g / /etc/hosts /bin/busybox; cat /etc/resolv.conf; ip address; ip route"))
                .startsWith("web\n1\n0:0\n0:0\n0:0\n")
                .contains(
                        "nameserver 192.0.2.53",
                        "192.0.2.10/24 brd 192.0.2.255",
                        "2001:db8::10/64",
                        "bc:24:11:00:00:01",
                        "mtu 1400",
                        "default via 192.0.2.1");
        assertThat(enter("ping -c 1 192.0.2.1; touch '/srv/my data/file' /bound/file; cat /proc/mounts"))
                .contains("1 packets received", "/bound/file: Read-only file system")
                .containsPattern("/srv/my.040data \\S+ rw,noexec");
        assertThat(Files.getAttribute(directory.resolve("mp0/file"), "unix:uid"))
                .isEqualTo(unprivileged.equals("1") ? 100_000 : 0);
        var activity = runtime().activity(ID).orElseThrow();
        assertThat(activity.state()).isEqualTo("running");
        assertThat(activity.counters()).containsKey("uptime");
        assertThat(List.of("cputime", "mem", "disk", "netin", "netout"))
                .allSatisfy(name -> assertThat(activity.counters().get(name)).isPositive());
        assertThat(ProcessHandle.current().descendants()).noneMatch(process -> process.pid() == activity.pid());
        assertThatThrownBy(this::start).hasMessage("container 100: already running");

        runtime().pause(ID, true);
        assertThat(runtime().activity(ID).orElseThrow().state()).isEqualTo("paused");
        if (unprivileged.equals("1")) {
            assertThat(runtime().shutdown(ID, TIMEOUT)).isTrue();
        } else {
            runtime().stop(ID);
        }
        assertNothingRemains();
    }

    @Test
    void releasesTheVolumesOfAContainerThatHaltsItself() throws Exception {
        image("rootfs", "");
        install();
        start();
        assertThat(loopDevices()).isNotEmpty();
        new ProcessBuilder(attach("poweroff -f")).start().waitFor();
        Await.until("the container has halted", () -> runtime().running().isEmpty());
        Await.until("the loop device is detached", () -> loopDevices().isEmpty());
        assertThat(runtime().activity(ID)).isEmpty();
    }

    @Test
    void aVolumeThatHasRunGrowsAndTakesAnotherNameAndAddress() throws Exception {
        image("rootfs", "");
        // With multiple mount protection, e2fsck and resize2fs would each wait for other nodes.
        host.run(
                TIMEOUT,
                "mkfs.ext4",
                "-q",
                "-F",
                directory.resolve("rootfs.raw").toString());
        growAndRename();
    }

    @Test
    void aVolumeWithMultipleMountProtectionGrows() throws Exception {
        image("rootfs", "");
        growAndRename();
    }

    private void growAndRename() throws Exception {
        settings.putAll(
                Map.of("ostype", "debian", "hostname", "first", "net0", "name=eth0,bridge=vmbr0,ip=192.0.2.10/24"));
        install();
        start();
        runtime().stop(ID);
        assertNothingRemains();
        host.run(
                TIMEOUT,
                "truncate",
                "-s",
                "64M",
                directory.resolve("rootfs.raw").toString());
        runtime().resize(spec(), "rootfs", 64 << 20, log::add);
        settings.putAll(Map.of("hostname", "second", "net0", "name=eth0,bridge=vmbr0,ip=192.0.2.11/24"));
        start();

        assertThat(Long.parseLong(enter("echo $(($(stat -fc %b*%S /)))").strip()))
                .isGreaterThan(50 << 20);
        assertThat(enter("hostname; cat /etc/hostname /etc/hosts /etc/network/interfaces"))
                .startsWith("second\nsecond\n")
                .contains("192.0.2.11 second", "address 192.0.2.11/24")
                .doesNotContain("first", "192.0.2.10");
        // This finds the mounted file system; Ext4KernelTest grows one.
        runtime().resize(spec(), "rootfs", 64 << 20, log::add);
        assertThat(loopDevices()).hasSize(1);
    }

    @Test
    void mountOptionsKeepTheRestrictionsOfTheSource() throws Exception {
        try (var namespace = MountNamespace.create(host)) {
            var first = Files.createDirectory(directory.resolve("first"));
            namespace.bind(directory, first, List.of("ro", "nosuid"));
            namespace.bind(first, MountNamespace.ROOT, List.of("noexec"));
            assertThat(namespace
                            .programs()
                            .run(TIMEOUT, "findmnt", "-no", "VFS-OPTIONS", MountNamespace.ROOT.toString())
                            .strip()
                            .split(","))
                    .contains("ro", "nosuid", "noexec");
        }
    }

    @Test
    void survivesARebootFromInside() throws Exception {
        image("rootfs", "");
        install();
        start();
        long first = runtime().activity(ID).orElseThrow().pid();
        new ProcessBuilder(attach("reboot -f")).start().waitFor();
        Await.until(
                "a new init runs",
                () -> runtime()
                        .activity(ID)
                        .filter(now -> now.state().equals("running") && now.pid() != first)
                        .isPresent());
        runtime().stop(ID);
        assertNothingRemains();
    }

    @Test
    void startsAgainAfterTheMonitorWasKilled() throws Exception {
        subvolume("rootfs", "");
        install();
        start();
        ProcessHandle.of(runtime().activity(ID).orElseThrow().pid())
                .flatMap(ProcessHandle::parent)
                .orElseThrow()
                .destroyForcibly();
        Await.until("the container has died", () -> runtime().running().isEmpty());
        start();
        assertThat(enter("hostname")).isEqualTo("CT100\n");
    }

    @Test
    void leavesNothingAfterAFailedStart() throws Exception {
        image("rootfs", "");
        assertThatThrownBy(this::start).hasMessageContaining("/sbin/init");
        assertNothingRemains();
        settings.put("net0", "name=eth0,bridge=vmbr9");
        assertThatThrownBy(this::start).hasMessageContaining("net0: bridge vmbr9 is not available");
        settings.put("net0", "name=eth0,bridge=vmbr0,tag=5");
        assertThatThrownBy(this::start).hasMessageContaining("vmbr0 is not VLAN aware");
    }

    @Test
    void refusesAMountPointBehindALink() throws Exception {
        var outside = Files.createDirectory(directory.resolve("outside"));
        subvolume("rootfs", "");
        image("mp0", ",mp=/link/data");
        Files.createSymbolicLink(directory.resolve("rootfs/link"), outside);
        assertThatThrownBy(this::start).hasMessageContainingAll("mp0", "/link in the container is a symbolic link");
        assertThat(outside).isEmptyDirectory();
        assertNothingRemains();
    }

    @Test
    void keepsATemplateInsideTheRoot() throws Exception {
        var outside = Files.createDirectory(directory.resolve("outside"));
        subvolume("rootfs", "");
        // tar follows a link that exists before it starts.
        Files.createSymbolicLink(directory.resolve("rootfs/link"), outside);
        var archive = directory.resolve("crafted.tar");
        for (var name : List.of("link/file", "../outside/file", outside + "/file")) {
            host.run(
                    TIMEOUT,
                    "tar",
                    "-rPf",
                    archive.toString(),
                    "-C",
                    shared.toString(),
                    "--transform=s|.*|" + name + "|",
                    "subid");
        }
        assertThatThrownBy(() -> runtime().install(spec(), archive, log::add)).hasMessageContaining("cannot unpack");
        assertThat(outside).isEmptyDirectory();
    }

    /** Returns a new instance each time, as after a restart of the node. */
    private LxcRuntime runtime() {
        var runtime = new LxcRuntime(directory, host);
        runtime.firewall = (Firewall) Proxy.newProxyInstance(
                Firewall.class.getClassLoader(), new Class<?>[] {Firewall.class}, (_, _, arguments) -> {
                    for (var port : (List<?>) arguments[1]) {
                        filtered.add(((GuestPort) port).device());
                        assertThat(host.run(TIMEOUT, "ip", "link")).doesNotContain(filtered.getLast());
                    }
                    return null;
                });
        return runtime;
    }

    private GuestSpec spec() {
        return new GuestSpec(ID, settings, List.of(), volumes);
    }

    private void image(String key, String options) throws Exception {
        var path = directory.resolve(key + ".raw");
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(16 << 20);
        }
        volume(key, "local:100/" + key + ".raw", path, options);
        runtime().initialize(spec(), key, log::add);
    }

    private void subvolume(String key, String options) throws Exception {
        volume(key, "local:100/" + key + ".subvol", Files.createDirectory(directory.resolve(key)), options);
        runtime().initialize(spec(), key, log::add);
    }

    private void volume(String key, String id, Path path, String options) {
        settings.put(key, id + options);
        volumes.put(
                key,
                new Volume(
                        id,
                        path,
                        Files.isDirectory(path) ? "subvol" : "raw",
                        "rootdir",
                        0,
                        OptionalLong.of(ID),
                        false));
    }

    private void install() throws Exception {
        runtime().install(spec(), shared.resolve("template.tar.gz"), log::add);
    }

    private void start() throws Exception {
        runtime().start(spec(), log::add);
        var booted = Path.of("/proc/" + runtime().activity(ID).orElseThrow().pid() + "/root/dev/booted");
        Await.until("init has booted", () -> Files.exists(booted));
    }

    private List<String> attach(String script) throws GuestException {
        return ((GuestConsole.Program) runtime().console(ID, "enter", List.of("/bin/sh", "-c", script))).command();
    }

    private String enter(String script) throws Exception {
        return new HostTools(List.of()).run(TIMEOUT, Path.of("/dev/null"), attach(script));
    }

    private List<Path> loopDevices() throws IOException {
        try (var devices = Files.list(Path.of("/sys/block"))) {
            return devices.filter(device -> KernelFiles.read(device.resolve("loop/backing_file"))
                            .contains(directory.toString()))
                    .toList();
        }
    }

    private void assertNothingRemains() throws Exception {
        assertThat(runtime().running()).isEmpty();
        assertThat(directory.resolve("lxc/100")).doesNotExist();
        Await.until("the loop devices are detached", () -> loopDevices().isEmpty());
        Await.until(
                "the interfaces are removed",
                () -> !host.run(TIMEOUT, "ip", "link").contains("veth"));
    }
}
