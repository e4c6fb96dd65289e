package io.slipway.access.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTest {
    private static final PathId APP = PathId.absolute("/shop/api");

    /** @param rules such as {@code /shop +root, / -registry}, in the order in which they are set */
    private static PolicyState state(String rules) {
        PolicyState state = PolicyState.EMPTY;
        for (String rule : rules.split(", ")) {
            String[] words = rule.split(" ");
            state = state.with(
                    PathId.absolute(words[0]),
                    policy -> policy.with(new Rule(words[1].startsWith("+"), Permit.parse(words[1].substring(1)))));
        }
        return state;
    }

    private static String refused(Wishes wishes) {
        return wishes.list().stream()
                .map(Wish::permit)
                .filter(permit -> !Baseline.allows(permit))
                .map(Permit::toString)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /shop +root                                      | root                       | true
            /shopping +root, /shop/api/x +root               | root                       | false
            /shop +user                                      | root                       | false
            /shop/api +root, / -root                         | root                       | true
            /shop +root, /shop -root                         | root                       | false
            / +capability, / -capability=SYS_ADMIN           | capability=ALL             | false
            / +capability, / -capability=SYS_ADMIN           | capability=cap_net_admin   | true
            / +host-path-ro=/srv                             | host-path-ro=/srv//a/.     | true
            / +host-path-ro=/srv                             | host-path-ro=/srv2         | false
            / +host-path-ro=/srv                             | host-path=/srv             | false
            / +host-path=/srv                                | host-path-ro=/srv          | true
            / +host-path=/srv                                | host-path-ro=/srv/a        | false
            / +host-path-ro=/srv, / -host-path=/srv/keys     | host-path-ro=/srv          | false
            / -registry, / +registry=r.example               | registry=r.example/a       | true
            / -registry, / +registry=r.example               | registry=r.example.org/a   | false
            / +volume=shop-*                                 | volume=shop-db             | true
            / +parameter=sysctl                              | parameter=sysctl:net.x     | true
            / +parameter=memory                              | parameter=memory-swap      | false
            / +priority=900, /shop +priority=50              | priority=60                | false
            / +priority=900, / -priority=500                 | priority=499               | true
            / +priority=900, / -priority=500                 | priority=500               | false
            / +priority=900, / -priority=900                 | priority=101               | false
            / -priority                                      | priority=0                 | false
            """)
    void theNearestAndNewestRuleDecides(String rules, String wanted, boolean allowed) {
        assertThat(state(rules).allows(APP, Permit.parse(wanted))).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            privileged   | ''                      | privileged
            privileged   | false                   | ''
            u            | root                    | ''
            cap-add      | all                     | capability
            cap-add      | CHOWN                   | ''
            v            | /srv:/x:ro              | host-path-ro=/srv
            volume       | /srv:/x:ro,z            | host-path=/srv
            volume       | ../a:/x                 | host-path=/
            volumes-from | other                   | parameter=volumes-from
            net          | container:other         | host-namespace=container
            ipc          | host                    | host-namespace=ipc
            userns       | host                    | host-namespace=userns
            security-opt | seccomp={}              | seccomp=unconfined
            security-opt | apparmor=unconfined     | parameter=security-opt:apparmor:unconfined
            security-opt | no-new-privileges:true  | ''
            security-opt | no-new-privileges=false | parameter=security-opt:new-privileges
            ulimit       | nofile=1024             | ''
            ulimit       | rtprio=99               | parameter=ulimit:rtprio
            m            | 64g                     | parameter=memory
            p            | 80:80                   | parameter=publish
            """)
    void parametersNeedThePowerThatTheyGive(String key, String value, String needed) {
        Wishes wishes = new Wishes();
        wishes.parameter("field", key, value);
        assertThat(refused(wishes)).isEqualTo(needed);
    }

    @Test
    void findsPowersInFieldsThatDoNotNameThem() {
        Wishes wishes = new Wishes();
        wishes.hostPath("field", "data", false, false);
        wishes.limit("field", "mem", 128.0, Resources.parse("mem:32"));
        assertThat(refused(wishes)).isEmpty();

        wishes.hostPath("field", "data", false, true);
        wishes.engineVolume("field", "data", "local", Set.of("device"));
        wishes.memory("field", 0, null);
        wishes.user("field", "00");
        assertThat(refused(wishes)).isEqualTo("volume=data host-path=/ unlimited=mem root");
    }

    @ParameterizedTest
    @CsvSource({
        "nginx:1.27@sha256:00, docker.io/library/nginx",
        "r.example, docker.io/library/r.example",
        "index.docker.io/shop/api, docker.io/shop/api",
        "r:5000/api:1, r:5000/api",
        "localhost/api, localhost/api"
    })
    void imagesHaveTheNameThatEnginesGiveThem(String image, String name) {
        Wishes wishes = new Wishes();
        wishes.image("field", image);
        assertThat(wishes.list()).containsExactly(new Wish("field", new Permit(Power.REGISTRY, name)));
    }

    @Test
    void theCommandForAdminsQuotesValues() {
        assertThat(Wish.command(APP, List.of(new Wish("field", new Permit(Power.HOST_PATH, "/ann's $HOME")))))
                .isEqualTo("slipway policy allow /shop/api 'host-path=/ann'\\''s $HOME'");
    }

    @Test
    void recordsAndSnapshotsKeepEverything() {
        PolicyState state = state("/ -registry, / +registry=r.example, /shop +root")
                .withSwitches(true, true)
                .with(APP, policy -> policy.asConfined().withStorage(3));
        PolicyCore core = new PolicyCore();
        PolicyState.EMPTY.recordsTo(state).forEach(record -> core.apply(core.decode(core.encode(record))));
        PolicyCore restored = new PolicyCore();
        restored.restore(core.snapshot());
        assertThat(restored.state()).isEqualTo(state);
    }

    @Test
    void theNearestRuleBoundsWhatAnAppProtects() {
        PolicyState state = PolicyState.EMPTY
                .with(PathId.absolute("/lab"), policy -> policy.with(new Rule(false, Permit.parse("protected"))))
                .with(PathId.absolute("/lab/web"), policy -> policy.with(new Rule(true, Permit.parse("protected=50"))));

        assertThat(Stream.of("/shop", "/lab/batch", "/lab/web")
                        .map(PathId::absolute)
                        .map(state.withSwitches(true, false)::protectedPercent))
                .containsExactly(100, 0, 50);
        assertThat(state.protectedPercent(PathId.absolute("/lab/web")))
                .as("while policies are only reported")
                .isEqualTo(100);
    }
}
