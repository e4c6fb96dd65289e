package io.slipway.marathonapi;

import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A complete app definition: defaults are filled in, and deprecated fields are translated.
 *
 * @param id absolute path
 * @param cmd command for {@code /bin/sh -c}
 * @param args program and arguments, instead of {@code cmd}
 * @param user operating system user
 * @param env environment variables, in order
 * @param instances number of instances
 * @param cpus CPUs of each instance
 * @param mem MiB of each instance
 * @param disk MiB of each instance
 * @param gpus GPUs of each instance
 * @param executor Mesos executor; empty for the command executor
 * @param executorResources additional resources for the executor
 * @param resourceLimits how much more than their request tasks may use
 * @param constraints where instances may be placed
 * @param container the container that its tasks run in
 * @param networks at least one
 * @param portDefinitions ports on the host network; with other networks the ports are in the container
 * @param requirePorts whether host ports must be the same as the service ports
 * @param healthChecks checks that show whether an instance works
 * @param check a check whose result is only shown
 * @param readinessChecks at most one
 * @param backoff delays after failures
 * @param upgradeStrategy how deployments replace instances
 * @param killSelection which instances are stopped first when the app is scaled down
 * @param unreachableStrategy what happens to instances on unreachable agents
 * @param taskKillGracePeriodSeconds time between SIGTERM and SIGKILL; null for the agent's default
 * @param dependencies apps and groups that are deployed before it
 * @param labels labels in the order of the definition
 * @param acceptedResourceRoles roles whose resources it accepts; null for the default
 * @param role the role that its resources are allocated to
 * @param residency has no effect, only shown
 * @param fetch files that are fetched into the sandbox before a task starts
 * @param added what Slipway adds to its tasks
 * @param secrets sources of secrets by name
 * @param tty whether its tasks need a terminal
 * @param autoscale how its number of instances follows its load
 * @param scheduling what Slipway adds to its scheduling
 * @param version when this definition was created
 * @param versionInfo times of the last changes
 * @see <a href="https://mesosphere.github.io/marathon/docs/application-basics.html">Marathon apps</a>
 */
public record AppDefinition(
        PathId id,
        @Nullable String cmd,
        List<String> args,
        @Nullable String user,
        Map<String, EnvValue> env,
        int instances,
        double cpus,
        double mem,
        double disk,
        int gpus,
        String executor,
        @Nullable ExecutorResources executorResources,
        @Nullable ResourceLimits resourceLimits,
        List<Constraint> constraints,
        @Nullable Container container,
        List<Network> networks,
        List<PortDefinition> portDefinitions,
        boolean requirePorts,
        List<AppHealthCheck> healthChecks,
        @Nullable AppCheck check,
        List<ReadinessCheck> readinessChecks,
        BackoffStrategy backoff,
        UpgradeStrategy upgradeStrategy,
        KillSelection killSelection,
        UnreachableStrategy unreachableStrategy,
        @Nullable Integer taskKillGracePeriodSeconds,
        List<PathId> dependencies,
        Map<String, String> labels,
        @Nullable List<String> acceptedResourceRoles,
        String role,
        @Nullable Residency residency,
        List<Fetch> fetch,
        TaskAdditions added,
        Map<String, String> secrets,
        @Nullable Boolean tty,
        @Nullable Autoscale autoscale,
        Scheduling scheduling,
        Instant version,
        VersionInfo versionInfo)
        implements RunSpec {
    /** With {@code false}, tasks get neither HOST nor PORT, by which many images choose where they listen. */
    public static final String PORT_VARIABLES_LABEL = "SLIPWAY_PORT_VARIABLES";

    /** Label with the major Java versions that the app supports: {@code 11-17}, {@code 17-} or {@code 21}. */
    public static final String JDK_LABEL = "SLIPWAY_JDK";

    /** Label with the seconds after which a deployment of the app fails. Without it there is no timeout. */
    public static final String DEPLOYMENT_TIMEOUT_LABEL = "SLIPWAY_DEPLOYMENT_TIMEOUT";

    /** Label that limits the app to one instance, also during deployments, if its value is {@code true}. */
    public static final String SINGLE_INSTANCE_LABEL = "MARATHON_SINGLE_INSTANCE_APP";

    /** How the labels for load balancers begin. */
    public static final String BALANCER_LABELS = "HAPROXY_";

    /** Copies the collections. */
    public AppDefinition {
        args = List.copyOf(args);
        env = Copies.of(env);
        constraints = List.copyOf(constraints);
        networks = List.copyOf(networks);
        portDefinitions = List.copyOf(portDefinitions);
        healthChecks = List.copyOf(healthChecks);
        readinessChecks = List.copyOf(readinessChecks);
        dependencies = List.copyOf(dependencies);
        labels = Copies.of(labels);
        acceptedResourceRoles = acceptedResourceRoles == null ? null : List.copyOf(acceptedResourceRoles);
        fetch = List.copyOf(fetch);
        secrets = Copies.of(secrets);
    }

    /** Starts an app with only an id and defaults. */
    public static AppBuilder of(PathId id) {
        return new AppBuilder(id);
    }

    /** Starts with the values of this app. */
    public AppBuilder with() {
        return new AppBuilder(this);
    }

    /** Resources of each instance without ports: unreserved cpus, mem, disk and gpus. */
    @Override
    public Resources resources() {
        Resources own = Resources.of(cpus, mem, disk + persistentVolumeMb());
        Resources scalars = executorResources == null ? own : own.plus(executorResources.resources());
        return gpus == 0 ? scalars : scalars.plus(Resources.scalar(Resources.GPUS, gpus));
    }

    /** The names of its ports, in their order; empty for a port without one. */
    public List<String> portNames() {
        return portRequests().stream()
                .map(port -> Objects.requireNonNullElse(port.name(), ""))
                .toList();
    }

    private long persistentVolumeMb() {
        return persistentVolumes().stream().mapToLong(Volume.Persistent::size).sum();
    }

    @Override
    public List<Volume.Persistent> persistentVolumes() {
        return container == null ? List.of() : container.persistentVolumes();
    }

    /** Whether it may never have two instances at the same time. */
    @Override
    public boolean isSingleInstance() {
        return "true".equals(labels.get(SINGLE_INSTANCE_LABEL));
    }

    /** The ports of each instance, in the order of {@code $PORT0}, {@code $PORT1} and so on. */
    @Override
    public List<PortRequest> portRequests() {
        return PortRequest.of(this);
    }

    @Override
    public List<Integer> httpPortIndexes() {
        return healthChecks.stream()
                .filter(check -> check.protocol().isHttp() && check.port() == null)
                .map(check -> Objects.requireNonNullElse(check.portIndex(), 0))
                .toList();
    }

    @Override
    public AppDefinition withAutoscale(@Nullable Autoscale policy) {
        return with().autoscale(policy).build();
    }

    @Override
    public List<String> images() {
        Container.Docker docker = container == null ? null : container.docker();
        return docker == null ? List.of() : List.of(docker.image());
    }

    @Override
    public List<ConfigFile> files() {
        return added.files();
    }

    @Override
    public long size() {
        return AppSize.of(this);
    }

    @Override
    public boolean hasHealthChecks() {
        return !healthChecks.isEmpty();
    }

    @Override
    public AppDefinition withInstances(int count) {
        return with().instances(count).build();
    }

    @Override
    public AppDefinition withRole(String other) {
        return with().role(other).build();
    }

    @Override
    public AppDefinition withVersion(Instant madeAt, VersionInfo info) {
        return with().version(madeAt).versionInfo(info).build();
    }

    @Override
    public boolean hasSameConfigAs(RunSpec other) {
        return other instanceof AppDefinition app && sameBut(app).equals(app);
    }

    private AppDefinition sameBut(AppDefinition other) {
        return with().instances(other.instances)
                .autoscale(other.autoscale)
                .scheduling(scheduling.withBudgetOf(other.scheduling))
                .version(other.version)
                .versionInfo(other.versionInfo)
                .build();
    }
}
