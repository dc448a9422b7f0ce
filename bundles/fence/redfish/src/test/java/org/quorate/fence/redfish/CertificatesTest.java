package org.quorate.fence.redfish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.fence.redfish.Devices.failure;
import static org.quorate.fence.redfish.Devices.parameters;
import static org.quorate.fence.redfish.Devices.pinned;
import static org.quorate.fence.redfish.Devices.run;
import static org.quorate.spi.fence.AgentAction.OFF;
import static org.quorate.spi.fence.AgentAction.ON;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;
import org.quorate.plugin.kit.redfish.TestCertificate;
import org.quorate.spi.fence.AgentAnswer.Done;
import org.quorate.spi.fence.FenceAgentException;

class CertificatesTest extends WithBmc {
    @TempDir
    Path directory;

    @Test
    void anUnknownCertificateIsRejectedWithTheSettingThatPinsIt() throws Exception {
        var reason = failure(parameters(bmc));
        assertThat(reason).contains("is not trusted (unknown issuer)").endsWith("ssl_fingerprint=" + bmc.fingerprint());
        assertThat(failure(parameters(bmc, "ssl=1", "ssl_secure=1", "ssl_insecure=0")))
                .isEqualTo(reason);
        assertThat(bmc.requests()).isEmpty();
        assertThat(run(OFF, parameters(bmc, reason.substring(reason.lastIndexOf(' ') + 1))))
                .isEqualTo(new Done());
    }

    @Test
    void aPinAcceptsOnlyItsCertificates() throws Exception {
        var other = "ssl_fingerprint=" + TestCertificate.authority().fingerprint();
        assertThat(failure(parameters(bmc, other))).contains("does not match").endsWith(bmc.fingerprint());
        assertThat(bmc.requests()).isEmpty();
        var plain = bmc.fingerprint().replace(":", "").toLowerCase(Locale.ROOT);
        assertThat(run(OFF, parameters(bmc, other + "," + plain))).isEqualTo(new Done());
    }

    @Test
    void aCaFileChecksIssuerNameAndValidity() throws Exception {
        var authority = TestCertificate.authority();
        var setting = "ssl_ca=" + Files.writeString(directory.resolve("ca.pem"), authority.pem());
        assertThat(failure(parameters(bmc, setting))).contains("unknown issuer");
        present(authority.issue("127.0.0.2"));
        assertThat(failure(parameters(bmc, setting))).contains("matching IP address 127.0.0.1", bmc.fingerprint());
        present(authority.issueExpired(RedfishMock.ADDRESS));
        assertThat(failure(parameters(bmc, setting))).contains("expired");
        present(authority.issue(RedfishMock.ADDRESS));
        assertThat(run(OFF, parameters(bmc, setting))).isEqualTo(new Done());
    }

    @Test
    void aPinAndSslInsecureIgnoreNameAndValidity() throws Exception {
        present(TestCertificate.authority().issueExpired("127.0.0.2"));
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(run(ON, parameters(bmc, "ssl_insecure=1"))).isEqualTo(new Done());
    }

    @Test
    void invalidSettingsNeverWeakenTheCheck() throws Exception {
        assertThat(failure(parameters(bmc, "ssl_fingerprint="))).contains("not a SHA-256 fingerprint");
        assertThat(failure(parameters(bmc, "ssl_fingerprint=AB:CD"))).contains("not a SHA-256 fingerprint");
        assertThat(failure(pinned(bmc, "ssl_insecure=1"))).contains("set only one of");
        assertThat(failure(pinned(bmc, "ssl_ca=" + directory))).contains("set only one of");
        assertThat(failure(parameters(bmc, "ssl_ca=" + directory))).contains("not the absolute path of a file");
        for (var content : List.of("", "text")) {
            var file = Files.writeString(directory.resolve("ca.pem"), content);
            assertThat(failure(parameters(bmc, "ssl_ca=" + file))).contains(file + " must contain PEM certificates");
        }
        assertThat(bmc.requests()).isEmpty();
    }

    @Test
    void aBmcWithoutACommonCipherIsLeftToTheProgram() throws Exception {
        byte[] handshakeFailure = {21, 3, 3, 0, 2, 2, 40};
        Thread server;
        try (var socket = new ServerSocket(0, 1, InetAddress.ofLiteral(RedfishMock.ADDRESS))) {
            server = Thread.startVirtualThread(() -> {
                while (!socket.isClosed()) {
                    try (var client = socket.accept()) {
                        client.getOutputStream().write(handshakeFailure);
                        client.getInputStream().readAllBytes();
                    } catch (IOException e) {
                        // The client or the test has closed its socket.
                    }
                }
            });
            var port = "ipport=" + socket.getLocalPort();
            assertThatThrownBy(() -> run(OFF, parameters(bmc, port, "ssl_insecure=1")))
                    .isInstanceOf(FenceAgentException.class);
            assertThat(failure(pinned(bmc, port))).contains("TLS handshake", "handshake_failure");
        }
        server.join();
    }

    private void present(TestCertificate certificate) throws Exception {
        bmc.close();
        bmc = new RedfishMock(BmcModel.ILO5, certificate);
    }
}
