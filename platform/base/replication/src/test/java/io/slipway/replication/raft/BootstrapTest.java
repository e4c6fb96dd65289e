package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.raft.MemberIdentity.Stage;
import io.slipway.runtime.version.Build;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BootstrapTest {
    private static final List<RaftLogConfig.Member> MEMBERS = List.of(
            new RaftLogConfig.Member("1", "host-1", 7071),
            new RaftLogConfig.Member("2", "host-2", 7071),
            new RaftLogConfig.Member("3", "host-3", 7071));

    private static final RaftLogConfig CONFIG = RaftLogConfig.founding(Path.of("log"), "prod", "2", MEMBERS);
    private static final String LIST = Bootstrap.list(CONFIG);
    private static final MemberIdentity OWN = founding("2", "b");

    private static MemberIdentity founding(String member, String folder) {
        return new MemberIdentity("prod", member, folder, Stage.FOUNDING, LIST, Map.of());
    }

    private static MemberIdentity begun(String member, Map<String, String> folders) {
        return new MemberIdentity("prod", member, "of " + member, Stage.BEGUN, LIST, folders);
    }

    private static Bootstrap.Response heard(MemberIdentity identity) {
        return new Bootstrap.Answer(MemberIdentity.decode(identity.encode()));
    }

    private static Bootstrap.Verdict judge(Bootstrap.Response first, Bootstrap.Response third) {
        Map<RaftLogConfig.Member, Bootstrap.Response> heard = new LinkedHashMap<>();
        heard.put(MEMBERS.get(0), first);
        heard.put(MEMBERS.get(2), third);
        return Bootstrap.judge(CONFIG, OWN, heard);
    }

    @Test
    void startsIfAllOthersAreEmptyToo() {
        assertThat(judge(heard(founding("1", "a")), heard(founding("3", "c"))))
                .isEqualTo(new Bootstrap.Begin(Map.of("1", "a", "2", "b", "3", "c")));
    }

    @Test
    void startsIfAnotherStartedWithTheSameFolder() {
        Map<String, String> folders = Map.of("1", "a", "2", "b", "3", "c");
        Bootstrap.Silence silence = new Bootstrap.Silence("nothing listens there");
        assertThat(judge(heard(begun("1", folders)), silence)).isEqualTo(new Bootstrap.Begin(folders));
        assertThat(judge(silence, heard(begun("3", folders)))).isEqualTo(new Bootstrap.Begin(folders));
        assertThat(judge(heard(begun("1", Map.of())), heard(begun("3", folders))))
                .as("a member that was replaced since does not know the founders")
                .isEqualTo(new Bootstrap.Begin(folders));
    }

    @Test
    void isRefusedIfAnotherStartedWithoutThisFolder() {
        Bootstrap.Silence silence = new Bootstrap.Silence("nothing listens there");
        Map<String, String> lost = Map.of("1", "a", "2", "the one before", "3", "c");
        for (Bootstrap.Response other : List.of(heard(begun("1", lost)), heard(begun("1", Map.of())))) {
            assertThat(List.of(judge(other, silence), judge(other, heard(founding("3", "c")))))
                    .allSatisfy(verdict -> assertThat(verdict)
                            .isInstanceOfSatisfying(
                                    Bootstrap.Refuse.class,
                                    refusal -> assertThat(refusal.why())
                                            .contains(
                                                    "'1' at host-1:7071 has the log of cluster 'prod' already",
                                                    "--join",
                                                    "slipway master add 2@host-2:7071 --replace 2")));
        }
        assertThat(judge(silence, heard(begun("3", lost)))).isInstanceOf(Bootstrap.Refuse.class);
    }

    @Test
    void waitsForAllFoundersAndEqualConfigurations() {
        waits(
                new Bootstrap.Silence("nothing listens there"),
                "'1' at host-1:7071 does not answer: nothing listens there");
        waits(
                heard(new MemberIdentity("test", "1", "a", Stage.BEGUN, LIST, Map.of())),
                "belongs to cluster 'test', this member to 'prod'");
        waits(heard(founding("9", "a")), "is '9'");
        waits(heard(new MemberIdentity("prod", "1", "a", Stage.JOINING, "", Map.of())), "was started with --join");
        waits(
                heard(new MemberIdentity("prod", "1", "a", Stage.FOUNDING, "1@host-1:7071", Map.of())),
                "has other founders, 1@host-1:7071, than this member, 1@host-1:7071,2@host-2:7071,3@host-3:7071");
    }

    @Test
    void waitsForAFounderThatIsTooOld() {
        waits(
                heard(new MemberIdentity(
                        "prod",
                        "1",
                        "a",
                        Stage.FOUNDING,
                        LIST,
                        Map.of(),
                        3,
                        Build.parse("0.3.0"),
                        "",
                        StoredKeys.Report.NONE)),
                "master '1' at host-1:7071 runs Slipway 0.3.0");
    }

    private static void waits(Bootstrap.Response first, String why) {
        assertThat(judge(first, heard(founding("3", "c"))))
                .isInstanceOfSatisfying(
                        Bootstrap.Wait.class,
                        waiting -> assertThat(waiting.why()).contains(why));
    }
}
