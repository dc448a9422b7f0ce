package org.quorate.guest.qemu.cloudinit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.VmConfig;

class SeedTest {
    /** If this fails, an upgrade would give every guest new SSH host keys. */
    @Test
    void theInstanceIdIsTheSameInEachReleaseAndOnEachHost() {
        var settings = Map.of("ciuser", "root", "net0", "virtio,bridge=vmbr0", "ipconfig0", "ip=dhcp,ip6=auto");
        var config = new VmConfig(new GuestSpec(100, settings, List.of(), Map.of())).cloud();

        assertThat(new Seed(config, Map.of()).digest()).isEqualTo("aa8b7397dad8db549180a62b4642e57c29a7b964");
    }

    @Test
    void aGuestDoesNotInheritTheHostsLocalResolver() {
        assertThat(Resolver.parse(
                        "\uFEFFnameserver\t192.0.2.1 # a\r\nnameserver 127.0.0.53\n\ndomain a\nsearch b c\n;search d"))
                .isEqualTo(new Resolver(List.of("192.0.2.1"), List.of("b", "c")));
    }
}
