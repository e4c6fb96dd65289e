package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.JdkRange;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.mesosapi.AgentFeature;
import io.slipway.mesosapi.Pools;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks whether one instance fits into one offer. It evaluates every rule, so that the result has all reasons. */
final class Matcher {
    private static final List<Scalar> SCALARS = List.of(
            new Scalar(Resources.CPUS, RejectReason.InsufficientCpus, " CPUs"),
            new Scalar(Resources.MEM, RejectReason.InsufficientMemory, " MiB of memory"),
            new Scalar(Resources.DISK, RejectReason.InsufficientDisk, " MiB of disk"),
            new Scalar(Resources.GPUS, RejectReason.InsufficientGpus, " GPUs"));

    private static final Comparator<Resource> TAKEN_FIRST = Comparator.<Resource, Boolean>comparing(
                    resource -> resource.traits().claim() == null)
            .thenComparing(Resource::isOpen);

    private static final Value ENGINE = new Value.Text("docker");

    private final Requirements requirements;
    private final @Nullable DataLocation dataLocation;
    private final Node node;
    private final Pools pools;
    private final Resources free;
    private final Resources usable;
    private final Resources wantedScalars;
    private final Disks disks;
    private final Map<String, ValueCounts> valueCounts;
    private final IntPredicate promised;
    private final FreePorts freePorts;
    private final List<Rejection> rejections = new ArrayList<>();
    private @Nullable RejectReason first;
    private boolean wordless;

    /**
     * @param requirements the requirements of the instance
     * @param dataLocation the location of its data; null if it has none yet
     * @param offer the agent and its free resources
     * @param valueCounts the distribution of the app's other instances, for each field of its constraints
     * @param promised host ports of this agent that are kept for instances with data here
     * @param freePorts selects the ports that have no fixed number
     */
    Matcher(
            Requirements requirements,
            @Nullable DataLocation dataLocation,
            OfferCapacity offer,
            Map<String, ValueCounts> valueCounts,
            IntPredicate promised,
            FreePorts freePorts) {
        this.requirements = requirements;
        this.dataLocation = dataLocation;
        this.node = offer.node();
        this.pools = offer.round().pools();
        this.free = offer.free();
        if (requirements.keepsData()) {
            Resources available = requirements
                    .roles()
                    .on(node)
                    .accepted(offer.role(), free)
                    .filter(one -> isAvailable(one, dataLocation));
            this.disks = Disks.choose(requirements.volumes(), dataLocation, available, offer.claimedVolumes());
            this.usable = available
                    .minus(Resources.of(disks.chosen()))
                    .minus(disks.growth())
                    .filter(one -> one.traits().disk() == null && one.traits().volume() == null);
            this.wantedScalars = requirements.scalarsWithout(volume -> true);
        } else {
            this.disks = Disks.NONE;
            this.usable = requirements.roles().on(node).usable(offer.role(), free);
            this.wantedScalars = requirements.scalars();
        }
        this.valueCounts = valueCounts;
        this.promised = promised;
        this.freePorts = freePorts;
    }

    /** Whether it is part of the instance's own claim, or neither claimed nor a volume. */
    private static boolean isAvailable(Resource resource, @Nullable DataLocation data) {
        Traits.Claim claim = resource.traits().claim();
        return claim == null ? resource.traits().volume() == null : data != null && claim.isNamed(data.claim());
    }

    /** Returns the resources to use, or all violated rules. */
    Match match() {
        List<Integer> ports = check();
        if (first != null) {
            return new Match.NoFit(rejections);
        }
        Resources taken = take(ports);
        return new Match.Fit(borrows() ? Revocable.of(taken) : taken, ports, disks.chosen());
    }

    private boolean borrows() {
        return requirements.roles().borrows() && !requirements.keepsData();
    }

    /** The first violated rule, without a description; null if the instance fits. */
    @Nullable
    RejectReason firstRule() {
        wordless = true;
        check();
        return first;
    }

    private List<Integer> check() {
        if (dataLocation == null && !requirements.isAdmitted(node, pools)) {
            reject(
                    RejectReason.UnfulfilledConstraint,
                    () -> rejection(
                            RejectReason.UnfulfilledConstraint,
                            Rejection.POOL,
                            pools.ofTeams().getOrDefault(requirements.team(), ""),
                            Pools.of(node.attributes()),
                            0,
                            pools.refusal(requirements.team(), node.attributes())));
            return List.of(); // what else the node lacks does not matter
        }
        checkRoles();
        checkImage();
        checkJdk();
        checkConstraints();
        checkDataLocation();
        if (first == RejectReason.UnfulfilledRole
                && !borrows()
                && !free.filter(Matcher::isForTasks).isEmpty()) {
            return List.of(); // the agent lacks the role, not the amounts
        }
        SCALARS.forEach(this::checkScalar);
        checkDisks();
        return choosePorts();
    }

    private void checkRoles() {
        if (usable.milli(Resources.CPUS) > 0 || usable.milli(Resources.MEM) > 0) {
            return;
        }
        reject(RejectReason.UnfulfilledRole, () -> {
            String wanted = String.join(", ", requirements.roles().resources());
            String offered = String.join(", ", free.filter(Matcher::isForTasks).roles());
            if (borrows() && requirements.roles().resources().contains(Resources.UNRESERVED)) {
                return rejection(
                        RejectReason.UnfulfilledRole,
                        "role",
                        wanted,
                        offered,
                        0,
                        "has nothing to lend to this role, and a revocable task runs only on lent CPUs and memory");
            }
            String words = offered.isEmpty()
                    ? "has no free CPUs or memory for role " + wanted
                    : wanted.equals("slave_public")
                            ? "is not a public agent, which it asks for; add one, or let it run on the others"
                                    + " (for a package, with service.public=false)"
                            : "has no free resources for role " + wanted + ", only for " + offered
                                    + "; check the app's acceptedResourceRoles";
            return rejection(RejectReason.UnfulfilledRole, "role", wanted, offered, 0, words);
        });
    }

    private static boolean isForTasks(Resource resource) {
        return resource.name().equals(Resources.CPUS) || resource.name().equals(Resources.MEM);
    }

    private void checkImage() {
        String image = requirements.image();
        if (image != null && !ENGINE.equals(node.attributes().values().get(TaskInfo.ENGINE_ATTRIBUTE))) {
            reject(
                    RejectReason.UnfulfilledConstraint,
                    () -> rejection(
                            RejectReason.UnfulfilledConstraint,
                            TaskInfo.ENGINE_ATTRIBUTE,
                            "docker",
                            "none",
                            0,
                            "has no container engine for the image " + image
                                    + "; install Docker or Podman there, and restart the agent"));
        } else if (image != null && node.attributes().values().containsKey(TaskInfo.ENGINE_DOWN_ATTRIBUTE)) {
            reject(
                    RejectReason.UnfulfilledConstraint,
                    () -> rejection(
                            RejectReason.UnfulfilledConstraint,
                            TaskInfo.ENGINE_ATTRIBUTE,
                            "docker",
                            "down",
                            0,
                            "has a container engine that does not answer; start Docker or Podman there"));
        }
    }

    private void checkJdk() {
        String label = requirements.jdkLabel();
        if (label == null) {
            return;
        }
        try {
            JdkRange range = JdkRange.parse(label);
            Value attribute = node.attributes().values().get(TaskInfo.JDK_ATTRIBUTE);
            Set<Integer> versions = attribute == null ? Set.of() : JdkVersions.of(attribute);
            if (versions.stream().noneMatch(range::contains)
                    && !JdkVersions.has(node, TaskInfo.JDK_FETCH_ATTRIBUTE, range)) {
                rejectJdk(label, versions, "the app needs Java " + JdkVersions.describe(range));
            }
        } catch (IllegalArgumentException e) {
            rejectJdk(label, Set.of(), "label " + TaskInfo.JDK_LABEL + " of the app: " + e.getMessage());
        }
    }

    private void rejectJdk(String label, Set<Integer> versions, String why) {
        String offered = versions.isEmpty() ? "none" : versions.toString();
        reject(
                RejectReason.UnfulfilledConstraint,
                () -> rejection(
                        RejectReason.UnfulfilledConstraint,
                        TaskInfo.JDK_ATTRIBUTE,
                        label,
                        offered,
                        0,
                        "has Java " + offered + ", but " + why));
    }

    private void checkConstraints() {
        for (Constraint constraint : requirements.constraints()) {
            String here = Constraints.value(constraint.field(), node).orElse(null);
            ValueCounts others = Objects.requireNonNull(valueCounts.get(constraint.field()));
            Optional<String> broken = Constraints.broken(constraint, here, others, requirements.instances());
            if (broken.isPresent() && constraint.equals(Constraints.OWN_HOST)) {
                rejectSharedHost();
            } else if (broken.isPresent() && constraint.field().equals(DataAccess.FIELD)) {
                reject(
                        RejectReason.UnfulfilledConstraint,
                        () -> rejection(
                                RejectReason.UnfulfilledConstraint,
                                "data",
                                "",
                                node.agentId().value(),
                                0,
                                "does not have its data; 'slipway volume list' shows where that is"));
            } else if (broken.isPresent()) {
                String text = constraint.field() + " " + constraint.operator()
                        + (constraint.value() == null ? "" : " " + constraint.value());
                reject(
                        RejectReason.UnfulfilledConstraint,
                        () -> rejection(
                                RejectReason.UnfulfilledConstraint,
                                constraint.field(),
                                text,
                                here == null ? "" : here,
                                0,
                                NeededFeatures.behind(constraint)
                                        .map(AgentFeature::lack)
                                        .orElse("violates the constraint [" + text + "]: " + broken.get())));
            }
        }
    }

    private void rejectSharedHost() {
        if (dataLocation == null) {
            reject(
                    RejectReason.UnfulfilledConstraint,
                    () -> rejection(
                            RejectReason.UnfulfilledConstraint,
                            "hostname",
                            "hostname UNIQUE",
                            node.hostname(),
                            0,
                            "already has a node of this service; add an agent, or let nodes share hosts with the"
                                    + " package's option node.unique-hosts=false (label " + ServiceLabels.UNIQUE_HOSTS
                                    + ")"));
        }
    }

    private void checkDataLocation() {
        if (dataLocation != null && !dataLocation.agentId().equals(node.agentId())) {
            reject(
                    RejectReason.NoCorrespondingReservationFound,
                    () -> rejection(
                            RejectReason.NoCorrespondingReservationFound,
                            "data",
                            dataLocation.agentId().value(),
                            node.agentId().value(),
                            0,
                            "does not have the instance's data, which is on agent " + dataLocation.agentId() + " ("
                                    + dataLocation.hostname() + ")"));
        }
    }

    private void checkDisks() {
        Disks.Problem problem = disks.problem();
        boolean elsewhere = dataLocation != null && !dataLocation.agentId().equals(node.agentId());
        if (problem != null && !elsewhere) {
            reject(
                    problem.rule(),
                    () -> rejection(
                            problem.rule(),
                            Resources.DISK,
                            String.valueOf(problem.wantedMb()),
                            Value.Scalar.of(problem.offeredMb()).toString(),
                            Math.max(0, problem.wantedMb() - problem.offeredMb()),
                            problem.words()));
        }
    }

    private void checkScalar(Scalar scalar) {
        long wanted = wantedScalars.milli(scalar.name);
        long offered = usable.milli(scalar.name);
        if (wanted > offered) {
            reject(scalar.rule, () -> {
                String want = new Value.Scalar(wanted).toString();
                String have = new Value.Scalar(offered).toString();
                String missing = new Value.Scalar(wanted - offered).toString();
                String name = borrows() ? Revocable.name(scalar.name) : scalar.name;
                return rejection(
                        scalar.rule,
                        name,
                        want,
                        have,
                        (wanted - offered) / 1000.0,
                        "has " + have + scalar.unit + (Revocable.is(name) ? " to lend, " : " free, ") + missing
                                + " less than the " + want + " the app needs");
            });
        }
    }

    private List<Integer> choosePorts() {
        List<PortRequest> requests = requirements.ports();
        if (requests.isEmpty()) {
            return List.of();
        }
        Value.Ranges open = usable.ranges(Resources.PORTS);
        List<Integer> chosen = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            Integer fixed = fixedPort(requests.get(i), i);
            if (fixed != null && fixed > 0) {
                if (!open.contains(fixed)) {
                    rejectPort(fixed);
                }
                open = open.minus(Value.Ranges.of(fixed, fixed));
            }
            chosen.add(fixed == null ? Match.NO_HOST_PORT : fixed);
        }
        return chooseFree(chosen, open);
    }

    /** The number of a fixed port, 0 for any, null for none. */
    private @Nullable Integer fixedPort(PortRequest request, int index) {
        Integer wanted = request.hostPort();
        boolean had = dataLocation != null
                && index < dataLocation.ports().size()
                && dataLocation.ports().get(index) > 0
                && requirements.ports().stream()
                        .noneMatch(other -> dataLocation().ports().get(index).equals(other.hostPort()));
        return wanted != null && wanted == 0 && had
                ? Integer.valueOf(dataLocation().ports().get(index))
                : wanted;
    }

    private DataLocation dataLocation() {
        if (dataLocation == null) {
            throw new IllegalStateException("the instance has no data yet");
        }
        return dataLocation;
    }

    private List<Integer> chooseFree(List<Integer> chosen, Value.Ranges open) {
        int wanted = (int) chosen.stream().filter(port -> port == 0).count();
        if (wanted == 0) {
            return chosen;
        }
        List<Integer> found = freePorts.find(open, wanted, promised);
        if (found.size() < wanted) {
            reject(
                    RejectReason.InsufficientPorts,
                    () -> rejection(
                            RejectReason.InsufficientPorts,
                            "ports",
                            "" + wanted,
                            "" + found.size(),
                            wanted - found.size(),
                            "has " + found.size() + " free ports, the app needs " + wanted));
            return chosen;
        }
        List<Integer> ports = new ArrayList<>(chosen);
        int next = 0;
        for (int i = 0; i < ports.size(); i++) {
            if (ports.get(i) == 0) {
                ports.set(i, found.get(next++));
            }
        }
        return ports;
    }

    private void rejectPort(int port) {
        boolean returning = dataLocation != null && dataLocation.ports().contains(port);
        reject(
                RejectReason.InsufficientPorts,
                () -> rejection(
                        RejectReason.InsufficientPorts,
                        "port " + port,
                        port,
                        "" + port,
                        usable.ranges(Resources.PORTS).toString(),
                        1,
                        "does not have port " + port + " free, "
                                + (returning ? "which the instance had before" : "which the app needs")
                                + "; another task uses it, or it is outside the agent's ports"));
    }

    /** Uses its claim first, then reserved resources, and leaves unreserved ones for others. */
    private Resources take(List<Integer> ports) {
        if (ports.isEmpty()
                && disks.chosen().isEmpty()
                && usable.entries().stream().allMatch(Resource::isOpen)) {
            return requirements.scalars();
        }
        List<Resource> taken = new ArrayList<>(disks.chosen());
        taken.addAll(disks.growth().entries());
        List<Resource> sorted = new ArrayList<>(usable.entries());
        sorted.sort(TAKEN_FIRST);
        for (Scalar scalar : SCALARS) {
            long left = wantedScalars.milli(scalar.name);
            for (Resource resource : sorted) {
                long part = resource.name().equals(scalar.name) ? Math.min(left, resource.milli()) : 0;
                if (part > 0) {
                    taken.add(resource.with(new Value.Scalar(part)));
                    left -= part;
                }
            }
        }
        for (int port : ports) {
            if (port > 0) {
                taken.add(holderOf(port, sorted).with(Value.Ranges.of(port, port)));
            }
        }
        return Resources.of(taken);
    }

    private static Resource holderOf(int port, List<Resource> resources) {
        return resources.stream()
                .filter(resource -> resource.name().equals(Resources.PORTS)
                        && resource.value() instanceof Value.Ranges ranges
                        && ranges.contains(port))
                .findFirst()
                .orElseThrow();
    }

    private void reject(RejectReason rule, Supplier<Rejection> words) {
        first = first == null || rule.compareTo(first) < 0 ? rule : first;
        if (!wordless) {
            rejections.add(words.get());
        }
    }

    private Rejection rejection(
            RejectReason rule, String subject, String wanted, String offered, double missing, String predicate) {
        return rejection(rule, subject, null, wanted, offered, missing, predicate);
    }

    private Rejection rejection(
            RejectReason rule,
            String subject,
            @Nullable Integer port,
            String wanted,
            String offered,
            double missing,
            String predicate) {
        String sentence = "agent " + node.hostname() + " " + predicate;
        return new Rejection(rule, node.agentId(), node.hostname(), subject, port, wanted, offered, missing, sentence);
    }

    private record Scalar(String name, RejectReason rule, String unit) {}
}
