package io.slipway.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.VolumeCalls;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The folders of the agents, and their side of {@link VolumeCalls}. The data of a volume is the number of its last
 * write. Each task must find that, and no request may delete the only folder that has it.
 */
final class SimulatedDisks {
    private static final Duration SESSION_IDLE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** An injected bug of the agents. */
    enum Bug {
        NONE,
        READS_STALE_DATA,
        INSTALLS_NOTHING,
        NEVER_ENDS_INSTALLING
    }

    /**
     * The content of a folder.
     *
     * @param path at which tasks mount the volume, which stays the same through renames and moves
     */
    record Data(String path, int write) {
        String archive() {
            return path + " " + write + " end";
        }
    }

    private record Place(AgentId agent, String id) {}

    private static final class Session {
        final SimulatedAgent agent;
        final int process;
        final Place place;
        final boolean writes;
        String archive = "";
        boolean complete;
        boolean installed;
        String problem = "";
        Instant used;

        Session(SimulatedAgent agent, String id, boolean writes, Instant now) {
            this.agent = agent;
            this.process = agent.starts();
            this.place = new Place(agent.id(), id);
            this.writes = writes;
            this.used = now;
        }
    }

    Bug bug = Bug.NONE;

    /** The paths of the volumes that a person has wiped. */
    final Set<String> wiped = new HashSet<>();

    /** Called when a request to an agent has taken effect. Says whether the answer is lost. */
    Predicate<SimulatedAgent> losesAnswer = agent -> false;

    private final World world;
    private final Map<Place, Data> folders = new HashMap<>();
    private final Map<String, Integer> lastWrites = new HashMap<>();
    private final Map<String, String> pathsOfIds = new HashMap<>();
    private final Map<String, Session> sessions = new HashMap<>();
    private int serial;

    SimulatedDisks(World world) {
        this.world = world;
    }

    /** A task reads its named volumes, and writes to them. */
    void write(SimulatedAgent agent, TaskInfo task) {
        for (ContainerInfo.Mount mount : task.namedVolumes().isEmpty()
                ? List.<ContainerInfo.Mount>of()
                : task.container().mounts()) {
            String path = mount.containerPath();
            Place place = new Place(agent.id(), ((ContainerInfo.Source.Named) mount.source()).id());
            pathsOfIds.put(place.id(), path);
            if (!wiped.contains(path)) {
                assertThat(folders.getOrDefault(place, new Data(path, 0)))
                        .as("the last write that %s finds in %s", task.taskId(), place.id())
                        .isEqualTo(new Data(path, lastWrites.getOrDefault(path, 0)));
                folders.put(place, new Data(path, lastWrites.merge(path, 1, Integer::sum)));
            }
        }
    }

    /** What a volume must have; empty if no task has had it. */
    Optional<Data> expected(String id) {
        return Optional.ofNullable(pathsOfIds.get(id)).map(path -> new Data(path, lastWrites.getOrDefault(path, 0)));
    }

    /** A person gives up the data of a volume. */
    void giveUp(String id) {
        lastWrites.remove(pathsOfIds.get(id));
    }

    /** The open sessions, and the folders that no task uses. */
    List<String> leftovers() {
        return Stream.concat(
                        sessions.values().stream()
                                .filter(this::isOpen)
                                .map(session -> "a session for " + session.place),
                        folders.keySet().stream().filter(this::isUnused).map(Place::toString))
                .toList();
    }

    void dropLeftovers() {
        sessions.clear();
        folders.keySet().removeIf(this::isUnused);
    }

    private boolean isUnused(Place place) {
        return world.agents().stream().noneMatch(agent -> isInUse(agent, place.id()));
    }

    /** The route of a master to an agent. */
    CompletionStage<Optional<HttpHandler>> route(String id) {
        return CompletableFuture.completedStage(world.agents().stream()
                .filter(agent -> agent.isRegistered() && new AgentId(id).equals(agent.id()))
                .findFirst()
                .map(agent -> request -> send(agent, request)));
    }

    private CompletableFuture<HttpResponse> send(SimulatedAgent agent, HttpRequest request) {
        CompletableFuture<HttpResponse> response = new CompletableFuture<>();
        after(world.faults().delay(), () -> {
            HttpResponse answer = agent.isUp() && !agent.connections().isPartitioned() ? answer(agent, request) : null;
            if (answer == null || losesAnswer.test(agent)) {
                after(TIMEOUT, () -> response.completeExceptionally(new IOException(agent + " does not answer")));
            } else {
                after(world.faults().delay(), () -> response.complete(answer));
            }
        });
        return response;
    }

    private void after(Duration delay, Runnable action) {
        var unused = world.time().after(delay, action);
    }

    private HttpResponse answer(SimulatedAgent agent, HttpRequest request) {
        String last = request.path().replaceFirst(".*/", "");
        if (request.path().startsWith("/exec/")) {
            return session(last)
                    .map(session -> use(last, session, request))
                    .orElse(HttpResponse.message(404, "the command is gone"));
        }
        JsonNode call = Json.parse(request.body());
        String id = call.path("id").asText();
        Place place = new Place(agent.id(), id);
        if (last.matches("read|delete") && (!folders.containsKey(place) || isInUse(agent, id))) {
            return HttpResponse.message(409, "there is no folder, or a task uses it");
        }
        return switch (last) {
            case "list" -> json(list(agent));
            case "read", "write" ->
                json(open(new Session(
                        agent, id, last.equals("write"), world.time().now())));
            case "install" ->
                session(id)
                        .map(session -> install(id, session))
                        .orElse(HttpResponse.message(409, "the archive is gone"));
            case "delete" -> delete(place, request);
            default -> throw new AssertionError("the simulation lacks " + request.path());
        };
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }

    private static boolean isInUse(SimulatedAgent agent, String id) {
        return agent.tasks()
                .filter(SimulatedTask::isAlive)
                .flatMap(task -> task.info().namedVolumes().stream())
                .map(ContainerInfo.Source.Named::id)
                .anyMatch(id::equals);
    }

    private VolumeCalls.Listing list(SimulatedAgent agent) {
        return new VolumeCalls.Listing(folders.keySet().stream()
                .filter(place -> place.agent().equals(agent.id()))
                .map(place ->
                        new VolumeCalls.Stored(place.id(), "/volumes/" + place.id(), null, 0, null, null, List.of()))
                .toList());
    }

    private VolumeCalls.Session open(Session session) {
        if (!session.writes) {
            Data data = folders.get(session.place);
            session.archive = (bug == Bug.READS_STALE_DATA ? new Data(data.path(), data.write() - 1) : data).archive();
        }
        sessions.put("s" + ++serial, session);
        return new VolumeCalls.Session("s" + serial);
    }

    private Optional<Session> session(String id) {
        return Optional.ofNullable(sessions.get(id)).filter(this::isOpen);
    }

    private boolean isOpen(Session session) {
        return session.agent.isUp()
                && session.agent.starts() == session.process
                && world.time().now().isBefore(session.used.plus(SESSION_IDLE));
    }

    private HttpResponse use(String id, Session session, HttpRequest request) {
        session.used = world.time().now();
        if (request.method().equals("GET")) {
            return HttpResponse.json(
                    200,
                    Json.bytes(output(
                            session,
                            Integer.parseInt(request.query().first("from").orElseThrow()))));
        } else if (request.method().equals("DELETE")) {
            sessions.remove(id);
        } else if (world.faults().chance(0.1)) {
            return HttpResponse.message(429, "send this again");
        } else if (!session.complete) {
            session.archive += request.text();
            session.complete = request.body().length == 0;
            session.problem =
                    session.complete && !session.archive.matches("\\S+ \\d+ end") ? "cannot unpack the archive" : "";
        }
        return HttpResponse.empty(204);
    }

    /** An archive is read in two pieces. */
    private ObjectNode output(Session session, int from) {
        String all = session.writes ? (session.complete ? "\n" : "") : session.archive;
        int next = from == 0 ? (all.length() + 1) / 2 : all.length();
        ObjectNode json = Json.object().put("next", next);
        json.putArray("output")
                .addObject()
                .put("stream", "stdout")
                .put(
                        "data",
                        Base64.getEncoder()
                                .encodeToString(all.substring(from, next).getBytes(UTF_8)));
        if (!session.problem.isEmpty()) {
            return json.put("problem", session.problem);
        }
        return (session.writes ? session.installed : from > 0) ? json.put("exitCode", 0) : json;
    }

    /** As on a real agent, it takes effect after the answer, unless the session has ended by then. */
    private HttpResponse install(String id, Session session) {
        assertThat(session.complete)
                .as("the archive is complete before it is installed")
                .isTrue();
        after(world.faults().between(0, 50), () -> session(id).ifPresent(this::replace));
        return json(new VolumeCalls.Session(id));
    }

    private void replace(Session session) {
        if (isInUse(session.agent, session.place.id())) {
            session.problem = "a task uses the volume";
            return;
        }
        session.installed = bug != Bug.NEVER_ENDS_INSTALLING;
        String[] words = session.archive.split(" ", -1);
        Data data = new Data(words[0], Integer.parseInt(words[1]));
        pathsOfIds.put(session.place.id(), data.path());
        if (bug != Bug.INSTALLS_NOTHING && folders.put(session.place, data) != null) {
            lastWrites.put(data.path(), data.write()); // only a restore writes over a folder
        }
    }

    private HttpResponse delete(Place place, HttpRequest request) {
        Data data = folders.remove(place);
        boolean copyLeft = folders.entrySet().stream()
                .anyMatch(one -> one.getValue().equals(data)
                        && world.agents().stream()
                                .anyMatch(agent -> one.getKey().agent().equals(agent.id())));
        assertThat(copyLeft || data.write() != lastWrites.getOrDefault(data.path(), 0))
                .withFailMessage("the only complete copy of %s is deleted: %s", data, place)
                .isTrue();
        return HttpResponse.json(200, request.body());
    }
}
