package io.slipway.jobs.decision;

import io.slipway.framework.PriorityReporter;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobsState;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.TaskId;
import io.slipway.placement.DataAccess;
import io.slipway.placement.Demands;
import io.slipway.placement.Requirements;
import io.slipway.resources.Resources;
import io.slipway.runtime.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Says which runs wait with a priority, and which are about to stop. On the owner's loop. */
public final class JobPriorities implements PriorityReporter.Source {
    private final Supplier<JobsState> state;
    private final Supplier<Optional<Group>> groups;
    private final Function<RunSpec, DataAccess> volumes;
    private final Clock clock;

    /** @param groups empty while they are not known */
    public JobPriorities(
            Supplier<JobsState> state,
            Supplier<Optional<Group>> groups,
            Function<RunSpec, DataAccess> volumes,
            Clock clock) {
        this.volumes = volumes;
        this.state = state;
        this.groups = groups;
        this.clock = clock;
    }

    /** Whether a job with a priority has a run. */
    public static boolean matter(JobsState state) {
        return state.active().values().stream()
                .anyMatch(entry -> entry.job().run().scheduling().preempts());
    }

    @Override
    public Call.Waiting waiting(Supplier<Optional<Fleet>> fleet) {
        Group tree = groups.get().orElse(null);
        if (tree == null) {
            return Call.Waiting.NONE;
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        Launches.ready(state.get(), clock.now()).forEach(run -> counts.merge(run.job(), 1, Integer::sum));
        List<Demand> demands = new ArrayList<>();
        Set<String> otherRoles = new HashSet<>();
        counts.forEach((id, count) -> {
            Job job = Objects.requireNonNull(state.get().jobs().get(id)).job();
            if (job.run().scheduling().preempts()) {
                demand(job, count, tree, fleet).ifPresent(demands::add);
            } else {
                otherRoles.add(Launches.role(job, tree));
            }
        });
        return new Call.Waiting(demands, otherRoles);
    }

    private Optional<Demand> demand(Job job, int count, Group tree, Supplier<Optional<Fleet>> fleet) {
        try {
            RunSpec app = Launches.app(job, tree);
            DataAccess data = volumes.apply(app);
            if (!data.isOpen()) {
                return Optional.empty();
            }
            Requirements wanted = data.restrict(Requirements.of(app, Set.of(Resources.UNRESERVED)));
            return new Demands(wanted, job.run().scheduling().priority().orElseThrow(), List.of())
                    .of(count, null, fleet);
        } catch (ValidationFailure e) {
            return Optional.empty(); // its runs fail with this reason at the next offer
        }
    }

    /** So a new master takes the victims of the one before. */
    @Override
    public Call.PreemptionTerms terms() {
        Set<TaskId> stopping = state.get()
                .runs()
                .flatMap(run -> run.task().stream())
                .filter(Attempt::preempted)
                .map(Attempt::taskId)
                .collect(Collectors.toSet());
        return new Call.PreemptionTerms(stopping, Map.of(), Set.of(), Map.of());
    }
}
