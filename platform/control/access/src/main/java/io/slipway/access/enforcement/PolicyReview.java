package io.slipway.access.enforcement;

import io.slipway.access.disk.DiskQuotas;
import io.slipway.access.names.NameGuard;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Owners;
import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.ResultReview;
import io.slipway.access.policy.TaskWishes;
import io.slipway.access.policy.Wish;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.CallerRights;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.Unauthorized;
import io.slipway.runtime.codes.RefusedField;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges what one request would start, after the permissions of its caller were checked.
 *
 * <p>A path may have to be confined, or to get its Unix user, before a workload is stored there. A review cannot wait
 * for the log. So it notes that in {@link #unprepared} and fails, and {@link Enforcement} repeats the request.
 */
final class PolicyReview implements ChangeReview, CallerRights {
    private static final String UNPREPARED = "the policy of this path is being set up. Nothing was changed; try again";

    private final ChangeReview permissions;
    private final Requester requester;
    private final Supplier<Judge> judges;
    private final Supplier<Assumption> assumed;
    private final Consumer<String> onRefusal;
    private final NameGuard names;
    private final DiskQuotas disks;
    private final ChangeReview limits;
    private volatile List<String> warnings = List.of();
    private volatile List<String> diskWarnings = List.of();
    private final Set<Workload> unprepared = ConcurrentHashMap.newKeySet();

    /** @param onRefusal gets the kind of each workload that is refused */
    PolicyReview(
            ChangeReview permissions,
            Requester requester,
            Supplier<Judge> judges,
            Supplier<Assumption> assumed,
            NameGuard names,
            DiskQuotas disks,
            ChangeReview limits,
            Consumer<String> onRefusal) {
        this.names = names;
        this.disks = disks;
        this.limits = limits;
        this.permissions = requester.sender().preview() && permissions instanceof ResultReview review
                ? review.leavingSecrets()
                : permissions;
        this.requester = requester;
        this.judges = judges;
        this.assumed = assumed;
        this.onRefusal = onRefusal;
    }

    /** For the answer, if the change is made. */
    List<String> warnings() {
        return Stream.concat(warnings.stream(), diskWarnings.stream()).toList();
    }

    private void checkNames(Group before, Group after) {
        warnings = names.check(
                requester.identity(), before, after, judges.get().policies().enforces());
    }

    List<Workload> unprepared() {
        return List.copyOf(unprepared);
    }

    @Override
    public void check(Group before, Group after) {
        permissions.check(before, after);
        checkQuota(before, after);
        checkAdmitted(before, after);
    }

    /** A move into the team's quota may not fit there, so it can be undone. */
    @Override
    public void checkUndo(Group before, Group after) {
        permissions.checkUndo(before, after);
        checkAdmitted(before, after);
    }

    @Override
    public void checkNewVolume(PathId group) {
        checkDisk(disks.objectionsToVolume(group));
    }

    /** Operators set quotas, so they are only warned. */
    private void checkDisk(List<String> objections) {
        if (!objections.isEmpty() && !requester.identity().mayOperate()) {
            throw new ApiError(403, String.join("\n", objections));
        }
        diskWarnings = objections;
    }

    private void checkQuota(Group before, Group after) {
        limits.check(before, after);
        checkDisk(disks.objections(before, after));
        if (!requester.identity().mayOperate()) {
            eachChange(before, after, new OutsideQuota(judges.get().teams())::check);
        }
    }

    private void checkAdmitted(Group before, Group after) {
        budget().check(before, after);
        checkNames(before, after);
        checkPreviews(judges.get(), before, after, Workload::of);
        requirePrepared(judged(judges.get(), before, after, Workload::of));
    }

    @Override
    public void checkDryRun(Group before, Group after) {
        permissions.checkDryRun(before, after);
        checkQuota(before, after);
        budget().check(before, after);
        checkNames(before, after);
        checkPreviews(withOwnPreview(), before, after, Workload::of);
        var _ = judged(ofDryRun(), before, after, Workload::of);
    }

    private Judge ofDryRun() {
        return assumed.get().applyTo(judges.get());
    }

    /** A run plans before it records its preview. */
    private Judge withOwnPreview() {
        Judge judge = judges.get();
        return requester
                .identity()
                .previewPath()
                .map(path -> new Judge(judge.policies(), judge.teams().withPreviews(Set.of(path))))
                .orElse(judge);
    }

    /** These rules also hold while policies are not enforced. */
    private void checkPreviews(Judge judge, Group before, Group after, Function<RunSpec, Workload> reader) {
        Identity who = requester.identity();
        if (who.preview() || !judge.teams().previews().isEmpty()) {
            eachChange(before, after, (was, is) -> {
                if (was == null || !was.hasSameConfigAs(is)) {
                    new PreviewRules(judge).check(who, is, reader.apply(is).wishes());
                }
            });
        }
    }

    @Override
    public void checkJob(Group before, Group after) {
        requirePrepared(judgedJob(judges.get(), judges.get(), before, after));
    }

    @Override
    public void checkJobDryRun(Group before, Group after) {
        var _ = judgedJob(ofDryRun(), withOwnPreview(), before, after);
    }

    private List<Workload> judgedJob(Judge judge, Judge ofPreviews, Group before, Group after) {
        permissions.checkJob(before, after);
        checkDisk(disks.objections(before, after));
        if (judges.get().policies().enforces() && !requester.identity().mayOperate()) {
            names.checkJob(before, after);
        }
        checkPreviews(ofPreviews, before, after, Workload::ofJob);
        return judged(judge, before, after, Workload::ofJob);
    }

    /** The workloads that get new tasks. One that breaks its policy can still be scaled down and removed. */
    private List<Workload> judged(Judge judge, Group before, Group after, Function<RunSpec, Workload> reader) {
        List<Workload> started = new ArrayList<>();
        if (judge.policies().enforces()) {
            boolean developer = !requester.identity().mayOperate();
            eachChange(before, after, (was, is) -> {
                if (was == null || !was.hasSameConfigAs(is)) {
                    started.add(developer ? reader.apply(is).byDeveloper() : reader.apply(is));
                } else if (is.instances() > was.instances()
                        || !is.versionInfo()
                                .lastConfigChangeAt()
                                .equals(was.versionInfo().lastConfigChangeAt())) {
                    started.add(reader.apply(is));
                }
            });
        }
        refuse(judge, started, ApiError::refusedByPolicy);
        return started;
    }

    private static void eachChange(Group before, Group after, BiConsumer<@Nullable RunSpec, RunSpec> change) {
        eachNew(before.apps(), after.apps(), change::accept);
        eachNew(before.pods(), after.pods(), change::accept);
        eachNew(
                before.groups(),
                after.groups(),
                (was, is) -> eachChange(was == null ? Group.empty(is.id(), is.version()) : was, is, change));
    }

    private static <T> void eachNew(Map<PathId, T> before, Map<PathId, T> after, BiConsumer<@Nullable T, T> change) {
        PersistentMap.copyOf(before).changesTo(PersistentMap.copyOf(after), (id, was, is) -> {
            if (is != null) {
                change.accept(was, is);
            }
        });
    }

    private interface Refusing extends BiFunction<String, List<RefusedField>, RuntimeException> {}

    private void refuse(Judge judge, List<Workload> workloads, Refusing error) {
        List<String> refusals = new ArrayList<>();
        List<RefusedField> fields = new ArrayList<>();
        for (Workload workload : workloads) {
            List<Wish> refused = judge.refused(workload);
            if (!refused.isEmpty() && refusals.size() < Report.SHOWN_MAX) {
                onRefusal.accept(workload.kind());
                refusals.add(Wish.refusal(workload.path(), refused));
                refused.forEach(wish -> fields.add(new RefusedField(
                        workload.path().toString(), wish.field(), wish.permit().wish())));
            }
        }
        if (!refusals.isEmpty()) {
            throw error.apply(String.join("\n", refusals), fields);
        }
    }

    private void requirePrepared(List<Workload> workloads) {
        Judge judge = judges.get();
        workloads.stream()
                .filter(judge::isolates)
                .filter(workload -> judge.teams().unixUser(workload.path()).isEmpty()
                        || (workload.origin() == Workload.Origin.DEVELOPER && !judge.confines(workload.path())))
                .forEach(unprepared::add);
        if (!unprepared.isEmpty()) {
            throw new ApiError(503, UNPREPARED);
        }
    }

    @Override
    public void checkGrowth(PathId id, String what, LongSupplier size) {
        permissions.checkGrowth(id, what, size);
        budget().checkGrowth(id, what, size);
    }

    private StorageBudget budget() {
        return new StorageBudget(judges.get().policies(), requester.identity());
    }

    @Override
    public void checkEnding(Set<PathId> apps) {
        permissions.checkEnding(apps);
    }

    @Override
    public void checkCommand(Set<String> secrets) {
        permissions.checkCommand(secrets);
        requester
                .identity()
                .previewPath()
                .flatMap(path -> new PreviewRules(withOwnPreview()).refusal(path, List.of(), secrets))
                .ifPresent(why -> {
                    throw new ApiError(403, why);
                });
    }

    @Override
    public void checkCommandIn(RunSpec spec) {
        checkEntering(spec, "checks");
    }

    @Override
    public void checkVolumesOf(RunSpec spec) {
        checkEntering(spec, "access to the volumes of " + spec.id());
    }

    private void checkEntering(RunSpec spec, String what) {
        permissions.checkCommandIn(spec);
        Workload workload = Workload.of(spec);
        checkEntering(workload, judges.get().isolates(workload), what, ApiError::refusedByPolicy);
    }

    @Override
    public void checkExec(List<TaskInfo> tasks) {
        for (TaskInfo task : tasks) {
            Workload running = new Workload(
                    Owners.ofTask(task.taskId().value()), "exec", Workload.Origin.ANYBODY, TaskWishes.of(tasks));
            checkEntering(
                    running,
                    Confinement.of(task).isPresent(),
                    "exec in a task that was started without isolation",
                    (why, fields) -> new Unauthorized(why));
        }
    }

    /** A command has the powers of the task that it runs in, whoever has started that, and whenever. */
    private void checkEntering(Workload workload, boolean isolated, String field, Refusing error) {
        Judge judge = judges.get();
        if (judge.policies().enforces() && !requester.identity().mayOperate()) {
            List<Wish> wishes = isolated ? workload.wishes() : List.of(new Wish(field, Judge.UNCONFINED));
            refuse(
                    judge,
                    List.of(new Workload(workload.path(), workload.kind(), Workload.Origin.DEVELOPER, wishes)),
                    error);
        }
    }

    @Override
    public FrameworkInfo register(FrameworkInfo asked) {
        if (requester.sender().preview()) {
            throw new Unauthorized("this token is for a preview, which cannot have a framework; use a shared one");
        }
        FrameworkInfo framework = FrameworkPaths.register(requester.identity(), asked);
        Judge judge = judges.get();
        Workload workload =
                new Workload(FrameworkPaths.of(framework), "framework", FrameworkPaths.origin(framework), List.of());
        if (judge.policies().enforces()
                && judge.isolates(workload)
                && judge.teams().unixUser(workload.path()).isEmpty()) {
            unprepared.add(new Workload(workload.path(), workload.kind(), Workload.Origin.ANYBODY, List.of()));
            throw new Unauthorized(UNPREPARED);
        }
        return framework;
    }

    @Override
    public void checkControl(FrameworkInfo framework) {
        Identity who = requester.identity();
        PathId path = FrameworkPaths.of(framework);
        if (!who.mayOperate()
                && (path.isRoot()
                        || !who.mayChange(FrameworkPaths.scope(framework).orElse(path)))) {
            throw new Unauthorized(who.name() + " may not control the framework '" + framework.name()
                    + "', only those within " + who.paths());
        }
    }
}
