package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.spi.operation.OperationException;

class MultipartUploadTest {
    private static final String FIELD = "--edge\r\nContent-Disposition: form-data; name=\"content\"\r\n\r\niso\r\n";
    private static final String FILE =
            "--edge\r\nContent-Disposition: form-data; name=\"filename\"; filename=\"ä b.iso\"\r\n\r\n";
    private static final String END = "\r\n--edge--\r\n";

    private static MultipartUpload parse(String body, int bytesPerRead) throws IOException {
        return new MultipartUpload("edge", new ByteArrayInputStream(body.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, bytesPerRead));
            }
        });
    }

    @Test
    void contentThatResemblesTheBoundaryIsUnchangedWhereverReadsEnd() throws IOException {
        var pieces = List.of("\r", "\n", "\r\n", "-", "--", "\r\n--ed", "\n--edg", "x", "\0");
        var random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            var content = random.ints(random.nextInt(12), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            var upload = parse(FIELD + FILE + content + END, 1 + round % 40);
            assertThat(upload.fields()).isEqualTo(Map.of("content", List.of("iso"), "filename", List.of("ä b.iso")));
            assertThat(upload.readAllBytes()).as("round %d", round).isEqualTo(content.getBytes(UTF_8));
        }
    }

    @Test
    void aTruncatedBodyNeverLooksComplete() {
        var body = FIELD + FILE + "data" + END.stripTrailing();
        IntStream.range(0, body.length())
                .forEach(length -> assertRefused(body.substring(0, length), "invalid multipart body"));
    }

    @Test
    void misplacedAndOversizedPartsAreRefused() {
        assertRefused(FILE + "data\r\n" + FIELD + END, "another part follows the file");
        assertRefused(FILE.replace("\"filename\"", "\"file\"") + "data" + END, "wrong one");
        assertRefused(FIELD + END, "no file");
        assertRefused(FIELD.replace("iso", "x".repeat(100_000)) + FILE + END, "no file");
    }

    private static void assertRefused(String body, String reason) {
        assertThatThrownBy(() -> parse(body, 7).readAllBytes())
                .isInstanceOf(OperationException.class)
                .hasMessageContaining(reason);
    }
}
