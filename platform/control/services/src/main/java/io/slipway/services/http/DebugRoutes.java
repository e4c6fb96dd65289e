package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.Task;
import io.slipway.services.plan.ServiceState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * What a service does and has, in one response each: {@code /debug}.
 *
 * @see <a href="https://github.com/mesosphere/dcos-commons">dcos-commons: PlansTracker, TaskStatusesTracker</a>
 */
final class DebugRoutes {

    private final Function<Service, CompletionStage<Map<String, ObjectNode>>> plans;

    /** @param plans all plans of a service by name, as the API shows them */
    DebugRoutes(Function<Service, CompletionStage<Map<String, ObjectNode>>> plans) {

        this.plans = plans;
    }

    /** The part of the plans that a request wants: names, or empty texts for everything. */
    private record Filter(String plan, String phase, String step) {
        static Filter of(HttpRequest request) {
            return new Filter(
                    request.query().first("plan").orElse(""),
                    request.query().first("phase").orElse(""),
                    request.query().first("step").orElse(""));
        }

        private static boolean fits(String wanted, JsonNode element) {
            return wanted.isEmpty()
                    || wanted.equalsIgnoreCase(element.path("name").asText());
        }

        /** The plans with only the wanted phases and steps. */
        Map<String, ObjectNode> select(Map<String, ObjectNode> all) {
            Map<String, ObjectNode> selected = new LinkedHashMap<>();
            all.forEach((name, json) -> {
                if (plan.isEmpty() || plan.equalsIgnoreCase(name)) {
                    ArrayNode phases = Json.array();
                    json.path("phases").forEach(each -> {
                        if (fits(phase, each)) {
                            phases.add(selected(each));
                        }
                    });
                    selected.put(name, json.deepCopy().set("phases", phases));
                }
            });
            return selected;
        }

        private ObjectNode selected(JsonNode found) {
            ArrayNode steps = Json.array();
            found.path("steps").forEach(each -> {
                if (fits(step, each)) {
                    steps.add(each);
                }
            });
            return ((ObjectNode) found.deepCopy()).set("steps", steps);
        }

        /** Why nothing fits; empty if something does. */
        String mistake(Map<String, ObjectNode> selected) {
            if ((!phase.isEmpty() || !step.isEmpty()) && plan.isEmpty()) {
                return "a phase or a step needs its plan, too: ?plan=PLAN&phase=PHASE";
            }
            if (!step.isEmpty() && phase.isEmpty()) {
                return "a step needs its phase, too: ?plan=PLAN&phase=PHASE&step=STEP";
            }
            JsonNode first = selected.values().stream().findFirst().orElseGet(Json::object);
            if (selected.isEmpty()) {
                return "there is no plan '" + plan + "'";
            }
            if (!phase.isEmpty() && first.path("phases").isEmpty()) {
                return "the plan '" + plan + "' has no phase '" + phase + "'";
            }
            return !step.isEmpty() && first.path("phases").path(0).path("steps").isEmpty()
                    ? "the phase '" + phase + "' has no step '" + step + "'"
                    : "";
        }
    }

    private CompletionStage<HttpResponse> selected(
            Service service, HttpRequest request, Function<Map<String, ObjectNode>, JsonNode> view) {
        Filter filter = Filter.of(request);
        return plans.apply(service).thenApply(all -> {
            Map<String, ObjectNode> selected = filter.select(all);
            String mistake = filter.mistake(selected);
            return mistake.isEmpty()
                    ? ServicesApi.json(200, view.apply(selected))
                    : ServicesApi.json(200, Json.object().put("invalid-input", mistake));
        });
    }

    CompletionStage<HttpResponse> plans(Service service, HttpRequest request) {
        return selected(service, request, selected -> {
            ObjectNode json = Json.object().put("schedulerState", state(service.state()));
            ArrayNode active = json.putArray("activePlans");
            ArrayNode details = json.putArray("plans");
            ArrayNode topology = json.putArray("serviceTopology");
            selected.forEach((name, plan) -> {
                if (plan.path("status").asText().matches("IN_PROGRESS|DELAYED")) {
                    active.add(name);
                }
                details.add(details(name, plan));
                ObjectNode shape = element(topology, name, "plan");
                for (JsonNode phase : plan.path("phases")) {
                    ObjectNode below = element(shape.withArray("children"), phase, "phase");
                    phase.path("steps").forEach(step -> element(below.withArray("children"), step, "step"));
                }
            });
            return json;
        });
    }

    private static String state(ServiceState state) {
        boolean whole =
                state.nodes().size() >= state.target() && state.nodes().stream().allMatch(ServiceState.Node::healthy);
        return !state.deployment().isEmpty() ? "DEPLOYING" : whole ? "DEPLOYED" : "RECOVERING";
    }

    private static ObjectNode element(ArrayNode to, JsonNode named, String type) {
        return element(to, named.path("name").asText(), type);
    }

    private static ObjectNode element(ArrayNode to, String name, String type) {
        return to.addObject().put("name", name).put("type", type);
    }

    private static ObjectNode details(String name, ObjectNode plan) {
        ObjectNode json = Json.object().put("name", name);
        copy(plan, json);
        ArrayNode phases = json.putArray("phases");
        int total = 0;
        int complete = 0;
        for (JsonNode phase : plan.path("phases")) {
            ObjectNode each = phases.addObject().put("name", phase.path("name").asText());
            copy(phase, each);
            ArrayNode steps = each.putArray("steps");
            for (JsonNode step : phase.path("steps")) {
                String status = step.path("status").asText();
                total++;
                complete += status.equals("COMPLETE") ? 1 : 0;
                ArrayNode errors = steps.addObject()
                        .put("name", step.path("name").asText())
                        .put("status", status)
                        .putArray("errors");
                if (status.equals("ERROR")) {
                    errors.add(step.path("reason").asText());
                }
            }
        }
        return json.put("totalSteps", total).put("completedSteps", complete);
    }

    private static void copy(JsonNode from, ObjectNode to) {
        to.put("status", from.path("status").asText())
                .put("strategy", from.path("strategy").asText());
    }

    /** The present task of each step's node. */
    CompletionStage<HttpResponse> taskStatuses(Service service, HttpRequest request) {
        return selected(service, request, selected -> {
            ArrayNode all = Json.array();
            selected.forEach((name, plan) -> {
                ObjectNode json = all.addObject().put("plan", name);
                for (JsonNode phase : plan.path("phases")) {
                    ObjectNode steps = json.putObject(phase.path("name").asText());
                    phase.path("steps").forEach(step -> {
                        String of = step.path("name").asText();
                        ArrayNode tasks = steps.putArray(of);
                        service.node(of.replaceFirst(":.*", ""))
                                .ifPresent(node -> tasks.addObject()
                                        .put("taskName", ServiceJson.taskName(service.spec(), node.index()))
                                        .put("taskId", node.task())
                                        .put("latestTaskState", "TASK_" + node.status()));
                    });
                }
            });
            return all;
        });
    }

    /** {@code {"10.0.0.4":["ID"]}}: the persistent volumes of the nodes that have a task, by host. */
    CompletionStage<HttpResponse> reservations(Service service) {
        ObjectNode json = Json.object();
        for (Task task : service.view().tasks()) {
            task.localVolumes().forEach(volume -> json.withArray(task.host()).add(volume.persistenceId()));
        }
        return ServicesApi.done(ServicesApi.json(200, json));
    }
}
