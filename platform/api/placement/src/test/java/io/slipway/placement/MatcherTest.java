package io.slipway.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortDefinition;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatcherTest {
    private static final AgentId AGENT = new AgentId("a1");
    private static final String FREE = "cpus:4;mem:2048;disk:1000;ports:[31000-31009]";

    @Test
    void usesTheRequiredResourcesAndNewPorts() {
        Match.Fit fit = fit(app().cpus(0.5).mem(64).portDefinitions(List.of(port(10000), port(10001))), FREE, 3);
        assertThat(fit.ports()).containsExactly(31003, 31004);
        assertThat(fit.resources()).isEqualTo(Resources.parse("cpus:0.5;mem:64;ports:[31003-31004]"));
    }

    @Test
    void reportsAllViolatedRulesWithAmounts() {
        List<Rejection> rejections = noFit(
                app().cpus(6)
                        .mem(4096)
                        .disk(2000)
                        .gpus(1)
                        .portDefinitions(List.of(port(80)))
                        .requirePorts(true),
                FREE);
        assertThat(rejections.stream().map(Rejection::rule))
                .containsExactly(
                        RejectReason.InsufficientCpus,
                        RejectReason.InsufficientMemory,
                        RejectReason.InsufficientDisk,
                        RejectReason.InsufficientGpus,
                        RejectReason.InsufficientPorts);
        assertThat(rejections.get(0).missing()).isEqualTo(2.0);
        assertThat(rejections.get(0).sentence())
                .isEqualTo("agent host1 has 4 CPUs free, 2 less than the 6 the app needs");
        assertThat(rejections.get(4).sentence()).contains("port 80 free");
    }

    @Test
    void usesAcceptedRolesOnlyAndReservedResourcesFirst() {
        String free = "cpus(web):1;mem(web):512;cpus:4;mem:2048";
        AppBuilder web =
                AppDefinition.of(PathId.absolute("/web/a")).role("web").cpus(2).mem(64);
        assertThat(taken(web, "web", free)).isEqualTo("cpus:1;cpus(web):1;mem(web):64");
        assertThat(taken(web.acceptedResourceRoles(List.of("*")), "web", free)).isEqualTo("cpus:2;mem:64");
        assertThat(taken(web.acceptedResourceRoles(List.of("web")), "web", free))
                .isEqualTo("agent host1 has 1 CPUs free, 1 less than the 2 the app needs");
        assertThat(taken(web, "web", "cpus:4;mem:64;ports:[1-2]").replaceAll(";.*", ""))
                .as("reserved for others")
                .isEqualTo("agent host1 has no free resources for role web, only for *");
    }

    /** Everything used of an offer counts for the role that got the offer. */
    @Test
    void usesOnlyReservedResourcesInOffersForOtherRoles() {
        AppBuilder dev =
                AppDefinition.of(PathId.absolute("/dev/a")).role("dev").cpus(1).mem(64);
        String open = "cpus:4;mem:2048;ports:[31000-31009]";
        assertThat(taken(dev, "dev", open)).isEqualTo("cpus:1;mem:64");
        assertThat(taken(dev, "*", open)).contains("no free resources for role *, dev");
        assertThat(taken(dev.acceptedResourceRoles(List.of("*")), "*", open)).contains("no free resources");

        AppBuilder edge =
                dev.acceptedResourceRoles(List.of("*", "slave_public")).portDefinitions(List.of(port(10000)));
        assertThat(taken(edge, "slave_public", open))
                .as("otherwise it would bypass the quota of dev")
                .contains("no free resources");
        assertThat(taken(edge, "slave_public", "cpus(slave_public):2;mem(slave_public):99;" + open))
                .as("ports have no quota")
                .isEqualTo("cpus(slave_public):1;mem(slave_public):64;ports:[31000-31000]");
    }

    @Test
    void anAgentThatIsAlsoPublicRunsPublicApps() {
        AppBuilder web = app().acceptedResourceRoles(List.of("slave_public"));

        assertThat(match(web, null, "slave_public", FREE, 0, "also-public:yes")).isInstanceOf(Match.Fit.class);
        assertThat(match(app(), null, "*", FREE, 0, "also-public:yes")).isInstanceOf(Match.Fit.class);
        assertThat(((Match.NoFit) match(web, null, "slave_public", FREE, 0, "")).rejections())
                .as("an idle agent does not lack CPUs")
                .extracting(Rejection::rule)
                .containsExactly(RejectReason.UnfulfilledRole);
    }

    @Test
    void aProcessWithANetworkWaitsForAnAgentThatCanProvideIt() {
        AppBuilder app = app().networks(List.of(new Network(Network.Mode.BRIDGE, null, Map.of())));

        assertThat(taken(app, "*", FREE)).startsWith("agent host1 cannot give a network of its own");
        assertThat(match(app, null, FREE, 0, "process-networks:yes")).isInstanceOf(Match.Fit.class);
    }

    private static String taken(AppBuilder app, String offeredTo, String free) {
        Match match = match(app, null, offeredTo, free, 0, "");
        return match instanceof Match.Fit fit
                ? fit.resources().toString()
                : ((Match.NoFit) match).rejections().get(0).sentence();
    }

    @ParameterizedTest
    @CsvSource({"11-17,true", "17-,true", "21,false", "18-,true", "-,false"})
    void needsAnAgentWithAJdkInTheRange(String range, boolean fits) {
        Match match = match(app().labels(Map.of("SLIPWAY_JDK", range)), null, FREE, 0, "jdk:{17,25}");
        assertThat(match instanceof Match.Fit).isEqualTo(fits);
    }

    @Test
    void reportsTheJavaVersionsOfAnAgent() {
        Match match = match(app().labels(Map.of("SLIPWAY_JDK", "11-17")), null, FREE, 0, "jdk:21");
        assertThat(((Match.NoFit) match).rejections().get(0).sentence())
                .isEqualTo("agent host1 has Java [21], but the app needs Java 11 to 17");
    }

    @Test
    void returnsToItsDataAndItsPorts() {
        AppBuilder app = app().portDefinitions(List.of(port(10000)));
        DataLocation here = new DataLocation(AGENT, "host1", List.of(31007), "claim", Map.of());
        assertThat(((Match.Fit) match(app, here, FREE, 0, "")).ports()).containsExactly(31007);
        DataLocation elsewhere = new DataLocation(new AgentId("a2"), "host2", List.of(31007), "claim", Map.of());
        Rejection rejection =
                ((Match.NoFit) match(app, elsewhere, FREE, 0, "")).rejections().get(0);
        assertThat(rejection.rule()).isEqualTo(RejectReason.NoCorrespondingReservationFound);
        assertThat(rejection.sentence()).contains("which is on agent a2 (host2)");
        DataLocation portTaken = new DataLocation(AGENT, "host1", List.of(31010), "claim", Map.of());
        assertThat(((Match.NoFit) match(app, portTaken, FREE, 0, ""))
                        .rejections()
                        .get(0)
                        .sentence())
                .contains("port 31010 free, which the instance had before");
    }

    @Test
    void doesNotUsePortsKeptForOthers() {
        AppDefinition app =
                app().portDefinitions(List.of(port(10000), port(10001))).build();
        Match match = new Matcher(
                        Requirements.of(app, Set.of("*")),
                        null,
                        new OfferCapacity(
                                new Node(AGENT, "host1", Attributes.NONE),
                                "*",
                                Resources.parse("cpus:4;mem:2048;ports:[31000-31002]")),
                        Map.of(),
                        port -> port != 31001,
                        new FreePorts(0, Set.of()))
                .match();
        assertThat(((Match.NoFit) match).rejections().get(0).sentence()).contains("has 1 free ports, the app needs 2");
    }

    @Test
    void explainsAViolatedConstraint() {
        AppBuilder app = app().constraints(List.of(new Constraint("rack", Constraint.Operator.LIKE, "a")));
        Match match = match(app, null, FREE, 0, "rack:b");
        assertThat(((Match.NoFit) match).rejections().get(0).sentence())
                .isEqualTo("agent host1 violates the constraint [rack LIKE a]: 'b' does not match a");
    }

    private static AppBuilder app() {
        return AppDefinition.of(PathId.absolute("/web")).cpus(1).mem(64);
    }

    private static PortDefinition port(int port) {
        return new PortDefinition(port, "tcp", null, Map.of());
    }

    private static Match.Fit fit(AppBuilder app, String free, int seed) {
        return (Match.Fit) match(app, null, free, seed, "");
    }

    private static List<Rejection> noFit(AppBuilder app, String free) {
        return ((Match.NoFit) match(app, null, free, 0, "")).rejections();
    }

    private static Match match(AppBuilder app, DataLocation dataLocation, String free, int seed, String attributes) {
        return match(app, dataLocation, "*", free, seed, attributes);
    }

    private static Match match(
            AppBuilder app, DataLocation dataLocation, String offeredTo, String free, int seed, String attributes) {
        Requirements requirements = Requirements.of(app.build(), Set.of("*"));
        Matcher matcher = new Matcher(
                requirements,
                dataLocation,
                new OfferCapacity(
                        new Node(AGENT, "host1", Attributes.parse(attributes)), offeredTo, Resources.parse(free)),
                ValueCounts.of(requirements.constraints(), List.of()),
                port -> false,
                new FreePorts(seed, Set.of()));
        return matcher.match();
    }
}
