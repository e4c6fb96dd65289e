package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant T1 = T0.plusSeconds(1);

    private final Group root = Group.empty(PathId.ROOT, T0)
            .withApp(app("/top"), T0)
            .withApp(app("/g/a"), T0)
            .withApp(app("/g/sub/b"), T0);

    @Test
    void findsAppsAndGroups() {
        assertThat(root.app(path("/g/sub/b"))).isPresent();
        assertThat(root.app(path("/g/sub"))).isEmpty();
        assertThat(root.app(PathId.ROOT)).isEmpty();
        assertThat(root.group(path("/g/sub"))).isPresent();
        assertThat(root.group(path("/g/a"))).isEmpty();
        assertThat(root.allApps().keySet()).containsExactly(path("/g/a"), path("/g/sub/b"), path("/top"));
        assertThat(root.allGroups()).extracting(Group::id).containsExactly(PathId.ROOT, path("/g"), path("/g/sub"));
    }

    @Test
    void changesOnlyTheGroupsAboveAChange() {
        Group changed = root.withApp(app("/g/sub/c"), T1);
        assertThat(changed.version()).isEqualTo(T1);
        assertThat(changed.group(path("/g")).get().version()).isEqualTo(T1);
        assertThat(root.app(path("/g/sub/c"))).isEmpty();
        assertThat(changed.withoutApp(path("/g/sub/c"), T1).allApps()).isEqualTo(root.allApps());
        assertThat(changed.withoutApp(path("/nope"), T1)).isSameAs(changed);
        assertThat(changed.withoutGroup(path("/g"), T1).allApps()).hasSize(1);
        assertThat(changed.withoutGroup(PathId.ROOT, T1).allApps()).isEmpty();
    }

    @Test
    void restoringAVersionKeepsTheEnforcedRole() {
        Group enforcing = root.update(path("/g"), T1, group -> group.withEnforceRole(true));
        Group back = GroupSpecs.apply(
                update("{'version':'2026-01-01T00:00:00.000Z'}", "/g"), enforcing, T1, at -> root.group(path("/g")));
        assertThat(back.group(path("/g")).orElseThrow().enforceRole()).isTrue();
        Group all = GroupSpecs.apply(
                update("{'version':'2026-01-01T00:00:00.000Z'}", "/"), enforcing, T1, at -> Optional.of(root));
        assertThat(all.group(path("/g")).orElseThrow().enforceRole()).isTrue();
    }

    @Test
    void removesWhatAListDoesNotContain() {
        Group changed = apply("{'apps':[{'id':'a','cmd':'sleep 2'},{'id':'new','cmd':'sleep 1'}]}", "/g");
        assertThat(changed.group(path("/g")).get().apps().keySet()).containsExactly(path("/g/a"), path("/g/new"));
        assertThat(changed.app(path("/g/sub/b"))).isPresent();
        assertThat(changed.app(path("/top"))).isPresent();
        assertThat(apply("{'groups':[]}", "/g").app(path("/g/sub/b"))).isEmpty();
    }

    @Test
    void keepsTheAppsOfAGroupWithoutAListOfApps() {
        Group changed = apply("{'groups':[{'id':'sub','dependencies':['/top']}]}", "/g");
        assertThat(changed.app(path("/g/sub/b"))).isPresent();
        assertThat(changed.group(path("/g/sub")).get().dependencies()).containsExactly(path("/top"));
    }

    @Test
    void resolvesRelativeDependenciesOfAGroup() {
        Group changed = apply("{'groups':[{'id':'sub','dependencies':['../../top']}]}", "/g");
        assertThat(changed.group(path("/g/sub")).get().dependencies()).containsExactly(path("/top"));
    }

    @Test
    void roundsScaledInstancesUp() {
        Group three = root.withApp(app("/g/a").with().instances(3).build(), T0);
        Group changed = GroupSpecs.apply(update("{'scaleBy':0.5}", "/g"), three, T1, version -> Optional.empty());
        assertThat(changed.app(path("/g/a")).get().instances()).isEqualTo(2);
        assertThat(changed.app(path("/g/sub/b")).get().instances()).isEqualTo(1);
    }

    @Test
    void aVersionOverridesOtherFields() {
        Group earlier = Group.empty(path("/g"), T0).withApp(app("/g/old"), T0);
        Group changed = GroupSpecs.apply(
                update("{'version':'2026-01-01T00:00:00.000Z','scaleBy':2}", "/g"),
                root,
                T1,
                version -> version.equals(T0) ? Optional.of(earlier) : Optional.empty());
        assertThat(changed.group(path("/g")).get().allApps().keySet()).containsExactly(path("/g/old"));
        assertThatThrownBy(() -> GroupSpecs.apply(
                        update("{'version':'2020-01-01T00:00:00.000Z'}", "/g"), root, T1, version -> Optional.empty()))
                .hasMessage("Group '/g' does not exist in version 2020-01-01T00:00:00.000Z");
    }

    @Test
    void refusesCyclicDependencies() {
        assertThatThrownBy(() -> apply(
                        "{'apps':[{'id':'x','cmd':'x y','dependencies':['sub']}],"
                                + "'groups':[{'id':'sub','apps':[{'id':'y','cmd':'x y','dependencies':['/g/x']}]}]}",
                        "/g"))
                .hasMessageContaining("Dependency graph has cyclic dependencies. (/g/sub/y -> /g/x -> /g/sub/y)");
    }

    @Test
    void reportsDependenciesThatDoNotExist() {
        Group changed = apply("{'apps':[{'id':'x','cmd':'x y','dependencies':['/g/sub','/nope']}]}", "/g");
        assertThat(Dependencies.of(changed).missing(path("/g/x"))).containsExactly(path("/nope"));
    }

    @Test
    void resolvesRelativeDependenciesOfApps() {
        Group changed = apply(
                "{'groups':[{'id':'s','apps':[{'id':'web','cmd':'x y','dependencies':['db','../a','/top']},"
                        + "{'id':'db','cmd':'x y'}]}]}",
                "/g");
        assertThat(changed.app(path("/g/s/web")).get().dependencies())
                .containsExactly(path("/g/s/db"), path("/g/a"), path("/top"));
        AppUpdate alone = app("/g/s/web", "{'dependencies':['b','./c']}");
        assertThat(GroupScope.ofApp(alone.id(), changed)
                        .apply(alone, changed.app(alone.id()).get(), true)
                        .dependencies())
                .containsExactly(path("/b"), path("/c"));
    }

    @Test
    void refusesCyclesOfRelativeDependencies() {
        assertThatThrownBy(() -> apply(
                        "{'apps':[{'id':'x','cmd':'x y','dependencies':['y']},{'id':'y','cmd':'x"
                                + " y','dependencies':['x']}]}",
                        "/g"))
                .hasMessageContaining("Dependency graph has cyclic dependencies. (/g/x -> /g/y -> /g/x)");
    }

    @Test
    void appsGetTheEnforcedRole() {
        Group changed = apply(
                "{'enforceRole':true,'apps':[{'id':'a','cmd':'x y'}],"
                        + "'groups':[{'id':'sub','apps':[{'id':'b','cmd':'x y','role':'new'}]}]}",
                "/new");
        assertThat(changed.app(path("/new/a")).get().role()).isEqualTo("new");
        assertThat(changed.app(path("/new/sub/b")).get().role()).isEqualTo("new");
        assertThat(GroupSpecs.apply(
                                update("{'apps':[{'id':'c','cmd':'x y'}]}", "/new/sub"),
                                changed,
                                T1,
                                at -> Optional.empty())
                        .app(path("/new/sub/c"))
                        .get()
                        .role())
                .isEqualTo("new");
        for (String role : new String[] {"*", "slave_public"}) {
            assertThat(AppSpecsTest.violations(() -> apply(
                            "{'enforceRole':true,'groups':[{'id':'sub','apps':[{'id':'b','cmd':'x y','role':'" + role
                                    + "'}]}]}",
                            "/new")))
                    .extracting(ValidationFailure.Violation::path)
                    .containsExactly("/groups(0)/apps(0)/role");
        }
    }

    @Test
    void existingAppsKeepTheirRoles() {
        Group enforcing = root.update(path("/g"), T0, group -> group.withEnforceRole(true));
        AppUpdate partial = app("/g/a", "{'instances':3}");
        AppUpdate kept = app("/g/a", "{'cmd':'x y','role':'*'}");
        AppUpdate whole = app("/g/a", "{'cmd':'x y'}");
        GroupScope scope = GroupScope.ofApp(path("/g/a"), enforcing);
        AppDefinition present = enforcing.app(path("/g/a")).get();

        assertThat(scope.apply(partial, present, true).role()).isEqualTo("*");
        assertThat(scope.apply(kept, present, false).role()).isEqualTo("*");
        assertThat(scope.apply(whole, present, false).role()).isEqualTo("g");
        assertThat(scope.apply(whole, null, false).role()).isEqualTo("g");
        assertThatThrownBy(() -> scope.apply(kept, null, false))
                .hasMessageContaining("/role: got '*', but the group /g enforces its own role");
    }

    @Test
    void changesEnforceRoleOnlyWithoutApps() {
        Group enforcing = root.update(path("/g"), T0, group -> group.withEnforceRole(true));
        GroupUpdate both = update(
                "{'groups':[{'id':'g','enforceRole':false},{'id':'n','apps':[{'id':'x','cmd':'sleep 9'}]}]}", "/");
        assertThat(AppSpecsTest.violations(() -> GroupSpecs.apply(both, enforcing, T1, at -> Optional.empty())))
                .extracting(ValidationFailure.Violation::path)
                .containsExactly("/groups(0)/enforceRole");
        assertThat(AppSpecsTest.violations(() -> apply("{'enforceRole':true}", "/g/sub")))
                .extracting(ValidationFailure.Violation::message)
                .containsExactly("enforceRole can only be set for top-level groups, and /g/sub is not top-level");
        Group free = GroupSpecs.apply(update("{'enforceRole':false}", "/g"), enforcing, T1, at -> Optional.empty());
        assertThat(free.group(path("/g")).get().enforceRole()).isFalse();
        apply("{'groups':[{'id':'g','enforceRole':false},{'id':'n','apps':[{'id':'x','cmd':'sleep 9'}]}]}", "/");
    }

    @Test
    void aNewAppReplacesAGroupWithoutApps() {
        Group idle = root.update(path("/g/sub/idle/er"), T0, group -> group);
        Group changed = GroupSpecs.apply(
                update("{'apps':[{'id':'idle','cmd':'x y'}]}", "/g/sub"), idle, T1, at -> Optional.empty());
        assertThat(changed.app(path("/g/sub/idle"))).isPresent();
        assertThat(changed.group(path("/g/sub/idle"))).isEmpty();
        assertThatThrownBy(() -> apply("{'apps':[{'id':'sub','cmd':'x y'}]}", "/g"))
                .hasMessageContaining("Groups and Applications may not have the same identifier. (/g/sub)");
    }

    @Test
    void refusesNewIdsThatAreTooLongForTasks() {
        String longest = "x".repeat(200);
        apply("{'apps':[{'id':'" + longest + "','cmd':'x y'}]}", "/g");
        assertThat(AppSpecsTest.violations(() -> apply("{'apps':[{'id':'" + longest + "y','cmd':'x y'}]}", "/g")))
                .extracting(ValidationFailure.Violation::message)
                .containsExactly("has 204 characters with its groups; the limit is 203, because task ids contain it");
    }

    @Test
    void reportsThePathOfAProblemInTheRequest() {
        assertThat(AppSpecsTest.violations(
                        () -> apply("{'groups':[{'id':'sub','apps':[{'id':'y','cpus':true}]}]}", "/g")))
                .containsExactly(new ValidationFailure.Violation(
                        "/groups(0)/apps(0)/cpus", "error.expected.jsnumber", "got true, expected a number"));
        assertThat(AppSpecsTest.violations(
                        () -> apply("{'apps':[{'id':'x','cmd':'x y'},{'id':'y','cmd':'x y','uris':'x'}]}", "/g")))
                .extracting(ValidationFailure.Violation::path)
                .containsOnly("/apps(1)/uris");
        assertThat(AppSpecsTest.violations(() -> apply("{'apps':[{'id':'y','container':{'type':'DOCKER'}}]}", "/g")))
                .extracting(ValidationFailure.Violation::path)
                .contains("/apps(0)", "/apps(0)/container/docker");
        assertThat(AppSpecsTest.violations(() -> apply("{'apps':[{'id':'y'}]}", "/g")))
                .extracting(ValidationFailure.Violation::path)
                .containsExactly("/apps(0)");
    }

    @Test
    void everyUpdateSetsTheVersionOfTheGroupsThatItChanges() {
        Group earlier = root.group(path("/g")).orElseThrow();
        for (String body : List.of("{'version':'2026-01-01T00:00:00.000Z'}", "{'scaleBy':2}", "{'apps':[]}")) {
            Group changed = GroupSpecs.apply(update(body, "/g"), root, T1, version -> Optional.of(earlier));

            assertThat(List.of(changed, changed.group(path("/g")).orElseThrow()))
                    .as(body)
                    .extracting(Group::version)
                    .containsOnly(T1);
        }
    }

    @Test
    void scalingReachesTheGroupsBelow() {
        assertThat(apply("{'scaleBy':3}", "/g").allApps().values())
                .extracting(app -> app.id() + " " + app.instances())
                .containsExactly("/g/a 3", "/g/sub/b 3", "/top 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/g | {'apps':[{'id':'/top','cmd':'x y'}]} | /apps(0)/id | Identifier is not child of '/g'.",
                "/g | {'apps':[{'id':'x/y','cmd':'x y'}]} | /apps(0)/id | Identifier is not child of '/g'.",
                "/g | {'groups':[{'id':'/h'}]} | /groups(0)/id | Identifier is not child of '/g'.",
                "/ | {'apps':[{'id':'/','cmd':'x y'}]} | /apps(0)/id | Identifier is not child of '/'.",
                "/g | {'apps':[{'id':'x','cmd':'x y'},{'id':'x','cmd':'x y'}]} | /apps(1) | app /g/x is listed more",
                "/g | {'groups':[{'id':'x'},{'id':'x'}]} | /groups(1) | group /g/x is listed more than once",
                "/g | {'groups':[{'id':'X'}]} | /id | must fully match regular expression",
                "/g | {'groups':[{'id':'a'}]} | / | Groups and Applications may not have the same identifier. (/g/a)"
            })
    void idsInAGroupAreValidUniqueAndBelowIt(String group, String body, String path, String message) {
        assertThat(AppSpecsTest.violations(() -> apply(body, group)))
                .singleElement()
                .satisfies(violation -> {
                    assertThat(violation.path()).isEqualTo(path);
                    assertThat(violation.message()).startsWith(message);
                });
    }

    @Test
    void listsDependenciesThatDoNotExistByAppAndGroup() {
        Group tree = root.update(path("/g"), T0, group -> group.withDependencies(new TreeSet<>(List.of(path("/gone")))))
                .withApp(
                        app("/top")
                                .with()
                                .dependencies(List.of(path("/g"), path("/no")))
                                .build(),
                        T0);

        assertThat(GroupSpecs.missingDependencies(tree))
                .isEqualTo(Map.of(path("/g"), Set.of(path("/gone")), path("/top"), Set.of(path("/no"))));
        assertThat(GroupSpecs.missingDependencies(root)).isEmpty();
    }

    private Group apply(String body, String group) {
        return GroupSpecs.apply(update(body, group), root, T1, version -> Optional.empty());
    }

    private static GroupUpdate update(String body, String group) {
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return new AppRequests().group(AppRequests.parse(bytes), path(group));
    }

    private static AppUpdate app(String id, String body) {
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return new AppRequests().app(AppRequests.parse(bytes), path(id), AppRequests.Kind.PARTIAL);
    }

    private static AppDefinition app(String id) {
        return AppDefinition.of(path(id)).cmd("sleep 1").build();
    }

    private static PathId path(String text) {
        return PathId.absolute(text);
    }
}
