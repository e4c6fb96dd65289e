package io.slipway.agent.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's state on disk: {@code meta/agent.json}, {@code meta/boot.json}, {@code meta/executors.json}, and for each
 * container the folder {@code meta/tasks/ID} with {@code task.json} and {@code reports.json}. The containerizer has its
 * own records in the same folder. Every method blocks; different containers can be written at the same time.
 */
public final class Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
    private static final String AGENT = "agent.json";
    private static final String BOOT = "boot.json";
    private static final String EXECUTORS = "executors.json";
    private static final String TASK = "task.json";
    private static final String REPORTS = "reports.json";

    private final Path meta;
    private final Path tasks;
    private final Path damaged;
    private volatile String problem = "";

    /**
     * Creates the folders.
     *
     * @param work the agent's work folder
     * @throws IOException when it cannot be written
     */
    public Checkpoints(Path work) throws IOException {
        this.meta = work.resolve("meta");
        this.tasks = meta.resolve("tasks");
        this.damaged = meta.resolve("damaged");
        Files.createDirectories(tasks);
        Files.setPosixFilePermissions(meta, PosixFilePermissions.fromString("rwx------"));
    }

    /**
     * The checkpoints that a restarted agent finds.
     *
     * @param tasks the tasks with their reports
     * @param damaged those that cannot be read
     */
    public record Found(List<Entry> tasks, List<Damage> damaged) {
        /** Copies the lists. */
        public Found {
            tasks = List.copyOf(tasks);
            damaged = List.copyOf(damaged);
        }
    }

    /** A task with its reports. */
    public record Entry(TaskRecord task, ReportRecord reports) {}

    /** A container whose checkpoint cannot be read. */
    public record Damage(ContainerId containerId, Path movedTo, String why) {}

    /**
     * The agent's id; empty before the first registration.
     *
     * @throws DamagedCheckpointException when the file is damaged
     */
    public Optional<AgentId> agentId() throws IOException {
        return DurableFile.read(meta.resolve(AGENT))
                .map(json -> new AgentId(json.path("id").asText()));
    }

    /**
     * The agent's id. A damaged file is moved away, and the id is taken from the tasks if all have the same.
     *
     * @return empty before the first registration, or when the id is lost
     */
    public Optional<AgentId> agentId(Found found) throws IOException {
        try {
            return agentId();
        } catch (DamagedCheckpointException e) {
            Files.createDirectories(damaged);
            Path file = meta.resolve(AGENT);
            Path away = damaged.resolve(
                    AGENT + "-" + Files.getLastModifiedTime(file).toMillis());
            Files.move(file, away, StandardCopyOption.REPLACE_EXISTING);
            Set<AgentId> ids = new HashSet<>();
            found.tasks().forEach(entry -> ids.add(entry.task().task().agentId()));
            LOG.error("{}; moved to {}; the agent's tasks have the agent id {}", e.getMessage(), away, ids);
            return ids.size() == 1 ? Optional.of(ids.iterator().next()) : Optional.empty();
        }
    }

    /** Deletes the agent's id: the agent registers as a new one next time. */
    public void forgetAgentId() throws IOException {
        Files.deleteIfExists(meta.resolve(AGENT));
    }

    /** The folder of all checkpoints. Only the agent has access to it. */
    public Path folder() {
        return meta;
    }

    /** The machine's boot id when the agent last ran; empty before the first start, or when the file is damaged. */
    public Optional<String> boot() throws IOException {
        try {
            return DurableFile.read(meta.resolve(BOOT))
                    .map(json -> json.path("boot_id").asText());
        } catch (DamagedCheckpointException e) {
            LOG.error("{}; the agent cannot detect whether the machine was restarted", e.getMessage());
            return Optional.empty();
        }
    }

    /** Saves the machine's boot id. */
    public void saveBoot(String boot) throws IOException {
        DurableFile.write(
                meta.resolve(BOOT), JsonNodeFactory.instance.objectNode().put("boot_id", boot));
    }

    /** Saves the agent's id. */
    public void saveAgentId(AgentId id) throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("id", id.value());
        write(meta.resolve(AGENT), json);
    }

    /** The error of the last write; empty when it succeeded. */
    public String problem() {
        return problem;
    }

    /** The disk works again. */
    public void forgetProblem() {
        problem = "";
    }

    private void write(Path file, ObjectNode json) throws IOException {
        try {
            Files.createDirectories(file.getParent());
            DurableFile.write(file, json);
            problem = "";
        } catch (IOException e) {
            problem = "cannot write " + file + ": " + e + "; free some disk space, or repair the disk";
            throw e;
        }
    }

    /** The folder of a container's records. */
    public Path folder(ContainerId id) {
        return tasks.resolve(id.value());
    }

    /** Saves a task; creates its folder. */
    public void saveTask(TaskRecord record) throws IOException {
        Path folder = folder(record.containerId());
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("framework", MesosJson.framework(record.framework()));
        json.set("task", MesosJson.task(record.task()));
        json.put("container_id", record.containerId().value());
        json.put("sandbox", record.sandbox().toString());
        json.put("accepted", record.accepted().toString());
        write(folder.resolve(TASK), json);
    }

    /** Saves the reports of a task; creates its folder. */
    public void saveReports(ContainerId id, ReportRecord record) throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (record.latest() != null) {
            json.set("latest", MesosJson.status(record.latest()));
        }
        ArrayNode pending = json.putArray("pending");
        record.pending().forEach(status -> pending.add(MesosJson.status(status)));
        write(folder(id).resolve(REPORTS), json);
    }

    /** Deletes a container's folder. */
    public void forget(ContainerId id) throws IOException {
        Path folder = folder(id);
        if (!Files.isDirectory(folder)) {
            return;
        }
        // This file goes first: if the deletion is interrupted, a folder without it is not taken for a task.
        Files.deleteIfExists(folder.resolve(TASK));
        FileTree.delete(folder);
    }

    /** Reads all checkpoints. Damaged ones are moved to {@code meta/damaged}. */
    public Found find() throws IOException {
        List<Entry> entries = new ArrayList<>();
        List<Damage> damages = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(tasks)) {
            for (Path folder : folders) {
                ContainerId id = new ContainerId(folder.getFileName().toString());
                try {
                    Optional<JsonNode> task = DurableFile.read(folder.resolve(TASK));
                    if (task.isEmpty()) {
                        forget(id);
                        continue;
                    }
                    entries.add(new Entry(task(task.get()), reports(folder)));
                } catch (IOException | RuntimeException e) {
                    damages.add(new Damage(id, moveAway(folder), String.valueOf(e.getMessage())));
                }
            }
        }
        return new Found(entries, damages);
    }

    private Path moveAway(Path folder) throws IOException {
        Files.createDirectories(damaged);
        return Files.move(folder, damaged.resolve(folder.getFileName()));
    }

    private static TaskRecord task(JsonNode json) {
        return new TaskRecord(
                MesosJson.framework(json.path("framework")),
                MesosJson.task(json.path("task")),
                new ContainerId(json.path("container_id").asText()),
                Path.of(json.path("sandbox").asText()),
                Instant.parse(json.path("accepted").asText()));
    }

    private static ReportRecord reports(Path folder) throws IOException {
        Optional<JsonNode> json = DurableFile.read(folder.resolve(REPORTS));
        if (json.isEmpty()) {
            return ReportRecord.NONE;
        }
        List<TaskStatus> pending = new ArrayList<>();
        json.get().path("pending").forEach(status -> pending.add(MesosJson.status(status)));
        JsonNode latest = json.get().path("latest");
        return new ReportRecord(latest.isMissingNode() ? null : MesosJson.status(latest), pending);
    }

    /**
     * How executors reach the agent.
     *
     * @param secret from which their tokens are derived
     */
    public record ExecutorDoor(int port, String secret) {
        @Override
        public String toString() {
            return "port " + port;
        }
    }

    /** Empty if the agent has never run an executor, or the file is damaged. */
    public Optional<ExecutorDoor> executorDoor() throws IOException {
        try {
            return DurableFile.read(meta.resolve(EXECUTORS))
                    .map(json -> new ExecutorDoor(
                            json.path("port").asInt(), json.path("secret").asText()));
        } catch (DamagedCheckpointException e) {
            LOG.error("{}; executors that still run cannot reach the agent", e.getMessage());
            return Optional.empty();
        }
    }

    /** Saves how executors reach the agent. */
    public void saveExecutorDoor(ExecutorDoor door) throws IOException {
        write(
                meta.resolve(EXECUTORS),
                JsonNodeFactory.instance.objectNode().put("port", door.port()).put("secret", door.secret()));
    }
}
