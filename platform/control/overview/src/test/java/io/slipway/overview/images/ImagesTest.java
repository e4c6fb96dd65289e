package io.slipway.overview.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Images;
import io.slipway.http.RegistryKey;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.PullLogin;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImagesTest {
    private static final String ADDRESS = "10.0.0.1:31500";
    private static final RunSpec WEB = app("{'id':'/shop/web','container':{'type':'DOCKER','docker':{'image':'web'}}}");

    private final Map<String, String> secrets = new HashMap<>();
    private final RegistryLogins logins = new RegistryLogins(
            path -> Optional.ofNullable(secrets.get(path)),
            app -> app.segments().size() == 1,
            team -> Optional.of(Instant.ofEpochMilli(7)).filter(any -> team.equals("again")));
    private Group root = Group.empty(PathId.ROOT, Instant.EPOCH);

    ImagesTest() {
        logins.follow(() -> root);
    }

    private static RunSpec app(String json) {
        return AppSpecs.apply(
                new AppRequests().app(Json.parse(json.replace('\'', '"')), null, AppRequests.Kind.WHOLE), null, false);
    }

    private void install(String id, boolean label, String address) {
        root = root.withRunSpec(
                app("{'id':'/" + id + "','cmd':'true','labels':{'SLIPWAY_REGISTRY':'" + label + "'}}"), Instant.EPOCH);
        secrets.put(id + "/task-logins", "{\"key\":\"" + id + "\",\"addresses\":[\"" + address + "\"]}");
    }

    private Optional<String> login(String owner, String registry) {
        return PullLogin.path(owner, registry + "/any/web:1").flatMap(logins::find);
    }

    @Test
    void aTaskGetsTheLoginOfItsTeamAndOnlyForARegistryOfTheCluster() {
        install("registry", true, ADDRESS);
        assertThat(login("/shop/qa/web", ADDRESS))
                .get()
                .asString()
                .contains(ADDRESS, "tasks/shop", RegistryKey.password("registry", "tasks/shop"));
        assertThat(login("/", ADDRESS)).get().asString().contains(RegistryKey.password("registry", "tasks/"));
        assertThat(login("/again/web", ADDRESS))
                .get()
                .asString()
                .contains(RegistryKey.password("registry", "tasks/again/7"));
        assertThat(login("/shop/web", "docker.io")).isEmpty();
        assertThat(logins.find("registry/task-logins")).isPresent();

        secrets.put("registry/task-logins", "changed by hand");
        assertThat(login("/shop/web", ADDRESS)).isEmpty();
        install("registry", false, ADDRESS);
        assertThat(login("/shop/web", ADDRESS)).isEmpty();
    }

    @Test
    void aTeamsRegistryGivesOtherTeamsNoLogin() {
        install("bank/registry", true, "docker.io");
        assertThat(login("/bank/web", "docker.io")).isPresent();
        assertThat(login("/shop/web", "docker.io")).isEmpty();
    }

    private static RunningImages.Seen seen(boolean serving, String image) {
        return new RunningImages.Seen(
                serving, Map.of(TaskTemplate.of(WEB).containers().get(0).name(), image));
    }

    private static Images.Running running(RunningImages.Seen... instances) {
        return RunningImages.of(WEB, Optional.empty(), List.of(instances));
    }

    @Test
    void anAppHasAnImageOnlyWhenAllInstancesServeOneDigest() {
        RunningImages.Seen good = seen(true, "web@a");
        assertThat(running(good, good).containers())
                .extracting(Images.ContainerImage::image)
                .containsExactly("web@a");
        assertThatThrownBy(() -> running(good, seen(true, "web@b")))
                .hasMessageContaining("different images: web@a, web@b");
        assertThatThrownBy(() -> running(good, seen(false, "web@a"))).hasMessageContaining("only 1 of 2");
        assertThatThrownBy(() -> running(good, seen(true, "web"))).hasMessageContaining("digest is not known");
        assertThatThrownBy(() -> running()).hasMessageContaining("no instance");
        assertThatThrownBy(() -> RunningImages.of(WEB, Optional.of("the release 7"), List.of(good)))
                .hasMessageContaining("the release 7");
    }

    @Test
    void aNewLeaderListsNothingBeforeAllAgentsHaveReported() {
        AgentId id = new AgentId("a1");
        MasterView view = new MasterView(
                "m",
                Instant.EPOCH,
                Instant.EPOCH,
                List.of(),
                Map.of(id, new AgentInfo(id, "a1", 5051, Resources.of(1, 1, 1), Attributes.NONE, "0.3.0")),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Maintenance.NONE,
                List.of(),
                Map.of());
        assertThatThrownBy(() -> ClusterImagesApi.ofTasks(view)).hasMessageContaining("have not reported");
    }
}
