package io.slipway.allocator;

import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Frameworks that answer offers at once and run tasks of one size each. Simulated time advances in tenths of a second.
 */
final class Workload {
    private static final long SECOND = 1_000_000_000L;
    private static final long STEP = SECOND / 10;

    final Allocator allocator = new Allocator(AllocatorConfig.DEFAULT);
    private final Map<String, Framework> frameworks = new LinkedHashMap<>();
    private final Random random = new Random(1);
    private long now;

    Workload(int agents, String each) {
        for (int i = 1; i <= agents; i++) {
            allocator.putAgent("a" + i, Resources.parse(each));
            allocator.setAgentActive("a" + i, true);
        }
    }

    /**
     * Adds a framework, whose role has the same name. Its tasks run for up to twice {@code seconds}; 0: without end.
     */
    Framework framework(String name, String task, int wanted, int seconds) {
        Framework framework = new Framework(name, Resources.parse(task), wanted, seconds);
        frameworks.put(name, framework);
        allocator.putFramework(name, Set.of(name), Set.of(), false);
        allocator.setFrameworkActive(name, true);
        answer();
        return framework;
    }

    void pass(int seconds) {
        for (long end = now + seconds * SECOND; now < end; now += STEP) {
            frameworks.values().forEach(Framework::endThoseDue);
            answer();
        }
    }

    private void answer() {
        for (List<Grant> grants = allocator.allocate(now); !grants.isEmpty(); grants = allocator.allocate(now)) {
            grants.forEach(grant -> frameworks.get(grant.holder().framework()).answer(grant));
        }
    }

    private record Task(String agent, Resources resources, long untilNanos) {}

    final class Framework {
        private final Holder holder;
        private final Resources task;
        private final int wanted;
        private final int seconds;
        private final List<Task> tasks = new ArrayList<>();

        private Framework(String name, Resources task, int wanted, int seconds) {
            this.holder = new Holder(name, name);
            this.task = task;
            this.wanted = wanted;
            this.seconds = seconds;
        }

        int running() {
            return tasks.size();
        }

        void endOne() {
            end(tasks.get(random.nextInt(tasks.size())));
        }

        void leave() {
            allocator.removeFramework(holder.framework());
            List.copyOf(tasks).forEach(this::end);
            frameworks.remove(holder.framework());
        }

        private void end(Task ended) {
            tasks.remove(ended);
            allocator.release(holder, ended.agent, ended.resources);
        }

        private void endThoseDue() {
            List.copyOf(tasks).stream().filter(one -> one.untilNanos <= now).forEach(this::end);
        }

        private void answer(Grant grant) {
            Resources rest = grant.resources();
            int before = tasks.size();
            while (tasks.size() < wanted && rest.contains(task)) {
                Resources port = Resources.ports(Value.Ranges.of(first(rest), first(rest)));
                Resources used = task.plus(port);
                rest = rest.minus(used);
                long life = seconds == 0 ? Long.MAX_VALUE / 2 : (long) (random.nextDouble() * 2 * seconds * SECOND);
                tasks.add(new Task(grant.agent(), used, now + life));
            }
            allocator.release(holder, grant.agent(), rest);
            allocator.refuse(holder, grant.agent(), rest, now + 5 * SECOND);
            if (tasks.size() > before) {
                allocator.started(holder, grant.agent(), now);
            } else {
                allocator.declined(holder, grant.agent(), rest, now);
            }
        }

        private long first(Resources resources) {
            return resources.ranges(Resources.PORTS).ranges().get(0).begin();
        }
    }
}
