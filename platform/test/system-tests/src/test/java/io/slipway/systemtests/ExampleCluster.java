package io.slipway.systemtests;

import io.slipway.testing.Commands;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A master with logins and an agent of one release, on which the command of some release runs examples. */
final class ExampleCluster implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String UNTIL = "until ";

    private final Path folder;
    private final Path release;
    private final ExampleRules rules;
    private final RoleProcess master;
    private final RoleProcess agent;
    private final Slipway api;

    /** @param release the folder with {@code bin/slipway} */
    ExampleCluster(Path folder, Path release, ExampleRules rules) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.release = release;
        this.rules = rules;
        Path admin = Files.writeString(folder.resolve("admin"), "admin:" + TlsCluster.ADMIN_HASH);
        Files.setPosixFilePermissions(admin, PosixFilePermissions.fromString("rw-------"));
        String port = String.valueOf(Ports.free());
        api = Slipway.at("http://127.0.0.1:" + port);
        master = process(
                "master",
                Map.of(
                        "port",
                        port,
                        "auth",
                        "true",
                        "initial-admin-file",
                        admin.toString(),
                        "max-pings",
                        "120",
                        "members",
                        "1@127.0.0.1:" + Ports.free()));
        agent = process(
                "agent",
                Map.of(
                        "port",
                        String.valueOf(Ports.free()),
                        "masters",
                        api.url(),
                        "resources",
                        "cpus:8;mem:8192;disk:1000;" + Ports.forTasks(),
                        "docker",
                        "none",
                        "control-groups",
                        "false",
                        "stop-tasks",
                        "true"));
    }

    private RoleProcess process(String role, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(own);
        settings.putAll(Map.of("role", role, "join-token", MasterFleet.TOKEN, "dns", "false", "vips", "off"));
        return new RoleProcess(role, folder, role, settings).from(release.resolve("bin/slipway"));
    }

    /** Starts the cluster, and returns what each example did. */
    Map<String, Facts> run(Path cli, List<ExampleRules.Example> examples) throws IOException {
        master.start();
        agent.start();
        String token = api.logIn("admin", TlsCluster.ADMIN_PASSWORD);
        Slipway.await("the agent", SOON, () -> api.get("/mesos/slaves").body().contains("hostname") ? true : null);
        Map<String, Facts> all = new LinkedHashMap<>();
        try (ExampleShell shell = new ExampleShell(
                folder,
                cli,
                Map.of("SLIPWAY_URL", api.url(), "SLIPWAY_TOKEN", token, "AGENT_PID", String.valueOf(agent.pid())))) {
            ExampleRules.Scene standing = null;
            for (ExampleRules.Example example : examples) {

                Optional<Commands.Outcome> failed =
                        example.scene().equals(standing) ? Optional.empty() : prepare(shell, example.scene());
                if (failed.isPresent()) {
                    all.put(example.text(), new Facts(List.of(folder, release), failed.get(), false));
                    standing = null;
                    continue;
                }
                boolean reads = rules.reading().matcher(example.text()).find();
                all.put(example.text(), observe(shell, example, reads));
                standing = reads ? example.scene() : null;
            }
        }
        return all;
    }

    /** Returns the step that failed. It stands for the example, so that one run shows all differences. */
    private Optional<Commands.Outcome> prepare(ExampleShell shell, ExampleRules.Scene scene) {
        await("the removal of all apps", () -> shell.run("start_over").exitCode() == 0);
        await("an empty cluster", this::isAtRest);
        for (String step : scene.before()) {
            if (step.startsWith(UNTIL)) {
                await(step, () -> shell.run(step.substring(UNTIL.length())).exitCode() == 0);
            } else {
                Commands.Outcome done = shell.run(step);
                if (done.exitCode() != 0) {
                    return Optional.of(done);
                }
                if (scene.settled() == null) {
                    settle(shell, scene);
                }
            }
        }
        return Optional.empty();
    }

    private Facts observe(ExampleShell shell, ExampleRules.Example example, boolean reads) {
        Facts facts = new Facts(
                List.of(folder, release),
                shell.run(example.command()),
                rules.waiting().matcher(example.text()).find(),
                Catalogue.isShownBy(example.text()));
        if (!reads) {
            settle(shell, example.scene());
            facts.add("apps", api.json("/v2/apps?embed=apps.counts").path("apps"));
            facts.add("pods", api.json("/v2/pods"));
            facts.add("jobs", api.json("/v1/jobs?embed=schedules,historySummary"));
            if (example.scene().effect() != null) {
                facts.add("effect", shell.run(example.scene().effect()).out());
            }
        }
        return facts;
    }

    private void settle(ExampleShell shell, ExampleRules.Scene scene) {
        await(
                "rest in the scene " + scene.examples(),
                () -> scene.settled() == null
                        ? isAtRest()
                        : shell.run(scene.settled()).exitCode() == 0);
    }

    private boolean isAtRest() {
        return api.json("/v2/deployments").isEmpty()
                && api.json("/v1/jobs?embed=activeRuns")
                        .findValues("activeRuns")
                        .isEmpty()
                && api.json("/slipway/v1/releases")
                        .path("releases")
                        .valueStream()
                        .allMatch(one -> one.path("ended").asBoolean())
                && api.json("/mesos/state-summary")
                        .path("slaves")
                        .valueStream()
                        .allMatch(one -> one.path("TASK_KILLING").asInt()
                                        + one.path("TASK_STAGING").asInt()
                                == 0);
    }

    private void await(String what, BooleanSupplier condition) {
        try {
            Slipway.await(what, SOON, () -> condition.getAsBoolean() ? true : null);
        } catch (AssertionError e) {
            System.out.println(master.output() + agent.output());
            throw e;
        }
    }

    @Override
    public void close() {
        try (master;
                agent) {
            Stream.of(agent, master).filter(RoleProcess::isAlive).forEach(RoleProcess::terminate);
        }
    }
}
