package io.slipway.access.teamsetup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.TestDoor;
import io.slipway.access.TestKeys;
import io.slipway.access.disk.DiskUse;
import io.slipway.access.names.NameGuard;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.Role;
import io.slipway.access.policy.Policies;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.Teams;
import io.slipway.access.teams.UnixUser;
import io.slipway.access.users.Directory;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real stores of teams, users, secrets and policies on a log in memory; the rest of the cluster is a fake. */
class TeamsApiTest {
    private static final PathId SHOP = PathId.absolute("/shop");
    private static final String ALL = "{'description':'Sells','members':[{'name':'ann','role':'developer'}],"
            + "'groups':[{'name':'sales','role':'viewer'}],'names':[{'name':'host:*.Shop.example'}],'limits':{'cpus':2}}";

    private final MemoryDisk disk = new MemoryDisk();
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> events = new ArrayList<>();
    private SimulatedTime time;
    private MemoryLog log;
    private TeamParts parts;
    private HttpHandler api;
    private Sight sight = Sight.ALL;
    private Grant caller = Grant.of(Role.ADMIN);

    private static final class FakeCluster implements TeamCluster, TeamRemains {
        final Map<String, Quota> quotas = new HashMap<>();
        final List<PathId> jobs = new ArrayList<>();
        final List<PathId> volumes = new ArrayList<>();
        final List<String> active = new ArrayList<>();
        final List<String> unrecorded = new ArrayList<>();
        Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
        int failsAt;

        private CompletableFuture<Void> step(Runnable change) {
            change.run();
            return --failsAt == 0
                    ? CompletableFuture.failedFuture(new NotLeadingException("lost"))
                    : CompletableFuture.allOf();
        }

        @Override
        public CompletableFuture<Inventory> inventory() {
            return step(() -> {})
                    .thenApply(any -> new Inventory(
                            root,
                            jobs,
                            volumes,
                            role -> quotas.getOrDefault(role, Quota.NONE),
                            role -> active,
                            team -> List.of()));
        }

        @Override
        public Optional<DiskUse> disk(String team) {
            return Optional.empty();
        }

        @Override
        public CompletableFuture<Data> data(PathId team) {
            return CompletableFuture.completedFuture(new Data(unrecorded, List.of("/srv on node-1")));
        }

        @Override
        public CompletableFuture<Void> deleteUnrecorded(PathId team) {
            return step(unrecorded::clear);
        }

        @Override
        public CompletableFuture<List<String>> forget(PathId team) {
            return step(() -> {}).thenApply(any -> List.of());
        }

        @Override
        public Optional<Group> groups() {
            return Optional.of(root);
        }

        @Override
        public CompletableFuture<Void> enforceRole(PathId group) {
            return step(() -> root = root.update(group, Instant.EPOCH, one -> one.withEnforceRole(true)));
        }

        @Override
        public CompletableFuture<Void> removeGroup(PathId group) {
            return step(() -> root = root.withoutGroup(group, Instant.EPOCH));
        }

        @Override
        public CompletableFuture<Void> setQuota(String role, Quota quota, boolean force) {
            return step(() -> quotas.put(role, quota));
        }
    }

    @BeforeEach
    void startWithTheBank() {
        start(true);
        settled(parts.users().create("ann", "", "hash", "", List.of(), Precondition.NONE));
        ask(201, "PUT", "/bank", "{'names':[{'name':'service:tools/wiki'}]}");
    }

    private void start(boolean logins) {
        time = new SimulatedTime();
        log = MemoryLog.single(disk);
        ComponentContext context = new ComponentContext(
                time.newLoop("teams"),
                new Ids(new Random(1)),
                new Metrics(),
                (kind, fields) -> events.add(kind + " " + fields[1]));
        Teams teams = Teams.start(context, log);
        Directory users = new Directory(
                context.loop(),
                log,
                context.ids(),
                new Directory.Settings(Duration.ofDays(1), Duration.ofDays(1), Optional.empty()),
                Runnable::run,
                TestKeys::signing);
        parts = new TeamParts(
                teams,
                cluster,
                cluster,
                users,
                logins,
                Secrets.start(context, log),
                Policies.start(context, log, logins, () -> true),
                new NameGuard(teams::view, Set::of, context.metrics()),
                path -> CompletableFuture.allOf());
        api = TeamsApi.start(context, parts).handler();
        log.start();
        time.settle();
    }

    private void restart(boolean logins) {
        log.crash();
        start(logins);
    }

    private <T> T settled(CompletionStage<T> work) {
        time.settle();
        assertThat(work.toCompletableFuture()).isDone();
        return work.toCompletableFuture().join();
    }

    /** The body with single quotes, and the warnings. */
    private String ask(int status, String method, String path, String body) {
        Identity who = new Identity("caller", Identity.Kind.USER, List.of(caller));
        HttpResponse.Full answer = (HttpResponse.Full) settled(api.handle(
                TestDoor.request("", method, "/slipway/v1/teams" + path, body.replace('\'', '"'))
                        .with(Sight.class, sight)
                        .with(Requester.class, new Requester(who, () -> Optional.of(who)))));
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        return answer.text().replace('"', '\'') + answer.headers().all("X-Slipway-Warning");
    }

    private void addSecret(String path) {
        settled(parts.secrets()
                .api(paths -> CompletableFuture.completedFuture(Map.of()))
                .handle(TestDoor.request("", "PUT", "/secrets/v1/secret/default/" + path, "{\"value\":\"v\"}")));
    }

    private List<Grant> grantsOfAnn() {
        return parts.users().accounts().user("ann").orElseThrow().grants();
    }

    @Test
    void creatingAgainChangesNothing() {
        String created = ask(201, "PUT", "/shop", ALL);
        restart(true);
        assertThat(ask(200, "PUT", "/shop", ALL)).isEqualTo(created).isEqualTo(ask(200, "PUT", "/shop", ""));
        assertThat(events).containsExactly("team-created bank", "team-created shop");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void theNextLeaderCompletesARepeatedCreation(int step) {
        cluster.failsAt = step;
        ask(503, "PUT", "/shop", ALL);
        assertThat(grantsOfAnn()).as("members come last").hasSize(step < 4 ? 0 : 1);
        restart(true);
        assertThat(ask(step < 4 ? 201 : 200, "PUT", "/shop", ALL))
                .contains("{'name':'team-shop','uid':70001}", "'limit':{'cpus':2.0}", "host:*.shop.example");
        assertThat(grantsOfAnn()).containsExactly(new Grant(Role.DEVELOPER, SHOP));
        assertThat(parts.teams().view().grantsOfGroups(List.of("sales", "other")))
                .containsExactly(new Grant(Role.VIEWER, SHOP));
        assertThat(cluster.root.group(SHOP).map(Group::enforceRole)).contains(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aLaterTeamInheritsNothingEvenAfterAnInterruptedRemoval(int step) {
        ask(201, "PUT", "/shop", ALL);
        ask(200, "PATCH", "/bank", "{'names':[{'name':'vip:/pay','sharedWith':['shop']}]}");
        settled(parts.users().grant("ann", new Grant(Role.VIEWER, SHOP.child("web")), Precondition.NONE));
        settled(parts.policies()
                .change(state ->
                        new Policies.Changed<>(state.with(SHOP.child("web"), one -> one.withStorage(99)), true)));
        List.of("shop", "shop/key", "shopping/key").forEach(this::addSecret);
        cluster.failsAt = step;
        ask(503, "DELETE", "/shop?wipe=true", "");
        restart(true);
        ask(204, "DELETE", "/shop?wipe=true", "");
        assertThat(cluster.root.group(SHOP)).isEmpty();
        assertThat(ask(201, "PUT", "/shop", ""))
                .contains(
                        "{'name':'team-shop_70002','uid':70002}",
                        "'limit':{}",
                        "'members':[]",
                        "'groups':[]",
                        "'secrets':[]",
                        "'names':[]");
        assertThat(parts.policies().state().policies()).isEmpty();
        assertThat(parts.secrets().find("shopping/key")).isPresent();
    }

    @Test
    void copiesOfVolumesNeedAWipeAndTheReportNamesWhatStays() {
        cluster.unrecorded.add("the volume bank_db@1");
        assertThat(ask(409, "DELETE", "/bank", "")).contains("the volume bank_db@1");
        assertThat(ask(200, "DELETE", "/bank?wipe=true&report=true", ""))
                .contains("/srv on node-1", "A later team does not see them");
        assertThat(cluster.unrecorded).isEmpty();
    }

    @Test
    void removalNamesWhatIsLeft() {
        ask(201, "PUT", "/shop", ALL);
        addSecret("shop/key");
        cluster.volumes.add(SHOP.child("db"));
        assertThat(ask(409, "DELETE", "/shop", "")).contains("the volumes of /shop/db, the secret shop/key", "--wipe");
        cluster.active.add("the task t");
        assertThat(ask(409, "DELETE", "/shop?wipe=true", "")).contains("the task t");
        cluster.jobs.add(SHOP.child("report"));
        assertThat(ask(409, "DELETE", "/shop?wipe=true", "")).contains("the job shop.report");
        assertThat(grantsOfAnn()).hasSize(1);
    }

    @Test
    void aPathWithAppsKeepsItsUserAndSaysWhatChanges() {
        UnixUser user = settled(parts.teams().assignUser(SHOP));
        cluster.root = cluster.root.withApp(AppDefinition.of(SHOP.child("db")).build(), Instant.EPOCH);
        cluster.volumes.add(SHOP.child("gone"));
        assertThat(ask(201, "PUT", "/shop", ""))
                .contains(
                        "'uid':" + user.uid(),
                        "with an earlier role: /shop/db",
                        "from their next start",
                        "left of /shop/gone");
    }

    @Test
    void anUpdateOnlyChangesWhatItNames() {
        ask(404, "PATCH", "/shop", ALL);
        ask(201, "PUT", "/shop", ALL);
        assertThat(
                        ask(
                                200,
                                "PATCH",
                                "/shop",
                                "{'members':[{'name':'ann','role':'viewer'}],'limits':{'mem':64},'names':[{'name':'vip:/cart','sharedWith':['bank']}]}"))
                .contains("Sells", "sales", "{'cpus':2.0,'mem':64.0}", "*.shop.example", "'sharedWith':['bank']");
        assertThat(grantsOfAnn()).containsExactly(new Grant(Role.VIEWER, SHOP));
        assertThat(
                        ask(
                                200,
                                "PATCH",
                                "/shop",
                                "{'remove':{'members':['ann','anne'],'groups':['sales'],'limits':['cpus'],"
                                        + "'names':['host:*.shop.example'],'shares':[{'name':'vip:cart','sharedWith':['bank']}]}}"))
                .contains("'members':[]", "{'mem':64.0}", "vip:cart", "did not have the member 'anne'")
                .doesNotContain("sales", "example", "bank");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            422 | /Shop | {} | lower-case
            422 | /shop/web | {} | top-level group
            400 | /shop | [] | not a JSON object
            400 | /shop | {'member':[]} | field 'member' is unknown
            400 | /shop | {'members':[null]} | members
            400 | /shop | {'members':[{'name':'ann','role':'admin'}]} | developer or viewer
            422 | /shop | {'members':[{'name':'bob','role':'viewer'}]} | slipway auth user add bob
            400 | /shop | {'names':[{'name':'host:a.example/x'}]} | without port and path
            422 | /shop | {'names':[{'name':'port:10001'}]} | assigned to any app
            422 | /shop | {'names':[{'name':'vip:a','sharedWith':['lab']}]} | expected another team
            409 | /shop | {'names':[{'name':'service:tools'}]} | reserved for the team bank
            422 | /shop | {'limits':{'cpu':1}} | quota of 'cpu'
            """)
    void aWrongRequestChangesNothing(int status, String path, String body, String why) {
        assertThat(ask(status, "PUT", path, body)).contains(why);
        assertThat(parts.teams().view().users()).containsOnlyKeys("bank");
    }

    @Test
    void outsidersSeeNoMembersAndNothingOfAHiddenTeam() {
        ask(201, "PUT", "/shop", ALL);
        caller = new Grant(Role.DEVELOPER, PathId.absolute("/bank"));
        assertThat(ask(200, "GET", "/shop", "")).contains("Sells").doesNotContain("ann", "sales");
        sight = new Sight() {
            @Override
            public boolean sees(String path) {
                return path.startsWith("/bank");
            }

            @Override
            public boolean seesTask(String id) {
                return false;
            }
        };
        ask(404, "GET", "/shop", "");
        assertThat(ask(200, "GET", "", "")).contains("bank").doesNotContain("shop");
    }

    @Test
    void aDeletedGroupComesBackWithItsRole() {
        ask(201, "PUT", "/shop", "");
        cluster.root = cluster.root.withoutGroup(SHOP, Instant.EPOCH);
        time.advance(Duration.ofSeconds(2));
        assertThat(cluster.root.group(SHOP).map(Group::enforceRole)).contains(true);
    }

    @Test
    void withoutLoginsATeamSaysWhatItDoesNotDo() {
        restart(false);
        assertThat(ask(422, "PUT", "/shop", ALL)).contains("this cluster has no logins");
        assertThat(ask(201, "PUT", "/shop", "")).contains("only the team's role and quota have an effect");
    }
}
