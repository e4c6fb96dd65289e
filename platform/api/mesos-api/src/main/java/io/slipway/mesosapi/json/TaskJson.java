package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code TaskInfo} and its parts. */
final class TaskJson {
    private TaskJson() {}

    static ObjectNode write(TaskInfo task) {
        ObjectNode object = CommonJson.object().put("name", task.name());
        object.set("task_id", CommonJson.id(task.taskId()));
        object.set("agent_id", CommonJson.id(task.agentId()));
        object.set("resources", ResourceJson.writeTask(task.resources(), task.volumes(), task.role()));
        if (!task.command().equals(CommandInfo.NONE) || task.executor() == null) {
            object.set("command", command(task.command()));
        }
        if (task.executor() != null) {
            object.set("executor", ExecutorJson.write(task.executor(), task.role()));
        }
        CommonJson.putData(object, task.data());
        writeContainer(task.container(), task.command().secrets(), object);
        OptionsJson.write(task.options(), object);
        if (task.healthCheck() != null) {
            object.set("health_check", healthCheck(task.healthCheck()));
        }
        if (task.killPolicy() != null) {
            object.set("kill_policy", killPolicy(task.killPolicy()));
        }
        if (task.discovery() != null) {
            object.set("discovery", discovery(task.discovery()));
        }
        if (!task.labels().isEmpty()) {
            object.set("labels", CommonJson.labels(task.labels()));
        }
        if (task.group() != null) {
            object.putObject("task_group")
                    .put("id", task.group().id())
                    .set("tasks", Json.array(task.group().tasks(), CommonJson::id));
        }
        return object;
    }

    static void writeContainer(@Nullable ContainerInfo info, CommandSecrets secrets, ObjectNode object) {
        if (info == null && secrets.files().isEmpty()) {
            return;
        }
        ObjectNode container = object.putObject("container");
        if (info == null) {
            container.put("type", "MESOS");
        } else {
            ContainerJson.write(info, container);
        }
        SecretJson.writeFiles(secrets, container);
    }

    /** {@code task_group} is an addition; in Mesos the executor identifies the group. */
    static TaskInfo read(JsonPart part) {
        return read(part, null);
    }

    /** @param ofGroup the executor, unless the task names one itself */
    static TaskInfo read(JsonPart part, @Nullable ExecutorInfo ofGroup) {
        ExecutorInfo own = part.maybe("executor", ExecutorJson::read);
        ExecutorInfo executor = own == null ? ofGroup : own;
        JsonPart resources = part.find("resources");
        List<PersistentVolume> volumes = resources == null ? List.of() : ResourceJson.readVolumes(resources);
        String role = resources == null ? null : ResourceJson.readAllocationRole(resources);
        return new TaskInfo(
                part.get("name").text(),
                part.get("task_id").as(CommonJson.id(TaskId::new)),
                part.get("agent_id").as(CommonJson.id(AgentId::new)),
                resources == null ? Resources.EMPTY : ResourceJson.readTask(resources),
                executor != null && part.find("command") == null ? CommandInfo.NONE : readCommand(part),
                volumes,
                part.maybe("health_check", TaskJson::readHealthCheck),
                part.maybe("kill_policy", TaskJson::readKillPolicy),
                part.maybe("discovery", TaskJson::readDiscovery),
                part.get("labels", CommonJson::labels, Map.of()),
                role == null ? Resources.UNRESERVED : role,
                part.maybe("container", ContainerJson::read),
                part.maybe("task_group", TaskJson::readGroup),
                OptionsJson.read(part),
                executor,
                CommonJson.data(part));
    }

    private static TaskGroup readGroup(JsonPart part) {
        return part.checked(() -> new TaskGroup(part.get("id").text(), part.list("tasks", CommonJson.id(TaskId::new))));
    }

    static ObjectNode killPolicy(KillPolicy policy) {
        ObjectNode object = CommonJson.object();
        object.set("grace_period", CommonJson.nanoseconds(policy.grace()));
        return object;
    }

    static KillPolicy readKillPolicy(JsonPart part) {
        return new KillPolicy(part.get("grace_period", CommonJson::nanoseconds, KillPolicy.DEFAULT.grace()));
    }

    /** {@code sha256} in a URI is an addition to Mesos. */
    static ObjectNode command(CommandInfo command) {
        ObjectNode object = CommonJson.object();
        if (!command.uris().isEmpty()) {
            object.set("uris", Json.array(command.uris(), TaskJson::uri));
        }
        if (!command.environment().isEmpty() || !command.secrets().variables().isEmpty()) {
            ArrayNode variables = Json.array(
                    command.environment().entrySet(),
                    e -> CommonJson.object().put("name", e.getKey()).put("value", e.getValue()));
            new TreeMap<>(command.secrets().variables())
                    .forEach((name, path) -> variables.add(SecretJson.variable(name, path)));
            object.putObject("environment").set("variables", variables);
        }
        object.put("shell", command.shell());
        putText(object, "value", command.value());
        if (!command.arguments().isEmpty()) {
            object.set("arguments", Json.texts(command.arguments()));
        }
        putText(object, "user", command.user());
        return object;
    }

    /** The command of a task or an executor, with the secret files of its container. */
    static CommandInfo readCommand(JsonPart holder) {
        return readCommand(holder.get("command"), holder.get("container", SecretJson::readFiles, Map.of()));
    }

    private static CommandInfo readCommand(JsonPart part, Map<String, String> secretFiles) {
        Map<String, String> environment = new LinkedHashMap<>();
        Map<String, String> secrets = new LinkedHashMap<>();
        for (JsonPart variable :
                part.get("environment", found -> found.list("variables", one -> one), List.<JsonPart>of())) {
            String name = variable.get("name").text();
            if (SecretJson.isSecret(variable)) {
                secrets.put(name, SecretJson.readReference(variable));
            } else {
                environment.put(name, variable.get("value", JsonPart::text, ""));
            }
        }
        return new CommandInfo(
                part.list("uris", TaskJson::readUri),
                environment,
                part.get("shell", JsonPart::bool, true),
                part.maybe("value", JsonPart::text),
                part.list("arguments", JsonPart::text),
                part.maybe("user", JsonPart::text),
                secrets.isEmpty() && secretFiles.isEmpty()
                        ? CommandSecrets.NONE
                        : part.checked(() -> new CommandSecrets(secrets, secretFiles)));
    }

    private static ObjectNode uri(CommandInfo.Uri uri) {
        ObjectNode object = CommonJson.object()
                .put("value", uri.value())
                .put("executable", uri.executable())
                .put("extract", uri.extract())
                .put("cache", uri.cache());
        putText(object, "output_file", uri.outputFile());
        putText(object, "sha256", uri.sha256());
        return object;
    }

    private static CommandInfo.Uri readUri(JsonPart part) {
        return new CommandInfo.Uri(
                part.get("value").text(),
                part.get("executable", JsonPart::bool, false),
                part.get("extract", JsonPart::bool, true),
                part.get("cache", JsonPart::bool, false),
                part.maybe("output_file", JsonPart::text),
                part.maybe("sha256", JsonPart::text));
    }

    /**
     * {@code host}, {@code ignore_http1xx} and {@code follow_redirects} in {@code http} are additions to Mesos; the
     * second has its name from Marathon.
     */
    private static ObjectNode healthCheck(HealthCheck check) {
        ObjectNode object = CommonJson.object();
        HealthCheck.Probe probe = check.probe();
        if (probe instanceof HealthCheck.Http http) {
            ObjectNode details = object.put("type", "HTTP").putObject("http");
            details.put("scheme", http.scheme()).put("port", http.port()).put("path", http.path());
            putText(details, "host", http.host());
            details.put("ignore_http1xx", http.ignoreInformational());
            if (http.followRedirects()) {
                details.put("follow_redirects", true);
            }
        } else if (probe instanceof HealthCheck.Tcp tcp) {
            object.put("type", "TCP").putObject("tcp").put("port", tcp.port());
        } else if (probe instanceof HealthCheck.Command command) {
            object.put("type", "COMMAND")
                    .putObject("command")
                    .put("shell", true)
                    .put("value", command.command());
        } else {
            throw new IllegalStateException("unknown kind of probe " + probe);
        }
        object.set("delay_seconds", CommonJson.seconds(check.delay()));
        object.set("interval_seconds", CommonJson.seconds(check.interval()));
        object.set("timeout_seconds", CommonJson.seconds(check.timeout()));
        object.set("grace_period_seconds", CommonJson.seconds(check.grace()));
        object.put("consecutive_failures", check.maxConsecutiveFailures());
        if (check.also() != null) {
            object.set("also", healthCheck(check.also()));
        }
        return object;
    }

    private static HealthCheck readHealthCheck(JsonPart part) {
        return new HealthCheck(
                readProbe(part),
                part.get("delay_seconds", JsonPart::seconds, Duration.ofSeconds(15)),
                part.get("interval_seconds", JsonPart::seconds, Duration.ofSeconds(10)),
                part.get("timeout_seconds", JsonPart::seconds, Duration.ofSeconds(20)),
                part.get("grace_period_seconds", JsonPart::seconds, Duration.ofSeconds(10)),
                part.get("consecutive_failures", JsonPart::wholeInt, 3),
                part.maybe("also", TaskJson::readHealthCheck));
    }

    private static HealthCheck.Probe readProbe(JsonPart part) {
        String type = part.get("type").text();
        switch (type) {
            case "HTTP":
                JsonPart http = part.get("http");
                @Nullable Boolean informational = http.maybe("ignore_http1xx", JsonPart::bool);
                // Mesos' default is to follow redirects. With the other field, the check was written by this class:
                // then it is not to.
                boolean follow = http.get("follow_redirects", JsonPart::bool, informational == null);
                return new HealthCheck.Http(
                        http.get("scheme", JsonPart::text, "http"),
                        http.maybe("host", JsonPart::text),
                        http.get("port").wholeInt(),
                        http.get("path", JsonPart::text, "/"),
                        informational != null && informational,
                        follow);
            case "TCP":
                return new HealthCheck.Tcp(part.get("tcp").get("port").wholeInt());
            case "COMMAND":
                return new HealthCheck.Command(part.get("command").get("value").text());
            default:
                throw part.wrong("type '" + type + "' is not one of HTTP, TCP, COMMAND");
        }
    }

    private static ObjectNode discovery(DiscoveryInfo discovery) {
        ObjectNode object =
                CommonJson.object().put("visibility", discovery.visibility()).put("name", discovery.name());
        object.putObject("ports").set("ports", Json.array(discovery.ports(), port -> {
            ObjectNode entry = CommonJson.object()
                    .put("number", port.number())
                    .put("name", port.name())
                    .put("protocol", port.protocol());
            if (!port.labels().isEmpty()) {
                entry.set("labels", CommonJson.labels(port.labels()));
            }
            return entry;
        }));
        return object;
    }

    private static DiscoveryInfo readDiscovery(JsonPart part) {
        List<DiscoveryInfo.Port> ports = part.get(
                "ports",
                list -> list.list(
                        "ports",
                        port -> new DiscoveryInfo.Port(
                                port.get("number").wholeInt(),
                                port.get("name", JsonPart::text, ""),
                                port.get("protocol", JsonPart::text, "tcp"),
                                port.get("labels", CommonJson::labels, Map.of()))),
                List.of());
        return new DiscoveryInfo(
                part.get("visibility").text(), Objects.requireNonNull(part.get("name", JsonPart::text, "")), ports);
    }

    private static void putText(ObjectNode object, String name, @Nullable String value) {
        if (value != null) {
            object.put(name, value);
        }
    }
}
