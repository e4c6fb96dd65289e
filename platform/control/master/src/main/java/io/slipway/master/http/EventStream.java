package io.slipway.master.http;

import io.slipway.http.HttpResponse;
import io.slipway.http.RecordIo;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.json.MesosJson;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A framework's subscription over HTTP: writes events as RecordIO while the framework reads. Thread-safe.
 *
 * <p>If the framework reads too slowly, the server closes the stream, which ends the subscription.
 */
final class EventStream implements SchedulerGateway.Listener {
    private final String id;
    private final MesosJson.Subscribe subscribe;
    private final HttpResponse.StreamSink sink;
    private final Map<FrameworkId, EventStream> streams;
    private final Encoder encoder;
    private final CompletableFuture<SchedulerGateway.Subscription> subscription = new CompletableFuture<>();
    private volatile @Nullable FrameworkId framework;
    private volatile FrameworkInfo info;

    /** Writes one event. */
    interface Encoder {
        /** @param capabilities the capabilities of the framework */
        byte[] encode(Event event, Set<Capability> capabilities);
    }

    /** @param streams all open streams by framework */
    EventStream(
            String id,
            MesosJson.Subscribe subscribe,
            HttpResponse.StreamSink sink,
            Map<FrameworkId, EventStream> streams,
            Encoder encoder) {
        this.id = id;
        this.subscribe = subscribe;
        this.sink = sink;
        this.streams = streams;
        this.encoder = encoder;
        this.info = subscribe.framework();
    }

    String id() {
        return id;
    }

    void open(SchedulerGateway gateway) {
        sink.onClose(this::ended);
        subscription.complete(gateway.subscribe(subscribe.framework(), subscribe.suppressedRoles(), this));
        sink.endWithClient(); // or a framework that has exited keeps its offers for two heartbeats
    }

    FrameworkInfo info() {
        return info;
    }

    /** The framework has changed its description. */
    void updated(FrameworkInfo changed) {
        info = changed;
    }

    void call(Call call) {
        subscription.thenAccept(open -> open.call(call));
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Event.Subscribed subscribed) {
            framework = subscribed.frameworkId();
            streams.put(subscribed.frameworkId(), this);
        }
        if (!sink.send(RecordIo.frame(encoder.encode(event, info.capabilities())))) {
            ended();
        }
    }

    @Override
    public void onClosed(String reason) {
        sink.close();
        forget();
    }

    /** The framework has stopped reading. */
    private void ended() {
        forget();
        subscription.thenAccept(SchedulerGateway.Subscription::close);
    }

    private void forget() {
        FrameworkId known = framework;
        if (known != null) {
            streams.remove(known, this);
        }
    }
}
