package org.quorate.access.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.SelfSignedCertificateGenerator;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.util.ssl.KeyStoreKeyManager;
import com.unboundid.util.ssl.SSLUtil;
import com.unboundid.util.ssl.TrustAllTrustManager;
import java.io.File;
import java.io.FileInputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Realm;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;

/** Against a directory server in this process. */
@Tag("slow")
class DirectoryPasswordsTest {
    private static final String ADDRESS = "127.0.0.1";
    private static final String PEOPLE = "ou=people,dc=example,dc=com";
    private static final String PIN = "only for this test";
    private static final String DOMAIN = "@example.com";

    @TempDir
    private Path folder;

    private final DirectoryPasswords passwords = new DirectoryPasswords();
    private InMemoryDirectoryServer server;
    private Path authority;

    /** As Active Directory does: a user logs in with a name that is no DN. */
    private static final class ByAddress extends InMemoryOperationInterceptor {
        @Override
        public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest request) {
            var given = request.getRequest();
            var name = given.getBindDN();
            if (name.endsWith(DOMAIN)) {
                var user = new RDN("uid", name.substring(0, name.length() - DOMAIN.length()));
                var password = Objects.requireNonNull(given.getPassword()).stringValue();
                request.setRequest(new SimpleBindRequest(user + "," + PEOPLE, password));
            }
        }
    }

    @BeforeEach
    void start() throws Exception {
        var file = folder.resolve("key.p12").toFile();
        SelfSignedCertificateGenerator.generateSelfSignedCertificate("test", file, PIN, "PKCS12", "server");
        var tls = new SSLUtil(
                new KeyStoreKeyManager(file, PIN.toCharArray(), "PKCS12", null), new TrustAllTrustManager());
        var config = new InMemoryDirectoryServerConfig("dc=example,dc=com");
        config.addAdditionalBindCredentials("cn=search", "to search");
        config.addInMemoryOperationInterceptor(new ByAddress());
        var address = InetAddress.getByName(ADDRESS);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("plain", address, 0, tls.createSSLSocketFactory()),
                InMemoryListenerConfig.createLDAPSConfig(
                        "tls", address, 0, tls.createSSLServerSocketFactory(), tls.createSSLSocketFactory()));
        server = new InMemoryDirectoryServer(config);
        server.add("dn: dc=example,dc=com", "objectClass: domain", "dc: example");
        server.add("dn: " + PEOPLE, "objectClass: organizationalUnit", "ou: people");
        for (var name : new String[] {"ann", "bob"}) {
            server.add(
                    "dn: uid=" + name + "," + PEOPLE,
                    "objectClass: inetOrgPerson",
                    "uid: " + name,
                    "cn: " + name,
                    "sn: same",
                    "userPassword: secret of " + name);
        }
        server.startListening();
        authority = export(file);
    }

    private Path export(File file) throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        try (var input = new FileInputStream(file)) {
            store.load(input, PIN.toCharArray());
        }
        var certificate = store.getCertificate(store.aliases().nextElement()).getEncoded();
        return Files.writeString(
                folder.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                        + "\n-----END CERTIFICATE-----\n");
    }

    @AfterEach
    void stop() {
        server.shutDown(true);
    }

    private Realm realm(String type, String... more) {
        var properties = new HashMap<>(Map.of(
                "server1",
                ADDRESS,
                "port",
                String.valueOf(server.getListenPort("plain")),
                "base_dn",
                "dc=example,dc=com",
                "user_attr",
                "uid"));
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        return new Realm(type, "company", properties);
    }

    private void assertKnowsAnnOnly(Realm realm) throws RealmException {
        assertThat(passwords.isRight(realm, "ann", "secret of ann")).isTrue();
        assertThat(passwords.isRight(realm, "ann", "secret of bob")).isFalse();
        assertThat(passwords.isRight(realm, "ann", ""))
                .as("nobody may come in there")
                .isFalse();
        assertThat(passwords.isRight(realm, "*", "secret of ann")).isFalse();
        assertThat(passwords.isRight(realm, "ann)(uid=*", "secret of ann")).isFalse();
    }

    @Test
    void whoIsInTheDirectoryLogsInWithTheirPassword() throws RealmException {
        assertKnowsAnnOnly(realm("ldap"));
        assertKnowsAnnOnly(realm("ldap", "bind_dn", "cn=search", RealmPasswords.SECRET, "to search"));
        assertKnowsAnnOnly(realm("ad", "domain", "example.com"));
        assertThat(passwords.isRight(realm("ldap", "filter", "(cn=bob)"), "ann", "secret of ann"))
                .isFalse();
        assertThat(passwords.isRight(realm("ldap", "user_attr", "sn"), "same", "secret of ann"))
                .as("it is two")
                .isFalse();
    }

    @Test
    void aServerIsBelievedIfItsCertificateIsGood() throws RealmException {
        var port = String.valueOf(server.getListenPort("tls"));
        var good = authority.toString();
        assertKnowsAnnOnly(realm("ldap", "mode", "ldaps", "port", port, "capath", good));
        assertKnowsAnnOnly(realm("ldap", "mode", "ldap+starttls", "capath", good));
        assertKnowsAnnOnly(realm("ldap", "secure", "1", "port", port, "verify", "0"));
        for (var mode : new String[] {"ldaps", "ldap+starttls"}) {
            var unknown = realm(
                    "ldap",
                    "mode",
                    mode,
                    "port",
                    mode.equals("ldaps") ? port : String.valueOf(server.getListenPort("plain")));
            assertThatThrownBy(() -> passwords.isRight(unknown, "ann", "secret of ann"))
                    .isInstanceOf(RealmException.class)
                    .hasMessageStartingWith(ADDRESS + ": ");
        }
    }

    @Test
    void capathMayBeADirectoryWithOtherFiles() throws Exception {
        var certificates = Files.createDirectory(folder.resolve("certs"));
        Files.writeString(certificates.resolve("README"), "not a certificate");
        Files.writeString(certificates.resolve("broken.pem"), "not a certificate");
        Files.createSymbolicLink(certificates.resolve("dangling.pem"), folder.resolve("removed"));
        var realm = realm("ldap", "mode", "ldap+starttls", "capath", certificates.toString());
        assertThatThrownBy(() -> passwords.isRight(realm, "ann", "secret of ann"))
                .hasMessageContaining("has no readable PEM certificate");
        Files.createSymbolicLink(certificates.resolve("1a2b3c4d.0"), authority);
        Files.createSymbolicLink(certificates.resolve("ca.pem"), authority);
        assertKnowsAnnOnly(realm);
    }

    @Test
    void whereNobodyAnswersTheSecondIsAsked() throws RealmException {
        assertKnowsAnnOnly(realm("ldap", "server1", "127.0.0.2", "server2", ADDRESS));
        assertThatThrownBy(() -> passwords.isRight(realm("ldap", "server1", "127.0.0.2"), "ann", "x"))
                .hasMessageStartingWith("127.0.0.2: ");
        assertThatThrownBy(() -> passwords.isRight(realm("ldap", "user_attr", ""), "ann", "x"))
                .hasMessage("has no user_attr");
        assertThatThrownBy(() -> passwords.isRight(realm("ldap", "mode", "http"), "ann", "x"))
                .hasMessageContaining("must be ldap, ldaps");
    }
}
