package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An app with one instance on each of some agents. Its processes must survive all changes of the cluster. */
final class SteadyApp {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String SLEEP = "sleep 86321";
    private static final String HISTORY = "journalctl --no-pager -o short -u slipway-agent"
            + " | grep -E 'steady|egistered|Stopping|Started|Failed to start' | tail -n 18 | cut -c 8-240";

    private final List<TestHost> agents;
    private Map<TestHost, String> running = Map.of();

    private SteadyApp(List<TestHost> agents) {
        this.agents = List.copyOf(agents);
    }

    /** Starts the app and waits until all instances are running. */
    static SteadyApp start(UserDoor door, List<TestHost> agents) {
        SteadyApp app = new SteadyApp(agents);
        create(door, "steady", SLEEP, agents.size());
        Commands.await("the app to run on all agents", SOON, () -> app.look().containsValue("") ? null : true);
        app.running = app.look();
        return app;
    }

    private static void create(UserDoor door, String id, String command, int instances) {
        String app = "{\"id\":\"/" + id + "\",\"cmd\":\"exec " + command + "\",\"user\":\"nobody\",\"cpus\":0.1,"
                + "\"mem\":32,\"instances\":"
                + instances + ",\"constraints\":[[\"hostname\",\"UNIQUE\"]]}";
        assertThat(door.ask("POST", "/v2/apps", app).statusCode()).isEqualTo(201);
    }

    private Map<TestHost, String> look() {
        Map<TestHost, String> processes = new LinkedHashMap<>();
        agents.forEach(host -> processes.put(host, host.root("pgrep -f '^" + SLEEP + "' || true")));
        return processes;
    }

    /** Checks that the processes are still the original ones. A failure shows what the agent did with the task. */
    void isUntouched() {
        look().forEach((host, now) -> {
            if (!now.equals(running.get(host))) {
                throw new AssertionError("the app's process on " + host.name() + " was "
                        + running.get(host).strip() + " and is now '" + now.strip() + "':\n" + host.root(HISTORY));
            }
        });
    }

    /** Checks that no process is left. */
    void isGone() {
        assertThat(look().values()).containsOnly("");
    }

    /** Checks that masters and agents work together: another app starts on every agent, and stops again. */
    static void othersComeAndGo(UserDoor door, List<TestHost> agents) {
        create(door, "brief", "sleep 86322", agents.size());
        String look = "pgrep -f '^sleep 86322' || true";
        Commands.await(
                "another app to run on all agents",
                SOON,
                () -> agents.stream().anyMatch(host -> host.root(look).isBlank()) ? null : true);
        Commands.await(
                "the masters to know that it runs",
                SOON,
                () -> door.get("/v2/apps//brief").contains("\"tasksRunning\":" + agents.size()) ? true : null);
        assertThat(door.ask("DELETE", "/v2/apps//brief", "").statusCode()).isEqualTo(200);
        Commands.await(
                "it to end",
                SOON,
                () -> agents.stream().allMatch(host -> host.root(look).isBlank()) ? true : null);
    }
}
