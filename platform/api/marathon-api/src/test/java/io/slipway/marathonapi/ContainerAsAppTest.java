package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ContainerAsAppTest {
    private static final String POD = """
            {'id':'/shop/web','environment':{'A':'pod','B':'pod'},'secrets':{'s':{'source':'shop/s'}},
             'networks':[{'mode':'container/bridge'}],'volumes':[{'name':'key','secret':'s'},{'name':'tmp'}],
             'containers':[{'name':'proxy','resources':{'cpus':1,'mem':32},'image':{'id':'proxy:1'}},
              {'name':'api','resources':{'cpus':1,'mem':64},'image':{'id':'api:2'},'environment':{'B':'own'},
               'files':[{'path':'/etc/api','content':'x'}],
               'volumeMounts':[{'name':'key','mountPath':'/key'},{'name':'tmp','mountPath':'/tmp'}]}]}
            """;

    private static AppDefinition job(String from) {
        ReleaseRequest request = new AppRequests()
                .release(AppSpecsTest.json("{'apps':[" + POD + "],'jobs':[{'cmd':'migrate','from':'" + from + "'}]}"));
        return request.jobs()
                .get(0)
                .definition(Group.empty(PathId.ROOT, Instant.EPOCH)
                        .withRunSpec(request.pods().get(0), Instant.EPOCH));
    }

    @Test
    void theJobOfAReleaseRunsLikeAContainerOfAPod() {
        AppDefinition job = job("/shop/web/api");

        assertThat(job.images()).containsExactly("api:2");
        assertThat(job.mem()).isEqualTo(64);
        assertThat(job.files()).hasSize(1);
        assertThat(job.usesHostNetwork()).isFalse();
        assertThat(AppJson.write(job).get("env"))
                .isEqualTo(AppSpecsTest.json("{'A':'pod','B':'own','SLIPWAY_GROUP':'/shop'}"));
        assertThat(AppJson.write(job).at("/container/volumes"))
                .isEqualTo(AppSpecsTest.json("[{'containerPath':'/key','secret':'s'}]"));
        assertThat(job("/shop/web").images()).containsExactly("proxy:1");
        assertThatThrownBy(() -> job("/shop/web/none")).hasMessageContaining("a container of one");
    }
}
