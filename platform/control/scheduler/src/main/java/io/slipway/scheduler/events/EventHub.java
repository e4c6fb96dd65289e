package io.slipway.scheduler.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse.StreamSink;
import io.slipway.http.ServerSentEvents;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.EventJson;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends events to the clients of {@code /v2/events}, as server-sent events (WHATWG HTML section 9.2).
 *
 * <p>Each event has an id {@code <epoch>-<number>}. Numbers increase by one in the order of publishing, and the epoch
 * changes with each start of the process. A client that reconnects with {@code Last-Event-ID} first gets the events
 * that it missed, if they are among the last {@value #REPLAY_MAX}; {@code event_stream_attached} says whether it gets
 * all of them. A gap between ids means that events were lost under load. The server disconnects clients that do not
 * read.
 *
 * <p>Client libraries for Marathon fail on event types that Marathon does not have. Such events are sent only to
 * clients that request their type. They have no id and are not replayed.
 *
 * <p>Public methods are thread-safe; all others run on the loop.
 */
public final class EventHub {
    /** The maximum number of events kept for clients that reconnect. */
    public static final int REPLAY_MAX = 5_000;

    /** The maximum size of these events: one may contain a whole app definition, or thousands of app ids. */
    private static final long REPLAY_MAX_BYTES = 16 * 1024 * 1024;

    /** The maximum number of clients; further ones are refused. */
    public static final int MAX_LISTENERS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(EventHub.class);
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);
    private static final byte[] HEARTBEAT_EVENT = ServerSentEvents.heartbeat();

    private final EventLoop loop;
    private final Metrics metrics;
    private final String epoch;
    private final AtomicLong numbers = new AtomicLong();
    private final ArrayDeque<Frame> replayBuffer = new ArrayDeque<>();
    private long replayBytes;
    private final Map<StreamSink, Subscription> listeners = new LinkedHashMap<>();
    private volatile int attached;
    private EventLoop.@Nullable Timer heartbeat;

    /**
     * A client's subscription.
     *
     * @param remoteAddress the client's address
     * @param types the requested event types; empty for all types of Marathon
     * @param lastEventId the id of the last event that the client received; empty for none
     * @param strict whether it fails on fields of apps that Marathon does not have
     */
    public record Subscription(
            String remoteAddress, Set<String> types, String lastEventId, boolean strict, Sight sight) {
        /** For a client that takes all fields. */
        public Subscription(String remoteAddress, Set<String> types, String lastEventId) {
            this(remoteAddress, types, lastEventId, false, Sight.ALL);
        }

        /** Copies the set. */
        public Subscription {
            types = Set.copyOf(types);
        }

        private boolean wants(Frame frame) {
            return wants(frame.type)
                    && (frame.about.isEmpty() || frame.about.stream().anyMatch(sight::sees));
        }

        private boolean wants(String type) {
            return types.contains(type) || (types.isEmpty() && isOfMarathon(type));
        }
    }

    private static boolean isOfMarathon(String type) {
        return !type.equals(ApiEvent.ReleaseChanged.TYPE);
    }

    /** The apps, pods and groups that an event names.  */
    private static List<String> about(ObjectNode json) {
        JsonNode steps = json.path("plan").path("steps");
        return Stream.of(
                        Stream.of(
                                json.path("appId"),
                                json.path("runSpecId"),
                                json.path("groupId"),
                                json.path("appDefinition").path("id")),
                        json.path("appIds").valueStream(),
                        steps.findValues("app").stream(),
                        steps.findValues("pod").stream())
                .flatMap(ids -> ids)
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .toList();
    }

    /** @param strict the form for strict clients; null if it is the same */
    private record Frame(long number, String type, List<String> about, byte[] bytes, byte @Nullable [] strict) {
        byte[] bytesFor(Subscription subscription) {
            return subscription.strict && strict != null ? strict : bytes;
        }

        int size() {
            return bytes.length + (strict == null ? 0 : strict.length);
        }
    }

    /**
     * Creates a hub without listeners.
     *
     * @param loop runs all work of the hub
     * @param epoch distinguishes the event ids of this process from those of others
     */
    public EventHub(EventLoop loop, Metrics metrics, String epoch) {
        this.loop = loop;
        this.metrics = metrics;
        this.epoch = epoch;
        metrics.gauge("scheduler.events.listeners", () -> attached);
    }

    /** Sends an event to all listeners. Never blocks or fails: under overload the event is dropped and counted. */
    public void publish(ApiEvent event) {
        long number = isOfMarathon(event.type()) ? numbers.incrementAndGet() : 0;
        try {
            loop.execute(() -> sendToAll(number, event));
        } catch (RejectedExecutionException e) {
            metrics.count("scheduler.events.lost");
        }
    }

    /** Adds a listener. Its first event is {@code event_stream_attached}. Never blocks. */
    public void attach(StreamSink sink, Subscription subscription) {
        try {
            loop.execute(() -> add(sink, subscription));
        } catch (RejectedExecutionException e) {
            sink.close();
        }
    }

    /** @param number 0 for an event without an id */
    private void sendToAll(long number, ApiEvent event) {
        ObjectNode json = EventJson.write(event);
        Frame frame =
                number == 0 ? new Frame(0, event.type(), about(json), withoutId(json), null) : frame(number, json);
        if (number > 0) {
            keepForReplay(frame);
        }
        metrics.count("scheduler.events.published", "type", event.type());
        List<StreamSink> closed = new ArrayList<>();
        listeners.forEach((sink, subscription) -> {
            if (subscription.wants(frame) && !sink.send(frame.bytesFor(subscription))) {
                closed.add(sink);
            }
        });
        closed.forEach(this::remove);
    }

    private void keepForReplay(Frame frame) {
        replayBuffer.add(frame);
        replayBytes += frame.size();
        while (replayBuffer.size() > REPLAY_MAX || replayBytes > REPLAY_MAX_BYTES) {
            replayBytes -= replayBuffer.remove().size();
        }
    }

    private void add(StreamSink sink, Subscription subscription) {
        if (listeners.size() >= MAX_LISTENERS) {
            LOG.warn(
                    "event stream for {} refused: {} listeners are attached",
                    subscription.remoteAddress,
                    MAX_LISTENERS);
            metrics.count("scheduler.events.refused");
            sink.close();
            return;
        }
        ApiEvent.StreamAttached attachedEvent = new ApiEvent.StreamAttached(
                subscription.remoteAddress, loop.clock().now());
        Missed missed = missed(subscription.lastEventId);
        ObjectNode first = EventJson.write(attachedEvent);
        if (!subscription.lastEventId.isEmpty()) {
            first.put("replayed", missed.frames.size()).put("replayComplete", missed.complete);
        }
        boolean open = sink.send(withoutId(first));
        for (Frame frame : missed.frames) {
            open = open && (!subscription.wants(frame) || sink.send(frame.bytesFor(subscription)));
        }
        if (!open) {
            return;
        }
        publishToOthers(attachedEvent);
        listeners.put(sink, subscription);
        attached = listeners.size();
        LOG.info("event stream attached from {}", subscription.remoteAddress);
        sink.onClose(() -> runOnLoop(() -> remove(sink)));
        if (heartbeat == null) {
            heartbeat = loop.every(HEARTBEAT, this::sendHeartbeats);
        }
    }

    private void publishToOthers(ApiEvent event) {
        sendToAll(numbers.incrementAndGet(), event);
    }

    private void remove(StreamSink sink) {
        Subscription subscription = listeners.remove(sink);
        if (subscription == null) {
            return;
        }
        attached = listeners.size();
        LOG.info("event stream detached from {}", subscription.remoteAddress);
        if (listeners.isEmpty() && heartbeat != null) {
            heartbeat.cancel();
            heartbeat = null;
        }
        publishToOthers(new ApiEvent.StreamDetached(
                subscription.remoteAddress, loop.clock().now()));
    }

    private void runOnLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            metrics.count("scheduler.events.lost"); // the next heartbeat finds the sink closed
        }
    }

    private void sendHeartbeats() {
        List<StreamSink> closed = new ArrayList<>();
        listeners.keySet().forEach(sink -> {
            if (!sink.send(HEARTBEAT_EVENT)) {
                closed.add(sink);
            }
        });
        closed.forEach(this::remove);
    }

    private record Missed(List<Frame> frames, boolean complete) {}

    private Missed missed(String lastEventId) {
        if (lastEventId.isEmpty()) {
            return new Missed(List.of(), true);
        }
        long last = number(lastEventId);
        List<Frame> frames = new ArrayList<>();
        Iterator<Frame> all = replayBuffer.iterator();
        while (all.hasNext()) {
            Frame frame = all.next();
            if (frame.number > last) {
                frames.add(frame);
            }
        }
        Frame oldest = replayBuffer.peek();
        boolean complete = last >= 0 && (oldest == null || oldest.number <= last + 1);
        return new Missed(frames, complete);
    }

    /** The number in an event id of this process. Returns -1 for other ids, so that all kept events are replayed. */
    private long number(String id) {
        if (!id.startsWith(epoch + "-")) {
            return -1;
        }
        try {
            return Long.parseLong(id.substring(epoch.length() + 1));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private Frame frame(long number, ObjectNode json) {
        String type = json.get("eventType").asText();
        String id = epoch + "-" + number;
        byte[] bytes = ServerSentEvents.event(type, id, json.toString());
        if (!json.has("appDefinition")) {
            return new Frame(number, type, about(json), bytes, null);
        }
        MarathonFields.API_POST_EVENT.retainIn(json);
        byte[] strict = ServerSentEvents.event(type, id, json.toString());
        return new Frame(number, type, about(json), bytes, strict.length == bytes.length ? null : strict);
    }

    /** Without an id in the event, the client keeps its last one. */
    private static byte[] withoutId(ObjectNode json) {
        return ServerSentEvents.event(json.get("eventType").asText(), json.toString());
    }
}
