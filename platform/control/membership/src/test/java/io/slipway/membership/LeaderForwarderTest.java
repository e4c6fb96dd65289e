package io.slipway.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Peer;
import io.slipway.replication.FormatLevelException;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogListener;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forwarder of master m1 in simulated time, with a log and a leader that the test controls. */
class LeaderForwarderTest {
    /** Not the default, so that the waits have to follow it. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(4);

    private static final URI OTHER = URI.create("http://10.0.0.2:7070");
    private static final Duration SOON = Duration.ofSeconds(1);

    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedLoop loop = time.newLoop("node");
    private final ScriptedLog log = new ScriptedLog();
    private final List<HttpRequest> inside = new ArrayList<>();
    private final List<HttpRequest> asked = new ArrayList<>();
    private final Deque<CompletableFuture<HttpResponse.Full>> answers = new ArrayDeque<>();
    private URI other = OTHER;
    private Optional<String> elected = Optional.empty();
    private boolean complete = true;
    private long majoritySilentMs = 700;
    private final Leadership leadership = new Leadership(
            new Leadership.Self("m1", URI.create("http://10.0.0.1:7070")),
            loop,
            log,
            () -> elected,
            () -> complete,
            () -> majoritySilentMs,
            why -> {});
    private final LeaderForwarder forwarder = new LeaderForwarder(
            TestPaths.ALL,
            leadership,
            request -> {
                inside.add(request);
                if (request.path().equals("/v2/apps/later")) {
                    return CompletableFuture.failedStage(new FormatLevelException("an alert", 3, 2));
                }
                return CompletableFuture.completedStage(HttpResponse.text(200, "inside"));
            },
            loop,
            Leader::new,
            "10.0.0.1:7070",
            new Ids(new Random(1)),
            ELECTION_TIMEOUT);

    /** A log that the test controls. */
    private static final class ScriptedLog implements ReplicatedLog {
        @Nullable
        LogListener listener;

        final Deque<CompletableFuture<Void>> appends = new ArrayDeque<>();

        @Override
        public LogChannel join(String name, LogListener joined) {
            assertThat(name).isEqualTo("node");
            listener = joined;
            return (term, records) -> {
                appends.add(new CompletableFuture<>());
                return Objects.requireNonNull(appends.peekLast());
            };
        }

        LogListener listener() {
            return Objects.requireNonNull(listener);
        }

        @Override
        public void start() {}

        @Override
        public void close() {}
    }

    /** The front door of the leader. */
    private final class Leader implements HttpTransport {
        Leader(URI address) {
            assertThat(address).isEqualTo(other);
        }

        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            asked.add(request);
            CompletableFuture<HttpResponse.Full> prepared = answers.poll();
            return prepared == null
                    ? CompletableFuture.completedFuture(HttpResponse.text(201, "from the leader"))
                    : prepared;
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            throw new AssertionError("nothing is streamed through");
        }
    }

    private void followM2() {
        elected = Optional.of("m2");
        log.listener().committed(List.of(new MasterAddresses().encode(new LeaderRecord("m2", other))));
    }

    private void lead() {
        elected = Optional.of("m1");
        log.listener().leading(1);
        Objects.requireNonNull(log.appends.poll()).complete(null);
    }

    private CompletableFuture<HttpResponse> ask(String method, String path, String... headers) {
        HttpRequest request = HttpRequest.of(method, path, Headers.of(headers), new byte[0]);
        return forwarder
                .handle(request)
                .<HttpResponse>thenApply(answer -> answer)
                .toCompletableFuture();
    }

    private static String text(CompletableFuture<HttpResponse> answer) {
        return ((HttpResponse.Full) answer.join()).text();
    }

    private static String header(CompletableFuture<HttpResponse> answer, String name) {
        return answer.join().headers().first(name).orElse("");
    }

    private static <T> CompletableFuture<T> refused() {
        return CompletableFuture.failedFuture(
                new IOException("nothing listens there", new ConnectException("refused")));
    }

    @Test
    void leaderAnswersAllRequestsItself() {
        lead();

        for (String path : List.of("/v2/apps", "/v2/events", "/mesos/api/v1/scheduler", "/package/search")) {
            assertThat(text(ask("POST", path))).isEqualTo("inside");
        }
        assertThat(header(ask("GET", "/v2/apps"), LeaderForwarder.STALE)).isEmpty();
    }

    @Test
    void withTlsTheLeaderCountsWrongLogins() {
        String path = "/acs/api/v1/auth/login";
        followM2();
        assertThat(text(ask("POST", path))).as("without TLS").isEqualTo("inside");
        other = URI.create("https://10.0.0.2:7070");
        followM2();

        answers.add(CompletableFuture.completedFuture(HttpResponse.message(401, "wrong")));
        answers.add(CompletableFuture.completedFuture(HttpResponse.message(429, "too many")));
        answers.add(CompletableFuture.completedFuture(HttpResponse.message(401, "wrong")));
        assertThat(ask("POST", path).join().status()).isEqualTo(401);
        assertThat(ask("POST", "/login").join().status()).isEqualTo(429);
        assertThat(ask("POST", path, "X-Marathon-Via", "1.1 claimed").join().status())
                .isEqualTo(401);
        assertThat(text(ask("GET", "/login"))).isEqualTo("inside");
        assertThat(asked).hasSize(3);
        assertThat(text(ask("POST", path)))
                .as("its token is signed with a key that is known here")
                .isEqualTo("inside");
        assertThat(asked).hasSize(4);
        answers.add(refused());
        assertThat(text(ask("POST", path))).as("the leader is gone").isEqualTo("inside");
        HttpRequest handedOn = HttpRequest.of("POST", path, Headers.NONE, new byte[0])
                .withPeer(new Peer("prod", Peer.Role.MASTER, "m3"));
        int before = asked.size();
        forwarder.handle(handedOn);
        assertThat(asked).hasSize(before);
    }

    @Test
    void leaderReturnsItsAddressWhereFollowersRedirect() {
        lead();

        assertThat(header(ask("POST", "/mesos/api/v1/agent"), LeaderForwarder.LEADER))
                .isEqualTo("http://10.0.0.1:7070");
        assertThat(header(ask("GET", "/v2/apps"), LeaderForwarder.LEADER)).isEmpty();
    }

    @Test
    void leaderWithoutAMajorityServesOnlyStaleReads() {
        lead();
        majoritySilentMs = 1_300;

        CompletableFuture<HttpResponse> short_ = ask("GET", "/v2/apps");
        CompletableFuture<HttpResponse> mesos = ask("GET", "/mesos/slaves");
        assertThat(text(ask("POST", "/v2/apps"))).isEqualTo("inside");
        assertThat(short_).isNotDone();
        majoritySilentMs = 0;
        time.advance(SOON);
        assertThat(text(short_)).isEqualTo("inside");
        assertThat(header(short_, LeaderForwarder.STALE)).isEmpty();
        assertThat(text(mesos)).isEqualTo("inside");

        majoritySilentMs = 1_300;
        CompletableFuture<HttpResponse> long_ = ask("GET", "/v2/apps");
        time.advance(ELECTION_TIMEOUT.multipliedBy(3));
        assertThat(long_).isNotDone();
        time.advance(ELECTION_TIMEOUT.plus(SOON));
        assertThat(header(long_, LeaderForwarder.STALE)).contains("does not hear from a majority");
    }

    @Test
    void becomesLeaderWhenItsRecordIsDurableAndTheComponentsAreReady() {
        complete = false;
        elected = Optional.of("m1");
        log.listener().leading(1);
        assertThat(leadership.leader()).isEqualTo(new LeaderLocation.Unknown("this master is taking over", true));

        Objects.requireNonNull(log.appends.poll()).complete(null);
        assertThat(leadership.leader()).isInstanceOf(LeaderLocation.Unknown.class);

        complete = true;
        assertThat(leadership.leader()).isEqualTo(new LeaderLocation.Local());

        log.listener().following();
        assertThat(leadership.leader()).isInstanceOf(LeaderLocation.Unknown.class);
    }

    @Test
    void knowsTheAddressOfALeaderFromAnEarlierTerm() {
        followM2();
        log.listener()
                .committed(List.of(
                        new MasterAddresses().encode(new LeaderRecord("m3", URI.create("http://10.0.0.3:7070")))));
        assertThat(leadership.leader()).as("heard of neither yet").isEqualTo(new LeaderLocation.Remote("m2", OTHER));

        elected = Optional.of("m4");
        assertThat(leadership.leader())
                .isEqualTo(new LeaderLocation.Unknown(
                        "master 'm4' is the leader, and its address is not known yet", true));
    }

    @Test
    void followerForwardsRequestsToTheLeader() {
        followM2();

        CompletableFuture<HttpResponse> answer = ask(
                "PUT",
                "/v2/apps/a?force=true",
                "Host",
                "m1",
                "Origin",
                "http://m1",
                "Authorization",
                "x",
                "Sec-Y",
                "z");

        assertThat(answer.join().status()).isEqualTo(201);
        assertThat(inside).isEmpty();
        HttpRequest sent = asked.get(0);
        assertThat(sent.path()).isEqualTo("/v2/apps/a");
        assertThat(sent.query().first("force")).contains("true");
        assertThat(sent.headers().first("X-Marathon-Via")).contains("1.1 10.0.0.1:7070");
        assertThat(sent.headers().first("Authorization")).contains("x");
        for (String own : List.of("Host", "Origin", "Sec-Y")) {
            assertThat(sent.headers().first(own)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/v2/events?event_type=a%20b, 302, http://10.0.0.2:7070/v2/events?event_type=a%20b",
        "/service/marathon/v2/events, 302, http://10.0.0.2:7070/service/marathon/v2/events",
        "/mesos/api/v1/scheduler, 307, //10.0.0.2:7070/mesos/api/v1/scheduler",
        "/mesos/master/api/v1/scheduler, 307, //10.0.0.2:7070/mesos/master/api/v1/scheduler",
        "/mesos/api/v1/agent, 307, //10.0.0.2:7070/mesos/api/v1/agent"
    })
    void followerRedirectsStreamsToTheLeader(String path, int status, String location) {
        followM2();

        CompletableFuture<HttpResponse> answer = ask("GET", path);

        assertThat(answer.join().status()).isEqualTo(status);
        assertThat(header(answer, "Location")).isEqualTo(location);
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/ping",
                "/metrics",
                "/metrics/prometheus",
                "/mesos/health",
                "/mesos/master/version",
                "/service/marathon/ping"
            })
    void everyMasterAnswersRequestsAboutItself(String path) {
        followM2();

        assertThat(text(ask("GET", path))).isEqualTo("inside");
        assertThat(asked).isEmpty();
    }

    @Test
    void followerAnswersClientsThatAcceptStaleReads() {
        followM2();

        CompletableFuture<HttpResponse> answer = ask("GET", "/v2/apps", "Cache-Control", "max-stale");

        assertThat(text(answer)).isEqualTo("inside");
        assertThat(header(answer, LeaderForwarder.STALE)).isEqualTo("the request accepts stale responses");
        assertThat(text(ask("GET", "/mesos/slaves", "Cache-Control", "max-stale")))
                .isEqualTo("from the leader");
        assertThat(text(ask("PUT", "/v2/apps", "Cache-Control", "max-stale"))).isEqualTo("from the leader");
    }

    @Test
    void requestsWaitForALeader() {
        CompletableFuture<HttpResponse> write = ask("POST", "/v2/apps");
        CompletableFuture<HttpResponse> read = ask("GET", "/v2/apps");
        time.advance(SOON);
        assertThat(write).isNotDone();
        assertThat(read).isNotDone();

        followM2();
        time.advance(SOON);

        assertThat(text(write)).isEqualTo("from the leader");
        assertThat(text(read)).isEqualTo("from the leader");
    }

    @Test
    void withoutALeaderWritesAreRefusedAndReadsAreStale() {
        CompletableFuture<HttpResponse> write = ask("POST", "/v2/apps");
        CompletableFuture<HttpResponse> read = ask("GET", "/v2/apps");
        time.advance(ELECTION_TIMEOUT.multipliedBy(4).plus(SOON));

        assertThat(write.join().status()).isEqualTo(503);
        assertThat(header(write, "Retry-After")).isEqualTo("1");
        assertThat(text(write)).contains("have not elected a leader yet", "Nothing was changed");
        assertThat(text(read)).isEqualTo("inside");
        assertThat(header(read, LeaderForwarder.STALE)).contains("have not elected a leader");
        assertThat(ask("POST", "/v2/apps").join().status())
                .as("who comes later does not wait again")
                .isEqualTo(503);
        assertThat(ask("GET", "/mesos/slaves").join().status()).isEqualTo(503);
    }

    @Test
    void retriesRequestsThatDidNotReachTheLeader() {
        followM2();
        answers.add(refused());
        answers.add(refused());

        CompletableFuture<HttpResponse> write = ask("POST", "/v2/apps");
        assertThat(write).isNotDone();
        time.advance(SOON);

        assertThat(text(write)).isEqualTo("from the leader");
        assertThat(asked).hasSize(3);
    }

    @Test
    void repeatsAnInterruptedChangeOfAppsWithItsKey() {
        followM2();
        answers.add(CompletableFuture.failedFuture(new IOException("the connection broke")));
        CompletableFuture<HttpResponse> write = ask("POST", "/v2/apps");
        assertThat(write).isNotDone();
        time.advance(SOON);

        assertThat(text(write)).isEqualTo("from the leader");
        assertThat(asked).hasSize(2);
        assertThat(asked.get(0).headers().first("Idempotency-Key"))
                .isPresent()
                .isEqualTo(asked.get(1).headers().first("Idempotency-Key"));

        ask("PUT", "/v2/apps/a", "Idempotency-Key", "mine");
        assertThat(asked.get(2).headers().all("Idempotency-Key")).containsExactly("mine");
    }

    @Test
    void givesChangesOfPodsAKeyButNotTheKillingOfTheirInstances() {
        followM2();
        ask("PUT", "/v2/pods/a");
        ask("DELETE", "/v2/pods/a::instances/b");
        assertThat(asked.get(0).headers().first("Idempotency-Key")).isPresent();
        assertThat(asked.get(1).headers().first("Idempotency-Key")).isEmpty();
    }

    @Test
    void repeatsAChangeWhenTheLeaderLosesLeadership() {
        followM2();
        answers.add(
                CompletableFuture.completedFuture(HttpResponse.message(503, "Whether it took effect is not known")));
        answers.add(
                CompletableFuture.completedFuture(HttpResponse.message(503, "Whether it took effect is not known")));
        CompletableFuture<HttpResponse> change = ask("PUT", "/v2/apps/a");
        CompletableFuture<HttpResponse> other = ask("DELETE", "/v2/apps/a/tasks");
        time.advance(SOON);

        assertThat(text(change)).isEqualTo("from the leader");
        assertThat(other.join().status()).as("nobody remembers it").isEqualTo(503);
    }

    @Test
    void reportsAnUnknownOutcomeWhenNoLeaderAnswersInTime() {
        followM2();
        for (int i = 0; i < 200; i++) {
            answers.add(CompletableFuture.failedFuture(new IOException("the connection broke")));
        }
        CompletableFuture<HttpResponse> write = ask("POST", "/v2/apps");
        time.advance(ELECTION_TIMEOUT.multipliedBy(4).plus(SOON));

        assertThat(write.join().status()).isEqualTo(502);
        assertThat(text(write)).contains("Whether the request took effect is not known");
    }

    @Test
    void repeatsInterruptedReadsButNotWrites() {
        followM2();
        answers.add(CompletableFuture.failedFuture(new IOException("the connection broke")));
        answers.add(CompletableFuture.failedFuture(new IOException("the connection broke")));

        CompletableFuture<HttpResponse> write = ask("POST", "/package/install");
        CompletableFuture<HttpResponse> read = ask("GET", "/v2/apps");
        time.advance(SOON);

        assertThat(write.join().status()).isEqualTo(502);
        assertThat(text(write)).contains("Whether the request took effect is not known");
        assertThat(header(write, "Retry-After")).isEmpty();
        assertThat(text(read)).isEqualTo("from the leader");
    }

    @Test
    void abandonsAHangingLeaderOnceAnotherIsElected() {
        followM2();
        answers.add(new CompletableFuture<>());
        answers.add(new CompletableFuture<>());
        CompletableFuture<HttpResponse> write = ask("POST", "/package/install");
        CompletableFuture<HttpResponse> read = ask("GET", "/v2/apps");
        time.advance(Duration.ofSeconds(30));
        assertThat(write).isNotDone();

        elected = Optional.of("m3");
        time.advance(Duration.ofSeconds(2));

        assertThat(write).as("the old one may hand over, and still answer").isNotDone();
        assertThat(text(read)).isEqualTo("inside");
        assertThat(header(read, LeaderForwarder.STALE)).contains("is no longer the leader");
        time.advance(Duration.ofSeconds(4));
        assertThat(write.join().status()).isEqualTo(502);
        assertThat(text(write)).contains("is no longer the leader");
    }

    @Test
    void retriesWhenTheAskedMasterIsNotTheLeader() {
        followM2();
        CompletableFuture<HttpResponse> second = ask("POST", "/v2/apps", "X-Marathon-Via", "1.1 10.0.0.3:7070");
        assertThat(second.join().status()).isEqualTo(503);
        assertThat(asked).isEmpty();

        answers.add(CompletableFuture.completedFuture((HttpResponse.Full) second.join()));
        CompletableFuture<HttpResponse> first = ask("POST", "/v2/apps");
        time.advance(SOON);

        assertThat(text(first)).isEqualTo("from the leader");
    }

    @Test
    void aStoppingMasterRefusesRequests() {
        lead();
        leadership.close();

        CompletableFuture<HttpResponse> write = ask("POST", "/v2/apps");

        assertThat(write.join().status()).isEqualTo(503);
        assertThat(text(write)).contains("this master is stopping");
    }

    @Test
    void tellsTheUserToFinalizeIfAChangeNeedsAHigherFormatLevel() {
        lead();
        CompletableFuture<HttpResponse> answer = ask("PUT", "/v2/apps/later");
        time.advance(SOON);

        HttpResponse.Full refusal = (HttpResponse.Full) answer.join();
        assertThat(refusal.status()).isEqualTo(422);
        assertThat(refusal.text()).contains("an alert needs format level 3", "slipway install finalize");
    }
}
