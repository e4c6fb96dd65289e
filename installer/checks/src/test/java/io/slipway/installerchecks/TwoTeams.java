package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A cluster on one machine with the teams shop and bank. Bodies of requests have single quotes for double ones.
 *
 * @param shop logged in as a developer of that team, like {@code bank}
 */
record TwoTeams(Machine machine, UserDoor admin, UserDoor shop, UserDoor bank) {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Duration SOON = Duration.ofMinutes(3);

    /** An image with BusyBox. */
    static final String IMAGE = "tools:1";

    /**
     * The machine of the master and the agent.
     *
     * @param root runs a shell command there
     * @param slipway the beginning of a client command, on the test's machine
     * @param home of the agent
     * @param scratch a folder there that the master can read
     * @param closed folders with credentials, state and logs of master and agent
     */
    record Machine(
            UnaryOperator<String> root, List<String> slipway, String home, String scratch, List<String> closed) {}

    static TwoTeams on(Machine machine, UserDoor admin) {
        TwoTeams teams = new TwoTeams(machine, admin, developer(admin, "ann"), developer(admin, "bob"));
        teams.cli(admin, "team create shop --developer ann");
        must(admin, "PUT", "/slipway/v1/teams/bank", "{'members':[{'name':'bob','role':'developer'}]}");
        teams.root("mkdir -p tools/bin tools/etc && cd tools && echo root:x:0:0::/: >etc/passwd"
                + " && cp /bin/busybox bin && chroot . /bin/busybox --install -s /bin"
                + " && tar -c . | docker import - " + IMAGE);
        return teams;
    }

    static UserDoor developer(UserDoor admin, String name) {
        must(admin, "PUT", "/acs/api/v1/users/" + name, "{'password':'the password of a developer'}");
        return admin.with(
                must(admin, "POST", "/acs/api/v1/tokens", "{'name':'test','expires':'1d','uid':'" + name + "'}")
                        .path("token")
                        .asText());
    }

    static HttpResponse<String> send(UserDoor who, String method, String path, String body) {
        return who.ask(method, path, body.replace('\'', '"'));
    }

    /** Sends a request that must succeed. */
    static JsonNode must(UserDoor who, String method, String path, String body) {
        HttpResponse<String> response = send(who, method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isBetween(200, 299);
        return parse(response.body());
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    /** Runs a shell command in the scratch folder of the machine. */
    String root(String command) {
        return machine.root()
                .apply("mkdir -p %1$s && cd %1$s || exit; %2$s".formatted(machine.scratch(), command))
                .strip();
    }

    /** @param last arguments that may have spaces */
    String cli(UserDoor who, String words, String... last) {
        List<String> command = new ArrayList<>(machine.slipway());
        command.addAll(List.of(words.split(" ")));
        command.addAll(List.of(last));
        return Commands.attempt(command, "", who.variables()).orFail();
    }

    /** Replaces the rules of a path. */
    void allow(String path, String... powers) {
        must(
                admin,
                "POST",
                "/system/v1/policies",
                "{'path':'%s','reset':true,'force':true,'allow':%s}".formatted(path, JSON.valueToTree(powers)));
    }

    static String app(String id, String fields) {
        return "{'id':'%s','cpus':0.1,'mem':64,%s}".formatted(id, fields);
    }

    /** Starts an app, and returns its task when it is deployed. */
    JsonNode run(UserDoor who, String id, String fields) {
        must(who, "POST", "/v2/apps", app(id, fields));
        return task(id);
    }

    JsonNode task(String id) {
        return Commands.await("the deployment of " + id, SOON, () -> {
            JsonNode app = parse(admin.get("/v2/apps" + id)).path("app");
            if (app.has("lastTaskFailure")) {
                throw new AssertionError(app.path("lastTaskFailure") + errors());
            }
            return app.path("deployments").isEmpty() ? app.path("tasks").get(0) : null;
        });
    }

    /** The path for commands in a task; {@code kind} is exec or exec-as. */
    static String exec(JsonNode task, String kind) {
        return "/agent/" + task.path("slaveId").asText() + "/" + kind + "?task="
                + task.path("id").asText();
    }

    /** Waits for a file with this name in any sandbox, and returns its first line. */
    String file(String name) {
        try {
            return Commands.await(
                    "the file " + name,
                    SOON,
                    () -> root("cat " + sandboxes() + "/" + name + " 2>/dev/null; true")
                            .lines()
                            .findFirst()
                            .orElse(null));
        } catch (AssertionError late) {
            throw new AssertionError(errors() + admin.get("/v2/queue"), late);
        }
    }

    private String errors() {
        return root("find " + sandboxes() + "/stderr -size +0 -exec tail -v -n 15 {} +; true");
    }

    /** A pattern for shells. */
    String sandboxes() {
        return machine.home() + "/agents/0/slaves/*/frameworks/*/executors/*/runs/latest";
    }
}
