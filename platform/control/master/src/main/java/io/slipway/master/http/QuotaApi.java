package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.allocator.Quota;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.Router;
import io.slipway.master.frameworks.RoleName;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.Refusal;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Quotas of roles: the operator's calls {@code UPDATE_QUOTA}, {@code SET_QUOTA} and {@code REMOVE_QUOTA}, and the older
 * endpoint {@code /quota}.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/quota/">Mesos: quota</a>
 */
final class QuotaApi {
    /** The types of calls that change quotas. */
    static final Set<String> TYPES = Set.of("UPDATE_QUOTA", "SET_QUOTA", "REMOVE_QUOTA");

    private final MasterAccess access;
    private final Answers answers;

    QuotaApi(MasterAccess access, Answers answers) {
        this.access = access;
        this.answers = answers;
    }

    void register(Router router) {
        for (String path : new String[] {"/quota", "/master/quota"}) {
            router.on("GET", path, (request, parameters) -> Answers.guarded(this::read));
            router.on(
                    "POST",
                    path,
                    (request, parameters) ->
                            Answers.guarded(() -> set(Format.object(request.body()), Precondition.of(request))));
            router.on(
                    "DELETE",
                    path + "/{role}",
                    (request, parameters) ->
                            Answers.guarded(() -> remove(parameters.get("role"), Precondition.of(request))));
        }
    }

    /** @param type one of {@link #TYPES} */
    CompletionStage<HttpResponse> handle(String type, JsonNode body, Precondition expected) {
        JsonNode call = body.path(type.toLowerCase(Locale.ROOT));
        return switch (type) {
            case "UPDATE_QUOTA" -> update(call, expected);
            case "SET_QUOTA" -> set(call.path("quota_request"), expected);
            case "REMOVE_QUOTA" -> remove(call.path("role").asText(), expected);
            default -> throw new IllegalStateException("unknown call " + type);
        };
    }

    /** Mesos' {@code QuotaStatus}. */
    static void status(MasterView view, ObjectNode status) {
        ArrayNode infos = status.putArray("infos");
        ArrayNode configs = status.putArray("configs");
        new TreeMap<>(view.quotas()).forEach((role, quota) -> {
            infos.addObject().put("role", role).set("guarantee", resources(quota.guarantees()));
            ObjectNode config = configs.addObject().put("role", role);
            config.set("guarantees", scalars(quota.guarantees()));
            config.set("limits", scalars(quota.limits()));
        });
    }

    private static ArrayNode resources(Map<String, Value.Scalar> amounts) {
        return MesosJson.resources(Resources.of(amounts.entrySet().stream()
                .map(one -> new Resource(one.getKey(), Resources.UNRESERVED, one.getValue()))
                .toList()));
    }

    private static ObjectNode scalars(Map<String, Value.Scalar> amounts) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        amounts.forEach((name, amount) -> object.putObject(name).put("value", amount.amount()));
        return object;
    }

    private CompletionStage<HttpResponse> read() {
        return Answers.answer(access.view(), view -> {
            ObjectNode status = JsonNodeFactory.instance.objectNode();
            status(view, status);
            return answers.json(status);
        });
    }

    private CompletionStage<HttpResponse> update(JsonNode call, Precondition expected) {
        JsonNode configs = call.path("quota_configs");
        if (!configs.isArray() || configs.isEmpty()) {
            throw new Refusal(400, "Expecting 'update_quota.quota_configs' to be a list of at least one role");
        }
        Map<String, Quota> quotas = new TreeMap<>();
        for (JsonNode config : configs) {
            String role = role(config);
            try {
                Quota quota = new Quota(
                        amounts("guarantees", config.path("guarantees")), amounts("limits", config.path("limits")));
                if (quotas.put(role, quota) != null) {
                    throw new IllegalArgumentException("is listed twice");
                }
            } catch (IllegalArgumentException e) {
                throw invalid(role, e);
            }
        }
        return change(quotas, call.path("force").asBoolean(false), expected);
    }

    private static Map<String, Value.Scalar> amounts(String what, JsonNode object) {
        Map<String, Value.Scalar> amounts = new TreeMap<>();
        for (Map.Entry<String, JsonNode> one : object.properties()) {
            JsonNode value = one.getValue().path("value");
            if (!value.isNumber()) {
                throw new IllegalArgumentException(
                        what + "." + one.getKey() + ": " + one.getValue() + "; expected {\"value\":<number>}");
            }
            if (one.getKey().equals(Resources.PORTS)) {
                throw new IllegalArgumentException(
                        what + ".ports: ports cannot have a quota; use a scalar such as cpus or mem");
            }
            amounts.put(one.getKey(), Value.Scalar.of(value.asDouble()));
        }
        return amounts;
    }

    /** The older form without limits: the guarantee is also the limit. */
    private CompletionStage<HttpResponse> set(JsonNode request, Precondition expected) {
        String role = role(request);
        try {
            Map<String, Value.Scalar> amounts = new TreeMap<>();
            for (Resource resource : MesosJson.resources(request.path("guarantee"))) {
                if (!(resource.value() instanceof Value.Scalar scalar)) {
                    throw new IllegalArgumentException("guarantee: " + resource + " is not a scalar");
                }
                amounts.put(resource.name(), scalar);
            }
            if (amounts.isEmpty()) {
                throw new IllegalArgumentException(
                        "guarantee: expected at least one resource; use REMOVE_QUOTA to remove the quota");
            }
            return change(
                    Map.of(role, new Quota(amounts, amounts)),
                    request.path("force").asBoolean(false),
                    expected);
        } catch (IllegalArgumentException e) {
            throw invalid(role, e);
        }
    }

    private CompletionStage<HttpResponse> remove(String role, Precondition expected) {
        return access.view()
                .thenCompose(view -> view.quotas().containsKey(role)
                        ? access.changeQuotas(Map.of(role, Quota.NONE), true, present -> check(expected, role, present))
                        : CompletableFuture.completedFuture("Role '" + role + "' has no quota"))
                .handle((problem, failure) -> failure == null ? answer(400, problem) : Answers.problem(failure));
    }

    private CompletionStage<HttpResponse> change(Map<String, Quota> quotas, boolean force, Precondition expected) {
        return Answers.answer(
                access.changeQuotas(
                        quotas, force, present -> quotas.keySet().forEach(role -> check(expected, role, present))),
                problem -> answer(409, problem));
    }

    private static void check(Precondition expected, String role, Map<String, Quota> present) {
        expected.check("the quota of " + role, version(present.getOrDefault(role, Quota.NONE)));
    }

    /** Empty for a role without a quota. */
    static Optional<String> version(Quota quota) {
        return quota.isNone() ? Optional.empty() : Optional.of(Precondition.versionOf(quota.toString()));
    }

    private static HttpResponse answer(int otherwise, String problem) {
        return problem.isEmpty() ? HttpResponse.empty(200) : HttpResponse.text(otherwise, problem);
    }

    private static String role(JsonNode config) {
        String role = config.path("role").asText();
        if (role.equals(Resources.UNRESERVED)) {
            throw new Refusal(400, "Role '*' cannot have a quota, because all frameworks share it");
        }
        if (role.contains("/")) {
            throw new Refusal(
                    400, "Role '" + role + "' cannot have its own quota; set that of '" + Quota.owner(role) + "'");
        }
        if (!RoleName.isValid(role)) {
            throw new Refusal(400, "'" + role + "' is not a valid role name: " + RoleName.RULE);
        }
        return role;
    }

    private static Refusal invalid(String role, RuntimeException problem) {
        return new Refusal(400, "Quota of role '" + role + "': " + problem.getMessage());
    }
}
