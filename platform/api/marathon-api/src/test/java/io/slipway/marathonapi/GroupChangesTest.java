package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class GroupChangesTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant T1 = T0.plusSeconds(1);

    private final Group before = Group.empty(PathId.ROOT, T0)
            .withApp(app("/g/a"), T0)
            .withApp(app("/g/sub/b"), T0)
            .withApp(app("/z"), T0);

    private static AppDefinition app(String id) {
        return AppDefinition.of(PathId.absolute(id)).cmd("sleep 1").build();
    }

    private static List<String> apps(GroupChanges changes) {
        return changes.apps().stream()
                .map(app -> (app.before() == null ? "+" : app.after() == null ? "-" : "~") + app.id())
                .toList();
    }

    private static List<String> groups(GroupChanges changes) {
        return changes.groups().stream()
                .map(group -> (group.before() == null ? "+" : group.after() == null ? "-" : "~") + group.id())
                .toList();
    }

    /** A change of the settings of {@code /g} alone. */
    private GroupChanges settings(UnaryOperator<Group> change) {
        return GroupChanges.between(before, before.update(PathId.absolute("/g"), T0, change));
    }

    @Test
    void namesWhatIsAddedRemovedAndChangedInOrder() {
        Group after = before.withApp(app("/n/x"), T0)
                .withApp(app("/z").with().mem(1).build(), T0)
                .withApp(app("/g/a"), T0)
                .withoutGroup(PathId.absolute("/g/sub"), T0);
        GroupChanges changes = GroupChanges.between(before, after);

        assertThat(apps(changes)).as("an equal definition is no change").containsExactly("-/g/sub/b", "+/n/x", "~/z");
        assertThat(groups(changes)).containsExactly("-/g/sub", "+/n");
    }

    @Test
    void aGroupIsChangedWhenItsOwnSettingsAre() {
        assertThat(groups(settings(group -> group))).isEmpty();
        assertThat(groups(settings(group -> group.withVersion(T1)))).containsExactly("~/g");
        assertThat(groups(settings(group -> group.withEnforceRole(false)))).containsExactly("~/g");
        assertThat(groups(settings(group -> group.withDependencies(new TreeSet<>(List.of(PathId.absolute("/z")))))))
                .containsExactly("~/g");
    }

    @Test
    void everythingInATreeCountsAsAdded() {
        GroupChanges all = GroupChanges.all(before);

        assertThat(apps(all)).containsExactly("+/g/a", "+/g/sub/b", "+/z");
        assertThat(groups(all)).containsExactly("+/g", "+/g/sub");
    }

    @Test
    void anUpdateNamesItsAppsInAllGroups() {
        GroupUpdate update = new AppRequests()
                .group(
                        AppSpecsTest.json("{'apps':[{'id':'b','cmd':'x y'}],"
                                + "'groups':[{'id':'s','apps':[{'id':'a','cmd':'x y'}]},{'id':'t'}]}"),
                        PathId.absolute("/g"));

        assertThat(update.appIds()).containsExactly(PathId.absolute("/g/b"), PathId.absolute("/g/s/a"));
    }
}
