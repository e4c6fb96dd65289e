package io.slipway.services.plan;

import io.slipway.endpoints.AppView;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a service as the scheduler reports it.
 *
 * @param app the id of the app
 * @param target how many instances it should have
 * @param deployment the deployment that changes it now; empty if there is none
 * @param waiting why instances cannot be placed, for people; empty if none waits
 * @param nodes its instances, by index
 * @param labels of the app
 * @param blockers why agents cannot run the waiting instances
 * @param resident whether its instances have persistent volumes
 */
public record ServiceState(
        String app,
        int target,
        String deployment,
        List<String> waiting,
        List<Node> nodes,
        Map<String, String> labels,
        List<Blocker> blockers,
        boolean resident) {
    /** Copies the lists. */
    public ServiceState {
        waiting = List.copyOf(waiting);
        nodes = List.copyOf(nodes);
        labels = Map.copyOf(labels);
        blockers = List.copyOf(blockers);
    }

    /** Of an app. */
    public static ServiceState of(AppView view) {
        RunSpec app = view.app();
        List<Blocker> blockers = view.queued().stream()
                .flatMap(item -> item.lastUnusedOffers().stream())
                .flatMap(offer -> offer.lacks().stream()
                        .map(lack -> new Blocker(offer.hostname(), lack.what(), lack.offered(), lack.wanted())))
                .toList();
        return new ServiceState(
                app.id().toString(),
                app.instances(),
                view.deployment(),
                view.queued().map(QueueItem::reasonsInWords).orElse(List.of()),
                view.members().stream().map(member -> Node.of(member, view)).toList(),
                app.labels(),
                blockers,
                app.isResident());
    }

    /**
     * One instance.
     *
     * @param index its number among the instances of the app
     * @param task the id of its task
     * @param status such as {@code RUNNING}
     * @param healthy whether it runs and passes its health and readiness checks
     * @param host where it runs
     * @param ports its ports by name
     * @param current whether it runs the present definition of the app
     * @param paused whether an operator has paused it
     * @param lostSince since when its agent is unreachable; null if it is not
     * @param obstacle why the present definition could not start in its place yet; empty if it could
     */
    public record Node(
            int index,
            String task,
            String status,
            boolean healthy,
            String host,
            Map<String, Integer> ports,
            boolean current,
            boolean paused,
            @Nullable Instant lostSince,
            String obstacle) {
        /** Copies the ports. */
        public Node {
            ports = Map.copyOf(ports);
        }

        /** The idle task of a paused node runs, but the node does not. */
        private static Node of(AppView.Member member, AppView view) {
            Task task = member.task();
            String status = task.state().replace("TASK_", "");
            if (task.paused() && task.unreachableSince() == null) {
                status = task.isRunning() ? "PAUSED" : "PAUSING";
            }
            return new Node(
                    task.instanceIndex(),
                    task.id(),
                    status,
                    member.serving(),
                    task.host(),
                    member.ports(),
                    view.isCurrent(task),
                    task.paused(),
                    task.unreachableSince(),
                    member.obstacle());
        }

        /** Whether its process runs. */
        public boolean runs() {
            return status.equals("RUNNING");
        }
    }

    /** Why instances cannot be placed, summed over the agents; empty if none waits. */
    public String whyWaiting() {
        return String.join("; ", blockers.isEmpty() ? waiting : Blocker.summary(blockers));
    }

    /** Whether a plan restarts its instances when its definition has changed, instead of the deployment. */
    public boolean isUpdatedByPlan() {
        return resident && declaresPlans();
    }

    /** Whether its definition says that it is a service, whose nodes have to answer questions. */
    public boolean declaresPlans() {
        return !labels.getOrDefault(ServiceSpec.LABEL, "").isBlank();
    }

    /** How many instances are to leave, after the service was scaled in. Without volumes, the next ones start first. */
    public int surplus() {
        return resident ? Math.max(0, nodes.size() - target) : 0;
    }

    /** Whether a node is being stopped because the service was scaled in. */
    public boolean isLeaving(Node node) {
        return surplus() > 0 && node.status().equals("KILLING");
    }

    /** The instance with this index; empty while it has no task. */
    public Optional<Node> node(int index) {
        return nodes.stream().filter(node -> node.index() == index).findFirst();
    }

    /** The indexes of all instances that it has or should have. */
    public List<Integer> indexes() {
        List<Integer> all = new ArrayList<>(nodes.stream().map(Node::index).toList());
        for (int index = 0; all.size() < target; index++) {
            if (!all.contains(index)) {
                all.add(index);
            }
        }
        return all.stream().sorted().toList();
    }

    /**
     * The first healthy node.
     *
     * @param evenIfDown whether a node that only runs will do if none is healthy
     */
    public Optional<Node> anyNode(boolean evenIfDown) {
        return nodes.stream()
                .filter(Node::healthy)
                .findFirst()
                .or(() -> nodes.stream()
                        .filter(node -> evenIfDown && node.runs() && node.lostSince() == null)
                        .findFirst());
    }
}
