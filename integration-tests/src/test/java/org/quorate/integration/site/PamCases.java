package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Logins to the realm {@code pam}, with the packaged service file and real accounts on n2. */
interface PamCases {
    Site site();

    @Test
    default void pamChecksThePasswordAndTheAccount() {
        var node = site().node(2);
        node.run("""
                for user in john.doe expired locked empty; do
                    useradd $user
                    echo "$user:the right one" | chpasswd
                    echo "user:$user@pam:1:0::::::" >>/etc/pve/user.cfg
                done
                chage --expiredate 1 expired
                passwd --lock locked
                passwd --delete empty
                cp /etc/pam.d/quorate pam.packaged""");
        try {
            assertThat(logIn(node, "john.doe", "the right one")).isEqualTo("200");
            assertThat(logIn(node, "john.doe", "a wrong one")).isEqualTo("401");
            assertThat(logIn(node, "expired", "the right one")).isEqualTo("401");
            node.await("cat /var/log/quorate/quorate.log", "PAM refused expired: account: [^\n]*has expired");
            assertThat(logIn(node, "locked", "the right one")).isEqualTo("401");
            assertThat(logIn(node, "empty", "any")).isEqualTo("401");
            assertThat(logIn(node, "empty", "")).startsWith("40");

            // A password in the cluster does not bypass the account check.
            node.run("echo a stored password | quorate shell -c 'pveum:passwd expired@pam'");
            assertThat(logIn(node, "expired", "a stored password")).isEqualTo("401");
            node.run("chage --expiredate -1 expired");
            assertThat(logIn(node, "expired", "a stored password")).isEqualTo("200");

            node.run("echo 'account required pam_succeed_if.so rhost != 192.168.15.3' >>/etc/pam.d/quorate");
            assertThat(logIn(site().node(3), "john.doe", "the right one")).isEqualTo("401");

            // The tar archive installs no service file.
            node.run("rm /etc/pam.d/quorate");
            assertThat(logIn(site().node(3), "john.doe", "the right one")).isEqualTo("200");
            node.run("chage --expiredate 1 john.doe");
            assertThat(logIn(node, "john.doe", "the right one")).isEqualTo("401");
        } finally {
            node.run("mv pam.packaged /etc/pam.d/quorate");
        }
    }

    /** Returns the HTTP status of a login on n2. */
    private static String logIn(Node client, String user, String password) {
        return client.run("curl -ksS -o /dev/null -w '%{http_code}' https://192.168.15.2:8006/api2/json/access/ticket"
                + " -d username=" + user + "@pam --data-urlencode password=" + Scripts.quote(password));
    }
}
