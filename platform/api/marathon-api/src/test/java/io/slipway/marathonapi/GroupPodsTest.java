package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods in a tree of groups, beside apps. */
class GroupPodsTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant T1 = T0.plusSeconds(1);
    private static final PodDefinition CART = pod("/shop/cart", 3);
    private static final AppDefinition WEB = app("/shop/web");

    private final Group root = Group.empty(PathId.ROOT, T0)
            .withRunSpec(CART, T0)
            .withRunSpec(WEB, T0)
            .withRunSpec(pod("/shop/sub/inner", 1), T0);

    private static PodDefinition pod(String id, int instances) {
        return PodJson.read(AppSpecsTest.json(
                "{'id':'" + id + "','containers':[{'name':'c'}],'scaling':{'instances':" + instances + "}}"));
    }

    private static AppDefinition app(String id) {
        return AppDefinition.of(path(id)).cmd("sleep 1").build();
    }

    private static PathId path(String id) {
        return PathId.absolute(id);
    }

    private Group apply(String body, String group) {
        GroupUpdate update = new AppRequests().group(AppSpecsTest.json(body), path(group));
        return GroupSpecs.apply(update, root, T1, version -> Optional.empty());
    }

    @Test
    void podsAreFoundBesideApps() {
        assertThat(root.pod(CART.id())).contains(CART);
        assertThat(root.runSpec(CART.id())).contains(CART);
        assertThat(root.runSpec(WEB.id())).contains(WEB);
        assertThat(root.app(CART.id())).isEmpty();
        assertThat(root.pod(WEB.id())).isEmpty();
        assertThat(root.pod(PathId.ROOT)).isEmpty();
        assertThat(root.runSpec(PathId.ROOT)).isEmpty();
        assertThat(root.allPods().keySet()).containsExactly(CART.id(), path("/shop/sub/inner"));
        assertThat(root.allApps()).containsOnlyKeys(WEB.id());
        assertThat(root.group(path("/shop/sub")).orElseThrow().hasApps())
                .as("a group with a pod is in use")
                .isTrue();
    }

    @Test
    void removingOneLeavesTheOthers() {
        Group withoutPod = root.withoutRunSpec(CART.id(), T1);
        Group withoutApp = root.withoutRunSpec(WEB.id(), T1);

        assertThat(withoutPod.allPods()).containsOnlyKeys(path("/shop/sub/inner"));
        assertThat(withoutPod.allApps()).containsOnlyKeys(WEB.id());
        assertThat(withoutPod.group(path("/shop")).orElseThrow().version()).isEqualTo(T1);
        assertThat(withoutApp.allPods()).hasSize(2);
        assertThat(withoutApp.allApps()).isEmpty();
        assertThat(root.withoutRunSpec(path("/shop/none"), T1)).isSameAs(root);
    }

    @Test
    void podsOutliveAStoredTree() {
        PodDefinition changed = CART.withVersion(T1, new VersionInfo(T0, T1));
        Group tree = root.withRunSpec(changed, T1)
                .update(
                        path("/shop"),
                        T1,
                        group -> group.withEnforceRole(true)
                                .withDependencies(new TreeSet<>(List.of(path("/db"), path("/bank/vault")))));

        assertThat(GroupJson.read(GroupJson.write(tree))).isEqualTo(tree);
    }

    @Test
    void podsAreScaledWithTheirGroup() {
        Group scaled = apply("{'scaleBy':0.5}", "/shop");

        assertThat(scaled.pod(CART.id()).orElseThrow().instances()).isEqualTo(2);
        assertThat(scaled.allPods()).hasSize(2);
    }

    @Test
    void aListOfAppsSaysNothingAboutPods() {
        Group changed = apply("{'apps':[]}", "/shop");

        assertThat(changed.allApps()).isEmpty();
        assertThat(changed.allPods()).hasSize(2);
        assertThat(apply("{'groups':[]}", "/shop").allPods()).containsOnlyKeys(CART.id());
    }

    @Test
    void anIdIsThatOfOneAppOnePodOrOneGroup() {
        assertThat(AppSpecsTest.violations(() -> apply("{'apps':[{'id':'cart','cmd':'sleep 1'}]}", "/shop")))
                .containsExactly(new Violation("/", "Applications and Pods may not share the same id: [/shop/cart]"));
        assertThat(AppSpecsTest.violations(() -> apply("{'groups':[{'id':'cart'}]}", "/shop")))
                .containsExactly(
                        new Violation("/", "Groups and Applications may not have the same identifier. (/shop/cart)"));
        assertThat(AppSpecsTest.violations(() -> GroupSpecs.check(root.withRunSpec(pod("/shop/sub", 1), T1))))
                .containsExactly(
                        new Violation("/", "Groups and Applications may not have the same identifier. (/shop/sub)"));
    }

    @Test
    void aPodWithTooMuchTextIsRefusedUnlessItWasLargerBefore() {
        int most = (int) (AppSize.MAX - labelled("").size());
        PodDefinition large = labelled("x".repeat(most + 1));
        PodDefinition larger = labelled("x".repeat(most + 2));
        Group before = root.withRunSpec(larger, T0);
        Group after = root.withRunSpec(large, T1);

        assertThat(AppSpecsTest.violations(() -> GroupSpecs.check(after)))
                .singleElement()
                .satisfies(
                        violation -> assertThat(violation.message()).startsWith("pod /shop/cart has " + large.size()));
        GroupSpecs.check(after, GroupChanges.between(before, after), Dependencies.of(after));
        GroupSpecs.check(root.withRunSpec(labelled("x".repeat(most)), T1));
    }

    private static PodDefinition labelled(String label) {
        return PodJson.read(AppSpecsTest.json("{'id':'/shop/cart','containers':[],'labels':{'a':'" + label + "'}}"));
    }

    @Test
    void podsWaitForWhatTheirGroupsDependOnAndAppsWaitForPods() {
        Group tree = root.withRunSpec(
                        WEB.with().dependencies(List.of(CART.id())).build(), T0)
                .withRunSpec(app("/db"), T0)
                .update(path("/shop"), T0, group -> group.withDependencies(new TreeSet<>(List.of(path("/db")))));
        Dependencies.Layers layers = Dependencies.of(tree).layers();

        assertThat(List.of(layers.of(path("/db")), layers.of(CART.id()), layers.of(WEB.id())))
                .containsExactly(0, 1, 2);
        assertThat(Dependencies.of(tree).missing(WEB.id())).isEmpty();
    }

    @Test
    void aChangedPodIsAChangeOfItsId() {
        PodDefinition more = CART.withInstances(4);
        GroupChanges changes =
                GroupChanges.between(root, root.withRunSpec(more, T1).withoutRunSpec(path("/shop/sub/inner"), T1));

        assertThat(changes.apps())
                .containsExactly(
                        new GroupChanges.OfApp(CART.id(), CART, more),
                        new GroupChanges.OfApp(path("/shop/sub/inner"), pod("/shop/sub/inner", 1), null));
    }

    @ParameterizedTest
    @CsvSource({"true, *, shop", "true, shop, shop", "false, *, *", "false, shop, shop"})
    void aPodHasTheRoleThatItsGroupEnforces(boolean enforced, String given, String expected) {
        Group tree = root.update(path("/shop"), T0, group -> group.withEnforceRole(enforced));

        assertThat(GroupScope.ofApp(CART.id(), tree).apply(CART.withRole(given)).role())
                .isEqualTo(expected);
    }

    @Test
    void aPodCannotHaveAnotherRoleThanItsGroupEnforces() {
        Group tree = root.update(path("/shop"), T0, group -> group.withEnforceRole(true));

        assertThat(AppSpecsTest.violations(
                        () -> GroupScope.ofApp(CART.id(), tree).apply(CART.withRole("slave_public"))))
                .extracting(Violation::path)
                .containsExactly("/role");
    }

    @Test
    void onlyInstancesAndTimesLeaveTheConfigurationAsItIs() {
        PodDefinition scaled = CART.withInstances(9).withVersion(T1, VersionInfo.at(T1));

        assertThat(List.of(scaled.version(), scaled.versionInfo().lastScalingAt()))
                .containsOnly(T1);
        assertThat(CART.hasSameConfigAs(scaled)).isTrue();
        assertThat(CART.hasSameConfigAs(CART.withRole("shop"))).isFalse();
        assertThat(CART.hasSameConfigAs(WEB)).isFalse();
        assertThat(WEB.hasSameConfigAs(CART)).isFalse();
        assertThat(WEB.hasSameConfigAs(WEB.withInstances(9).withVersion(T1, VersionInfo.at(T1))))
                .isTrue();
        assertThat(WEB.hasSameConfigAs(WEB.with().mem(1).build())).isFalse();
    }

    @Test
    void aPodTakesWhatItsContainersAndTheirExecutorTake() {
        PodDefinition full = PodJson.read(PodJsonTest.full());

        assertThat(full.resources()).isEqualTo(Resources.parse("cpus:0.65;mem:176;disk:17;gpus:1"));
        assertThat(full.images()).containsExactly("shop/cart:2");
        assertThat(full.hasHealthChecks()).isTrue();
        assertThat(CART.hasHealthChecks()).isFalse();
        assertThat(CART.images()).isEmpty();
        assertThat(full.portRequests())
                .extracting(PortRequest::name, PortRequest::hostPort, PortRequest::containerPort, PortRequest::protocol)
                .containsExactly(
                        tuple("http", 8080, 80, "tcp,udp"),
                        tuple("admin", null, null, "tcp"),
                        tuple("log", null, null, "tcp"));
    }

    @Test
    void onTheNetworkOfTheHostEveryEndpointHasAHostPort() {
        PodDefinition pod = PodJson.read(AppSpecsTest.json("{'id':'/a','containers':[{'name':'c','endpoints':["
                + "{'name':'any','containerPort':80},{'name':'fixed','hostPort':8080}]}]}"));

        assertThat(pod.portRequests())
                .extracting(PortRequest::hostPort, PortRequest::containerPort, PortRequest::requested)
                .containsExactly(tuple(0, null, 0), tuple(8080, null, 8080));
    }
}
