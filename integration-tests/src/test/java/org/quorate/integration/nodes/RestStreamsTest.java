package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads files and views a real VM with API tokens. Every request goes to n1, which forwards those for n2. */
@Tag("system")
@Timeout(60)
@SuppressWarnings("NullAway.Init")
class RestStreamsTest {
    private static final Program QUORATE = Program.ofDistribution();
    private static final Program CURL = new Program(Path.of("curl"));

    @TempDir
    static Path directory;

    private static DemoServer server;
    private static ApiClient root;
    private static Path image;
    private static String uploader;

    @BeforeAll
    static void start() throws Exception {
        Requires.programs("curl", "qemu-system-x86_64", "qemu-img", "mount");
        server = DemoServer.start(directory.resolve("demo"), 2, "--no-mount");
        root = server.login();
        Await.until(
                "n2 responds", () -> root.call("GET", "nodes/n2/version", "").statusCode() == 200);
        expect(200, root, "POST storage", "storage=files&type=dir&shared=1&content=iso,import&path=" + directory);
        expect(200, root, "POST access/roles", "roleid=Upload&privs=Datastore.AllocateTemplate");
        uploader = token("uploader", "");
        expect(200, root, "PUT access/acl", "path=/storage&roles=Upload&tokens=root@pam!uploader");
        var bytes = new byte[3 << 20];
        new Random(1).nextBytes(bytes);
        image = Files.write(directory.resolve("image.iso"), bytes);
    }

    @AfterAll
    static void stop() throws Exception {
        if (root != null) {
            root.close();
        }
        DemoServer.stop(directory.resolve("demo"));
    }

    private static String expect(int status, ApiClient api, String request, String form) throws Exception {
        var reply = api.call(request.split(" ", 2)[0], request.split(" ", 2)[1], form);
        assertThat(reply.statusCode())
                .as("%s %s: %s", request, form, reply.body())
                .isEqualTo(status);
        return reply.body();
    }

    private static String field(String name, String json) {
        var found = Pattern.compile("\"" + name + "\":\"?([^\",}]+)").matcher(json);
        assertThat(found.find()).as(json).isTrue();
        return found.group(1);
    }

    private static String token(String name, String form) throws Exception {
        return "PVEAPIToken=root@pam!" + name + "="
                + field("value", expect(200, root, "POST access/users/root@pam/token/" + name, form));
    }

    private static ApiClient as(String token) throws Exception {
        var api = new ApiClient(server.address(), Files.readString(server.authority()));
        api.headers = new String[] {"Authorization", token};
        return api;
    }

    /** Waits for the task in a reply, and returns its status. */
    private static String outcome(String reply) throws Exception {
        assertThat(reply).contains("UPID:");
        var upid = field("(?:data(?=\":\")|upid)", reply);
        var path = "nodes/" + upid.split(":", 3)[1] + "/tasks/" + upid + "/status";
        Await.match("exitstatus", () -> root.call("GET", path, "").body());
        return field("exitstatus", root.call("GET", path, "").body());
    }

    private static String[] curl(String token, String storage, String options) {
        return Stream.concat(
                        Stream.of(
                                "-sS",
                                "--noproxy",
                                "*",
                                "--cacert",
                                server.authority().toString(),
                                "-H",
                                "Authorization: " + token,
                                "https://" + server.address() + "/api2/json/nodes/" + storage.replace("/", "/storage/")
                                        + "/upload"),
                        Stream.of(options.split(" ")))
                .toArray(String[]::new);
    }

    private static String upload(String token, String storage, String options) throws Exception {
        return CURL.run(curl(token, storage, options)).output();
    }

    private static String iso(String name) {
        return "-F content=iso -F filename=@" + image + ";filename=" + name;
    }

    private static long drafts() throws IOException {
        try (var files = Files.list(Files.createDirectories(directory.resolve("template/iso")))) {
            return files.filter(file -> file.toString().endsWith(".part")).count();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void onlyACompleteAndVerifiedUploadIsStored(String node) throws Exception {
        var storage = node + "/files";
        var stored = directory.resolve("template/iso/" + node + "_.iso");
        var file = iso("../" + node + "$.iso");
        var sha1 = "-F checksum-algorithm=sha1 -F checksum=";
        assertThat(upload(token("none-" + node, ""), storage, "-w sent=%{size_upload}. --expect100-timeout 50 " + file))
                .contains("Datastore.AllocateTemplate", "sent=0.");
        assertThat(upload(uploader, storage, iso("a.exe"))).contains("wrong extension");
        assertThat(upload(uploader, storage, sha1 + "0".repeat(40) + " " + file))
                .contains("checksum mismatch");
        assertThat(upload(uploader, storage, file + " -F checksum=00")).contains("another part follows");
        Await.until("no draft remains", () -> drafts() == 0);
        var slow = CURL.start(directory.resolve("slow"), curl(uploader, storage, "--limit-rate 100k " + file));
        try {
            Await.until("the upload has begun", () -> drafts() == 1);
        } finally {
            slow.destroyForcibly().waitFor();
        }
        Await.until("no draft remains", () -> drafts() == 0);
        assertThat(stored).doesNotExist();

        var sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(image)));
        assertThat(outcome(upload(uploader, storage, sha1 + sum + " " + file))).isEqualTo("OK");
        assertThat(Files.mismatch(stored, image)).isEqualTo(-1);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(stored)))
                .endsWith("---");
        assertThat(upload(uploader, storage, file)).contains("already exists");
        var plain = "nodes/" + node + "/storage/files/upload?content=iso&filename=" + stored.getFileName();
        assertThat(outcome(root.upload(plain, "new".getBytes(UTF_8)).body())).isEqualTo("OK");
        assertThat(stored).hasContent("new");
    }

    @Test
    void onlyItsOwnerOrAnAdministratorStopsAnUpload() throws Exception {
        var output = directory.resolve("stopped");
        var pipe = directory.resolve("pipe");
        new Program(Path.of("mkfifo")).run(pipe.toString());
        try (var owner = as(uploader);
                var other = as(token("other", ""))) {
            for (var api : List.of(owner, root)) {
                var body = new RandomAccessFile(pipe.toFile(), "rw");
                var slow = CURL.start(
                        output,
                        curl(
                                uploader,
                                "n2/files",
                                "-X POST -H Content-Type:application/octet-stream --url-query content=iso --url-query filename=stopped.iso -T "
                                        + pipe));
                try {
                    body.write(new byte[32 << 10]);
                    Await.until("the upload has begun", () -> drafts() == 1);
                    var running = expect(200, root, "GET nodes/n2/tasks?source=active&typefilter=imgcopy", "");
                    var stop = "DELETE nodes/n2/tasks/" + field("upid", running);
                    assertThat(expect(403, other, stop, "")).contains("Sys.Modify");
                    assertThat(expect(200, api, stop, "")).isEqualTo("{\"data\":null}");
                    assertThat(outcome(running)).startsWith("stopped by root@pam");
                    assertThat(drafts()).isZero();
                    body.close();
                    slow.waitFor();
                    assertThat(output).content().contains("the upload was stopped by root@pam");
                } finally {
                    body.close();
                    slow.destroyForcibly().waitFor();
                }
            }
        }
        assertThat(directory.resolve("template/iso/stopped.iso")).doesNotExist();
    }

    @Test
    void proxmoxerUploadsAndReceivesARefusal() throws Exception {
        var result = new Program(Path.of("/usr/bin/python3"))
                .run(
                        "-c",
                        """
                import sys, proxmoxer
                host, authority, secret, path = sys.argv[1:]
                api = proxmoxer.ProxmoxAPI(host, user="root@pam", token_name="uploader", token_value=secret, verify_ssl=authority, timeout=50)
                for content in "iso", "vztmpl":
                    print('"upid":"%s"' % api.nodes("n2").storage("files").upload.post(content=content, filename=open(path, "rb")))
                """,
                        server.address(),
                        server.authority().toString(),
                        uploader.split("=", 3)[2],
                        image.toString());
        assertThat(result.output()).contains("wrong extension");
        assertThat(outcome(result.output())).isEqualTo("OK");
        assertThat(Files.mismatch(directory.resolve("template/iso/image.iso"), image))
                .isEqualTo(-1);
    }

    @Test
    void aFullDiskLeavesNothing() throws Exception {
        var small = Files.createDirectory(directory.resolve("small"));
        assertThat(new Program(Path.of("mount"))
                        .run("-t", "tmpfs", "-o", "size=2m", "small", small.toString())
                        .exitCode())
                .isZero();
        try {
            expect(200, root, "POST storage", "storage=small&type=dir&shared=1&content=iso&path=" + small);
            assertThat(upload(uploader, "n2/small", iso("a.iso"))).contains("free space");
            assertThat(small.resolve("template/iso")).isEmptyDirectory();
        } finally {
            new Program(Path.of("umount")).run("-l", small.toString());
        }
    }

    @Test
    void anImageWithABackingFileNeverBecomesVisible() throws Exception {
        var disk = directory.resolve("disk.qcow2").toString();
        var qemuImg = new Program(Path.of("qemu-img"));
        qemuImg.run("create", "-f", "qcow2", "-F", "raw", "-b", image.toString(), disk);
        assertThat(outcome(upload(uploader, "n1/files", "-F content=import -F filename=@" + disk)))
                .contains("backing");
        assertThat(directory.resolve("import")).isEmptyDirectory();
        qemuImg.run("create", "-f", "qcow2", disk, "1M");
        assertThat(outcome(upload(uploader, "n1/files", "-F content=import -F filename=@" + disk)))
                .isEqualTo("OK");
    }

    private static VncViewer view(ApiClient api, String ticket, String origin) {
        return new VncViewer(
                api,
                "nodes/n2/qemu/100/vncwebsocket?port=" + field("port", ticket) + "&vncticket="
                        + field("ticket", ticket),
                origin);
    }

    private static void assertRefused(int status, String ticket, String origin) {
        assertThatThrownBy(() -> view(root, ticket, origin))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        refusal ->
                                assertThat(refusal.getResponse().statusCode()).isEqualTo(status));
    }

    @Test
    void theDisplayIsShownThroughAnotherNode() throws Exception {
        var origin = "https://" + server.address();
        var proxy = "POST nodes/n2/qemu/100/vncproxy";
        assertThat(outcome(root.upload("nodes/n2/storage/files/upload?content=iso&filename=cd.iso", new byte[4096])
                        .body()))
                .isEqualTo("OK");
        assertThat(outcome(expect(
                        200,
                        root,
                        "POST nodes/n2/qemu",
                        "vmid=100&memory=32&kvm=0&freeze=1&ide2=files:iso/cd.iso,media%3Dcdrom")))
                .isEqualTo("OK");
        expect(409, root, proxy, "");
        try (var tenant = as(token("viewer", ""))) {
            assertThat(outcome(expect(200, root, "POST nodes/n2/qemu/100/status/start", "")))
                    .isEqualTo("OK");
            assertThat(upload(token("replace", "privsep=0"), "n1/files", iso("cd.iso")))
                    .contains("ide2")
                    .doesNotContain("UPID");
            var guessed = expect(200, root, proxy, "websocket=1");
            assertRefused(403, guessed, "https://other.example");
            try (var viewer = view(root, guessed, origin)) {
                assertThat(viewer.authenticate(8, "a guess!")).isFalse();
                assertThat(viewer.readAllBytes()).asString(UTF_8).contains("wrong VNC password");
            }
            expect(403, tenant, proxy, "");
            expect(200, root, "PUT access/acl", "path=/vms/100&roles=PVEVMUser&tokens=root@pam!viewer");
            var first = expect(200, tenant, proxy, "websocket=1&generate-password=1");
            assertRefused(401, first, origin);
            try (var revoked = view(tenant, first, origin)) {
                assertThat(revoked.authenticate(3, field("password", first))).isTrue();
                assertThat(revoked.screen()).isGreaterThanOrEqualTo(640 * 400);
                var second = expect(200, root, proxy, "websocket=1");
                try (var viewer = view(root, second, origin)) {
                    assertRefused(401, second, origin);
                    assertThat(viewer.authenticate(8, field("ticket", second))).isTrue();
                    assertThat(viewer.screen()).isGreaterThanOrEqualTo(640 * 400);
                }
                assertThat(outcome(second)).isEqualTo("OK");
                expect(200, root, "DELETE access/users/root@pam/token/viewer", "");
                assertThat(revoked.read()).isEqualTo(-1);
                assertThat(outcome(first)).contains("revoked");
            }
            var last = expect(200, root, proxy, "");
            try (var viewer = view(root, last, origin)) {
                assertThat(viewer.authenticate(7, field("password", last))).isTrue();
                viewer.screen();
                expect(200, root, "POST nodes/n2/qemu/100/status/stop", "");
                assertThat(viewer.read()).isEqualTo(-1);
            }
        } finally {
            QUORATE.run("qm", "--home", server.folder().resolve("n2").toString(), "stop", "100");
        }
    }

    @Test
    void aTokenReachesRootOnlyThroughItsGrant() throws Exception {
        var secrets = "GET cluster/files/content?path=priv/token.cfg";
        var own = "PUT access/users/root@pam/token/terraform";
        expect(200, root, "POST access/users", "userid=boss@pve");
        expect(200, root, "PUT access/acl", "path=/&roles=Administrator&users=boss@pve");
        expect(200, root, "POST access/users/boss@pve/token/old", "privsep=0&expire=1&root-access=1");
        try (var api = as(token("terraform", "privsep=0"))) {
            expect(200, api, "POST access/users", "userid=new@pve&password=long-enough");
            expect(200, api, "PUT access/acl", "path=/&roles=PVEAuditor&users=new@pve");
            expect(403, api, "PUT access/acl", "path=/&roles=Administrator&users=new@pve");
            expect(403, api, own, "root-access=1");
            expect(403, api, "POST access/users/boss@pve/token/new", "privsep=0&root-access=1");
            expect(403, api, "PUT access/users/boss@pve/token/old", "expire=0");
            expect(403, api, "PUT access/users/boss@pve", "enable=1");
            expect(403, api, "PUT access/domains/pve", "delete=tfa");
            expect(403, api, "POST storage", "storage=keys&type=dir&content-dirs=snippets=.ssh&path=" + directory);
            expect(403, api, "POST nodes/n2/qemu", "vmid=101&args=-S");
            for (var request : List.of(
                    secrets, "PUT cluster/files/content?path=a", "POST cluster/plugins", "POST cluster/config/token")) {
                expect(403, api, request, "");
            }
            expect(403, api, "POST nodes/n2/terminals/system", "columns=0");
            expect(403, api, "POST nodes/n2/terminals/shell", "columns=80&rows=24");

            assertThat(expect(200, root, own, "root-access=1")).contains("\"root-access\":1");
            expect(200, api, secrets, "");
            expect(400, api, "POST nodes/n2/terminals/system", "columns=0");
            expect(403, api, "POST access/users/root@pam/token/sibling", "root-access=1");
            expect(200, root, own, "root-access=0");
            expect(403, api, secrets, "");
        }
    }

    @Test
    void aPoolOmitsMembersWithNoAccess() throws Exception {
        expect(200, root, "POST pools", "poolid=team");
        expect(200, root, "PUT pools/team", "storage=files,local");
        try (var api = as(token("pool", ""))) {
            expect(200, root, "PUT access/acl", "path=/pool/team&roles=PVEPoolUser&tokens=root@pam!pool");
            expect(200, root, "PUT access/acl", "path=/storage/files&roles=NoAccess&tokens=root@pam!pool");
            assertThat(expect(200, api, "GET pools/team", "")).contains("local").doesNotContain("files");
        }
    }
}
