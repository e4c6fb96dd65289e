package io.slipway.frontdoor;

import io.slipway.access.enforcement.PageOrigin;
import io.slipway.http.SidePort;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ports of a front door at which browsers get the pages of teams: one for each top-level path. Thread-safe. */
public final class PagePorts {
    /** Each takes a thread. */
    static final int OPEN_MAX = 200;

    private static final Logger LOG = LoggerFactory.getLogger(PagePorts.class);

    private final HttpServer server;
    private final int first;
    private final Map<PageOrigin.Own, Integer> open = new ConcurrentHashMap<>();

    /** @param first the port of the path with the number 0 */
    public PagePorts(HttpServer server, int first) {
        this.server = server;
        this.first = first;
    }

    int ofApi() {
        return server.port();
    }

    /** Opens the port if necessary. Empty if too many are open. */
    OptionalInt of(PageOrigin.Own origin) {
        return open.size() >= OPEN_MAX && !open.containsKey(origin)
                ? OptionalInt.empty()
                : OptionalInt.of(open.computeIfAbsent(origin, this::listen));
    }

    /** Opens these ports, so that bookmarks work after a restart, and closes all others. */
    void keep(Set<PageOrigin.Own> wanted) {
        for (PageOrigin.Own origin : List.copyOf(open.keySet())) {
            if (!wanted.contains(origin)) {
                server.closeSidePort(new SidePort(origin.number()));
                open.remove(origin);
            }
        }
        wanted.forEach(this::of);
    }

    private int listen(PageOrigin.Own origin) {
        SidePort mark = new SidePort(origin.number());
        int port;
        try {
            port = server.openSidePort(first + origin.number(), mark);
        } catch (HttpServerException e) {
            LOG.warn(
                    "the pages of {} get another port than the setting page-port says: {}",
                    origin.path(),
                    e.getMessage());
            port = server.openSidePort(0, mark);
        }
        LOG.info("the pages of {} are at port {}", origin.path(), port);
        return port;
    }
}
