package org.quorate.transport.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.containment.PluginFault;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.link.compress.ZlibCompression;
import org.quorate.spi.compression.Compression;

/** The plugins are proxies that claim to be lzma, and work as zlib does. */
@Tag("slow")
class CompressionModelsTest {
    private static final byte[] FRAME = new byte[1000];

    private final CompressionModels models = new CompressionModels();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();
    private final byte[] packed = new byte[2000];
    private final byte[] unpacked = new byte[2000];
    private Object service = "";

    private <T> T plugin(Class<T> type, String faulty, String bug) {
        var plugin = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, method, args) -> {
            if (method.getName().equals(faulty)) {
                return strike(bug);
            }
            try (var zlib = new ZlibCompression()) {
                return switch (method.getName()) {
                    case "name" -> "lzma";
                    case "model" -> 5;
                    case "isAvailable" -> true;
                    case "compress" -> zlib.compress((byte[]) args[0], (int) args[1], 6, (byte[]) args[3]);
                    case "decompress" ->
                        zlib.decompress((byte[]) args[0], (int) args[1], (int) args[2], (byte[]) args[3]);
                    default -> throw new AssertionError(method.getName() + " is plugin code too");
                };
            }
        });
        service = plugin;
        PluginFaults.clear(PluginOrigin.of(plugin).name());
        return type.cast(plugin);
    }

    private @Nullable Object strike(String bug) {
        return switch (bug) {
            case "error" -> throw new UnsatisfiedLinkError("liblzma");
            case "null" -> null;
            case "block" -> release.join();
            default -> Integer.valueOf(bug);
        };
    }

    private String fault() {
        return PluginFaults.last(PluginOrigin.of(service).name())
                .map(PluginFault::description)
                .orElse("");
    }

    @AfterEach
    void close() {
        release.complete(true);
        models.remove(service);
        assertThat(models.list()).isEmpty();
    }

    @Test
    void aHealthyModelRestoresItsFrames() {
        models.add(plugin(Compression.class, "", ""));
        var model = models.list().getFirst();
        assertThat(model.name()).isEqualTo("lzma");
        assertThat(model.model()).isEqualTo(5);
        int size = model.compress(FRAME, FRAME.length, 0, packed);
        assertThat(size).isBetween(1, 100);
        System.arraycopy(packed, 0, packed, 7, size);
        assertThat(Arrays.copyOf(unpacked, model.decompress(packed, 7, size, unpacked)))
                .isEqualTo(FRAME);
        assertThat(model.decompress(FRAME, 0, 10, unpacked)).isEqualTo(-1);
        assertThat(fault()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "name,error,name threw",
        "name,null,name returned null",
        "model,error,model threw",
        "model,2,the id 2",
        "model,0,the id 0",
        "isAvailable,error,isAvailable threw"
    })
    void aModelThatCannotDescribeItselfIsIgnored(String method, String bug, String expected) {
        models.add(plugin(Compression.class, method, bug));
        assertThat(models.list()).isEmpty();
        assertThat(fault()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "compress,error,UnsatisfiedLinkError", "compress,block,did not return", "compress,9999,9999 bytes",
        "compress,10,does not restore", "decompress,error,UnsatisfiedLinkError", "decompress,-1,does not restore"
    })
    void framesAreSentUncompressedAfterAFault(String method, String bug, String expected) {
        models.add(plugin(Compression.class, method, bug));
        var model = models.list().getFirst();
        assertThat(model.compress(FRAME, FRAME.length, 0, packed)).isEqualTo(-1);
        assertThat(fault()).contains(expected);
        PluginFaults.clear(PluginOrigin.of(service).name());
        assertThat(model.compress(FRAME, FRAME.length, 0, packed)).isEqualTo(-1);
        assertThat(fault()).as("the plugin is not called again").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"error,UnsatisfiedLinkError", "9999,9999 bytes"})
    void aFrameThatCannotBeDecompressedIsDropped(String bug, String expected) {
        models.add(plugin(org.quorate.link.compress.Compression.class, "decompress", bug));
        assertThat(models.list().getFirst().decompress(packed, 0, 10, unpacked)).isEqualTo(-1);
        assertThat(fault()).contains(expected);
        assertThat(models.list()).hasSize(1);
    }

    @Test
    void aModelThatKeepsBlockingIsWithdrawn() {
        models.add(plugin(Compression.class, "decompress", "block"));
        var model = models.list().getFirst();
        for (int i = 0; i < 3; i++) {
            assertThat(model.decompress(packed, 0, 10, unpacked)).isEqualTo(-1);
        }
        assertThat(fault()).contains("decompress did not return");
        assertThat(models.list()).isEmpty();
    }
}
