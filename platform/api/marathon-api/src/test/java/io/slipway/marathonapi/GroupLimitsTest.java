package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.time.Instant;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GroupLimitsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final Group EMPTY = Group.empty(PathId.ROOT, NOW);

    private static Group with(Group root, String id, String fields) {
        ObjectNode json = (ObjectNode) Json.parse(("{'cmd':'run'" + fields + "}").replace('\'', '"'));
        return root.withApp(AppSpecs.apply(new AppUpdate(PathId.parse(id), json), null, false), NOW);
    }

    private static void check(Group before, Group after) {
        GroupSpecs.check(after, GroupChanges.between(before, after), Dependencies.of(after));
    }

    private static void refused(Group after, String path) {
        assertThatThrownBy(() -> check(EMPTY, after))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations())
                                .extracting(Violation::path)
                                .containsExactly(path));
    }

    @Test
    void autoscalingHasTheLimitOfInstancesUnlessItWasStoredWithMore() {
        String policy = ",'autoscale':{'min':1,'max':2000000,'cpu':50}";
        Group stored = with(EMPTY, "/a", policy);
        refused(stored, "/autoscale/max");
        check(stored, with(stored, "/a", policy + ",'mem':64"));
    }

    @Test
    void groupsHaveTheSizeLimitOfApps() {
        TreeSet<PathId> many = new TreeSet<>();
        for (int i = 0; i < 11_000; i++) {
            many.add(PathId.ROOT.child(i + "x".repeat(190)));
        }
        refused(EMPTY.update(PathId.parse("/g"), NOW, group -> group.withDependencies(many)), "/dependencies");
    }

    @Test
    void dependenciesOfOthersKeepNobodyFromChangingOrRemovingAnApp() {
        Group both = with(with(EMPTY, "/bank/db", ""), "/shop/web", ",'dependencies':['/bank','/bank/db']");
        assertThatCode(() -> {
                    check(both, with(both, "/bank/api", ",'dependencies':['/bank/db']"));
                    check(both, both.withoutGroup(PathId.parse("/bank"), NOW));
                })
                .doesNotThrowAnyException();
    }
}
