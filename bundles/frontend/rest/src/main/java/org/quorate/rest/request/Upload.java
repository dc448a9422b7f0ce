package org.quorate.rest.request;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.operations.declaration.RouteBinding;

/** The file in the body of a request. */
final class Upload {
    private static final String UNREAD = Upload.class.getName();

    private final ContainerRequestContext request;
    private @Nullable InputStream file;
    private volatile long progressNanos;
    private volatile @Nullable RuntimeException clientFault;

    Upload(ContainerRequestContext request) {
        this.request = request;
    }

    /**
     * Adds the fields of a multipart body to the parameters, if the route takes a file with its name. It authorizes the caller before it reads
     * anything, so the fields cannot be part of the ACL path.
     */
    void readFields(Caller caller, RouteBinding route, List<String> path, Map<String, List<String>> given)
            throws IOException {
        var declaration = route.binding().declaration();
        if (!declaration.upload() || !declaration.parameters().containsKey(MultipartUpload.FILE)) {
            return;
        }
        request.setProperty(UNREAD, true);
        var type = request.getMediaType();
        if (type != null && type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE)) {
            var known = new TreeMap<>(given);
            known.putAll(route.path().match(path).orElseThrow());
            route.binding().authorize(caller, known);
            var form = new MultipartUpload(
                    type.getParameters().getOrDefault("boundary", ""), RequestLimits.unlimitedBody(request));
            given.putAll(form.fields());
            file = form;
        }
    }

    InputStream file() {
        if (file == null) {
            RequestLimits.allowUpload(request);
            file = request.getEntityStream();
        }
        return file;
    }

    /**
     * Streams the file to another node. The timeout applies only while no data moves. The request does not ask for "100 Continue", because the
     * JDK's client never completes an exchange in which that arrives after more than 5 s.
     */
    HttpResponse<byte[]> forward(HttpClient client, HttpRequest.Builder copy, Duration timeout)
            throws IOException, InterruptedException {
        var body = new Observed(file());
        progressNanos = System.nanoTime();
        var reply = client.sendAsync(
                copy.header(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_OCTET_STREAM)
                        .method(request.getMethod(), HttpRequest.BodyPublishers.ofInputStream(() -> body))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        try {
            while (true) {
                try {
                    return reply.get(progressNanos + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (System.nanoTime() - progressNanos >= timeout.toNanos()) {
                        throw new IOException(e);
                    }
                }
            }
        } catch (ExecutionException e) {
            var fault = clientFault;
            if (fault != null) {
                throw fault;
            }
            // The proxy tries another address after a failed connection, which is safe only while the file is unread.
            throw !body.started && e.getCause() instanceof IOException failure ? failure : new IOException(e);
        } finally {
            reply.cancel(true);
        }
    }

    /** Arranges that the file of a forwarded upload is discarded after a refusal. The forwarding node could not read the reply otherwise. */
    static void discardIfForwarded(ContainerRequestContext request) {
        if (request.getHeaderString(NodeProxy.FORWARDED) != null
                && MediaType.APPLICATION_OCTET_STREAM.equals(request.getHeaderString(HttpHeaders.CONTENT_TYPE))) {
            request.setProperty(UNREAD, true);
        }
    }

    /** Discards the rest of a refused file. Browsers and Python's clients read the reply only after they have sent everything. */
    static void discardRest(ServletRequest request, ServletResponse response) {
        if (request.getAttribute(UNREAD) != null) {
            try {
                response.flushBuffer();
                request.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException | IllegalStateException _) {
                // the client has stopped sending, or has waited for "100 Continue"
            }
        }
    }

    private final class Observed extends FilterInputStream {
        private volatile boolean started;

        Observed(InputStream source) {
            super(source);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            started = true;
            try {
                return in.read(target, offset, length);
            } catch (RuntimeException e) {
                clientFault = e;
                throw new IOException(e);
            } finally {
                progressNanos = System.nanoTime();
            }
        }
    }
}
