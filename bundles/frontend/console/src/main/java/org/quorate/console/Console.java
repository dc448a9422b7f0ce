package org.quorate.console;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletPattern;

/** Serves the directory {@code page} of this bundle, and the panels of plugins. */
@Component(service = Servlet.class)
@HttpWhiteboardServletPattern("/*")
public final class Console extends HttpServlet {
    private static final long serialVersionUID = 1;
    private static final String DIRECTORY = "/page";

    private final transient PageFiles page;

    /** Reads the files of the bundle. */
    @Activate
    public Console(BundleContext context, @Reference PluginPanels panels) throws IOException {
        page = new PageFiles(BundleFiles.read(context.getBundle(), DIRECTORY), panels::file);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse out) throws IOException {
        var path = request.getPathInfo();
        var response = page.respond(request.getMethod(), path == null ? "/" : path);
        out.setStatus(response.status());
        response.headers().forEach(out::setHeader);
        out.setContentLength(response.body().length);
        if (!request.getMethod().equals("HEAD")) {
            out.getOutputStream().write(response.body());
        }
    }
}
