package io.slipway.framework;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.RecordIoDecoder;
import io.slipway.json.Json;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects a framework with the master's scheduler API v1 over HTTP. It starts at the given front door and follows
 * redirects to the leader. If a call fails, the subscription is closed, and the framework's reconciliation after the
 * next one determines the outcome. All methods and listeners run on the loop.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/scheduler-http-api/">Mesos: scheduler HTTP API</a>
 */
public final class HttpSchedulerGateway implements SchedulerGateway {
    private static final String PATH = "/mesos/api/v1/scheduler";
    private static final String STREAM_ID = "Mesos-Stream-Id";
    private static final int RECORD_MAX_BYTES = 64 * 1024 * 1024;
    private static final int REDIRECTED = 307;
    private static final int REDIRECTS_MAX = 5;
    private static final int HEARTBEATS_MISSED_MAX = 5;
    private final URI frontDoor;
    private final Function<URI, HttpTransport> transports;
    private final EventLoop loop;

    /** @param transports creates a transport to an address */
    public HttpSchedulerGateway(URI frontDoor, Function<URI, HttpTransport> transports, EventLoop loop) {
        this.frontDoor = frontDoor;
        this.transports = transports;
        this.loop = loop;
    }

    @Override
    public Subscription subscribe(FrameworkInfo framework, Set<String> suppressedRoles, Listener listener) {
        HttpSubscription subscription =
                new HttpSubscription(new MesosJson.Subscribe(framework, suppressedRoles), listener);
        subscription.open(frontDoor, 0);
        return subscription;
    }

    private final class HttpSubscription implements Subscription {
        private final MesosJson.Subscribe subscribe;
        private final Listener listener;
        private final Deque<Call> calls = new ArrayDeque<>();
        private HttpTransport transport = transports.apply(frontDoor);
        private HttpTransport.@Nullable StreamHandle handle;
        private @Nullable FrameworkId id;
        private String streamId = "";
        private boolean sending;
        private boolean closed;
        private Duration heartbeat = Duration.ofSeconds(15);
        private EventLoop.@Nullable Timer silence;

        HttpSubscription(MesosJson.Subscribe subscribe, Listener listener) {
            this.subscribe = subscribe;
            this.listener = listener;
        }

        void open(URI address, int hops) {
            transport = transports.apply(address);
            Headers headers = Headers.of("Content-Type", "application/json", "Accept", "application/json");
            handle = transport.stream(
                    HttpRequest.of("POST", PATH, headers, Json.bytes(MesosJson.subscribe(subscribe))),
                    new EventStream(this, hops));
            awaitHeartbeat();
        }

        private void follow(String location, int hops) {
            close(handle);
            if (hops == REDIRECTS_MAX) {
                end("too many redirects between masters");
                return;
            }
            URI target = frontDoor.resolve(location);
            open(URI.create(target.getScheme() + "://" + target.getRawAuthority()), hops + 1);
        }

        private void take(Event event) {
            if (closed) {
                return;
            }
            if (event instanceof Event.Subscribed subscribed) {
                id = subscribed.frameworkId();
                heartbeat = subscribed.heartbeatInterval();
            }
            listener.onEvent(event);
        }

        /** Waits for the next heartbeat. */
        private void awaitHeartbeat() {
            if (silence != null) {
                silence.cancel();
            }
            silence = loop.schedule(
                    heartbeat.multipliedBy(HEARTBEATS_MISSED_MAX), () -> end("the master sends no heartbeats"));
        }

        private void end(String reason) {
            if (!closed) {
                close();
                listener.onClosed(reason);
            }
        }

        @Override
        public void call(Call call) {
            if (!closed) {
                calls.add(call);
                sendNext();
            }
        }

        /** Sends one call at a time, because the master handles calls in order of arrival. */
        private void sendNext() {
            FrameworkId from = id;
            if (sending || closed || from == null || calls.isEmpty()) {
                return;
            }
            Call call = calls.remove();
            sending = true;
            Headers headers =
                    Headers.of("Content-Type", "application/json", "Accept", "application/json", STREAM_ID, streamId);
            transport
                    .send(HttpRequest.of("POST", PATH, headers, Json.bytes(MesosJson.call(from, call))))
                    .whenComplete((answer, failure) -> loop.execute(() -> answered(call, answer, failure)));
        }

        private void answered(Call call, HttpResponse.@Nullable Full answer, @Nullable Throwable failure) {
            sending = false;
            if (answer != null && answer.status() == 202) {
                sendNext();
                return;
            }
            String what = call.getClass().getSimpleName() + " failed: ";
            end(answer == null ? what + failure : what + answer.status() + " " + answer.text());
        }

        @Override
        public void close() {
            closed = true;
            if (silence != null) {
                silence.cancel();
            }
            close(handle);
        }

        private static void close(HttpTransport.@Nullable StreamHandle stream) {
            if (stream != null) {
                stream.close();
            }
        }
    }

    /** A master's response to SUBSCRIBE: events, a redirect to the leader, or an error. */
    private final class EventStream implements HttpTransport.StreamListener {
        private final HttpSubscription subscription;
        private final int hops;
        private final RecordIoDecoder decoder = new RecordIoDecoder(RECORD_MAX_BYTES);
        private int status;
        private String error = "";

        EventStream(HttpSubscription subscription, int hops) {
            this.subscription = subscription;
            this.hops = hops;
        }

        @Override
        public void onHeaders(int newStatus, Headers headers) {
            loop.execute(() -> {
                status = newStatus;
                if (newStatus == REDIRECTED && !subscription.closed) {
                    subscription.follow(headers.first("Location").orElse(""), hops);
                } else {
                    subscription.streamId = headers.first(STREAM_ID).orElse("");
                }
            });
        }

        @Override
        public void onBytes(byte[] piece) {
            loop.execute(() -> {
                if (status != 200) {
                    error += new String(piece, StandardCharsets.UTF_8);
                } else if (!subscription.closed) {
                    subscription.awaitHeartbeat();
                    read(piece);
                }
            });
        }

        private void read(byte[] piece) {
            try {
                for (byte[] event : decoder.feed(piece)) {
                    subscription.take(MesosJson.event(Json.parse(event)));
                }
            } catch (IllegalArgumentException e) {
                subscription.end("cannot read an event of the master: " + e.getMessage());
            }
        }

        @Override
        public void onEnd(String failure) {
            loop.execute(() -> {
                if (status == 0 || status == 200) {
                    subscription.end("the connection was closed" + (failure.isEmpty() ? "" : ": " + failure));
                } else if (status != REDIRECTED) {
                    subscription.end("the master answered " + status + " " + error.strip());
                }
            });
        }
    }
}
