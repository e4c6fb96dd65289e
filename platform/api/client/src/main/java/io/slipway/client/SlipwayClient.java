package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A typed client for the front door of a cluster. Each call blocks until there is a response or the time limit is
 * reached, and throws {@link ClientException} if it fails. Do not use it on an event loop. Thread-safe.
 */
public final class SlipwayClient {
    /** The default time limit for a call. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final ApiClient api;

    /**
     * @param transport to the front door
     * @param timeout the time limit for a call
     * @param onWarning receives warnings about requests that were accepted but are probably a mistake, such as a
     *     host that no edge serves yet
     */
    public SlipwayClient(HttpTransport transport, Duration timeout, Consumer<String> onWarning) {
        this(transport, timeout, onWarning, Pause::unlessInterrupted);
    }

    /**
     * As {@link #SlipwayClient(HttpTransport, Duration, Consumer)}.
     *
     * @param pause waits before a retry when the cluster is overloaded
     */
    public SlipwayClient(
            HttpTransport transport, Duration timeout, Consumer<String> onWarning, Consumer<Duration> pause) {
        this.api = new ApiClient(transport, timeout, onWarning, pause);
    }

    private SlipwayClient(ApiClient api) {
        this.api = api;
    }

    /** With the default time limit, ignoring warnings. */
    public SlipwayClient(HttpTransport transport) {
        this(transport, DEFAULT_TIMEOUT, warning -> {});
    }

    /** A client of the same cluster whose changes are refused for these warnings. */
    public SlipwayClient refusing(Refusal refusal) {
        return new SlipwayClient(api.refusing(refusal));
    }

    /**
     * Returns a client for one change of an app, pod, group, team, quota, user, receiver or secret. The change fails
     * with the code {@code changed} if the object no longer has the {@code version} with which it was read.
     *
     * @param version empty for any
     */
    public SlipwayClient expecting(String version) {
        return new SlipwayClient(api.expecting(version));
    }

    /** Whether the cluster is ready to serve requests. */
    public boolean answers() {
        try {
            return api.exchange(HttpRequest.get("/ping")).status() == 200;
        } catch (ClientException e) {
            return false;
        }
    }

    /** Whether the front door responds at all. The cluster may still be starting. */
    public boolean listens() {
        try {
            return api.exchange(HttpRequest.get("/ping")).status() > 0;
        } catch (ClientException e) {
            return false;
        }
    }

    /** Apps and their tasks. */
    public Apps apps() {
        return new Apps(api);
    }

    /** Pods and their instances. */
    public Pods pods() {
        return new Pods(api);
    }

    public Groups groups() {
        return new Groups(api);
    }

    /** The running deployments. */
    public Deployments deployments() {
        return new Deployments(api);
    }

    /** Releases of new versions of apps. */
    public Releases releases() {
        return new Releases(api);
    }

    /** Jobs, their schedules and runs. */
    public Jobs jobs() {
        return new Jobs(api);
    }

    /** The apps with instances that wait to be launched, and the reasons. */
    public LaunchQueue queue() {
        return new LaunchQueue(api);
    }

    /** The event stream of the scheduler. */
    public Events events() {
        return new Events(api);
    }

    /** The package manager. */
    public Packages packages() {
        return new Packages(api);
    }

    /** Bundles: packages with all their files, for clusters without internet access. */
    public Bundles bundles() {
        return new Bundles(api);
    }

    /**
     * The {@code warnings} of a controller of the package jenkins. Fails with the status 503 if it is not healthy.
     */
    public Json jenkinsHealth(String name) {
        return api.get(Paths.below("/service", name) + "/slipway-health/");
    }

    /** The routes, certificates and problems of one instance of the load balancer at {@code /service/<name>}. */
    public EdgeStatus edgeStatus(String name) {
        return api.get(Paths.below("/service", name) + "/status", EdgeStatus.class);
    }

    /**
     * The same of each instance of all load balancers that answer, with their {@code name}, and only what the caller
     * sees.
     */
    public List<EdgeStatus> edgeRoutes() {
        return api.get("/net/v1/routes", EdgeStatus.Listing.class).edges();
    }

    /** Whether the cluster serves its names over DNS. */
    public boolean servesDns() {
        return api.get("/mesos_dns/v1/config").get("DNSOn").flag(false);
    }

    /** Returns the container network. */
    public Network network() {
        return new Network(api);
    }

    /** The virtual IPs. */
    public Vips vips() {
        return new Vips(api);
    }

    /** The container images of agents. */
    public Images images() {
        return new Images(api);
    }

    /** Agents and their tasks. */
    public Nodes nodes() {
        return new Nodes(api);
    }

    /** Receivers of alerts, and silences. */
    public Alerts alerts() {
        return new Alerts(api);
    }

    /** The folders of files that were applied, and previews. */
    public Folders folders() {
        return new Folders(api);
    }

    /** Teams with their members, quotas and names. */
    public Teams teams() {
        return new Teams(api);
    }

    /** Limits and guarantees of roles. */
    public Quotas quotas() {
        return new Quotas(api);
    }

    /** How roles and frameworks currently share the cluster's resources. */
    public Shares shares() {
        return new Shares(api.get("/mesos/shares"));
    }

    /** What is booked and used, and what still fits. */
    public Capacity capacity() {
        return new Capacity(api);
    }

    /** Everything that needs a person. */
    public ProblemReport problems() {
        return api.get("/slipway/v1/problems", ProblemReport.class);
    }

    /** The last 24 hours. */
    public History history() {
        return new History(api);
    }

    /** The health of all nodes. */
    public Health health() {
        return new Health(api.get("/system/health/v1/report"));
    }

    /** The last decisions of the cluster, with their reasons. */
    public Decisions decisions() {
        return new Decisions(api);
    }

    /** The masters, and backups of their state. */
    public Masters masters() {
        return new Masters(api);
    }

    /** Scheduled backups. */
    public Backups backups() {
        return new Backups(api);
    }

    /** Users, logins and tokens. */
    public Accounts accounts() {
        return new Accounts(api);
    }

    /** What the workloads of each path may ask for. */
    public Policies policies() {
        return new Policies(api);
    }

    /** The secret store. */
    public Secrets secrets() {
        return new Secrets(api);
    }

    /** The tokens with which agents get their certificates. */
    public JoinTokens joinTokens() {
        return new JoinTokens(api);
    }

    /**
     * The plans and nodes of a service.
     *
     * @param name the id of its app
     */
    public StatefulService service(String name) {
        return new StatefulService(api, name);
    }

    /** The connectors of the Kafka Connect with this id. */
    public Connectors connectors(String service) {
        return new Connectors(api, service);
    }

    /** The pool of Jenkins build agents at {@code /service/<name>}. */
    public AgentPool agentPool(String name) {
        return new AgentPool(api, name);
    }

    /**
     * The Spark service at {@code /service/<name>}.
     *
     * @param token the service's own token; empty if it needs none
     */
    public Spark spark(String name, String token) {
        return new Spark(api, name, token);
    }

    /** Starts a command in a running task, with the task's user, environment and limits. */
    public TaskCommand exec(Task task, List<String> command, Optional<TaskCommand.Terminal> terminal) {
        return TaskCommand.start(api, task.agentId(), task.id(), command, terminal, Optional.empty());
    }

    /** Starts a command in a running task as another user. For operators. */
    public TaskCommand execAs(String user, Task task, List<String> command, Optional<TaskCommand.Terminal> terminal) {
        return TaskCommand.start(api, task.agentId(), task.id(), command, terminal, Optional.of(user));
    }

    /** The output of tasks, as lines with times. */
    public Logs logs() {
        return new Logs(api);
    }

    /** The files in the sandboxes of tasks. */
    public Files files() {
        return new Files(api, "/agent/");
    }

    /** The version of the cluster, and which features it has. */
    public About about() {
        return api.get("/system/v1/about", About.class);
    }

    /** The id that the masters gave their log when they began it. A restore keeps it. */
    public Optional<String> clusterId() {
        return api.get("/metadata").get("CLUSTER_ID").text();
    }

    /** Information about the scheduler, such as its version and the leader. */
    public SchedulerInfo info() {
        return new SchedulerInfo(api.get("/v2/info"));
    }

    /**
     * Opens a TCP connection to a task. Its calls can be repeated after a failure; {@link TaskCommand#stop} closes it.
     *
     * @param port a number, the name of a port, or a variable such as {@code PORT0}
     * @throws ClientException with status 410 if the task has ended
     */
    public TaskCommand connect(String agentId, String taskId, String port) {
        return TaskCommand.connect(api, agentId, taskId, port, false);
    }

    /** @throws IOException if {@link #connect} cannot reach this port of the task */
    public void checkPort(String agentId, String taskId, String port) throws IOException {
        TaskCommand check = TaskCommand.connect(api, agentId, taskId, port, true);
        try {
            check.await((error, bytes) -> {});
        } finally {
            check.stop();
        }
    }

    /** The persistent volumes of apps and pods. */
    public Volumes volumes() {
        return new Volumes(api);
    }

    /** The states of apps and pods in words. */
    public Overview overview() {
        return new Overview(api);
    }

    /** What the cluster lacks for production. */
    public Production production() {
        return new Production(api);
    }
}
