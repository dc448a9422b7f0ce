package org.quorate.console;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletPattern;

/** Hands out the files in {@code page} of this bundle. They are read once, so no path of a request is ever one of a file system. */
@Component(service = Servlet.class)
@HttpWhiteboardServletPattern("/*")
public final class Console extends HttpServlet {
    private static final long serialVersionUID = 1;
    private static final String FOLDER = "/page";

    private final transient Map<String, byte[]> files;

    /** With the files of its bundle. */
    @Activate
    public Console(BundleContext context) throws IOException {
        var found = new TreeMap<String, byte[]>();
        for (URL file : Collections.list(context.getBundle().findEntries(FOLDER, "*.*", true))) {
            try (var in = file.openStream()) {
                found.put(file.getPath().substring(FOLDER.length()), in.readAllBytes());
            }
        }
        files = Collections.unmodifiableMap(found);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var path = request.getPathInfo();
        var answer = Answer.to(request.getMethod(), path == null ? "/" : path, files);
        response.setStatus(answer.status());
        answer.headers().forEach(response::setHeader);
        response.setContentLength(answer.body().length);
        if (!request.getMethod().equals("HEAD")) {
            response.getOutputStream().write(answer.body());
        }
    }
}
