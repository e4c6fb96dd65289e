package io.slipway.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Volumes;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The effects of transfers, for scripted answers. {@code TransferScenariosTest} has a real scheduler answer.
 */
class TransferRunTest {
    private static final PathId APP = PathId.absolute("/db");
    private static final VolumeLocation OLD = at("old", "a");
    private static final VolumeLocation COPY = at("copy", "b");
    private static final Fleet FLEET = new Fleet(
            Stream.of("a", "b")
                    .map(id -> new Fleet.Member(new AgentId(id), id, Attributes.NONE, Resources.EMPTY, true))
                    .toList(),
            new Headroom(Map.of(), Map.of()),
            true);
    private static final String UNCHANGED = ". The volume is unchanged";
    private static final String UNCERTAIN = ". No data is lost; 'slipway volume list' shows whether it took effect";

    /** By the name of a question. A text is the reason for which it fails. */
    private final Map<String, Object> answers = new HashMap<>();

    private final List<String> trace = new ArrayList<>();
    private VolumeLocation volume = OLD;
    private List<String> unloaded = List.of();
    private int failing = -1;
    private int questions;

    @Test
    void aMoveDeletesTheOldFolderLast() {
        assertThat(run("move")).isEqualTo(new Effect.End(true, ""));
        assertThat(trace)
                .containsSubsequence(
                        "open write b",
                        "close write",
                        "stop",
                        "isStopped",
                        "open write b",
                        "open read a",
                        "offer write",
                        "close read",
                        "install write",
                        "read write",
                        "close write",
                        "relocate",
                        "isStopped",
                        "exchange",
                        "release",
                        "delete old")
                .doesNotContain("delete copy");
    }

    @Test
    void whereverAMoveFailsItCleansUpAndDeletesNothingThatMayBeInUse() {
        run("move");
        int all = questions;
        for (failing = 0; failing < all - 1; failing++) {
            Effect.End end = run("move");
            boolean asked = trace.contains("exchange");

            assertThat(end).isEqualTo(new Effect.End(false, "lost" + (asked ? UNCERTAIN : UNCHANGED)));
            assertThat(trace).doesNotContain("delete old");
            assertThat(trace.contains("release")).isEqualTo(trace.contains("stop"));
            assertThat(trace.contains("delete copy")).as("%s", trace).isEqualTo(!asked && count("open write") == 2);
            assertThat(count("close")).isEqualTo(count("opened"));
        }
    }

    @Test
    void aMoveIsDoneAlthoughTheOldFolderStays() {
        answers.put("delete old", "lost");

        assertThat(run("move"))
                .isEqualTo(new Effect.End(
                        true, "the old data may be left on a; 'slipway volume list --orphans' shows it"));
    }

    @Test
    void noInstanceStopsForATargetThatFailsOrAServiceInDanger() {
        answers.put("endangersService", true);
        assertThat(run("move").message()).startsWith("another node of /db is down");
        assertThat(trace).doesNotContain("stop");

        answers.clear();
        answers.put("open write b", "its disk is full");
        assertThat(run("move").message()).isEqualTo("its disk is full" + UNCHANGED);
        assertThat(trace).doesNotContain("stop");
    }

    @Test
    void filesThatChangeWhileTheyAreCopiedAreNotInstalled() {
        answers.put("read read", output(1));

        assertThat(run("move").message()).isEqualTo("files of old changed while they were copied" + UNCHANGED);
        assertThat(trace).doesNotContain("install write");
    }

    @Test
    void aRestoreStopsTheInstanceOnlyForACompleteArchive() {
        assertThat(run("restore").done()).isTrue();
        assertThat(trace)
                .containsSubsequence(
                        "open write a",
                        "share",
                        "read write",
                        "stop",
                        "isStopped",
                        "install write",
                        "close write",
                        "release")
                .doesNotContain("exchange");

        answers.put("read write", "it is damaged");
        assertThat(run("restore").message()).isEqualTo("it is damaged" + UNCHANGED);
        assertThat(trace).doesNotContain("stop");
    }

    @Test
    void aRestoreThatFailsWhileItInstallsMayHaveTakenEffect() {
        answers.put("install write", "lost");

        assertThat(run("restore").message()).isEqualTo("lost" + UNCERTAIN);
        assertThat(trace).endsWith("close write", "release");
    }

    @Test
    void aLostVolumeIsRestoredFromABackupOnAnotherNode() {
        volume = OLD.asLost();

        assertThat(run(core(new Volumes.Order(
                                "restore",
                                "old",
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                new Volumes.FromBackup("/db", "old", 3))))
                        .done())
                .isTrue();
        assertThat(trace)
                .containsSubsequence("findbackup", "open restore b", "install restore", "exchange", "release")
                .doesNotContain("share", "delete old");
    }

    @Test
    void aClientWithTheLabelBlocksARestore() {
        answers.put("blockersOfRestore", List.of(PathId.absolute("/reader")));

        assertThat(run("restore").message()).startsWith("/reader would mix the restored data");
        assertThat(count("open")).isZero();
    }

    @Test
    void aBackupChecksThatTheInstanceHasStayedStopped() {
        assertThat(run("backup")).isEqualTo(new Effect.End(true, ""));
        assertThat(trace)
                .containsSubsequence("stop", "isStopped", "open read a", "share", "isStopped", "close read", "release");
    }

    @Test
    void aLiveBackupStopsNothingAndReportsChangedFiles() {
        answers.put("watch", new Effect.Client(false, Duration.ZERO, 1, null));

        assertThat(run(core(new Volumes.Order("backup", "old", null, true, null, null, null, null, null))))
                .isEqualTo(
                        new Effect.End(true, "files changed while they were read, so the archive may be inconsistent"));
        assertThat(trace).doesNotContain("stop");
    }

    @Test
    void itEndsWhenItsClientCancelsFallsSilentOrCannotRead() {
        Map.of(
                        new Effect.Client(true, Duration.ZERO, null, null), "it was cancelled",
                        new Effect.Client(false, Duration.ofSeconds(46), null, null), "its client was silent for 45 s",
                        new Effect.Client(false, Duration.ZERO, null, "the command is gone"), "the command is gone")
                .forEach((client, message) -> {
                    answers.put("watch", client);
                    assertThat(run("backup")).isEqualTo(new Effect.End(false, message + UNCHANGED));
                    assertThat(trace).endsWith("release");
                });
    }

    @Test
    void aDumpThatIsNotLoadedIsAcceptedButNotMoved() {
        assertThat(run("accept").message()).isEqualTo("it had no restored files that waited to be loaded");
        assertThat(trace).isEmpty();

        unloaded = List.of("all.sql");
        assertThat(run("move").message()).startsWith("old has a restored dump that is not loaded yet");
        assertThat(run("accept").done()).isTrue();
        assertThat(trace).containsExactly("accept old");
    }

    @Test
    void aHostPathIsRefusedAtOnce() {
        volume = VolumeLocation.ofHostPaths("old", APP, "/srv", OLD.node());

        assertThatThrownBy(() -> run("backup")).hasMessageStartingWith("Slipway does not copy");
    }

    @Test
    void aNewVolumeGetsItsNameWhenItsContentIsComplete() {
        Volumes.Order upload = new Volumes.Order("create", "/db/files", null, null, null, "b", null, true, null);

        assertThat(run(new Creation(upload, APP, "marathon", List.of(), "1234abcd"))
                        .done())
                .isTrue();
        assertThat(trace)
                .containsSubsequence("requireFree", "open write b", "share", "install write", "close write", "create");

        answers.put("install write", "lost");
        assertThat(run(new Creation(upload, APP, "marathon", List.of(), "1234abcd")))
                .isEqualTo(new Effect.End(false, "lost"));
        assertThat(trace).endsWith("close write").doesNotContain("create");
    }

    @Test
    void theVolumeOfAnEngineIsCopiedUnlessTheMastersKnowIt() {
        Volumes.Order order =
                new Volumes.Order("create", "/db/files", null, null, null, "b", "compose_files", null, null);

        answers.put("findinengines", inEngine(null));
        assertThat(run(new Creation(order, APP, "marathon", List.of(), "1234abcd"))
                        .done())
                .isTrue();
        assertThat(trace)
                .containsSubsequence("open write b", "open export a", "close export", "install write", "create");

        answers.put("findinengines", inEngine("known"));
        assertThat(run(new Creation(order, APP, "marathon", List.of(), "1234abcd"))
                        .done())
                .isTrue();
        assertThat(trace).containsExactly("requireFree", "findinengines", "readfleet", "create", "find");
    }

    private static Volumes.EngineVolumes inEngine(@Nullable String id) {
        return new Volumes.EngineVolumes(
                List.of(new Volumes.EngineVolume("compose_files", "a", "a", List.of(), Optional.ofNullable(id))),
                List.of());
    }

    private static VolumeLocation at(String id, String agent) {
        return new VolumeLocation(id, APP, 0, "data", new AgentId(agent), agent, List.of(), false, null);
    }

    private static AgentVolumes.Output output(int exitCode) {
        return new AgentVolumes.Output(1, List.of(new AgentVolumes.Piece("stdout", "eA==")), exitCode, null);
    }

    private VolumeCatalog.Found found() {
        Volumes.Volume row = new Volumes.Volume(
                "old",
                "/db",
                Optional.of(0L),
                "data",
                "in-use",
                "",
                "a",
                "a",
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "/old",
                "persistent",
                List.of(),
                List.of("/db"),
                Optional.empty(),
                true,
                Optional.empty());
        VolumeOperations.Known known = new VolumeOperations.Known(volume, null, null, true, List.of(), List.of());
        VolumeCalls.Stored stored = new VolumeCalls.Stored("old", "/old", null, 0, null, null, unloaded);
        return new VolumeCatalog.Found(
                "marathon", List.of(new VolumeCatalog.Item(row, known, stored, false)), List.of());
    }

    private TransferCore core(Volumes.Order order) {
        return new TransferRun(order, found(), ChangeReview.NONE, Instant.EPOCH, "1234abcd");
    }

    private Effect.End run(String kind) {
        return run(core(new Volumes.Order(kind, "old", null, null, null, null, null, null, null)));
    }

    private Effect.End run(TransferCore core) {
        trace.clear();
        List<Effect> effects = core.start();
        for (questions = 0; questions < 100; questions++) {
            Effect last = effects.get(effects.size() - 1);
            assertThat(effects.subList(0, effects.size() - 1))
                    .noneMatch(one -> one instanceof Effect.Question || one instanceof Effect.End);
            effects.stream()
                    .map(TransferRunTest::name)
                    .filter(name -> !name.matches("progress|copied|event|end"))
                    .forEach(trace::add);
            if (last instanceof Effect.End end) {
                return end;
            }
            Object answer = questions == failing ? "lost" : answers.getOrDefault(name(last), usualAnswer(last));
            if (answer instanceof Effect.Session) {
                trace.add("opened");
            }
            effects = answer instanceof String reason ? core.failed(reason) : core.answered(answer);
        }
        throw new AssertionError("it does not end: " + trace);
    }

    private long count(String start) {
        return trace.stream().filter(one -> one.startsWith(start)).count();
    }

    /** A session has the verb that opened it as its id. */
    private static String name(Effect effect) {
        String type = effect.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        if (effect instanceof Effect.Decide<?> decide) {
            return decide.name();
        } else if (effect instanceof Effect.Change change) {
            return change.verb() + " " + change.volume().id();
        } else if (effect instanceof Effect.Open open) {
            return "open " + open.verb() + " " + open.agent().host();
        } else if (effect instanceof Effect.Read read) {
            return "read " + read.session().id();
        } else if (effect instanceof Effect.Offer offer) {
            return "offer " + offer.session().id();
        } else if (effect instanceof Effect.Install install) {
            return "install " + install.session().id();
        }
        return effect instanceof Effect.Close close ? "close " + close.session().id() : type;
    }

    private Object usualAnswer(Effect question) {
        if (question instanceof Effect.Open open) {
            return new Effect.Session(open.agent(), open.verb());
        } else if (question instanceof Effect.Change change) {
            return change.volume();
        }
        return switch (name(question).replaceFirst(" .*", "")) {
            case "watch" -> new Effect.Client(false, Duration.ZERO, 0, null);
            case "find" -> found();
            case "findbackup" ->
                new BackupCalls.Repository(new BackupCalls.Location("/backups", "", "", "", "", ""), "old", "password");
            case "readfleet" -> FLEET;
            case "inventory" -> new VolumeOperations.Inventory("marathon", List.of());
            case "together" -> List.of(OLD);
            case "relocate", "exchange" -> List.of(COPY);
            case "blockersOfRestore" -> List.of();
            case "endangersService" -> false;
            case "holdFor" -> new VolumeHolds.Hold(APP, 0, Set.of("old"), "a test");
            case "read" -> output(0);
            case "install" -> new VolumeCalls.Session("write");
            case "create" -> COPY;
            default -> true;
        };
    }
}
