package org.quorate.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.Author;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class DispatchersTest {
    enum Mode {
        READ_ONLY,
        FULL
    }

    record Pin(@Field("digits") @Secret String digits) {}

    record Disk(long vmid, Mode mode, boolean force, String author) implements Reply {}

    public static final class Disks implements OperationProvider {
        @Operation("Attach a disk.")
        @Route("PUT /nodes/{node}/disks/{vmid}")
        @Command("disk attach {vmid}")
        @Command(value = "old disk attach {vmid}", defaults = "mode=read-only", fixed = "force=1", view = "line")
        @Allowed(value = "VM.Config.Disk", path = "/vms/{vmid}")
        public Disk attach(
                @Field("guest") Vmid vmid,
                @Field("mode") @Default("full") Mode mode,
                @Field("force") @Alias("f") boolean force,
                @Field("note") Optional<String> note,
                @Field("key") @Secret Optional<String> pin) {
            return new Disk(
                    vmid.value(), mode, force, Author.current().orElseThrow().user());
        }

        static String line(Vmid vmid, Disk result) {
            return vmid + " " + result.mode + " " + result.force;
        }

        @Operation("Set keys.")
        @Route("POST /keys")
        @Command("key set {KEY=VALUE...}")
        public void set(OpenParameters keys) throws TreeException {
            if (keys.values().containsKey("pasword")) {
                throw new TreeException(TreeError.EINVAL, "unknown key");
            }
        }

        @Operation("Create.")
        @Route("POST /disks")
        @Command("disk create")
        @Unsupported("unique=0 cache=none archive")
        public String create(OpenParameters keys) {
            return keys.values().toString();
        }

        @Operation("Resolve.")
        @Command("disk resolve {name}")
        public String resolve(@Field("name") String name, @Field("node") String keep, @Field("yes") boolean yes) {
            return name + " " + keep + " " + yes;
        }

        @Operation("Unlock.")
        @Route("POST /unlock")
        public void unlock(@Field("PIN") Pin pin) {}

        @Operation("Show or set the mode.")
        @Route(value = "GET /mode", fixed = "mode")
        @Route("PUT /mode")
        public void mode(@Field("mode") Optional<Mode> mode) {}

        @Operation("List paths.")
        @Route("GET /nodes/{node}")
        public List<String> index(Subpaths below) {
            return below.names();
        }

        @Operation("Echo.")
        @Command("file echo {path}")
        @Route("GET /files/{path...}")
        @Route(value = "GET /files/root", fixed = "path=/")
        public String echo(@Field("path") String path) {
            return path;
        }
    }

    private record Joe() implements Caller {
        @Override
        public String getName() {
            return "joe@pve";
        }

        @Override
        public boolean isRoot() {
            return false;
        }

        @Override
        public boolean may(String privilege, String path) {
            return !path.equals("/vms/101");
        }
    }

    private final List<String> records = new ArrayList<>();
    private final DirectCalls calls = new DirectCalls(new Disks());

    @BeforeEach
    void recordChanges() {
        calls.audit.log = (AuditLog) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {AuditLog.class},
                (_, method, arguments) -> method.getName().equals("completed")
                        && records.add(arguments[1] + " " + arguments[2] + ": " + arguments[3]));
    }

    @ParameterizedTest
    @CsvSource({
        "100, FULL, false",
        "-f 100, FULL, true",
        "100 --force 0 -mode read-only, READ_ONLY, false",
        "--force yes 0100 --mo=read-only, READ_ONLY, true",
        "--note --force -- 100, FULL, false"
    })
    void optionsHaveTheSpellingsOfProxmox(String line, Mode mode, boolean force) throws Exception {
        assertThat(calls.command(("disk attach " + line).split(" "))).isEqualTo(new Disk(100, mode, force, "root@pam"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        disk attach                   | vmid: is required
        disk attach 99                | vmid: must be a number from 100
        disk attach 100 101           | unexpected argument '101'
        disk attach 100 --size 1      | unknown option --size
        disk attach 100 --mode        | --mode needs a value
        disk attach 100 --mode x      | must be one of read-only, full
        disk attach 100 --force=      | force: must be 0 or 1
        disk attach 100 -f -f         | force: is specified 2 times
        old disk attach 100 --force 0 | unknown option --force
        old disk detach               | expected one of these commands: attach
        disk create --unique 1        | unique: is not supported; omit it, or set it to 0
        disk create --unique x        | unique: is not supported
        disk create --cache unsafe    | cache: is not supported; omit it, or set it to none
        disk create --archive 0       | archive: is not supported; omit it
        key set a                     | expected KEY=VALUE
        """)
    void aMistakeIsNamed(String line, String message) {
        assertThatThrownBy(() -> calls.command(line.split(" ")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(message);
    }

    @Test
    void anOperandMayLookLikeABooleanOrAnOption() throws Exception {
        assertThat(calls.command("disk", "resolve", "--yes", "0", "--keep", "n1"))
                .isEqualTo("0 n1 true");
        assertThat(calls.command("file", "echo", "--")).isEqualTo("--");
        assertThat(calls.command("file", "echo", "--", "-x")).isEqualTo("-x");
    }

    @Test
    void anUnsupportedParameterAtItsDefaultDoesNotReachTheMethod() throws Exception {
        assertThat(calls.request(new RootCaller(), "POST /disks", "unique=False", "cache=none", "archive=", "size=1"))
                .isEqualTo("{size=1}");
    }

    @Test
    void aBindingHasItsOwnDefaultsAndView() throws Exception {
        assertThat(calls.command("old", "disk", "attach", "100")).isEqualTo("100 READ_ONLY true");
    }

    @Test
    void thePrivilegeIsCheckedOnTheValueThatTheMethodReceives() throws Exception {
        assertThat(calls.request(new Joe(), "PUT /nodes/n1/disks/100", "vmid=101"))
                .asString()
                .contains("vmid=100", "author=joe@pve");
        assertThatThrownBy(() -> calls.request(new Joe(), "PUT /nodes/n1/disks/0101", "vmid=100"))
                .hasMessageContaining("VM.Config.Disk on /vms/101");
        assertThatThrownBy(() -> calls.request(new Joe(), "POST /keys")).hasMessageContaining("only root@pam");
        assertThat(records)
                .containsExactly(
                        "joe@pve PUT nodes/n1/disks/100: 200",
                        "joe@pve PUT nodes/n1/disks/0101: 403",
                        "joe@pve POST keys: 403");
    }

    @Test
    void theAuditRecordHasTheParametersButNoSecret() throws Exception {
        var root = new RootCaller();
        calls.request(root, "PUT /nodes/n1/disks/100", "pin=1234", "note=a force=1");
        calls.command("disk", "attach", "100", "--pi=1234", "-f");
        calls.request(root, "POST /keys", "size=1", "cipassword=1234");
        assertThatThrownBy(() -> calls.request(root, "POST /keys", "pasword=1234"))
                .hasMessage("unknown key");
        assertThatThrownBy(() -> calls.command("key", "set", "pasword=1234")).hasMessage("key set: unknown key");
        calls.request(root, "GET /files/a");
        assertThat(records)
                .containsExactly(
                        "root@pam PUT nodes/n1/disks/100: 200 (note='a force=1' pin=***)",
                        "root@pam disk:attach 100 --pi=*** -f: done",
                        "root@pam POST keys: 200 (cipassword=*** size=1)",
                        "root@pam POST keys: 409",
                        "root@pam key:set pasword=***: failed");
    }

    @Test
    void theEnvironmentAndArgumentsOfAGuestAreNotRecorded() throws Exception {
        calls.request(new RootCaller(), "POST /keys", "env=PIN=1234", "args=-object secret,data=1234");
        assertThat(records).containsExactly("root@pam POST keys: 200 (args=*** env=***)");
    }

    @Test
    void aLiteralSegmentPrecedesAVariable() throws Exception {
        assertThat(calls.request(new RootCaller(), "GET /files/root")).isEqualTo("/");
        assertThat(calls.request(new RootCaller(), "GET /files/root/a")).isEqualTo("root/a");
        assertThat(calls.request(new RootCaller(), "GET /nodes/n1")).isEqualTo(List.of("disks"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        options | vers=3,password=1234
        options | name=admin,secret=1234
        args    | -object secret,id=s0,data=1234
        url     | https://joe:1234@example.org/
        """)
    void aCredentialInsideAnOpenParameterIsNotRecorded(String key, String value) throws Exception {
        calls.request(new RootCaller(), "POST /keys", key + "=" + value);
        calls.command("key", "set", key + "=" + value);
        assertThat(records)
                .containsExactly("root@pam POST keys: 200 (" + key + "=***)", "root@pam key:set " + key + "=***: done");
    }

    public static final class SecretGroup implements OperationProvider {
        @Operation("Unlock.")
        @Route("POST /unlock")
        public void unlock(@Secret Pin pin) {}
    }

    @Test
    void aSecretAnnotationIsNeverIgnored() throws Exception {
        calls.request(new RootCaller(), "POST /unlock", "pin=1234");
        assertThat(records).containsExactly("root@pam POST unlock: 200 (pin=***)");
        assertThatThrownBy(() -> new DirectCalls(new SecretGroup())).hasMessageContaining("move @Secret");
    }

    @Test
    void aChangeIsRecordedAlthoughItsMethodAlsoServesARead() throws Exception {
        calls.request(new RootCaller(), "GET /mode");
        calls.request(new RootCaller(), "PUT /mode", "mode=full");
        assertThat(records).containsExactly("root@pam PUT mode: 200 (mode=full)");
    }

    public static final class Misspelled implements OperationProvider {
        @Operation("Show.")
        @Route("GET /racks/{id}")
        @Allowed(value = "Sys.Audit", path = "/racks/{rack}")
        public void show(@Field("rack") String id) {}
    }

    @Test
    void anInvalidDeclarationNamesItsMethod() {
        assertThatThrownBy(() -> new DirectCalls(new Misspelled()))
                .hasMessage("Misspelled.show: the operation has no parameter rack");
    }

    @Test
    void aCredentialInsideADeclaredParameterIsMasked() throws Exception {
        var url = "https://ann:" + "1234".repeat(55) + "@example.org/";
        calls.request(new RootCaller(), "PUT /nodes/n1/disks/100", "note=" + url);
        calls.command("disk", "attach", "100", "--note", "https://ann:1234@example.org/");
        assertThat(records)
                .containsExactly(
                        "root@pam PUT nodes/n1/disks/100: 200 (note=https://***@example.org/)",
                        "root@pam disk:attach 100 --note https://***@example.org/: done");
    }
}
