package io.slipway.node.definitions;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.policy.SpecWishes;
import io.slipway.access.policy.Wish;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.definition.JobJson;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.placement.Requirements;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.launch.TaskFactory;
import io.slipway.scheduler.launch.TaskSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Describes what the masters make of one definition. */
final class Recording {
    private final StringBuilder text = new StringBuilder();

    private Recording() {}

    /** @param line an object with {@code name}, {@code kind} and {@code definition} */
    static String of(String line) {
        JsonNode input = Json.parse(line);
        Recording recording = new Recording();
        recording.add("==", input.get("kind").asText() + " " + input.get("name").asText());
        try {
            recording.read(input.get("kind").asText(), input.get("definition"));
        } catch (ApiError e) {
            recording.add("refused", e.body());
        }
        return recording.text.toString();
    }

    private void add(String what, Object value) {
        text.append(what).append(' ').append(value).append('\n');
    }

    private void read(String kind, JsonNode json) {
        switch (kind) {
            case "app" -> service(app(json));
            case "stored" -> service(RunSpecJson.read(json));
            case "pod" -> {
                PodSpecs.Parsed parsed = PodSpecs.read(json, null);
                parsed.unknown().forEach(field -> add("warning", field.inWords()));
                service(parsed.pod());
            }
            case "job" -> {
                JobJson.Read read = JobJson.job(json, null);
                read.remarks().forEach(remark -> add("warning", remark));
                read.schedules().forEach(schedule -> add("schedule", JobJson.write(schedule)));
                job(read.job());
            }
            case "release-job" -> job(new Job("shop.release", "", Map.of(), List.of(), JobApp.template(app(json))));
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private AppDefinition app(JsonNode json) {
        AppRequests requests = new AppRequests();
        AppUpdate update = requests.app(json, null, AppRequests.Kind.WHOLE);
        requests.unknown().forEach(field -> add("warning", field.inWords()));
        return AppSpecs.apply(update, null, false);
    }

    private void service(RunSpec spec) {
        add("stored", RecordText.hash(RunSpecJson.stored(spec).toString()));
        launch(spec, SpecWishes.of(TaskTemplate.of(spec)));
    }

    private void job(Job job) {
        AppDefinition app = JobApp.of(job);
        add(
                "stored",
                RecordText.hash(JobJson.write(job).toString()) + " as an app "
                        + RecordText.hash(RunSpecJson.stored(app).toString()));
        launch(JobApp.with(app, Map.of("SLIPWAY_JOB_ID", job.id())), SpecWishes.of(TaskTemplate.ofJob(app)));
    }

    private void launch(RunSpec spec, List<Wish> wishes) {
        add(
                "wishes",
                wishes.stream().map(wish -> wish.field() + ": " + wish.permit()).toList());
        add("needs", RecordText.of(Requirements.of(spec, Set.of("*"))));
        Function<Integer, List<TaskInfo>> tasks = factory(spec);
        tasks.apply(0).forEach(task -> add("task", RecordText.of(task)));
        add("next instance", RecordText.hash(RecordText.of(tasks.apply(1))));
    }

    private static Function<Integer, List<TaskInfo>> factory(RunSpec spec) {
        TaskFactory factory = new TaskFactory(TaskTemplate.of(spec), Map.of("pinned:1", "sha256:abc"));
        return index -> factory.isGroup()
                ? factory.group(instance(spec, index), placed(spec, index))
                : List.of(factory.task(placed(spec, index)));
    }

    private static Instance instance(RunSpec spec, int index) {
        return Instance.scheduled(
                InstanceId.of("a.instance-", String.valueOf(index)),
                spec.id(),
                Instant.EPOCH,
                Instant.EPOCH,
                index,
                Instant.EPOCH);
    }

    private static TaskSpec placed(RunSpec spec, int index) {
        List<Integer> ports = new ArrayList<>();
        spec.portRequests()
                .forEach(port -> ports.add(
                        port.hostPort() == null
                                ? -1
                                : port.hostPort() == 0 ? 31_000 + 100 * index + ports.size() : port.hostPort()));
        List<PersistentVolume> volumes = spec.persistentVolumes().stream()
                .map(volume ->
                        new PersistentVolume("v" + index + "-" + volume.size(), volume.containerPath(), volume.size()))
                .toList();
        Resources resources = spec.scheduling().revocable() ? Revocable.of(spec.resources()) : spec.resources();
        return new TaskSpec(
                instance(spec, index).taskId(),
                index,
                new AgentId("a" + index),
                "host" + index,
                spec.role(),
                resources,
                ports,
                "http://door",
                !spec.role().equals("*"),
                volumes);
    }
}
