package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.json.ConversionJson;
import io.slipway.mesoswire.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The operator's calls that reserve resources and create volumes, and their older form with form fields. */
record ReservationApi(MasterAccess access) {
    /** The operations by the type of their call. */
    static final Map<String, Conversion.Type> CALLS = Map.of(
            "RESERVE_RESOURCES", Conversion.Type.RESERVE,
            "UNRESERVE_RESOURCES", Conversion.Type.UNRESERVE,
            "CREATE_VOLUMES", Conversion.Type.CREATE,
            "DESTROY_VOLUMES", Conversion.Type.DESTROY,
            "GROW_VOLUME", Conversion.Type.GROW_VOLUME,
            "SHRINK_VOLUME", Conversion.Type.SHRINK_VOLUME);

    private static final Map<String, Conversion.Type> PATHS = Map.of(
            "/reserve", Conversion.Type.RESERVE,
            "/unreserve", Conversion.Type.UNRESERVE,
            "/create-volumes", Conversion.Type.CREATE,
            "/destroy-volumes", Conversion.Type.DESTROY);

    void register(Router router, String prefix) {
        PATHS.forEach((path, type) ->
                router.on("POST", prefix + path, (request, parameters) -> Answers.guarded(() -> form(type, request))));
    }

    private CompletionStage<HttpResponse> form(Conversion.Type type, HttpRequest request) {
        String list = ConversionJson.listName(type);
        ObjectNode body = Json.object();
        body.putObject("agent_id").put("value", field(request, "slaveId"));
        body.set(list, Json.parse(field(request, list).getBytes(StandardCharsets.UTF_8)));
        return convert(type, JsonPart.root(body));
    }

    private static String field(HttpRequest request, String name) {
        return Query.parse(request.text())
                .first(name)
                .orElseThrow(() -> new Refusal(400, "Missing '" + name + "' query parameter in the request body"));
    }

    CompletionStage<HttpResponse> convert(Conversion.Type type, JsonPart body) {
        JsonPart id = body.get("agent_id").get("value");
        return Answers.answer(
                access.convert(id.checked(() -> new AgentId(id.text())), ConversionJson.read(type, body, null)),
                result -> result.problem().isEmpty()
                        ? HttpResponse.empty(202)
                        : HttpResponse.text(result.conflict() ? 409 : 400, result.problem()));
    }
}
