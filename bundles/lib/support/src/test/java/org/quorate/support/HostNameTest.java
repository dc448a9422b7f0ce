package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostNameTest {
    @Test
    void onlyTheFirstLabelOfAHostNameChanges() {
        var hosts = "10.0.0.2\t§.example.com § # n2\r\n10.0.0.20 n20 n2-bmc a.n2\n# 10.0.0.3 n2\n  fd00::2 §\n";
        assertThat(HostName.replace(hosts.replace("§", "N2"), "n2", "new")).isEqualTo(hosts.replace("§", "new"));
        assertThat(HostName.replace("n2.example.com\n", "n2", "new")).isEqualTo("new.example.com\n");
        assertThat(HostName.replace("n2 # name\n", "n2", "new")).isEqualTo("new # name\n");
    }

    @Test
    void anAddressIsNoName() {
        assertThat(HostName.replace("10.0.0.2 10\n", "10", "new")).isEqualTo("10.0.0.2 new\n");
    }
}
