package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.tasks.Task;
import io.slipway.master.view.FrameworkView;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The real scheduler subscribes with the roles of its apps at the real master, so that their quotas apply. */
class AppRolesTest {
    private static final String PRIVATE = "cpus:8;mem:8192;ports:[31000-31999]";
    private static final String PUBLIC =
            "cpus(slave_public):8;mem(slave_public):8192;ports(slave_public):[31000-31999]";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final World world = new World(11);
    private final SchedulerHost scheduler = world.addScheduler();

    AppRolesTest() {
        world.addAgents(3, PRIVATE);
        world.addAgents(1, PUBLIC);
        world.pass(Duration.ofSeconds(5));
    }

    @Test
    void quotaLimitsTheAppsOfItsRole() {
        limit("dev", "cpus:2");
        world.setMaxResources("dev", Resources.parse("cpus:2"));
        put("/dev/web", 8, ",\"role\":\"dev\"");
        untilRunning("/dev/web", 4);
        world.pass(Duration.ofMinutes(2));
        assertThat(scheduler.running("/dev/web")).hasSize(4);
        put("/dev/web", 1, "");
        put("/dev/api", 8, ",\"role\":\"dev\"");
        untilRunning("/dev/api", 3);
        world.setMaxResources("dev", Resources.parse("cpus:24"));
        limit("dev", "cpus:5");
        untilRunning("/dev/api", 8);
        assertThat(framework().info().roles()).containsExactly("*", "dev", "slave_public");

        put("/dev/api", 0, "");
        put("/dev/web", 0, ",\"role\":\"*\"");
        put("/dev/api", 0, ",\"role\":\"*\"");
        world.pass(Duration.ofSeconds(2));
        assertThat(framework().info().roles())
                .as("the role is removed with its last app")
                .containsExactlyInAnyOrder("*", "slave_public");
    }

    @Test
    void appsWithoutARoleHaveNoQuota() {
        limit("slave_public", "cpus:9");
        put("/web", 30, "");
        untilRunning("/web", 30);
        world.pass(Duration.ofSeconds(2));
        assertThat(roles(task -> true)).containsExactly("*");
        assertThat(framework().suppressed())
                .as("no instances are waiting")
                .containsExactlyInAnyOrder("*", "slave_public");
    }

    @Test
    void publicAgentsAcceptAppsOfAnyRoleThatRequestThem() {
        SimulatedAgent open = world.agents().get(3);
        put("/edge", 2, ",\"acceptedResourceRoles\":[\"slave_public\"]");
        put("/dev/edge", 2, ",\"role\":\"dev\",\"acceptedResourceRoles\":[\"slave_public\"]");
        put("/both", 60, ",\"acceptedResourceRoles\":[\"*\",\"slave_public\"]");
        untilRunning("/edge", 2);
        untilRunning("/dev/edge", 2);
        untilRunning("/both", 60);
        assertThat(roles(task -> task.agentId().equals(open.id()))).containsExactly("slave_public");
        assertThat(roles(task -> !task.agentId().equals(open.id()))).containsExactly("*");
        assertThat(open.alive()).hasSize(16);
    }

    @Test
    void rolesSurviveARestartOfTheScheduler() {
        put("/dev/web", 2, ",\"role\":\"dev\"");
        untilRunning("/dev/web", 2);
        scheduler.crash();
        world.pass(Duration.ofSeconds(5));
        scheduler.start();
        world.pass(Duration.ofSeconds(5));
        assertThat(framework().connected()).isTrue();
        assertThat(framework().info().roles()).containsExactly("*", "dev", "slave_public");
        put("/dev/web", 5, "");
        untilRunning("/dev/web", 5);
    }

    private void limit(String role, String most) {
        var done = world.master().limit(role, Resources.parse(most));
        world.until("the quota is set", done::isDone, TIMEOUT);
        assertThat(done.join()).isEmpty();
    }

    private void put(String app, int instances, String more) {
        var done = scheduler.put(
                app, "{\"cmd\":\"sleep 1000\",\"cpus\":0.5,\"mem\":64,\"instances\":" + instances + more + "}");
        world.until(app + " is accepted", done::isDone, TIMEOUT);
        done.join();
    }

    private void untilRunning(String app, int instances) {
        world.until(
                instances + " of " + app + " run", () -> scheduler.running(app).size() == instances, TIMEOUT);
    }

    private FrameworkView framework() {
        var view = world.master().view();
        world.until("the master answers", view::isDone, TIMEOUT);
        return view.join().frameworks().get(0);
    }

    private Set<String> roles(Predicate<Task> some) {
        Set<String> roles = new TreeSet<>();
        framework().tasks().stream()
                .filter(some)
                .forEach(task -> roles.add(task.info().role()));
        return roles;
    }
}
