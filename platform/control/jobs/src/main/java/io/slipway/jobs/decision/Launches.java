package io.slipway.jobs.decision;

import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupScope;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Scheduling;
import io.slipway.marathonapi.Timestamps;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.placement.DataAccess;
import io.slipway.placement.Match;
import io.slipway.placement.Node;
import io.slipway.placement.OfferCapacity;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.Placement;
import io.slipway.placement.PlacementFailure;
import io.slipway.placement.PlacementInput;
import io.slipway.placement.Plan;
import io.slipway.placement.Rejection;
import io.slipway.placement.Requirements;
import io.slipway.placement.Strategy;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.codes.WaitReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Launches runs on offers. */
public final class Launches {
    private Launches() {}

    /** Creates the task of a run, in the way of the scheduler. */
    @FunctionalInterface
    public interface TaskMaker {
        /**
         * Creates a task.
         *
         * @param template that of the job, with the variables of the run
         * @param offer the offer that it uses
         * @param fit the resources that it uses of the offer
         */
        TaskInfo task(TaskTemplate template, TaskId id, Offer offer, Match.Fit fit);
    }

    /** Why a run does not fit into an offer. */
    public record Misfit(Offer offer, Rejection rejection) {
        /** For users. */
        public WaitReason reason(Headroom room) {
            Rejection explained = rejection.explainedBy(room, offer);
            return new WaitReason(
                    explained.rule().code(offer.role()),
                    (rejection.isOfPool() ? "no agent that pools allow it takes tasks and has room: " : "")
                            + explained.sentence());
        }
    }

    /** The role that the runs of a job count for: the one that an app with its path would get. */
    public static String role(Job job, Group groups) {
        return Objects.requireNonNullElse(GroupScope.ofApp(job.path(), groups).role(), Resources.UNRESERVED);
    }

    /** The runs that can be launched now, the oldest first. */
    public static List<Run> ready(JobsState state, Instant now) {
        return state.runs()
                .filter(run -> run.needsTask()
                        && run.readyAt() != null
                        && !run.readyAt().isAfter(now))
                .sorted(Comparator.comparing(Run::createdAt)
                        .thenComparing(Run::job)
                        .thenComparing(Run::id))
                .toList();
    }

    /**
     * Launches as many runs as fit into the offers, and declines the other offers.
     *
     * @param offers one of the lists of {@link Offer#byPromise}
     * @param portSeed any number
     * @return why the runs of a job do not fit, by job
     */
    public static Map<String, Misfit> launch(
            Changes changes,
            List<Offer> offers,
            TaskMaker tasks,
            Group groups,
            Function<RunSpec, DataAccess> volumes,
            int portSeed) {
        Map<String, AppDefinition> apps = apps(changes, groups);
        Map<PathId, DataAccess> data = new HashMap<>();
        Function<RunSpec, DataAccess> access = app -> data.computeIfAbsent(app.id(), id -> volumes.apply(app));
        apps.values()
                .removeIf(app ->
                        !offers.get(0).isFor(app.id()) || !access.apply(app).isOpen());
        ToIntFunction<Scheduling> ranking =
                Scheduling.ranking(apps.values().stream().map(AppDefinition::scheduling));
        List<Run> ready = ready(changes.state(), changes.now()).stream()
                .filter(run -> apps.containsKey(run.job()))
                .sorted(Comparator.comparingInt(run -> -ranking.applyAsInt(
                        Objects.requireNonNull(apps.get(run.job())).scheduling())))
                .toList();
        List<PendingInstance> pending = new ArrayList<>();
        for (Run run : ready) {
            AppDefinition app = Objects.requireNonNull(apps.get(run.job()));
            pending.add(new PendingInstance(
                    access.apply(app).restrict(Requirements.of(app, Set.of(Resources.UNRESERVED))),
                    0,
                    null,
                    DataUse.of(app).leftBehind().isEmpty() ? failedOn(run) : List.of(),
                    false));
        }
        List<OfferCapacity> free = offers.stream().map(OfferCapacity::of).toList();
        Plan plan = Placement.plan(
                new PlacementInput(free, placed(changes, apps, free), Map.of(), Strategy.SPREAD, portSeed), pending);
        Map<Integer, List<TaskInfo>> launched = new TreeMap<>();
        for (Plan.Assignment assignment : plan.assignments()) {
            Run run = ready.get(assignment.instance());
            Offer offer = offers.get(assignment.offer());
            AppDefinition app = JobApp.with(Objects.requireNonNull(apps.get(run.job())), variables(run));
            TaskInfo task = tasks.task(TaskTemplate.ofJob(app), TaskIds.next(run), offer, assignment.fit());
            launched.computeIfAbsent(assignment.offer(), i -> new ArrayList<>())
                    .add(launch(changes, run, access.apply(app).mount(task, app, 0), offer));
        }
        answer(changes, offers, launched);
        Map<String, Misfit> reasons = new HashMap<>();
        ready.forEach(run -> {
            PlacementFailure failure =
                    plan.failures().get(job(changes, run.job()).path());
            if (failure != null && offers.get(0).promisedTo() == null) {
                misfit(failure, offers).ifPresent(misfit -> reasons.put(run.job(), misfit));
            }
        });

        return reasons;
    }

    /** The agents of the last attempts that have failed, the latest first. */
    private static List<AgentId> failedOn(Run run) {
        return run.attempts().stream()
                .filter(task -> task.state() == TaskState.TASK_FAILED && !task.preempted())
                .sorted(Comparator.comparing(Attempt::launchedAt).reversed())
                .map(Attempt::agentId)
                .distinct()
                .toList();
    }

    /** Where the jobs with preferences run already. Attributes are only known of agents that are offered. */
    private static Map<PathId, List<Node>> placed(
            Changes changes, Map<String, AppDefinition> apps, List<OfferCapacity> offers) {
        Map<AgentId, Node> offered = new HashMap<>();
        offers.forEach(offer -> offered.put(offer.node().agentId(), offer.node()));
        Map<PathId, List<Node>> placed = new HashMap<>();
        apps.forEach((id, app) -> {
            if (!app.preferences().isEmpty()) {
                placed.put(
                        app.id(),
                        changes.job(id).orElseThrow().runs().values().stream()
                                .flatMap(run -> run.attempts().stream())
                                .filter(Attempt::isLive)
                                .map(task -> offered.getOrDefault(
                                        task.agentId(), new Node(task.agentId(), task.host(), Attributes.NONE)))
                                .toList());
            }
        });
        return placed;
    }

    /** @throws ValidationFailure if the job breaks a rule of this version */
    public static AppDefinition app(Job job, Group groups) {
        return JobApp.of(job).with().role(role(job, groups)).build();
    }

    private static Job job(Changes changes, String id) {
        return changes.job(id).map(JobEntry::job).orElseThrow();
    }

    /**
     * The jobs with runs that can be launched, as apps. A job that was stored by an earlier version may break a rule of
     * this one: its runs fail, and do not keep others from being launched.
     */
    private static Map<String, AppDefinition> apps(Changes changes, Group groups) {
        Map<String, AppDefinition> apps = new HashMap<>();
        for (Run run : ready(changes.state(), changes.now())) {
            try {
                apps.computeIfAbsent(run.job(), id -> app(job(changes, id), groups));
            } catch (ValidationFailure e) {
                Run _ = Runs.end(
                        changes, run, Run.Outcome.FAILED, "the definition of its job is not valid: " + e.getMessage());
            }
        }
        return apps;
    }

    private static TaskInfo launch(Changes changes, Run run, TaskInfo task, Offer offer) {
        Run launched = run.with(Attempt.launched(task.taskId(), offer.agentId(), offer.hostname(), changes.now()));
        changes.put(launched);
        changes.effect(new Effect.Launched(launched));
        return task;
    }

    private static void answer(Changes changes, List<Offer> offers, Map<Integer, List<TaskInfo>> launched) {
        List<OfferId> unused = new ArrayList<>();
        for (int i = 0; i < offers.size(); i++) {
            List<TaskInfo> tasks = launched.get(i);
            if (tasks == null) {
                unused.add(offers.get(i).id());
            } else {
                changes.send(new Call.Accept(
                        List.of(offers.get(i).id()), List.of(new Call.Operation.Launch(tasks)), Filters.DEFAULT));
            }
        }
        if (!unused.isEmpty()) {
            changes.send(new Call.Decline(unused, Filters.DEFAULT));
        }
    }

    private static Optional<Misfit> misfit(PlacementFailure failure, List<Offer> offers) {
        Optional<Misfit> found = Optional.empty();
        for (int i = 0; i < offers.size(); i++) {
            List<Rejection> rejections = failure.rejections(i);
            if (!rejections.isEmpty()) {
                found = Optional.of(new Misfit(offers.get(i), rejections.get(0)));
                if (!rejections.get(0).isOfPool()) {
                    break;
                }
            }
        }
        return found;
    }

    /** With these a late or repeated run works on the right interval. */
    private static Map<String, String> variables(Run run) {
        Map<String, String> variables = new LinkedHashMap<>(run.env());
        variables.put("SLIPWAY_JOB_ID", run.job());
        variables.put("SLIPWAY_JOB_RUN", run.id());
        variables.put("SLIPWAY_JOB_CREATED", Timestamps.format(run.createdAt()));
        Run.Interval interval = run.interval().orElse(null);
        variables.put("SLIPWAY_JOB_NOMINAL", Timestamps.format(interval == null ? run.createdAt() : interval.end()));
        if (interval != null) {
            variables.put("SLIPWAY_JOB_INTERVAL_START", Timestamps.format(interval.start()));
            variables.put("SLIPWAY_JOB_INTERVAL_END", Timestamps.format(interval.end()));
        }
        return variables;
    }
}
