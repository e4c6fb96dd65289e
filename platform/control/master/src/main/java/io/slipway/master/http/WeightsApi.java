package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.master.frameworks.RoleName;
import io.slipway.master.view.MasterView;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** The weights of roles: {@code /weights}, and the parts of the calls for them. */
record WeightsApi(MasterAccess access, Answers answers) {
    void register(Router router, String prefix) {
        router.on(
                "GET",
                prefix + "/weights",
                (request, path) -> Answers.answer(access.view(), view -> answers.json(list(view))));
        router.on(
                "PUT",
                prefix + "/weights",
                (request, path) -> Answers.guarded(() -> update(JsonPart.root(Json.parse(request.body())))));
    }

    static ArrayNode list(MasterView view) {
        return Json.array(
                new TreeMap<>(view.weights()).entrySet(),
                role -> Json.object().put("role", role.getKey()).put("weight", role.getValue()));
    }

    CompletionStage<HttpResponse> update(JsonPart list) {
        Map<String, Double> weights = new TreeMap<>();
        for (JsonPart entry : list.elements(one -> one)) {
            String role = entry.get("role").text();
            double weight = entry.get("weight").decimal().doubleValue();
            if (!RoleName.isValid(role)) {
                throw entry.get("role").wrong("'" + role + "' is not a valid role: " + RoleName.RULE);
            }
            if (weight <= 0 || Double.isInfinite(weight)) {
                throw entry.get("weight").wrong("is " + weight + "; expected a number above 0");
            }
            weights.put(role, weight);
        }
        return Answers.changed(access.changeWeights(weights));
    }
}
