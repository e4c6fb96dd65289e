package io.slipway.services.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpError;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.ServiceLabels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The plans of a service, from the label {@value #LABEL} of its app:
 *
 * <pre>
 * {"pod":"kafka","plans":{"restart":{"phases":[
 *     {"name":"brokers","strategy":"serial","steps":[{"restart":true}]}]}}}
 * </pre>
 *
 * <p>Every app has the plans {@code restart} and {@code replace}, even without the label. With the label it also has
 * the plan {@code update}. Unless the label defines it, it does the same as {@code restart}, but leaves out the nodes
 * that run the present definition.
 *
 * @param pod the name of its nodes, which are called {@code kafka-0}, {@code kafka-1} and so on
 * @param plans by name
 * @param lost what happens to nodes whose agent is unreachable
 */
public record ServiceSpec(String pod, Map<String, PlanSpec> plans, LostNodes.Policy lost) {
    /** The label with the plans. */
    public static final String LABEL = ServiceLabels.PLANS;

    /** The plan that restarts nodes. */
    public static final String RESTART = "restart";

    /** The plan that replaces a node. */
    public static final String REPLACE = "replace";

    /** The plan that restarts the nodes whose definition has changed. It starts by itself. */
    public static final String UPDATE = "update";

    /** The name of the plan that shows the deployment of the app; no package can define it. */
    public static final String DEPLOY = "deploy";

    private static final String LOST = "replace-lost";
    private static final String LOST_AFTER = "after-seconds";
    private static final String LOST_DELAY = "delay-seconds";
    private static final int LOST_DELAY_DEFAULT = 600;

    private static final String NAME = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";
    private static final Set<String> FIELDS_OF_STEP = Set.of("restart", "replace", "run", "on", "unless");

    /** Copies the plans, in their order. */
    public ServiceSpec {
        Map<String, PlanSpec> all = new LinkedHashMap<>(plans);
        all.putIfAbsent(RESTART, PlanSpec.ofEach(RESTART, Work.Kind.RESTART));
        all.putIfAbsent(REPLACE, PlanSpec.ofEach(REPLACE, Work.Kind.REPLACE));
        plans = java.util.Collections.unmodifiableMap(all);
    }

    /** The label cannot be read; the message names the place and what is expected there. */
    public static final class InvalidException extends HttpError {
        private static final long serialVersionUID = 1;

        InvalidException(String message) {
            super(409, "the label " + LABEL + " is invalid: " + message);
        }
    }

    /**
     * The plans of an app.
     *
     * @param id of the app; its last segment is the name of the nodes if the label does not set one
     * @throws InvalidException if the label is invalid
     */
    public static ServiceSpec of(String id, Map<String, String> labels) {
        String fallback = id.substring(id.lastIndexOf('/') + 1);
        String text = labels.getOrDefault(LABEL, "");
        if (text.isBlank()) {
            return new ServiceSpec(fallback, Map.of(), LostNodes.Policy.NEVER);
        }
        JsonNode json;
        try {
            json = Json.parse(text);
        } catch (JsonException e) {
            throw new InvalidException("it is not JSON: " + e.getMessage());
        }
        String pod = json.path("pod").asText(fallback);
        checkName(pod, "pod");
        Map<String, PlanSpec> plans = new LinkedHashMap<>();
        json.path("plans").properties().forEach(plan -> {
            checkName(plan.getKey(), "the name of a plan");
            if (plan.getKey().equals(DEPLOY)) {
                throw new InvalidException("the plan '" + DEPLOY + "' exists for every app; use another name");
            }
            plans.put(plan.getKey(), plan(plan.getKey(), plan.getValue()));
        });
        return new ServiceSpec(pod, withUpdate(plans), lost(json.path(LOST)));
    }

    /** The plans of an app whose label may be invalid, so that an update can correct it: then the default plans. */
    public static ServiceSpec forUpdate(String id, Map<String, String> labels) {
        try {
            return of(id, labels);
        } catch (InvalidException e) {
            return new ServiceSpec(id.substring(id.lastIndexOf('/') + 1), withUpdate(Map.of()), LostNodes.Policy.NEVER);
        }
    }

    private static Map<String, PlanSpec> withUpdate(Map<String, PlanSpec> plans) {
        Map<String, PlanSpec> all = new LinkedHashMap<>(new ServiceSpec("", plans, LostNodes.Policy.NEVER).plans());
        all.putIfAbsent(UPDATE, Objects.requireNonNull(all.get(RESTART)));
        return all;
    }

    private static LostNodes.Policy lost(JsonNode json) {
        if (json.isMissingNode()) {
            return LostNodes.Policy.NEVER;
        }
        json.fieldNames().forEachRemaining(field -> {
            if (!field.equals(LOST_AFTER) && !field.equals(LOST_DELAY)) {
                throw new InvalidException("\"" + LOST + "\" has the unknown field '" + field + "', expected "
                        + LOST_AFTER + " and " + LOST_DELAY);
            }
        });
        return new LostNodes.Policy(seconds(json, LOST_AFTER, 0), seconds(json, LOST_DELAY, LOST_DELAY_DEFAULT));
    }

    private static Duration seconds(JsonNode json, String field, int otherwise) {
        JsonNode value = json.path(field);
        if (!value.isMissingNode() && !(value.isInt() && value.intValue() >= 0)) {
            throw new InvalidException(
                    "\"" + LOST + "\", " + field + " is " + value + ", expected a number of seconds");
        }
        return Duration.ofSeconds(value.asInt(otherwise));
    }

    private static PlanSpec plan(String name, JsonNode json) {
        List<PlanSpec.Phase> phases = new ArrayList<>();
        for (JsonNode phase : json.path("phases")) {
            String at = "plan '" + name + "', phase " + (phases.size() + 1);
            String phaseName = phase.path("name").asText();
            checkName(phaseName, at + ", name");
            if (phases.stream().anyMatch(other -> other.name().equals(phaseName))) {
                throw new InvalidException(at + ": another phase is called '" + phaseName + "', too");
            }
            String strategy = phase.path("strategy").asText(Strategy.SERIAL.text());
            List<Work> work = new ArrayList<>();
            phase.path("steps").forEach(step -> work.add(work(step, at)));
            if (work.isEmpty()) {
                throw new InvalidException(at + " has no steps; add one, such as {\"restart\":true}");
            }
            phases.add(new PlanSpec.Phase(
                    phaseName,
                    Strategy.of(strategy)
                            .orElseThrow(() -> new InvalidException(
                                    at + ": the strategy is '" + strategy + "', expected one of " + Strategy.names())),
                    work));
        }
        if (phases.isEmpty()) {
            throw new InvalidException("plan '" + name + "' has no phases");
        }
        return new PlanSpec(phases);
    }

    private static Work work(JsonNode step, String at) {
        List<String> unknown = new ArrayList<>();
        step.fieldNames().forEachRemaining(field -> {
            if (!FIELDS_OF_STEP.contains(field)) {
                unknown.add(field);
            }
        });
        boolean restart = step.path("restart").asBoolean();
        boolean replace = step.path("replace").asBoolean();
        String run = step.path("run").asText();
        int kinds = (restart ? 1 : 0) + (replace ? 1 : 0) + (run.isEmpty() ? 0 : 1);
        if (kinds != 1 || !unknown.isEmpty()) {
            throw new InvalidException(at + ": the step is " + step + ", expected one of \"restart\":true,"
                    + " \"replace\":true and \"run\":\"OPERATION\", and optionally \"on\" and \"unless\"");
        }
        String unless = step.path("unless").asText();
        for (String name : List.of(run, unless)) {
            if (!name.isEmpty()) {
                checkName(name, at + ", operation");
            }
        }
        return new Work(
                restart ? Work.Kind.RESTART : replace ? Work.Kind.REPLACE : Work.Kind.RUN,
                run,
                on(step.path("on").asText("each"), at),
                unless);
    }

    private static Work.On on(String text, String at) {
        return java.util.Arrays.stream(Work.On.values())
                .filter(on -> on.name().toLowerCase(Locale.ROOT).equals(text))
                .findFirst()
                .orElseThrow(
                        () -> new InvalidException(at + ": \"on\" is '" + text + "', expected each, one or others"));
    }

    private static void checkName(String name, String at) {
        if (!name.matches(NAME)) {
            throw new InvalidException(
                    at + " is '" + name + "', expected lower-case letters, digits and dashes, such as repair");
        }
    }

    /** The name of a node. */
    public String nodeName(int instance) {
        return pod + "-" + instance;
    }

    /** The index of the node with this name; empty if it is no name of a node of this service. */
    public Optional<Integer> instance(String name) {
        String start = pod + "-";
        return name.startsWith(start) && name.substring(start.length()).matches("[0-9]{1,6}")
                ? Optional.of(Integer.parseInt(name.substring(start.length())))
                : Optional.empty();
    }
}
