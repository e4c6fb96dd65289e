package io.slipway.membership;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.LearningTransport;
import io.slipway.replication.LogException;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Keeps track of the front doors of all masters, and names them to a {@link LearningTransport}. Thread-safe. */
public final class MasterDoors {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    /** A master may come back with another port. */
    private static final int PERIODS_UNTIL_ASKED_AGAIN = 60;

    private final RaftLog log;
    private final Leadership leadership;
    private long periods;

    /** @param log has been started */
    public MasterDoors(RaftLog log, Leadership leadership, EventLoop loop) {
        this.log = log;
        this.leadership = leadership;
        loop.execute(this::ask);
        EventLoop.Timer unused = loop.every(PERIOD, this::ask);
    }

    private void ask() {
        try {
            if (periods++ % PERIODS_UNTIL_ASKED_AGAIN == 0
                    || log.doors().size() < log.members().size()) {
                CompletableFuture<?> unused = log.builds();
            }
        } catch (LogException e) {
            LoggerFactory.getLogger(MasterDoors.class).debug("the log is closed", e);
        }
    }

    /** Adds the field to the responses of {@code door} for those who ask. */
    public HttpHandler inFrontOf(HttpHandler door) {
        return request -> request.headers().first(LearningTransport.FIELD).isEmpty()
                ? door.handle(request)
                : door.handle(request).thenApply(this::named);
    }

    private HttpResponse named(HttpResponse response) {
        if (!(response instanceof HttpResponse.Full full)
                || full.status() >= 300
                || full.headers().first(LearningTransport.FIELD).isPresent()) {
            return response;
        }
        try {
            Map<String, URI> doors = log.doors();
            String all = log.members().stream()
                    .map(status -> status.member().id())
                    .sorted()
                    .map(id -> Optional.ofNullable(doors.get(id))
                            .or(() -> leadership.url(id))
                            .map(URI::toString)
                            .orElse(LearningTransport.UNKNOWN))
                    .collect(Collectors.joining(","));
            return new HttpResponse.Full(full.status(), full.headers().with(LearningTransport.FIELD, all), full.body());
        } catch (LogException e) {
            return response; // closed in the meantime
        }
    }
}
