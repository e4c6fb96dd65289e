package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonException;
import io.slipway.master.view.Presence;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CallerRights;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import io.slipway.runtime.id.Ids;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The scheduler API v1: a subscription is a stream of RecordIO events. Every other call is a separate request, which
 * belongs to the stream by its {@code Mesos-Stream-Id}. Thread-safe.
 *
 * <p>The order of checks is that of Mesos: leader, method, content type, parse, validate, then framework known,
 * subscribed, stream id present, stream id equal.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/scheduler-http-api/">Mesos: scheduler HTTP API</a>
 */
final class SchedulerApi {
    static final String STREAM_ID = "Mesos-Stream-Id";

    /** A request of Mesos has no effect. Results of operations are sent once, and need no acknowledgement. */
    private static final Set<String> WITHOUT_EFFECT = Set.of("REQUEST", "ACKNOWLEDGE_OPERATION_STATUS");

    private final MasterAccess access;
    private final Endpoint endpoint;
    private final Ids ids;
    private final OfferForm offers;
    private final Map<FrameworkId, EventStream> streams = new ConcurrentHashMap<>();

    SchedulerApi(MasterAccess access, Endpoint endpoint, Ids ids) {
        this.access = access;
        this.endpoint = endpoint;
        this.ids = ids;
        this.offers = new OfferForm(() -> access.agentUrls(), endpoint);
    }

    void register(Router router) {
        for (String path : new String[] {"/api/v1/scheduler", "/master/api/v1/scheduler"}) {
            router.on("POST", path, (request, parameters) -> Answers.guarded(() -> handle(request)));
        }
    }

    private CompletionStage<HttpResponse> handle(HttpRequest request) {
        JsonNode body = Format.body(request, MessageType.SCHEDULER_CALL);
        try {
            String type = MesosJson.type(body);
            if (body.findValues("source").stream().anyMatch(source -> source.has("named"))) {
                throw invalid("Only apps, pods and jobs can mount named volumes");
            }
            if (type.equals("SUBSCRIBE")) {
                return subscribe(request, body);
            }
            FrameworkId caller = MesosJson.caller(body);
            if (caller == null) {
                throw invalid("Expecting 'framework_id' to be present");
            }
            boolean ignored = WITHOUT_EFFECT.contains(type)
                    && !body.path("request").hasNonNull("waiting")
                    && !body.path("request").hasNonNull("preemption_terms");
            Call call = ignored ? new Call.Revive(Set.of()) : MesosJson.call(body);
            if (call instanceof Call.UpdateFramework update) {
                return update(
                        request,
                        caller,
                        new Call.UpdateFramework(registered(request, update.framework()), update.suppressedRoles()));
            }
            return Answers.answer(access.presence(caller), presence -> {
                EventStream stream = check(request, caller, presence);
                if (!ignored) {
                    stream.call(call);
                }
                return HttpResponse.empty(202);
            });
        } catch (JsonException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /** The only call whose response waits for the result, because the framework must know which roles it has. */
    private CompletionStage<HttpResponse> update(HttpRequest request, FrameworkId caller, Call.UpdateFramework update) {
        FrameworkId inner = update.framework().id();
        if (!caller.equals(inner)) {
            throw invalid("'framework_id' differs from 'update_framework.framework_info.id'");
        }
        return access.presence(caller)
                .thenApplyAsync(presence -> check(request, caller, presence))
                .thenCompose(stream -> access.updateFramework(caller, update.framework(), update.suppressedRoles())
                        .whenComplete((problem, failure) -> {
                            if (failure == null && problem.isEmpty()) {
                                stream.updated(update.framework());
                            }
                        }))
                .<HttpResponse>thenApply(
                        problem -> problem.isEmpty() ? HttpResponse.empty(200) : HttpResponse.text(400, problem))
                .exceptionally(Answers::problem);
    }

    private EventStream check(HttpRequest request, FrameworkId caller, Presence presence) {
        if (presence == Presence.UNKNOWN) {
            throw new Refusal(400, "Framework cannot be found");
        }
        if (presence == Presence.AWAY) {
            throw new Refusal(403, "Framework is not subscribed");
        }
        String streamId = request.headers()
                .first(STREAM_ID)
                .orElseThrow(() ->
                        new Refusal(400, "All non-subscribe calls should include the '" + STREAM_ID + "' header"));
        EventStream stream = streams.get(caller);
        if (stream == null || !stream.id().equals(streamId)) {
            throw new Refusal(
                    400,
                    "The stream ID '" + streamId + "' included in this request didn't match the stream ID"
                            + " currently associated with framework ID " + caller);
        }
        request.attached(CallerRights.class).ifPresent(rights -> rights.checkControl(stream.info()));
        return stream;
    }

    private static FrameworkInfo registered(HttpRequest request, FrameworkInfo asked) {
        return request.attached(CallerRights.class)
                .map(rights -> rights.register(asked))
                .orElse(asked);
    }

    private CompletionStage<HttpResponse> subscribe(HttpRequest request, JsonNode body) {
        MesosJson.Subscribe sent = MesosJson.subscribe(body);
        MesosJson.Subscribe subscribe =
                new MesosJson.Subscribe(registered(request, sent.framework()), sent.suppressedRoles());
        FrameworkId outer = MesosJson.caller(body);
        FrameworkId inner = subscribe.framework().id();
        if (outer != null && !outer.equals(inner)) {
            throw invalid("'framework_id' differs from 'subscribe.framework_info.id'");
        }
        Format format = Format.accepted(request);
        if (request.headers().first(STREAM_ID).isPresent()) {
            throw new Refusal(400, "Subscribe calls should not include the '" + STREAM_ID + "' header");
        }
        FrameworkId asked = inner == null ? new FrameworkId("none") : inner;
        return Answers.answer(access.presence(asked), anything -> {
            String streamId = ids.uuid().toString();
            Headers headers = Headers.of("Content-Type", format.mediaType(), STREAM_ID, streamId);
            return new HttpResponse.Stream(
                    200,
                    headers,
                    sink -> new EventStream(
                                    streamId,
                                    subscribe,
                                    sink,
                                    streams,
                                    (event, capabilities) ->
                                            format.write(MessageType.SCHEDULER_EVENT, json(event, capabilities)))
                            .open(access.schedulerGateway()));
        });
    }

    private ObjectNode json(Event event, Set<Capability> capabilities) {
        ObjectNode json = MesosJson.event(event);
        if (event instanceof Event.Subscribed subscribed) {
            ((ObjectNode) json.path("subscribed"))
                    .set("master_info", MasterInfoJson.of(endpoint, subscribed.masterId()));
        } else if (event instanceof Event.Offers) {
            json.path("offers").path("offers").forEach(offer -> offers.shape((ObjectNode) offer, capabilities));
        }
        return json;
    }

    private static Refusal invalid(String problem) {
        return new Refusal(400, "Failed to validate scheduler::Call: " + problem);
    }
}
