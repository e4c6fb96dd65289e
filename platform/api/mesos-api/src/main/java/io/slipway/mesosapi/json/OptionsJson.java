package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.LinuxInfo;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@link TaskOptions}, which are fields of a task and of its container. */
final class OptionsJson {
    private static final String UNLIMITED = "Infinity";

    private OptionsJson() {}

    /** Adds the fields to a task, whose container is written already. */
    static void write(TaskOptions options, ObjectNode task) {
        if (options.check() != null) {
            task.set("check", ChecksJson.write(options.check()));
        }
        if (options.readiness() != null) {
            task.set("readiness_check", ChecksJson.write(options.readiness()));
        }
        writeLimit(task, "cpus", options.cpuLimit());
        writeLimit(task, "mem", options.memLimit());
        options.files().forEach(file -> task.withArrayProperty("files").add(writeFile(file)));
        if (options.terminal()) {
            container(task).putObject("tty_info");
        }
        if (!options.linux().equals(LinuxInfo.NONE)) {
            container(task).set("linux_info", write(options.linux()));
        }
    }

    private static ObjectNode container(ObjectNode task) {
        return task.has("container")
                ? task.withObject("/container")
                : task.putObject("container").put("type", "MESOS");
    }

    private static void writeLimit(ObjectNode task, String name, @Nullable Double limit) {
        if (limit != null && limit.isInfinite()) {
            task.withObject("/limits/" + name).put("value", UNLIMITED);
        } else if (limit != null) {
            task.withObject("/limits/" + name).put("value", limit);
        }
    }

    private static ObjectNode write(LinuxInfo linux) {
        ObjectNode object = CommonJson.object().put("ipc_mode", linux.sharesIpc() ? "SHARE_PARENT" : "PRIVATE");
        if (linux.seccompProfile() != null) {
            object.withObject("/seccomp").put("profile_name", linux.seccompProfile());
        }
        if (linux.unconfined()) {
            object.withObject("/seccomp").put("unconfined", true);
        }
        if (linux.shmMb() != null) {
            object.put("shm_size", linux.shmMb());
        }
        if (linux.parent() != null) {
            object.set("parent", write(linux.parent()));
        }
        return object;
    }

    static TaskOptions read(JsonPart task) {
        JsonPart container = task.find("container");
        TaskOptions options = new TaskOptions(
                task.maybe("check", ChecksJson::readCheck),
                task.maybe("readiness_check", ChecksJson::readReadiness),
                readLimit(task, "cpus"),
                readLimit(task, "mem"),
                container != null && container.find("tty_info") != null,
                container == null
                        ? LinuxInfo.NONE
                        : container.get("linux_info", OptionsJson::readLinux, LinuxInfo.NONE),
                task.list("files", OptionsJson::readFile));
        return options.equals(TaskOptions.NONE) ? TaskOptions.NONE : options;
    }

    private static @Nullable Double readLimit(JsonPart task, String name) {
        JsonPart limits = task.find("limits");
        JsonPart limit = limits == null ? null : limits.find(name);
        if (limit == null) {
            return null;
        }
        JsonPart value = limit.get("value");
        return value.json().asText().equals(UNLIMITED)
                ? Double.POSITIVE_INFINITY
                : value.decimal().doubleValue();
    }

    private static LinuxInfo readLinux(JsonPart part) {
        for (String name : List.of("capability_info", "bounding_capabilities", "effective_capabilities")) {
            if (part.find(name) != null) {
                throw part.get(name).wrong("is not supported; use the parameters cap-add and cap-drop of type DOCKER");
            }
        }
        JsonPart seccomp = part.find("seccomp");
        return new LinuxInfo(
                seccomp == null ? null : seccomp.maybe("profile_name", JsonPart::text),
                seccomp != null && seccomp.get("unconfined", JsonPart::bool, false),
                part.get("ipc_mode", JsonPart::text, "PRIVATE").equals("SHARE_PARENT"),
                part.maybe("shm_size", JsonPart::wholeInt),
                part.maybe("parent", OptionsJson::readLinux));
    }

    private static ObjectNode writeFile(TaskFile file) {
        ObjectNode object = CommonJson.object().put("path", file.path()).put("mode", file.mode());
        object.set(
                "parts",
                Json.array(
                        file.parts(),
                        part -> CommonJson.object()
                                .put("type", part.kind().name())
                                .put("value", part.value())));
        return file.owner() == null ? object : object.put("owner", file.owner());
    }

    private static TaskFile readFile(JsonPart file) {
        return file.checked(() -> new TaskFile(
                file.get("path").text(),
                file.list(
                        "parts",
                        part -> new TaskFile.Part(
                                TaskFile.Kind.valueOf(part.get("type").text()),
                                part.get("value").text())),
                file.get("mode").wholeInt(),
                file.maybe("owner", JsonPart::text)));
    }
}
