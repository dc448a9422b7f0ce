package org.quorate.guest.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.guest.GuestSpec;

class LxcConfigTest {
    private static final LxcConfig.Host V2 = new LxcConfig.Host(true, true, List.of(0, 1, 2, 3, 8));
    private static final LxcConfig.Host V1 = new LxcConfig.Host(false, true, List.of(0, 1));

    private static final String WIZARD = """
            arch: amd64
            cores: 2
            features: nesting=1
            hostname: web.example.com
            memory: 1024
            net0: name=eth0,bridge=vmbr0,firewall=1,gw=192.0.2.1,hwaddr=BC:24:11:00:00:01,ip=192.0.2.10/24,ip6=auto,tag=5,type=veth
            onboot: 1
            ostype: debian
            rootfs: local:100/vm-100-disk-0.raw,size=8G
            swap: 256
            tags: a;b
            unprivileged: 1
            """;

    /** Parses lines of the form {@code key: value}. */
    static ContainerSettings settings(String text) {
        var values = new HashMap<String, String>();
        var raw = new ArrayList<Map.Entry<String, String>>();
        text.lines().map(line -> line.split(": ", 2)).forEach(parts -> {
            if (parts[0].startsWith("lxc.")) {
                raw.add(Map.entry(parts[0], parts[1]));
            } else {
                values.put(parts[0], parts[1]);
            }
        });
        return new ContainerSettings(new GuestSpec(102, values, raw, Map.of()));
    }

    private static List<String> translate(String text, LxcConfig.Host host, boolean addresses) {
        var settings = settings(text);
        assertThat(settings.problems()).isEmpty();
        return LxcConfig.translate(
                        settings,
                        host,
                        new LxcConfig.Placement("ct", Path.of("/root"), Path.of("/seccomp"), List.of()),
                        addresses)
                .lines()
                .toList();
    }

    @Test
    void translatesAConfigurationOfTheWizard() {
        assertThat(translate(WIZARD + "cpulimit: 1.5\ncpuunits: 200", V2, false))
                .contains(
                        "lxc.uts.name = web",
                        "lxc.arch = amd64",
                        "lxc.idmap = u 0 100000 65536",
                        "lxc.apparmor.allow_nesting = 1",
                        "lxc.cgroup2.cpuset.cpus = 0,8",
                        "lxc.cgroup2.cpu.max = 150000 100000",
                        "lxc.cgroup2.cpu.weight = 200",
                        "lxc.cgroup2.memory.max = 1073741824",
                        "lxc.cgroup2.memory.swap.max = 268435456",
                        "lxc.net.0.link = vmbr0",
                        "lxc.net.0.veth.vlan.id = 5",
                        "lxc.tty.max = 2")
                .noneMatch(line -> line.contains("192.0.2"));
    }

    @Test
    void translatesLimitsForCgroupV1() {
        assertThat(translate(WIZARD + "cpulimit: 0.5\ncpuunits: 200", V1, true))
                .contains(
                        "lxc.cgroup.cpu.cfs_quota_us = 50000",
                        "lxc.cgroup.cpu.shares = 2048",
                        "lxc.net.0.ipv4.gateway = 192.0.2.1")
                .containsSequence(
                        "lxc.cgroup.memory.limit_in_bytes = 1073741824",
                        "lxc.cgroup.memory.memsw.limit_in_bytes = 1342177280")
                .noneMatch(line -> line.contains("cpuset") || line.contains("cgroup2"));
    }

    @Test
    void rawKeysComeLastAndReplaceTheIdMap() {
        var text =
                "unprivileged: 1\nlxc.cap.drop: a\nlxc.idmap: u 0 200000 10\nlxc.idmap: g 0 300000 10\nlxc.cap.drop: b";
        assertThat(translate(text, V2, true))
                .endsWith("lxc.cap.drop = a", "lxc.cap.drop = b")
                .filteredOn(line -> line.startsWith("lxc.idmap"))
                .containsExactly("lxc.idmap = u 0 200000 10", "lxc.idmap = g 0 300000 10");
        assertThat(settings(text).idMap().rootGroup()).isEqualTo(300_000);
    }

    @Test
    void blocksKeyctlOnlyInUnprivilegedContainersWithoutTheFeature() {
        assertThat(LxcConfig.seccomp(settings("unprivileged: 1"), "2")).contains("keyctl errno");
        assertThat(LxcConfig.seccomp(settings("unprivileged: 1\nfeatures: keyctl=1"), "2"))
                .isEqualTo("2");
        assertThat(LxcConfig.seccomp(settings(""), "2")).isEqualTo("2");
    }

    @Test
    void joinsAdjacentDelegations() {
        var range = new IdMap.Range("u", 0, 100, 20);
        assertThat(range.isDelegated(List.of("root:110:10", "0:100:10"))).isTrue();
        assertThat(range.isDelegated(List.of("root:111:10", "root:100:10", "other:0:1000")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dev0: /dev/sda | dev0 is not supported
            entrypoint: /bin/sh | other programs are not supported
            features: mount=nfs;* | file system types
            memory: 1 | from 16
            net0: name=eth0,rate=5 | rate is not supported
            net0: name=eth0,colour=red | colour
            net0: name=../x | interface name
            net0: name=eth0,bridge=-x | interface name
            net0: name=eth0,ip=192.0.2.300/24 | IPv4 address
            net0: name=eth0,ip=dhcp,gw=192.0.2.1 | needs a static address
            net0: name=eth0,firewall=1 | needs a bridge
            net0: name=eth0,hwaddr=01:00:00:00:00:01 | unicast
            rootfs: a:1,quota=1 | quota is not supported
            rootfs: a:1,mountoptions=noatime;loop=/dev/sda | mountoptions must be
            mp0: a:1,mp=/srv/../../etc | must not contain
            mp0: a:1,mp=// | must not be /
            mp0: a:1,mp=proc/1 | must not be /
            mp0: a:1 | mp is required
            lxc.rootfs.path: / | reserved
            lxc.idmap: u 0 1000 1 | must map user 0 and group 0
            """)
    void refusesByName(String line, String problem) {
        assertThat(settings(line).problems())
                .hasSize(1)
                .hasEntrySatisfying(
                        line.split(":", 2)[0], text -> assertThat(text).contains(problem));
    }

    @Test
    void refusesConflictingKeys() {
        assertThat(settings(
                                "mp0: /host,mp=/a\nmp1: a:1,mp=/a/b\nmp2: a:1,mp=/c\nmp3: a:2,mp=/c/\nnet0: name=e\nnet1: name=e")
                        .problems())
                .containsOnlyKeys("mp1", "mp3", "net1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hostname: a",
                "arch: amd64",
                "nameserver: ::1",
                "searchdomain: a",
                "timezone: UTC",
                "cpulimit: 1",
                "tty: 1",
                "features: mount=nfs",
                "cmode: tty",
                "net0: name=a",
                "net0: name=a,bridge=b",
                "net0: name=a,ip=192.0.2.1/24",
                "net0: name=a,ip6=::2/64,gw6=::1",
                "mp0: a:1,mp=/a",
                "lxc.cap.drop: a"
            })
    void refusesASecondLine(String line) {
        var parts = line.split(": ", 2);
        var entry = Map.entry(parts[0], parts[1] + "\nlxc.hook.pre-start");
        var guest = line.startsWith("lxc.")
                ? new GuestSpec(100, Map.of(), List.of(entry), Map.of())
                : new GuestSpec(100, Map.ofEntries(entry), List.of(), Map.of());
        assertThat(settings(line).problems()).isEmpty();
        assertThat(new ContainerSettings(guest).problems()).containsOnlyKeys(parts[0]);
    }

    @Test
    void allowsTheListedFileSystemsAndLeavesTheHookToTheManager() {
        assertThat(translate(
                        "features: fuse=1,mknod=1,mount=nfs;cifs\nhookscript: local:snippets/a\nentrypoint: /sbin/init",
                        V2,
                        false))
                .contains("lxc.apparmor.raw = mount fstype=nfs,", "lxc.apparmor.raw = mount fstype=cifs,")
                .noneMatch(line -> line.contains("snippets"));
    }
}
