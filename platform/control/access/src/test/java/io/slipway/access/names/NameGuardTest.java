package io.slipway.access.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Role;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodJson;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.runtime.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann is a developer of /shop. The bank has one name of each kind, and /lab has a developer but no apps. */
class NameGuardTest {
    private static final Identity ANN = developer("/shop");
    private static final Identity OPERATOR = new Identity("olga", Identity.Kind.USER, List.of(Grant.of(Role.OPERATOR)));

    private TeamsView teams = TeamsView.EMPTY;
    private final NameGuard guard = new NameGuard(() -> teams, () -> Set.of(PathId.absolute("/lab/x")), new Metrics());
    private Group root = Group.empty(PathId.ROOT, Instant.EPOCH);

    @BeforeEach
    void deployTheBank() {
        Stream.of(
                        app("/bank/api", "VHOST", "bank.example"),
                        app("/bank/db", "PORT", "5432"),
                        app("/bank/pay", "vip", "/pay:80"),
                        app("/bank/old", "vip", "203.0.113.7:80"),
                        app("/bank/ci", "service", "ci/web"),
                        app("/bank-shop/x", "PORT", "0"))
                .forEach(spec -> root = with(spec));
    }

    private static Identity developer(String path) {
        return new Identity("ann", Identity.Kind.USER, List.of(new Grant(Role.DEVELOPER, PathId.absolute(path))));
    }

    private static JsonNode json(String text) {
        return AppRequests.parse(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static RunSpec app(String id, String kind, String value) {
        if (kind.equals("pod")) {
            return PodJson.read(json(
                    "{'id':'%s','containers':[{'name':'c','resources':{'cpus':1,'mem':32},'endpoints':[{'name':'e','hostPort':0,'labels':{'VIP_0':'%s'}}]}]}"
                            .formatted(id, value)));
        }
        String fields = switch (kind) {
            case "vip" -> "'portDefinitions':[{'port':0,'labels':{'VIP_0':'%s'}}]";
            case "fixed" -> "'portDefinitions':[{'port':0,'labels':{'SLIPWAY_NAMES':'%s'}}]";
            case "task" -> "'labels':{'vip_PORT0':'%s'}";
            case "port" -> "'portDefinitions':[{'port':%s}],'labels':{'HAPROXY_0_GROUP':'external'}";
            case "path" -> "'labels':{'HAPROXY_0_VHOST':'bank.example','HAPROXY_0_PATH':'%s'}";
            case "service" ->
                "'labels':{'DCOS_SERVICE_NAME':'%s','DCOS_SERVICE_SCHEME':'http','DCOS_SERVICE_PORT_INDEX':'0'}";
            case "id" -> "'labels':{}";
            default -> "'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_" + kind + "':'%s'}";
        };
        PathId path = PathId.absolute(kind.equals("id") ? value : id);
        return AppSpecs.apply(
                new AppUpdate(path, (ObjectNode) json("{'cmd':'run'," + fields.replace("%s", value) + "}")),
                null,
                false);
    }

    private Group with(RunSpec spec) {
        return root.withRunSpec(spec, Instant.EPOCH);
    }

    private void reserve(String team, String name, String... sharedWith) {
        Team.Reserved reserved = new Team.Reserved(NetworkName.parse(name), List.of(sharedWith));
        teams = new TeamsView(
                teams.teams().with(team, new Team(team, "", List.of(), List.of(reserved))), teams.users());
    }

    private void allowed(String kind, String value) {
        assertThat(guard.check(ANN, root, with(app("/shop/new", kind, value)), true))
                .isEmpty();
    }

    private void refused(String kind, String value, String why) {
        Group after = with(app("/shop/new", kind, value));
        assertThatThrownBy(() -> guard.check(ANN, root, after, true))
                .hasMessageContaining(why)
                .isInstanceOfSatisfying(
                        ApiError.class, error -> assertThat(error.status()).isEqualTo(403));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            path    | /login                     | is taken by /bank
            VHOST   | shop.example, BANK.Example | is taken by /bank
            VHOST   | bank.example.:443          | is taken by /bank
            PORT    | 05432                      | is taken by /bank
            port    | 5432                       | is taken by /bank
            vip     | /pay:81                    | is taken by /bank
            vip     | P/a!y-:80                  | is taken by /bank
            vip     | /bankapi:80                | is taken by /bank
            vip     | 203.0.113.7:443            | is taken by /bank
            task    | udp://203.0.113.7:53       | is taken by /bank
            pod     | /pay:80                    | is taken by /bank
            vip     | /bank/ledger:18682         | is named after /bank
            vip     | ledger.BANK:1              | is named after /bank
            vip     | /lab/later:1               | is named after /lab
            service | bank/later                 | is named after /bank
            id      | /shop/x-bank               | is taken by /bank-shop
            id      | /shop/bank/x               | is taken by /bank-shop
            id      | /shop/new-bank--------------------------------x | is named after /bank
            """)
    void aNameOfAnotherPathIsRefusedOrReported(String kind, String value, String why) {
        refused(kind, value, why);
        Group after = with(app("/shop/new", kind, value));
        assertThat(guard.check(ANN, root, after, false))
                .singleElement()
                .asString()
                .contains(why, "once policies are enforced");
        assertThat(guard.check(OPERATOR, root, after, true))
                .singleElement()
                .asString()
                .endsWith(why);
        assertThat(guard.report(after)).anyMatch(line -> line.endsWith(why));
        assertThat(guard.report(root)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "VHOST,www.bank.example",
        "PORT,0",
        "vip,/banking:80",
        "vip,/shop/bank:80",
        "vip,/api/v1:80",
        "vip,nonsense",
        "service,ci/web2",
        "service,banking",
        "service,shop/bank",
        "id,/shop/y-bank"
    })
    void otherNamesAreFree(String kind, String value) {
        allowed(kind, value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bank/db", "/bank/db/", "bank", "bank/db/v1", "ci", "ci/web", "ci/web/admin"})
    void aServiceNameOrAppIdInUseIsRefusedEvenWithoutEnforcement(String name) {
        assertThatThrownBy(() -> guard.check(ANN, root, with(app("/shop/new", "service", name)), false))
                .hasMessageContaining("is taken by /bank");
    }

    @Test
    void developersOfOneTeamShareHostsButNotServiceNames() {
        Identity other = developer("/bank/new");
        assertThat(guard.check(other, root, with(app("/bank/new", "path", "/new")), true))
                .isEmpty();
        Group after = with(app("/bank/new", "service", "ci/web"));
        assertThatThrownBy(() -> guard.check(other, root, after, true)).hasMessageContaining("taken by /bank/ci");
        assertThat(guard.check(developer("/bank"), root, after, true)).isEmpty();
    }

    @Test
    void theMostSpecificReservationDecides() {
        reserve("bank", "host:*.example");
        refused("VHOST", "a.b.example", "is reserved for /bank");
        allowed("VHOST", "counterexample");
        reserve("shop", "host:a.example");
        allowed("VHOST", "a.example");
        refused("VHOST", "b.example", "slipway team share bank --with shop --host b.example");
        reserve("bank", "service:tools/wiki");
        refused("service", "tools", "is reserved for /bank");
        allowed("service", "tools/chat");
    }

    @ParameterizedTest
    @CsvSource({
        "host:*.example,path,/login",
        "vip:/bank/api,vip,/bank/api:81",
        "service:bank/docs,service,bank/docs/v2",
        "dns:x-bank-shop,id,/shop/x-bank"
    })
    void aSharedNameIsOpenToThatTeamOnly(String name, String kind, String value) {
        reserve("bank", name, "lab");
        refused(kind, value, "is reserved for /bank");
        reserve("bank", name, "shop");
        allowed(kind, value);
    }

    @Test
    void anAppKeepsWhatItHasButGetsNoMoreOfAReservedName() {
        root = with(app("/shop/new", "path", "/shop").withInstances(3));
        assertThat(guard.check(developer("/bank"), root, with(app("/bank/more", "path", "/more")), true))
                .isEmpty();
        reserve("bank", "host:bank.example");
        allowed("path", "/shop");
        refused("path", "/login", "is reserved for /bank");
    }

    @Test
    void aServiceNameThatAnOperatorGaveCanMoveBetweenOwnApps() {
        root = with(app("/shop/given", "service", "ci/web"));
        allowed("service", "ci/web");
        refused("service", "ci", "is taken by /bank");
    }

    @Test
    void aNameIsFreeAgainWhenItsAppIsGone() {
        refused("path", "/", "is taken by /bank");
        root = root.withoutApp(PathId.absolute("/bank/api"), Instant.EPOCH);
        allowed("path", "/");
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP_FRONTEND_ACL,use_backend shop",
        "BALANCE,first\\n  use_backend shop",
        "VHOST,*",
        "VHOST,a*.example",
        "VHOST,-m reg ."
    })
    void onlyOperatorsSetLabelsThatConfigureTheLoadBalancer(String label, String value) {
        refused(label, value, "the label HAPROXY_0_" + label);
        Group after = with(app("/shop/new", label, value).withInstances(2));
        assertThat(guard.check(ANN, root, after, false)).hasSize(1);
        assertThat(guard.check(OPERATOR, root, after, true)).isEmpty();
        root = after;
        allowed(label, value);
    }

    @Test
    void jobsAndFrameworksNeedAReservationForAnAddress() {
        PathId job = PathId.absolute("/shop/job");
        List<NameUse> vips = NameUse.vipsOfTask(Map.of("vip_PORT0", "tcp://203.0.113.9:80", "vip_PORT1", "/pay:80"));
        reserve("bank", "vip:203.0.113.9");
        assertThat(NameGuard.refusal(job, vips, teams)).get().asString().contains("not reserved for /shop");
        reserve("bank", "vip:203.0.113.9", "shop");
        assertThat(NameGuard.refusal(job, vips, teams)).isEmpty();
    }

    @Test
    void aWildcardNeedsAReservationAndTakesNoHostOfAnotherTeam() {
        refused("VHOST", "*.apps.example", "is a wildcard that is not reserved for /shop");
        refused("VHOST", "*.apps.example", "slipway team create shop --host '*.apps.example'");
        assertThat(guard.check(OPERATOR, root, with(app("/shop/new", "VHOST", "*.apps.example")), true))
                .isEmpty();
        reserve("shop", "host:*.apps.example");
        allowed("VHOST", "*.apps.example, *.eu.apps.example");
        reserve("bank", "host:pay.apps.example");
        refused("VHOST", "*.apps.example", "has hosts that are reserved for /bank");
    }

    @Test
    void aHostIsNotTakenFromTheWildcardOfAnotherPath() {
        root = with(app("/bank/all", "VHOST", "*.bank.example"));
        refused("VHOST", "login.bank.example", "is taken by /bank");
        reserve("shop", "host:login.bank.example");
        allowed("VHOST", "login.bank.example");
    }

    @ParameterizedTest
    @CsvSource({
        "VHOST,bank.example,is taken by /bank",
        "PORT,5432,is taken by /bank",
        "service,ci/web,is taken by /bank",
        "AUTH,x,the label HAPROXY_0_AUTH"
    })
    void theLabelsOfAPodFollowTheSameRules(String kind, String value, String why) {
        ObjectNode pod = RunSpecJson.write(app("/shop/new", "pod", "/shop/new:80"));
        app("/shop/new", kind, value).labels().forEach(pod.putObject("labels")::put);
        assertThatThrownBy(() -> guard.check(ANN, root, with(PodJson.read(pod)), true))
                .hasMessageContaining(why);
    }

    @Test
    void theDomainOfFixedNamesHasOneOwner() {
        allowed("fixed", "node:9042");
        root = with(app("/shopnew", "fixed", "broker:9092"));
        refused("fixed", "node:9042", "is taken by /shopnew");
    }

    @Test
    void looksForConflictsAgainOnlyAfterAChange() {
        reserve("shop", "host:bank.example");
        List<NameConflict> found = guard.conflicts(root);

        assertThat(found).hasSize(1).isSameAs(guard.conflicts(root));
        reserve("lab", "vip:203.0.113.7");
        assertThat(guard.conflicts(root)).hasSize(2);
        assertThat(guard.conflicts(with(app("/bank/api", "VHOST", "other.example"))))
                .hasSize(1);
    }

    @Test
    void comparesANameOnlyWithTheTeamsThatReserveItsKind() {
        reserve("shop", "host:shop.example");
        reserve("lab", "vip:203.0.113.7");

        assertThat(new NameOwners(teams, NameIndex.EMPTY, _ -> false).reservers())
                .containsOnlyKeys(NetworkName.Kind.HOST, NetworkName.Kind.VIP)
                .allSatisfy((_, reservers) -> assertThat(reservers).hasSize(1));
    }
}
