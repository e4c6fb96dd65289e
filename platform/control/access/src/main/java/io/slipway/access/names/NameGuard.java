package io.slipway.access.names;

import io.slipway.access.permissions.Identity;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.EdgeLabels;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.NetworkName.Kind;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.text.DnsLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link NameOwners} to changes. What a workload has already stays with it, so that a new reservation never
 * blocks a restart or a fix. Who may change the owner too only gets a warning. Thread-safe.
 */
public final class NameGuard {
    public static final List<Meter> METERS = List.of(Meter.counter(
            "names.refused", "Changes refused because a name belongs to another path, by its kind.", "kind"));

    private static final int FORBIDDEN = 403;

    /** Warnings are sent as header fields. */
    private static final int WARNINGS_MAX = 8;

    private static final int WARNING_LENGTH_MAX = 400;

    private final Supplier<TeamsView> teams;
    private final Supplier<Set<PathId>> developed;
    private final Metrics metrics;
    private volatile NameIndex latest = NameIndex.EMPTY;
    private @Nullable Survey survey;

    /** The conflicts of all apps and pods, and what they were found from. */
    private record Survey(Group root, TeamsView teams, Set<PathId> developed, List<NameConflict> conflicts) {}

    /** @param developed the paths of which somebody is a developer */
    public NameGuard(Supplier<TeamsView> teams, Supplier<Set<PathId>> developed, Metrics metrics) {
        this.teams = teams;
        this.developed = developed;
        this.metrics = metrics;
        metrics.declare(METERS);
    }

    /**
     * Returns the warnings about a change of apps and pods.
     *
     * @param enforces whether policies are enforced. A service name that is in use is refused in any case
     * @throws ApiError 403 if it is refused
     */
    public List<String> check(Identity who, Group before, Group after, boolean enforces) {
        NameIndex earlier = index(before);
        NameOwners owners = owners(earlier.to(after));
        List<String> warnings = new ArrayList<>();
        for (GroupChanges.OfApp change : GroupChanges.between(before, after).apps()) {
            List<NameUse> had = asked(change.before());
            Set<String> kept =
                    had.stream().map(use -> use.name() + " " + use.text()).collect(Collectors.toSet());
            for (NameUse use : asked(change.after())) {
                if (!kept.contains(use.name() + " " + use.text())) {
                    checkPreviews(owners, change.id(), use);
                    List<NameConflict> conflicts = new ArrayList<>(owners.against(change.id(), use));
                    if (!conflicts.isEmpty() && holds(who, change.id(), use.name(), earlier)) {
                        conflicts.removeIf(conflict -> conflict.title() == NameConflict.Title.USE);
                    }
                    judge(who, conflicts, enforces).ifPresent(warnings::add);
                }
            }
            if (!who.mayChange(PathId.ROOT) && change.after() != null) {
                checkLabels(change.before(), change.after(), enforces).ifPresent(warnings::add);
            }
        }
        return warnings.stream()
                .limit(WARNINGS_MAX)
                .map(one -> one.substring(0, Math.min(one.length(), WARNING_LENGTH_MAX)))
                .toList();
    }

    /**
     * Returns normally if a developer may give a job, as an app, its new virtual IPs; see {@link #refusal}.
     *
     * @throws ApiError 403 if not
     */
    public void checkJob(Group before, Group after) {
        for (RunSpec job : after.allApps().values()) {
            List<NameUse> added = new ArrayList<>(NameUse.vips(job));
            before.runSpec(job.id()).map(NameUse::vips).ifPresent(added::removeAll);
            refusal(job.id(), added, teams.get()).ifPresent(why -> {
                metrics.count("names.refused", "kind", Kind.VIP.word());
                throw new ApiError(FORBIDDEN, why);
            });
        }
    }

    /** Apps of one team that have the same name share its requests, and a preview must get none of another's. */
    private void checkPreviews(NameOwners owners, PathId workload, NameUse use) {
        Optional<PathId> preview = owners.teams().preview(workload);
        for (NameIndex.Holder holder : owners.index().of(use.name())) {
            boolean sameTeam = TeamsView.topLevel(holder.id()).equals(TeamsView.topLevel(workload));
            Optional<PathId> other = owners.teams().preview(holder.id());
            boolean fromWildcard = holder.name().isWildcard() && preview.isPresent() && sameTeam;
            if ((holder.name().equals(use.name()) || fromWildcard) && !other.equals(preview)) {
                metrics.count("names.refused", "kind", use.name().kind().word());
                throw new ApiError(
                        FORBIDDEN,
                        use.name().inWords() + " of " + workload + " (" + use.field() + ") is in use"
                                + (sameTeam ? " by " + holder.id() : "")
                                + ", and a preview shares no name; "
                                + (!holder.name().equals(use.name())
                                        ? "choose a host outside '"
                                                + holder.name().value() + "'"
                                        : preview.isEmpty() && sameTeam
                                                ? "end it with 'slipway preview remove " + other.orElseThrow() + "'"
                                                : "put the preview's variable into its names"));
            }
        }
    }

    private Optional<String> judge(Identity who, List<NameConflict> conflicts, boolean enforces) {
        for (NameConflict conflict : conflicts) {
            Kind kind = conflict.use().name().kind();
            if (!who.mayChange(conflict.owner())
                    && (enforces || (kind == Kind.SERVICE && conflict.title() == NameConflict.Title.USE))) {
                metrics.count("names.refused", "kind", kind.word());
                throw new ApiError(FORBIDDEN, conflict.inWords() + ". " + conflict.fix(teams.get()));
            }
        }
        return conflicts.stream()
                .filter(NameConflict::isBetweenTeams)
                .filter(conflict -> conflict.title() != NameConflict.Title.WILDCARD || !who.mayChange(PathId.ROOT))
                .findFirst()
                .map(conflict -> who.mayChange(conflict.owner()) ? conflict.inWords() : notYet(conflict.inWords()));
    }

    private Optional<String> checkLabels(@Nullable RunSpec was, RunSpec is, boolean enforces) {
        Optional<String> problem = EdgeLabels.configuring(is).stream()
                .filter(label -> was == null
                        || !Objects.equals(was.labels().get(label), is.labels().get(label)))
                .findFirst()
                .map(label -> configuring(is.id(), label));
        if (enforces && problem.isPresent()) {
            metrics.count("names.refused", "kind", "label");
            throw new ApiError(
                    FORBIDDEN, problem.get() + ". Correct or remove it; for Marathon-LB, ask an operator to set it");
        }
        return problem.map(NameGuard::notYet);
    }

    private static String configuring(PathId app, String label) {
        return "the label " + label + " of " + app + " has a name or value that edge does not support, and that"
                + " could change the routes of other teams in Marathon-LB";
    }

    private static String notYet(String problem) {
        return problem + "; such a change is refused once policies are enforced";
    }

    /** Of a name that two paths have, neither is known to be the first. */
    private static boolean holds(Identity who, PathId workload, NetworkName name, NameIndex index) {
        return index.of(name).stream()
                .filter(holder -> holder.uses() && holder.name().equals(name))
                .anyMatch(holder -> name.kind() == Kind.SERVICE
                        ? !who.mayOperate() && who.mayChange(holder.id())
                        : TeamsView.topLevel(holder.id()).equals(TeamsView.topLevel(workload)));
    }

    /** A long id also gets a short name. It does not hold that one, which similar ids of other teams get too. */
    private static List<NameUse> asked(@Nullable RunSpec spec) {
        return spec == null
                ? List.of()
                : Stream.concat(
                                NameUse.of(spec).stream(),
                                Stream.of(NameUse.of(
                                        Kind.DNS,
                                        "id",
                                        DnsLabels.label(spec.id().reversed(), DnsLabels.SHORT))))
                        .distinct()
                        .toList();
    }

    /**
     * Returns the names that apps and pods have although they belong to another top-level path. The result is kept
     * until something changes, because an export asks for it once for each team.
     */
    public synchronized List<NameConflict> conflicts(Group root) {
        TeamsView view = teams.get();
        Set<PathId> paths = developed.get();
        if (survey == null
                || !survey.root.equals(root)
                || !survey.teams.equals(view)
                || !survey.developed.equals(paths)) {
            survey = new Survey(root, view, paths, findConflicts(root));
        }
        return survey.conflicts;
    }

    private List<NameConflict> findConflicts(Group root) {
        NameOwners owners = owners(index(root));
        return root.allRunSpecs()
                .flatMap(spec -> asked(spec).stream()
                        .flatMap(use -> owners.against(spec.id(), use).stream()
                                .filter(NameConflict::isBetweenTeams)
                                .limit(1)))
                .toList();
    }

    /** In words, all names and labels that exist and that a developer could not add while policies are enforced. */
    public List<String> report(Group root) {
        return Stream.concat(
                        conflicts(root).stream().map(NameConflict::inWords),
                        root.allRunSpecs()
                                .flatMap(app -> EdgeLabels.configuring(app).stream()
                                        .map(label -> configuring(app.id(), label))))
                .toList();
    }

    /**
     * Why a job, or a task of another framework, may not have one of its virtual IPs. Named ones are in the domain of
     * their framework. An address is not, and no app holds it between the tasks, so it has to be reserved.
     */
    public static Optional<String> refusal(PathId path, List<NameUse> vips, TeamsView teams) {
        String own = TeamsView.topLevel(path);
        return vips.stream()
                .filter(use -> VipLabel.parse(use.text()).isAddress())
                .filter(use -> teams.all().stream().noneMatch(team -> team.lets(own, use.name())))
                .findFirst()
                .map(use -> use.name().inWords() + " of " + path + " (" + use.field() + ") is not reserved for /" + own
                        + ". Use a name, or ask an admin for: slipway team "
                        + (teams.of(path).isEmpty() ? "create " : "update ") + own + " --vip "
                        + use.name().value());
    }

    /** The virtual IPs that a task asks for. */
    public static List<NameUse> vips(TaskInfo task) {
        List<NameUse> uses = new ArrayList<>(NameUse.vipsOfTask(task.labels()));
        DiscoveryInfo discovery = task.discovery();
        if (discovery != null) {
            discovery.ports().forEach(port -> uses.addAll(NameUse.vipsOfPort(port.labels())));
        }
        return uses;
    }

    private NameIndex index(Group root) {
        NameIndex index = latest.to(root);
        latest = index;
        return index;
    }

    private NameOwners owners(NameIndex index) {
        Set<String> granted = developed.get().stream().map(TeamsView::topLevel).collect(Collectors.toSet());
        return new NameOwners(teams.get(), index, granted::contains);
    }
}
