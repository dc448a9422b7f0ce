package org.quorate.rest.request;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.access.JoinTokens;
import org.quorate.access.LocalCredentials;
import org.quorate.node.mode.PassiveMode;
import org.quorate.operations.Joiner;
import org.quorate.rest.response.ApiException;

/** Finds out who calls: by the cookie with a ticket, or by a token in the header {@code Authorization}. */
@Component(service = Callers.class)
public final class Callers {
    /** Comes before the token of a machine that joins. */
    private static final String JOINER = "QuorateJoinToken ";

    private static final String TOKEN = "PVEAPIToken=";

    /** What comes before the secret. */
    private static final Pattern TOKEN_NAME = Pattern.compile("([^@!=:]+@[^!=:]+![^@!=:]+)[=:]");

    private static final String COOKIE = "PVEAuthCookie";

    /** The console's cookie below Proxmox VE. Browsers share cookies between the ports of a host. */
    private static final String CONSOLE_COOKIE = "QuorateAuthCookie";

    private static final String CSRF = "CSRFPreventionToken";
    private static final int UNKNOWN = 401;

    private final AccessControl access;
    private final JoinTokens tokens;
    private final AuditLog audit;
    private final LocalCredentials local;

    /** Asks these, and tells who was refused with a token. */
    @Activate
    public Callers(
            @Reference AccessControl access,
            @Reference JoinTokens tokens,
            @Reference AuditLog audit,
            @Reference LocalCredentials local) {
        this.access = access;
        this.tokens = tokens;
        this.audit = audit;
        this.local = local;
    }

    /** Whoever it is; a request that changes something needs more than the cookie, which browsers send for any page. */
    Caller identify(ContainerRequestContext request) {
        return identify(
                request::getHeaderString,
                () -> RequestLimits.cookies(request),
                Origin.of(request),
                request.getMethod(),
                !request.getMethod().equals("GET"));
    }

    /** Identifies the caller of a plugin's servlet. Its pages cannot send the CSRF token, so the browser's statement of the origin suffices. */
    Caller identify(HttpServletRequest request) {
        var cookies = new HashMap<String, Cookie>();
        Stream.ofNullable(request.getCookies())
                .flatMap(Stream::of)
                .forEach(cookie -> cookies.putIfAbsent(
                        cookie.getName(),
                        new Cookie.Builder(cookie.getName())
                                .value(cookie.getValue())
                                .build()));
        return identify(
                request::getHeader, () -> cookies, request.getRemoteAddr(), request.getMethod(), mayBeForged(request));
    }

    /** Also distrusts a GET from another origin, because it can open a WebSocket, and a third party's servlet may act on it. */
    private static boolean mayBeForged(HttpServletRequest request) {
        var site = request.getHeader("Sec-Fetch-Site");
        var origin = request.getHeader("Origin");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        return origin != null
                ? !origin.equalsIgnoreCase("https://" + request.getHeader("Host"))
                : !Audit.READS.contains(request.getMethod());
    }

    private Caller identify(
            Function<String, @Nullable String> headers,
            Supplier<Map<String, Cookie>> cookies,
            String from,
            String method,
            boolean needsCsrfToken) {
        try {
            var header = headers.apply(HttpHeaders.AUTHORIZATION);
            if (header != null && header.startsWith(TOKEN)) {
                return ofToken(header.substring(TOKEN.length()), from);
            }
            if (header != null && header.startsWith(LocalCredentials.PREFIX)) {
                return local.verify(header, !method.equals("GET"));
            }
            var cookie = cookie(cookies.get());
            if (cookie == null) {
                throw new ApiException(UNKNOWN, "no ticket");
            }
            var ticket = ticket(cookie.getValue());
            var caller = access.ofTicket(ticket);
            if (needsCsrfToken && !access.isCsrfToken(ticket, Objects.requireNonNullElse(headers.apply(CSRF), ""))) {
                throw new ApiException(UNKNOWN, "permission denied - invalid csrf token");
            }
            return caller;
        } catch (AccessRefusedException e) {
            throw new ApiException(UNKNOWN, String.valueOf(e.getMessage()));
        }
    }

    private Caller ofToken(String token, String from) throws AccessRefusedException {
        try {
            return access.ofToken(token);
        } catch (AccessRefusedException e) {
            var name = TOKEN_NAME.matcher(token);
            audit.refused(
                    Audit.PROGRAM, name.lookingAt() ? name.group(1) : "unknown", from, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    /** Some clients encode it as in a URL. */
    private static String ticket(String cookie) {
        try {
            return cookie.startsWith("PVE%")
                    ? URLDecoder.decode(cookie.replace("+", "%2B"), StandardCharsets.UTF_8)
                    : cookie;
        } catch (IllegalArgumentException e) {
            return ""; // nobody's
        }
    }

    /** Prefers the cookie of this node's console. The other one comes from API clients and forwarded requests. */
    private static @Nullable Cookie cookie(Map<String, Cookie> cookies) {
        return PassiveMode.isBelowProxmox()
                ? cookies.getOrDefault(CONSOLE_COOKIE, cookies.get(COOKIE))
                : cookies.getOrDefault(COOKIE, cookies.get(CONSOLE_COOKIE));
    }

    static boolean hasToken(ContainerRequestContext request) {
        var header = request.getHeaderString(HttpHeaders.AUTHORIZATION);
        return header != null && header.startsWith(TOKEN);
    }

    static boolean isJoiner(ContainerRequestContext request) {
        var header = request.getHeaderString(HttpHeaders.AUTHORIZATION);
        return header != null && header.startsWith(JOINER);
    }

    /** Identifies a machine whose token permits this step for this node. The token is not used up here. */
    Caller joiner(ContainerRequestContext request, String node, JoinTokens.Step step) {
        var token = request.getHeaderString(HttpHeaders.AUTHORIZATION).substring(JOINER.length());
        var joiner = new Joiner(tokens, token, node);
        try {
            tokens.verify(token, node, step);
            return joiner;
        } catch (AccessRefusedException e) {
            audit.refused(Audit.PROGRAM, joiner.getName(), Origin.of(request), String.valueOf(e.getMessage()));
            throw new ApiException(UNKNOWN, String.valueOf(e.getMessage()));
        }
    }
}
