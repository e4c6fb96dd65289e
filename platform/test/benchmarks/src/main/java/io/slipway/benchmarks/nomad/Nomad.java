package io.slipway.benchmarks.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Nomad with the driver {@code raw_exec} and its fastest documented settings: no process that collects a task's logs,
 * no delay before a restart or the next step of an update, and nothing that looks for Consul, Vault, a cloud or
 * updates.
 */
final class Nomad implements Contender {
    private static final String AGENT = """
            name = "n%1$d"
            data_dir = "%2$s"
            bind_addr = "127.0.0.1"
            log_level = "WARN"
            disable_update_check = true
            ports {
              http = 464%1$d
              rpc = 474%1$d
              serf = 484%1$d
            }
            advertise {
              http = "127.0.0.1"
              rpc = "127.0.0.1"
              serf = "127.0.0.1"
            }
            consul {
              auto_advertise = false
              server_auto_join = false
              client_auto_join = false
            }
            server {
              enabled = true
              bootstrap_expect = %3$d
              raft_multiplier = 1
              server_join {
                retry_join = [%4$s]
                retry_interval = "1s"
              }
            }
            """;

    private static final String CLIENT = """
            client {
              enabled = true
              network_interface = "lo"
              cpu_total_compute = 8000
              gc_max_allocs = 1000
              options {
                "driver.allowlist" = "raw_exec"
                "fingerprint.denylist" = "consul,vault,env_aws,env_gce,env_azure,env_digitalocean"
              }
            }
            plugin "raw_exec" {
              config {
                enabled = true
              }
            }
            """;

    /** A duration of 0 would get its default, so these are 1 ns. */
    private static final String JOB = """
            {"Job": {"ID": "%s", "Type": "service", "TaskGroups": [{"Name": "main", "Count": %d,
              "RestartPolicy": {"Attempts": 100, "Delay": 1, "Mode": "delay"}, "EphemeralDisk": {"SizeMB": 101},
              "Update": {"MaxParallel": %d, "HealthCheck": "task_states", "MinHealthyTime": 1, "Stagger": 1},
              "Tasks": [{"Name": "main", "Driver": "raw_exec", "Config": {"command": "/bin/sleep", "args": ["%s"]},
                "LogConfig": {"Disabled": true}, "Resources": {"CPU": 20, "MemoryMB": 16}}]}]}}""";

    private static Endpoint at(int node) {
        return new Endpoint(4640 + node);
    }

    @Override
    public String name() {
        return "Nomad";
    }

    @Override
    public List<String> single(Path folder) throws IOException {
        return agent(folder, AGENT.formatted(0, folder.resolve("data"), 1, "") + CLIENT);
    }

    @Override
    public List<String> server(Path folder, int node, int servers) throws IOException {
        String peers = servers == 1 ? "" : "\"127.0.0.1:4840\", \"127.0.0.1:4841\", \"127.0.0.1:4842\"";
        return agent(folder, AGENT.formatted(node, folder.resolve("data"), servers, peers));
    }

    private static List<String> agent(Path folder, String settings) throws IOException {
        return List.of("nomad", "agent", "-config=" + Files.writeString(folder.resolve("agent.hcl"), settings));
    }

    @Override
    public boolean isReady() throws IOException {
        JsonNode node = at(0).get("/v1/nodes").path(0);
        return node.path("Status").asText().equals("ready")
                && node.at("/Drivers/raw_exec/Healthy").asBoolean();
    }

    @Override
    public int leader(int node) throws IOException {
        String address = at(node).get("/v1/status/leader").asText();
        if (address.isEmpty() || at(node).get("/v1/status/peers").size() < 3) {
            throw new IOException("not all servers vote yet");
        }
        return Integer.parseInt(address.substring(address.length() - 1));
    }

    @Override
    public void deploy(int node, String id, int instances, String argument) throws IOException {
        at(node).send("POST", "/v1/jobs", JOB.formatted(id, instances, PARALLEL, argument));
    }

    @Override
    public void remove(String id) throws IOException {
        at(0).send("DELETE", "/v1/job/" + id, "");
    }

    @Override
    public int running(String id) throws IOException {
        return at(0).get("/v1/job/" + id + "/summary")
                .at("/Summary/main/Running")
                .asInt();
    }

    @Override
    public List<String> status() {
        return List.of("nomad", "status", "-address=" + at(0).url());
    }
}
