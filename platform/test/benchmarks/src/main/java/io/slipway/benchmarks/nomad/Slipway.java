package io.slipway.benchmarks.nomad;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Slipway as its launcher starts it. Its only tuning is that a crashed task is restarted without a delay. */
record Slipway(String launcher) implements Contender {
    private static final List<String> MEMBERS = List.of("m0@127.0.0.1:7170", "m1@127.0.0.1:7171", "m2@127.0.0.1:7172");

    private static Endpoint at(int node) {
        return new Endpoint(7070 + node);
    }

    @Override
    public String name() {
        return "Slipway";
    }

    @Override
    public List<String> single(Path folder) {
        return List.of(launcher, "up", "--home", folder.resolve("home").toString(), "--stop-tasks", "--no-login");
    }

    @Override
    public List<String> server(Path folder, int node, int servers) throws IOException {
        String settings = """
            home = %s
            port = %d
            member-id = m%d
            members = %s
            join-token = only-for-this-benchmark
            dns = false
            vips = off
            """.formatted(
                        folder.resolve("home"), at(node).port(), node, String.join(",", MEMBERS.subList(0, servers)));
        Path file = Files.writeString(folder.resolve("master.conf"), settings);
        return List.of(launcher, "master", "--config", file.toString());
    }

    @Override
    public boolean isReady() throws IOException {
        return at(0).get("/mesos/slaves").at("/slaves/0/active").asBoolean();
    }

    @Override
    public int leader(int node) throws IOException {
        String address = at(node).get("/v2/leader").path("leader").asText();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)) - at(0).port();
    }

    @Override
    public void deploy(int node, String id, int instances, String argument) throws IOException {
        double staying = instances <= PARALLEL ? 0 : (double) (instances - PARALLEL) / instances;
        at(node).send("PUT", "/v2/apps/" + id + "?force=true", """
            {"id": "/%s", "instances": %d, "args": ["/bin/sleep", "%s"], "cpus": 0.01, "mem": 16, "backoffSeconds": 0,
             "portDefinitions": [], "upgradeStrategy": {"minimumHealthCapacity": %s, "maximumOverCapacity": 0}}
            """.formatted(id, instances, argument, staying));
    }

    @Override
    public void remove(String id) throws IOException {
        at(0).send("DELETE", "/v2/apps/" + id + "?force=true", "");
    }

    @Override
    public int running(String id) throws IOException {
        return (int) at(0).get("/v2/tasks?status=running")
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("appId").asText().equals("/" + id))
                .count();
    }

    @Override
    public List<String> status() {
        return List.of(launcher, "status", "--url", at(0).url());
    }
}
