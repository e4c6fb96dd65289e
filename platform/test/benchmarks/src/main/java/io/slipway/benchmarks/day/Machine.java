package io.slipway.benchmarks.day;

import io.slipway.agent.lending.Eviction;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.lending.MachineMemory;
import io.slipway.agent.lending.Sample;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An agent whose tasks use simulated processors. Borrowers get only the time that ordinary tasks leave. */
final class Machine implements AgentGateway.Listener {
    static final int CPUS = 16;

    /** Every task needs all of it to stop. */
    static final Duration GRACE = Duration.ofSeconds(10);

    private static final int MEM = 65_536;
    private static final Resources TOTAL = Resources.parse("cpus:" + CPUS + ";mem:" + MEM);
    private static final Duration TICK = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final AgentGateway.Session session;
    private final Lender lender = new Lender(TOTAL, Lender.Settings.DEFAULT);
    private final Map<TaskId, Running> tasks = new LinkedHashMap<>();
    private double accountedUntil;

    private static final class Running {
        final FrameworkId framework;
        final TaskInfo info;
        final Work work;
        final double started;
        final boolean borrows;
        double wanted;
        double cpuSeconds;
        boolean ending;

        Running(ToAgent.Run run, Work work, double started) {
            this.framework = Objects.requireNonNull(run.framework().id());
            this.info = run.task();
            this.work = work;
            this.started = started;
            this.borrows = Revocable.isIn(info.resources());
        }
    }

    Machine(Cluster cluster, int index) {
        this.cluster = cluster;
        session = cluster.master().agentGateway().open(this);
        AgentInfo info = new AgentInfo(null, "node-" + index, 5051, TOTAL, Attributes.NONE, Build.VERSION);
        session.send(new FromAgent.Register(info, List.of(), List.of()));
        cluster.after(TICK.plusMillis(index * 997L % TICK.toMillis()), this::tick);
    }

    @Override
    public void onMessage(ToAgent message) {
        cluster.after(Cluster.NETWORK, () -> receive(message));
    }

    @Override
    public void onClosed(String reason) {
        cluster.fail("the session of an agent has ended: " + reason);
    }

    private void receive(ToAgent message) {
        if (message instanceof ToAgent.Ping) {
            session.send(new FromAgent.Pong());
        } else if (message instanceof ToAgent.Run run) {
            account();
            Running task = new Running(run, cluster.start(run), cluster.seconds());
            tasks.put(task.info.taskId(), task);
            report(task, status(task, TaskState.TASK_RUNNING));
        } else if (message instanceof ToAgent.Kill kill) {
            stop(kill.taskId(), GRACE, UnaryOperator.identity());
        }
    }

    /** A task uses no processor until its first tick, which stands for its start. */
    private void tick() {
        account();
        List<Sample> samples = new ArrayList<>();
        double mem = 0;
        for (Running task : List.copyOf(tasks.values())) {
            if (!task.ending && task.cpuSeconds >= task.work.cpuSeconds()) {
                tasks.remove(task.info.taskId());
                report(task, status(task, TaskState.TASK_FINISHED));
                continue;
            }
            task.wanted = task.ending ? 0 : task.work.cpus();
            mem += task.work.mem();
            Duration age = Duration.ofSeconds((long) (cluster.seconds() - task.started));
            Sample.Measure measure = new Sample.Measure(task.cpuSeconds, task.work.mem());
            samples.add(new Sample(task.framework, task.info, age, task.ending, measure));
        }
        if (cluster.shares()) {
            lend(samples, new MachineMemory(MEM - mem, MEM));
        }
        cluster.after(TICK, this::tick);
    }

    private void lend(List<Sample> samples, MachineMemory memory) {
        Lender.Outcome outcome = lender.observe(samples, memory, (long) (cluster.seconds() * 1e9));
        Optional.ofNullable(outcome.report()).ifPresent(session::send);
        for (Eviction eviction : outcome.evictions()) {
            for (Sample victim : eviction.tasks()) {
                stop(
                        victim.task().taskId(),
                        eviction.grace(victim.task()),
                        status -> status.because(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED, eviction.message()));
            }
        }
    }

    private void stop(TaskId id, Duration grace, UnaryOperator<TaskStatus> explained) {
        Running task = tasks.get(id);
        if (task == null || task.ending) {
            return;
        }
        account();
        task.ending = true;
        task.wanted = 0;
        if (Double.isFinite(task.work.cpuSeconds())) {
            cluster.tally().batchLost += task.cpuSeconds;
            cluster.tally().batchKilled++;
        }
        cluster.after(grace, () -> {
            tasks.remove(id);
            report(task, explained.apply(status(task, TaskState.TASK_KILLED)));
        });
    }

    /** Divides the processor time since the last call. Ordinary tasks want no more than they have booked. */
    private void account() {
        double seconds = cluster.seconds() - accountedUntil;
        accountedUntil = cluster.seconds();
        double idle = CPUS;
        double borrowed = 0;
        for (Running task : tasks.values()) {
            idle -= task.borrows ? 0 : task.wanted;
            borrowed += task.borrows ? task.wanted : 0;
        }
        double fed = borrowed > idle ? idle / borrowed : 1;
        for (Running task : tasks.values()) {
            double total = task.work.cpuSeconds();
            double after = Math.min(total, task.cpuSeconds + task.wanted * seconds * (task.borrows ? fed : 1));
            cluster.tally().used += after - task.cpuSeconds;
            cluster.tally().batchUsed += Double.isFinite(total) ? after - task.cpuSeconds : 0;
            task.cpuSeconds = after;
        }
    }

    private TaskStatus status(Running task, TaskState state) {
        return TaskStatus.of(task.info.taskId(), state, TaskStatus.Source.SOURCE_EXECUTOR, cluster.now())
                .withUuid(cluster.ids().uuid())
                .on(task.info.agentId());
    }

    private void report(Running task, TaskStatus status) {
        session.send(new FromAgent.Update(task.framework, status, status.state()));
    }
}
