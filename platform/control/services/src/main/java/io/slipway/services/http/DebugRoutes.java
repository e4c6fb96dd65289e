package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.ServicePlan;
import io.slipway.client.ServicePlan.Phase;
import io.slipway.client.ServicePlan.Status;
import io.slipway.client.ServicePlan.Step;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.Task;
import io.slipway.services.plan.ServiceState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * What a service does and has, in one response each: {@code /debug}.
 *
 * @see <a href="https://github.com/mesosphere/dcos-commons">dcos-commons: PlansTracker, TaskStatusesTracker</a>
 */
final class DebugRoutes {

    private final Function<Service, CompletionStage<Map<String, ServicePlan>>> plans;

    /** @param plans all plans of a service by name, as the API shows them */
    DebugRoutes(Function<Service, CompletionStage<Map<String, ServicePlan>>> plans) {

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

        private static boolean fits(String wanted, String name) {
            return wanted.isEmpty() || wanted.equalsIgnoreCase(name);
        }

        /** The plans with only the wanted phases and steps. */
        Map<String, ServicePlan> select(Map<String, ServicePlan> all) {
            Map<String, ServicePlan> selected = new LinkedHashMap<>();
            all.forEach((name, found) -> {
                if (fits(plan, name)) {
                    selected.put(
                            name,
                            found.withPhases(found.phases().stream()
                                    .filter(each -> fits(phase, each.name()))
                                    .map(this::selected)
                                    .toList()));
                }
            });
            return selected;
        }

        private Phase selected(Phase found) {
            List<Step> steps = found.steps().stream()
                    .filter(each -> fits(step, each.name()))
                    .toList();
            return new Phase(found.id(), found.name(), steps, found.status(), found.strategy());
        }

        /** Why nothing fits; empty if something does. */
        String mistake(Map<String, ServicePlan> selected) {
            if ((!phase.isEmpty() || !step.isEmpty()) && plan.isEmpty()) {
                return "a phase or a step needs its plan, too: ?plan=PLAN&phase=PHASE";
            }
            if (!step.isEmpty() && phase.isEmpty()) {
                return "a step needs its phase, too: ?plan=PLAN&phase=PHASE&step=STEP";
            }

            if (selected.isEmpty()) {
                return "there is no plan '" + plan + "'";
            }
            List<Phase> phases = selected.values().iterator().next().phases();
            if (!phase.isEmpty() && phases.isEmpty()) {
                return "the plan '" + plan + "' has no phase '" + phase + "'";
            }
            return !step.isEmpty() && phases.getFirst().steps().isEmpty()
                    ? "the phase '" + phase + "' has no step '" + step + "'"
                    : "";
        }
    }

    private CompletionStage<HttpResponse> selected(
            Service service, HttpRequest request, Function<Map<String, ServicePlan>, JsonNode> view) {
        Filter filter = Filter.of(request);
        return plans.apply(service).thenApply(all -> {
            Map<String, ServicePlan> selected = filter.select(all);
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
                if (plan.status().isRunning()) {
                    active.add(name);
                }
                details.add(details(name, plan));
                ObjectNode shape = element(topology, name, "plan");
                for (Phase phase : plan.phases()) {
                    ObjectNode below = element(shape.withArray("children"), phase.name(), "phase");
                    phase.steps().forEach(step -> element(below.withArray("children"), step.name(), "step"));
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

    private static ObjectNode element(ArrayNode to, String name, String type) {
        return to.addObject().put("name", name).put("type", type);
    }

    private static ObjectNode details(String name, ServicePlan plan) {
        ObjectNode json = Json.object()
                .put("name", name)
                .put("status", plan.status().name())
                .put("strategy", plan.strategy());
        ArrayNode phases = json.putArray("phases");

        for (Phase phase : plan.phases()) {
            ObjectNode each = phases.addObject().put("name", phase.name());
            each.put("status", phase.status().name()).put("strategy", phase.strategy());
            ArrayNode steps = each.putArray("steps");
            for (Step step : phase.steps()) {

                ArrayNode errors = steps.addObject()
                        .put("name", step.name())
                        .put("status", step.status().name())
                        .putArray("errors");
                if (step.status() == Status.ERROR) {
                    errors.add(step.reason());
                }
            }
        }
        long complete = plan.steps().stream()
                .filter(step -> step.status() == Status.COMPLETE)
                .count();
        return json.put("totalSteps", plan.steps().size()).put("completedSteps", complete);
    }

    /** The present task of each step's node. */
    CompletionStage<HttpResponse> taskStatuses(Service service, HttpRequest request) {
        return selected(service, request, selected -> {
            ArrayNode all = Json.array();
            selected.forEach((name, plan) -> {
                ObjectNode json = all.addObject().put("plan", name);
                for (Phase phase : plan.phases()) {
                    ObjectNode steps = json.putObject(phase.name());
                    phase.steps().forEach(step -> {
                        String of = step.name();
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
