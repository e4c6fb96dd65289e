package io.slipway.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.http.JobsApi;
import io.slipway.jobs.http.ReleaseRuns;
import io.slipway.json.Json;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.placement.VolumeGuests;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The component with its API, a log in memory, and a master whose tasks the test ends. It is 2026-01-01, 00:00 UTC. */
public final class JobsFixture {
    private final SimulatedTime time = new SimulatedTime();
    private final FakeMaster master = new FakeMaster(time);
    private MemoryDisk disk = new MemoryDisk();
    private MemoryLog log;
    private SimulatedLoop loop;
    private JobsApi api;
    private Jobs jobs;

    /** Starts the component. */
    public JobsFixture() {
        log = MemoryLog.single(disk);
        loop = time.newLoop("jobs");
        api = start(any -> {});
    }

    private JobsApi start(Consumer<Jobs> prepare) {
        Metrics metrics = new Metrics();
        jobs = Jobs.start(
                new JobsConfig(
                        "node-1",
                        () -> "http://127.0.0.1:7070",
                        (template, id, offer, fit) -> {
                            Map<String, String> variables = new TreeMap<>();
                            template.containers()
                                    .get(0)
                                    .program()
                                    .environments()
                                    .get(0)
                                    .forEach((name, value) -> variables.put(name, ((EnvValue.Text) value).value()));
                            return new TaskInfo(
                                    template.spec().id().name(),
                                    id,
                                    offer.agentId(),
                                    fit.resources(),
                                    new CommandInfo(
                                            List.of(),
                                            variables,
                                            true,
                                            template.containers()
                                                    .get(0)
                                                    .program()
                                                    .value(),
                                            List.of(),
                                            null),
                                    List.of(),
                                    null,
                                    null,
                                    null,
                                    template.spec().labels(),
                                    offer.role());
                        },
                        () -> Optional.of(Group.empty(PathId.ROOT, Instant.EPOCH))),
                new ComponentContext(loop, new Ids(new Random(1)), metrics),
                log,
                master);
        prepare.accept(jobs);
        log.start();
        time.settle();
        return new JobsApi(jobs, metrics, "0.1.0", "http://127.0.0.1:7070");
    }

    /** The master with the running tasks. */
    public FakeMaster master() {
        return master;
    }

    /** Lets time pass. */
    public void pass(Duration duration) {
        time.advance(duration);
    }

    /** The master dies, and another one starts with the same log after {@code pause}. */
    public void failOver(Duration pause) {
        loop.crash();
        log.crash();
        time.advance(pause);
        log = MemoryLog.single(disk);
        loop = time.newLoop("jobs");
        api = start(any -> {});
    }

    /** Sends a request and returns the whole response. */
    public HttpResponse.Full send(String method, String path, String body) {
        return send(
                body.isEmpty()
                        ? HttpRequest.of(method, path, Headers.NONE, new byte[0])
                        : HttpRequest.json(method, path, body));
    }

    /** Sends a request and returns the whole response. */
    public HttpResponse.Full send(HttpRequest request) {
        String path = request.path().replaceFirst("^/service/metronome", "");
        var answer = api.handle(request.withPath(path)).toCompletableFuture();
        time.settle();
        assertThat(answer).isDone();
        return (HttpResponse.Full) answer.join();
    }

    /** Sends a request, checks the status, and returns the body. */
    public JsonNode send(int status, String method, String path, String body) {
        HttpResponse.Full response = send(method, path, body);
        assertThat(response.status())
                .as(method + " " + path + ": " + response.text())
                .isEqualTo(status);
        return Json.parse(response.body());
    }

    /** Reads with GET. */
    public JsonNode get(String path) {
        return send(200, "GET", path, "");
    }

    /** Stores a job without the checks of the API, as an earlier version may have. */
    public void store(Job job) {
        var stored = jobs.change(operations -> operations.create(job, List.of()));
        time.settle();
        assertThat(stored).isCompleted();
    }

    /** A copy of the log. */
    public MemoryDisk backUp() {
        return disk.copy();
    }

    /** The log is lost. Another master starts with a backup, and adopts the running tasks 10 s later. */
    public List<String> restore(MemoryDisk backup, boolean repeat) {
        loop.crash();
        log.crash();
        disk = backup;
        log = MemoryLog.single(disk);
        loop = time.newLoop("jobs");
        api = start(started -> started.hold(time.now(), repeat));
        time.advance(Duration.ofSeconds(10));
        var notes = jobs.adopt(master.survivors());
        jobs.resume();
        time.advance(Duration.ofSeconds(10));
        assertThat(notes).isDone();
        return notes.join();
    }

    /** The way of the scheduler to the present leader. */
    public ReleaseRuns releases() {
        return new ReleaseRuns(jobs);
    }

    /** The wall clock is so far ahead for some seconds. */
    public void jump(Duration ahead) {
        loop.setClockAhead(ahead);
        pass(Duration.ofSeconds(5));
        loop.setClockAhead(Duration.ZERO);
    }

    /** What the scheduler gets. */
    public VolumeGuests volumes() {
        return jobs.volumes();
    }
}
