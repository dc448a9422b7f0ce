package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.spi.operation.OperationException;

/**
 * Streams the file of a {@code multipart/form-data} body. The stream ends normally only if the body is complete and the file is its last part.
 * Jetty's parser is not used: release 12.1.13 can add a line feed to content that begins like a boundary.
 */
final class MultipartUpload extends InputStream {
    /** The name of the part with the file, and of the parameter that receives the file's name. */
    static final String FILE = "filename";

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int MAX_HEAD_BYTES = 16 * 1024;
    private static final String CRLF = "\r\n";
    private static final Pattern DISPOSITION = Pattern.compile("(?imd)^Content-Disposition:([^\r\n]*)");
    private static final Pattern PARAMETER = Pattern.compile(";\\s*(\\w+)=(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|([^;\\s]*))");

    private final InputStream body;
    private final String delimiter;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final Map<String, List<String>> fields = new TreeMap<>();

    /** The bytes that are read but not yet parsed, one in each character. The first delimiter lacks its line break. */
    private String pending = CRLF;

    private InputStream ready = nullInputStream();
    private int headBytes;
    private boolean complete;

    /** Reads the body up to the start of the file. */
    MultipartUpload(String boundary, InputStream body) throws IOException {
        if (!boundary.matches("[ -~]{1,70}")) {
            throw refusal("Content-Type has no valid boundary");
        }
        this.body = body;
        delimiter = CRLF + "--" + boundary;
        textUpTo(delimiter);
        while (!isAtEnd()) {
            var part = disposition(textUpTo(CRLF + CRLF));
            var name = part.get("name");
            var fileName = part.get(FILE);
            if (name == null || (fileName != null && !name.equals(FILE))) {
                throw refusal("a part has no name, or the file's part has the wrong one");
            }
            if (fileName != null) {
                fields.putIfAbsent(FILE, List.of(fileName));
                return;
            }
            fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(textUpTo(delimiter));
        }
        throw refusal("it has no file");
    }

    private static Map<String, String> disposition(String headers) {
        var parameters = new HashMap<String, String>();
        DISPOSITION
                .matcher(headers)
                .results()
                .flatMap(header -> PARAMETER.matcher(header.group(1)).results())
                .forEach(found -> parameters.put(
                        found.group(1).toLowerCase(Locale.ROOT),
                        Objects.requireNonNullElse(found.group(2), found.group(3))));
        return parameters;
    }

    /** Returns the fields that precede the file, and its name. */
    Map<String, List<String>> fields() {
        return fields;
    }

    @Override
    public int read() throws IOException {
        return content().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return content().read(target, offset, length);
    }

    private InputStream content() throws IOException {
        if (ready.available() == 0 && !complete) {
            require(delimiter.length());
            int end = pending.indexOf(delimiter);
            ready = new ByteArrayInputStream(take(end < 0 ? pending.length() - delimiter.length() + 1 : end));
            if (end >= 0) {
                take(delimiter.length());
                if (!isAtEnd()) {
                    throw refusal("another part follows the file");
                }
                complete = true;
            }
        }
        return ready;
    }

    private String textUpTo(String end) throws IOException {
        while (!pending.contains(end) && pending.length() <= MAX_HEAD_BYTES) {
            require(pending.length() + 1);
        }
        int length = pending.indexOf(end);
        headBytes += length + end.length();
        if (length < 0 || headBytes > MAX_HEAD_BYTES) {
            throw refusal("no file begins in its first " + MAX_HEAD_BYTES + " bytes");
        }
        return new String(take(length + end.length()), 0, length, UTF_8);
    }

    /** Returns whether the delimiter that was just taken is the last one. */
    private boolean isAtEnd() throws IOException {
        require(2);
        return pending.startsWith("--");
    }

    private byte[] take(int length) {
        var bytes = pending.substring(0, length).getBytes(ISO_8859_1);
        pending = pending.substring(length);
        return bytes;
    }

    private void require(int length) throws IOException {
        while (pending.length() < length) {
            int count = body.read(buffer);
            if (count < 0) {
                throw refusal("it is incomplete");
            }
            pending += new String(buffer, 0, count, ISO_8859_1);
        }
    }

    private static OperationException refusal(String reason) {
        return new OperationException(
                OperationException.Kind.INVALID,
                "invalid multipart body: " + reason + "; send the fields first, and then one file in the part '" + FILE
                        + "'");
    }
}
