package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Runs plans of a service with two failures at one step: its node is killed, and so is the leading master, which runs
 * the scheduler and the plan. Each run draws another step; the simulation tries them all. {@code -Dslipway.plan.step=N}
 * repeats a run, and {@code all} takes every step. The plan is paused at each, so that none begins unnoticed.
 */
record PlanFaults(MasterFleet fleet, String service) {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /**
     * Runs a plan to its end.
     *
     * @param parameters as a JSON object
     * @return the names of its steps, in the order in which they began
     */
    List<String> run(String plan, String parameters) {
        Map<Integer, String> before = tasks();
        change(plan, "start", parameters);
        return follow(plan, before);
    }

    /** Changes an option of the package, and runs the plan {@code update} to its end. */
    List<String> update(String option) {
        Map<Integer, String> before = tasks();
        fleet.run("package", "update", service, "--set=" + option);
        return follow("update", before);
    }

    private List<String> follow(String plan, Map<Integer, String> tasksAtTheStart) {
        Map<Integer, String> before = tasksAtTheStart;
        List<String> ids = new ArrayList<>();
        List<String> names = new ArrayList<>();
        int count = steps(plan).size();
        String chosen = System.getProperty(
                "slipway.plan.step", String.valueOf(ThreadLocalRandom.current().nextInt(count)));
        System.out.println(plan + ": repeat with -Dslipway.plan.step=" + chosen);
        for (int index = 0; index < count; index++) {
            JsonNode step = Slipway.await("the step after " + names, LIMIT, () -> begun(plan, ids));
            change(plan, "interrupt", "{}");
            ids.add(step.path("id").asText());
            names.add(step.path("name").asText());
            if (chosen.equals("all") || Integer.parseInt(chosen) % count == index) {
                System.out.println(plan + ": failures at " + step.path("message") + ", " + step.path("status"));
                killNode(step, before);
                fleet.failOver();
            } else {
                awaitEnd(plan, step);
            }
            awaitHealthy(before.size());
            before = tasks();
            change(plan, "continue", "{}");
        }
        awaitComplete(plan);
        return names;
    }

    private void awaitEnd(String plan, JsonNode step) {
        Slipway.await(
                "the end of " + step.path("name"),
                LIMIT,
                () -> steps(plan).stream()
                        .filter(now -> now.path("id").equals(step.path("id")) && now.has("finishedAt"))
                        .findFirst()
                        .orElse(null));
    }

    private String awaitComplete(String plan) {
        String shown =
                fleet.run("service", service, "plan", "show", plan, "--wait").out();
        System.out.println(shown);
        assertThat(shown).startsWith(plan + " (serial) COMPLETE");
        return shown;
    }

    /**
     * Kills a node with its agent, and waits until the service has replaced it by itself. Then the agent returns.
     *
     * @return the plan {@code replace}, as the command line shows it
     */
    String loseAMachine() {
        List<JsonNode> before = leader().running(service);
        String host = before.get(0).path("host").asText();
        fleet.agentAt(host).kill();
        TaskProcesses.kill(before.get(0).path("id").asText(), "java");
        Slipway.await("a node on another machine", LIMIT, () -> {
            long elsewhere = leader().running(service).stream()
                    .filter(node -> !node.path("host").asText().equals(host))
                    .count();
            return elsewhere == before.size() ? true : null;
        });
        String shown = awaitComplete("replace");
        fleet.agentAt(host).start();
        fleet.awaitAgents();
        return shown;
    }

    /** Task ids by index. */
    Map<Integer, String> tasks() {
        Map<Integer, String> tasks = new TreeMap<>();
        for (JsonNode task : leader().running(service)) {
            tasks.put(task.path("instanceIndex").asInt(), task.path("id").asText());
        }
        return tasks;
    }

    /** Kills the node of an operation, or the new task of a restart or replacement. */
    private void killNode(JsonNode step, Map<Integer, String> before) {
        String node = step.path("name").asText().replaceFirst(":.*", "");
        int index = node.equals(service) ? 0 : Integer.parseInt(node.substring(service.length() + 1));
        boolean startsATask = step.path("status").asText().equals("STARTING");
        String task = Slipway.await("the task of " + node, LIMIT, () -> {
            String now = tasks().get(index);
            return startsATask && before.get(index).equals(now) ? null : now;
        });
        TaskProcesses.killOnceStarted(task, "java", LIMIT);
        Slipway.await("the end of " + task, LIMIT, () -> tasks().containsValue(task) ? null : true);
    }

    private void awaitHealthy(int nodes) {
        Slipway.await(nodes + " healthy nodes", LIMIT, () -> {
            int healthy =
                    leader().json("/v2/apps/" + service).at("/app/tasksHealthy").asInt();
            return healthy == nodes ? true : null;
        });
    }

    /** A step that has begun and is none of these; null if there is none. Lets a canary phase continue. */
    private JsonNode begun(String plan, List<String> ids) {
        List<JsonNode> steps = steps(plan);
        assertThat(steps).noneMatch(step -> step.path("status").asText().equals("ERROR"));
        JsonNode begun = steps.stream()
                .filter(step -> step.has("startedAt") || step.has("finishedAt"))
                .filter(step -> !ids.contains(step.path("id").asText()))
                .findFirst()
                .orElse(null);
        List<String> open = steps.stream()
                .map(step -> step.path("status").asText())
                .filter(status -> !status.equals("COMPLETE"))
                .toList();
        if (begun == null && !open.isEmpty() && open.stream().allMatch("WAITING"::equals)) {
            change(plan, "continue", "{}");
        }
        return begun;
    }

    private List<JsonNode> steps(String plan) {
        List<JsonNode> steps = new ArrayList<>();
        try {
            Slipway.JSON
                    .readTree(leader().get(path(plan)).body())
                    .path("phases")
                    .forEach(phase -> phase.path("steps").forEach(steps::add));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
        return steps;
    }

    private void change(String plan, String command, String body) {
        var response = leader().send("POST", path(plan) + "/" + command, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 208);
    }

    private String path(String plan) {
        return "/service/" + service + "/v1/plans/" + plan;
    }

    private Slipway leader() {
        return fleet.frontDoor(fleet.awaitLeader());
    }
}
