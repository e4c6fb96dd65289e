package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.volume.EmptyVolumes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No change leaves data behind and creates an empty volume beside it. */
class DataLeftBehindTest {
    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;

    /** A named volume has the name of its first user. */
    private static String definition(String kind, String volume, String name) {
        String source = volume.equals("named") ? "'named':{'name':'" + name + "'}" : "'persistent':{'size':10}";
        return "{'id':'/shop/" + name + "',"
                + (kind.equals("app")
                        ? "'cmd':'db','container':{'type':'MESOS','volumes':[{'containerPath':'data'," + source + "}]}}"
                        : "'volumes':[{'name':'data'," + source
                                + "}],'containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},"
                                + "'exec':{'command':{'shell':'db'}},'volumeMounts':[{'name':'data','mountPath':'data'}]}]}");
    }

    @ParameterizedTest
    @CsvSource({"app,persistent", "app,named", "pod,persistent", "pod,named"})
    void aRenamedAppIsRefusedWithTheWayToKeepItsData(String kind, String volume) {
        releases.live(definition(kind, volume, "db"));
        String renamed = definition(kind, volume, "orders");
        String[] words = {
            "/shop/orders would start with an empty volume", "slipway volume name /shop/db ", kind + " remove /shop/db"
        };

        releases.choices =
                new ReleaseRequest.Choices(ReleaseRequest.OnNewCommit.AUTO, Set.of(TestCluster.id("/shop/db")), false);
        assertThatThrownBy(() -> releases.dryRun(renamed)).hasMessageContainingAll(words);
        assertThatThrownBy(() -> releases.start("", renamed)).hasMessageContainingAll(words);
        assertThatThrownBy(
                        () -> releases.start("", definition(kind, volume, "db").replace("/shop/", "/shop/new/")))
                .hasMessageContainingAll(
                        "slipway volume export /shop/db data.tar.gz", "slipway volume create /shop/new/db")
                .hasMessageNotContaining("volume name");
        assertThat(releases.dryRun(renamed.replace("/shop/", "/lab/")).warnings())
                .as("another team")
                .isEmpty();

        releases.choices = ReleaseRequest.Choices.USUAL;
        assertThat(releases.live(renamed).warnings()).as("a second database").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"persistent", "named"})
    void soIsAnUpdateOfItsGroup(String volume) {
        releases.live(definition("app", volume, "db"));

        String json = "{'apps':[" + definition("app", volume, "orders") + "]}";
        GroupUpdate update = new AppRequests().group(Json.parse(json.replace('\'', '"')), TestCluster.id("/shop"));

        assertThatThrownBy(() -> cluster.await(cluster.api().updateGroup(update, false, TestCluster.PLAIN)))
                .hasMessageContaining("/shop/orders would start with an empty volume");
    }

    @Test
    void aVolumeIsOnlyDroppedForScratchSpace() {
        String first = definition("app", "named", "db");
        releases.live(first);

        assertThatThrownBy(() -> releases.dryRun("{'id':'/shop/db','cmd':'db'}"))
                .hasMessageContainingAll("without its data at data, which is in /shop/db", "'scratch: [data]'");
        assertThatThrownBy(() -> cluster.put("/shop/db", "{'container':null}"))
                .as("by Marathon's route")
                .hasMessageContaining("without its data at data");
        releases.live("{'id':'/shop/db','cmd':'db','labels':{'SLIPWAY_SCRATCH':'data'}}");
        assertThat(releases.live(first.replace("'name':'db'", "'name':'rows'"))
                        .deployment()
                        .remarks())
                .singleElement()
                .asString()
                .contains("starts with an empty volume at data, and /shop/db still exists");
    }

    @Test
    void dataThatWasLeftEarlierIsRefusedUntilItHasAName() {
        releases.live(definition("app", "persistent", "db"));
        cluster.await(cluster.api().deleteApp(TestCluster.id("/shop/db"), false, TestCluster.PLAIN));
        cluster.untilDone();
        String orders = definition("app", "persistent", "orders");

        assertThatThrownBy(() -> releases.dryRun("{'id':'/shop/db','cmd':'db'}"))
                .hasMessageContaining("without its data at data");
        assertThatThrownBy(() -> releases.dryRun(orders))
                .hasMessageContainingAll(
                        "the volume data of /shop/db still exists", "slipway volume name /shop/db NAME");
        String id = cluster.scheduler().snapshot().volumes().get(0).persistenceId();
        cluster.await(cluster.scheduler().volumes(all -> all.naming().rename(id, "/shop/old")));
        assertThat(releases.live(orders).deployment().remarks())
                .singleElement()
                .asString()
                .contains("/shop/old still exists");
    }

    @ParameterizedTest
    @CsvSource({
        "upload,data,true,would have an empty volume",
        "upload,files,false,would start with an empty volume",
        "upload,files,true,the label SLIPWAY_SCRATCH=data",
        "uploads,files,false,"
    })
    void aJobIsCheckedLikeAnApp(String name, String path, boolean hasOtherUser, String refusal) {
        releases.live(definition("app", "named", "uploads"));
        RunSpec before = releases.app("/shop/uploads");
        RunSpec after = releases.dryRun(definition("app", "named", name)
                        .replace("/shop/" + name, "/shop/job")
                        .replace("'data'", "'" + path + "'"))
                .changes()
                .get(0)
                .after();

        Throwable thrown = catchThrowable(() -> EmptyVolumes.checkJob(
                cluster.scheduler().snapshot().volumes(), before, after, hasOtherUser ? List.of(before) : List.of()));

        assertThat(thrown == null ? "accepted" : thrown.getMessage()).contains(refusal == null ? "accepted" : refusal);
    }
}
