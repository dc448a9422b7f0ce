package org.quorate.shell.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.node.NodeHome;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;
import org.quorate.status.ClusterStatus;

/** What a shell over SSH needs of its node. */
final class Fakes {
    private Fakes() {}

    /** How a call is answered. */
    interface Answers {
        @Nullable
        Object of(String method, Object[] words) throws Exception;
    }

    static <T> T fake(Class<T> type, Answers answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, words) -> answers.of(method.getName(), words)));
    }

    /** On any port of this machine. */
    static SshShell start(Path folder, Users users) throws IOException {
        var context = fake(BundleContext.class, (_, _) -> "127.0.0.1:0");
        var address = new TreeMap<>(Map.of(0, new InetSocketAddress("127.0.0.1", 5405)));
        var members = new ClusterMembers(1, List.of(new ResolvedNode(1, "n1", 1, address)));
        var nodes = fake(KnownNodes.class, (_, _) -> members);
        var status = fake(ClusterStatus.class, (method, _) -> method.equals("nodes") ? List.of() : Optional.empty());
        var home = new NodeHome(folder, folder, Optional.empty(), Optional.empty());
        return new SshShell(context, home, nodes, status, users);
    }

    /** A shell that says what it was told, and ends with 3. */
    static ServerSocketChannel shell(Path run) throws IOException {
        var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(run.resolve(ShellSocket.NAME)));
        Thread.ofVirtual().start(() -> {
            try (var client = new FrameChannel(server.accept())) {
                var hello = Hello.of(client.read().orElseThrow());
                client.write(new Frame(FrameType.STDOUT, hello.command().getBytes(UTF_8)));
                client.write(Frame.exit(3));
            } catch (IOException _) {
                // nobody has come
            }
        });
        return server;
    }
}
