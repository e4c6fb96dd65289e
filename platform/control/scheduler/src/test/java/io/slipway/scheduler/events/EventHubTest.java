package io.slipway.scheduler.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse.StreamSink;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EventHubTest {
    private final SimulatedTime time = new SimulatedTime();
    private final EventHub hub = new EventHub(time.newLoop("events"), new Metrics(), "e1");

    @Test
    void sendsTheAttachmentThenEvents() {
        Listener listener = attach("", Set.of());
        publish("/a");
        assertThat(listener.frames)
                .containsExactly(
                        "event: event_stream_attached\r\ndata: {\"eventType\":\"event_stream_attached\","
                                + "\"timestamp\":\"2026-01-01T00:00:00.000Z\",\"remoteAddress\":\"10.0.0.1\"}\r\n\r\n",
                        "event: app_terminated_event\r\ndata: {\"eventType\":\"app_terminated_event\","
                                + "\"timestamp\":\"2026-01-01T00:00:00.000Z\",\"appId\":\"/a\"}\r\nid: e1-2\r\n\r\n");
    }

    @Test
    void sendsOnlyTheRequestedTypes() {
        Listener listener = attach("", Set.of("scheduler_disconnected_event"));
        publish("/a");
        hub.publish(new ApiEvent.SchedulerDisconnected(time.now()));
        time.settle();
        assertThat(listener.types()).containsExactly("event_stream_attached", "scheduler_disconnected_event");
    }

    /** marathon-python fails on types that it does not know, and on gaps others rely. */
    @Test
    void whatMarathonDoesNotHaveIsForListenersThatNameIt() {
        Listener all = attach("", Set.of());
        Listener named = attach("", Set.of("release_changed_event"));
        hub.publish(new ApiEvent.ReleaseChanged("r1", "live", true, List.of(PathId.absolute("/a")), null, time.now()));
        publish("/a");

        assertThat(all.types())
                .containsExactly("event_stream_attached", "event_stream_attached", "app_terminated_event");
        assertThat(all.frames.get(2)).contains("id: e1-3");
        assertThat(named.frames.get(1))
                .contains("\"releaseId\":\"r1\",\"state\":\"live\",\"ended\":true,\"appIds\":[\"/a\"]")
                .doesNotContain("id: ");
    }

    @Test
    void aStrictListenerGetsAppsWithoutAdditions() {
        Listener usual = attach("", Set.of("api_post_event"));
        Listener strict = new Listener();
        hub.attach(strict, new EventHub.Subscription("10.0.0.2", Set.of(), "", true, Sight.ALL));
        AppDefinition app = AppJson.read(Json.parse("{\"id\":\"/a\",\"autoscale\":{\"max\":2}}"));
        hub.publish(new ApiEvent.ApiPost("10.0.0.3", "/v2/apps", app, time.now()));
        time.settle();
        assertThat(usual.frames.get(1)).contains("autoscale");
        assertThat(strict.frames.get(1)).contains("\"id\":\"/a\"").doesNotContain("autoscale");
    }

    @Test
    void replaysWhatAListenerMissed() {
        publish("/a");
        publish("/b");
        publish("/c");
        Listener back = attach("e1-1", Set.of());
        assertThat(back.frames.get(0)).contains("\"replayed\":2,\"replayComplete\":true");
        assertThat(back.types())
                .containsExactly("event_stream_attached", "app_terminated_event", "app_terminated_event");
        assertThat(back.frames.get(1)).contains("\"/b\"").contains("id: e1-2");
    }

    @Test
    void reportsAnIncompleteReplay() {
        for (int i = 0; i < EventHub.REPLAY_MAX + 5; i++) {
            publish("/a");
        }
        assertThat(attach("e1-3", Set.of()).frames.get(0))
                .contains("\"replayed\":" + EventHub.REPLAY_MAX + ",\"replayComplete\":false");
        assertThat(attach("other-3", Set.of()).frames.get(0)).contains("\"replayComplete\":false");
        assertThat(attach("e1-6", Set.of()).frames.get(0)).contains("\"replayComplete\":false");
    }

    @Test
    void dropsListenersThatDoNotRead() {
        Listener slow = attach("", Set.of());
        Listener other = attach("", Set.of());
        slow.open = false;
        publish("/a");
        publish("/b");
        assertThat(slow.frames).hasSize(2); // the attachment events of both listeners
        assertThat(other.types())
                .containsExactly(
                        "event_stream_attached",
                        "app_terminated_event",
                        "event_stream_detached",
                        "app_terminated_event");
    }

    @Test
    void sendsHeartbeatsWhileListenersAreConnected() {
        Listener listener = attach("", Set.of());
        time.advance(Duration.ofSeconds(21));
        assertThat(listener.frames.subList(1, 3)).containsExactly("\r\n", "\r\n");
        listener.end();
        time.advance(Duration.ofSeconds(30));
        assertThat(listener.frames).hasSize(3);
        assertThat(time.step()).isFalse();
    }

    @Test
    void rejectsListenersAboveTheLimit() {
        for (int i = 0; i < EventHub.MAX_LISTENERS; i++) {
            hub.attach(new Listener(), new EventHub.Subscription("10.0.0.1", Set.of("none"), ""));
        }
        Listener late = attach("", Set.of());
        assertThat(late.frames).isEmpty();
        assertThat(late.open).isFalse();
    }

    private Listener attach(String lastEventId, Set<String> types) {
        Listener listener = new Listener();
        hub.attach(listener, new EventHub.Subscription("10.0.0.1", types, lastEventId));
        time.settle();
        return listener;
    }

    private void publish(String app) {
        hub.publish(new ApiEvent.AppTerminated(PathId.absolute(app), time.now()));
        time.settle();
    }

    private static final class Listener implements StreamSink {
        private final List<String> frames = new ArrayList<>();
        private boolean open = true;
        private Runnable closing = () -> {};

        @Override
        public boolean send(byte[] piece) {
            if (open) {
                frames.add(new String(piece, StandardCharsets.UTF_8));
            }
            return open;
        }

        @Override
        public void close() {
            open = false;
        }

        @Override
        public void onClose(Runnable action) {
            closing = action;
        }

        void end() {
            open = false;
            closing.run();
        }

        List<String> types() {
            return frames.stream()
                    .map(frame -> frame.substring("event: ".length(), frame.indexOf("\r\n")))
                    .toList();
        }
    }
}
