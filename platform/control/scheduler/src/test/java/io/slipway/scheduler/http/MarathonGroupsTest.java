package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.PathId;
import org.junit.jupiter.api.Test;

/** Groups. */
class MarathonGroupsTest extends MarathonApiCalls {
    @Test
    void changesGroups() {
        HttpResponse.Full created = post(
                "/v2/groups",
                "{'id':'/g','apps':[{'id':'a','cmd':'sleep 1'},{'id':'b','cmd':'sleep 1'}],"
                        + "'groups':[{'id':'sub','apps':[{'id':'c','cmd':'sleep 1','instances':2}]}]}");
        assertThat(created.status()).isEqualTo(201);
        assertThat(created.headers().first("Location")).contains("/g");
        assertThat(post("/v2/groups", "{'id':'/g'}").text())
                .isEqualTo("{\"message\":\"Group /g is already created. Use PUT to change this group.\"}");
        assertThat(put("/v2/groups/g", "{'apps':[{'id':'/g/a','cmd':'sleep 2'}]}")
                        .status())
                .isEqualTo(200);
        assertThat(scheduler.root.allApps().keySet())
                .containsExactly(PathId.absolute("/g/a"), PathId.absolute("/g/sub/c"));
        assertThat(put("/v2/groups/g", "{'scaleBy':1.5}").status()).isEqualTo(200);
        assertThat(app("/g/sub/c").instances()).isEqualTo(3);
        assertThat(put("/v2/groups/g", "{'version':'2026-01-01T00:00:00.000Z'}").status())
                .isEqualTo(200);
        assertThat(scheduler.root.allApps()).hasSize(3);
        assertThat(body(get("/v2/groups/g/versions"))).hasSize(4);
        assertThat(body(get("/v2/groups/g/versions/2026-01-01T00:00:01.000Z")).get("apps"))
                .hasSize(1);
        assertThat(body(get("/v2/groups/g/apps"))).hasSize(3);
        assertThat(send("DELETE", "/v2/groups/g", "").status()).isEqualTo(200);
        assertThat(get("/v2/groups/g").text()).isEqualTo("{\"message\":\"Group '/g' does not exist\"}");
        assertThat(body(get("/v2/groups")).get("id").asText()).isEqualTo("/");
    }

    @Test
    void showsEmbeddedPartsOfGroups() {
        post("/v2/groups", "{'id':'/g','apps':[{'id':'a','cmd':'sleep 1'}],'groups':[{'id':'sub'}]}");
        JsonNode whole = body(get("/v2/groups"));
        assertThat(whole.get("groups").get(0).get("apps").get(0).has("tasksRunning"))
                .isFalse();
        JsonNode counted = body(get("/v2/groups/g?embed=group.apps&embed=group.apps.counts"));
        assertThat(counted.get("apps").get(0).has("tasksRunning")).isTrue();
        assertThat(counted.get("groups")).isEmpty();
    }

    @Test
    void rejectsInconsistentGroups() {
        assertThat(post("/v2/groups", "{'id':'/g','apps':[{'id':'/h/a','cmd':'sleep 1'}]}")
                        .text())
                .contains("Identifier is not child of '/g'. Hint: use relative paths.");
        assertThat(post(
                                "/v2/groups",
                                "{'id':'/g','apps':[{'id':'a','cmd':'sleep 1','dependencies':['/g/b']},"
                                        + "{'id':'b','cmd':'sleep 1','dependencies':['/g/a']}]}")
                        .text())
                .contains("Dependency graph has cyclic dependencies. (/g/a -> /g/b -> /g/a)");
        assertThat(post("/v2/groups", "{'id':'/g','apps':[{'id':'a','cmd':'sleep 1'}],'groups':[{'id':'a'}]}")
                        .text())
                .contains("Groups and Applications may not have the same identifier.");
        assertThat(post("/v2/groups", "{'id':'/g','apps':[{'id':'a','cpus':'x'}]}")
                        .text())
                .contains("\"path\":\"/apps(0)/cpus\"");
        assertThat(scheduler.root.groups()).isEmpty();
    }

    @Test
    void setsEnforceRoleOfTopLevelGroups() {
        post("/v2/groups", "{'id':'/g'}");
        assertThat(send("PATCH", "/v2/groups/g", "{'enforceRole':true}").status())
                .isEqualTo(200);
        assertThat(body(get("/v2/groups/g")).get("enforceRole").asBoolean()).isTrue();
        assertThat(send("PATCH", "/v2/groups/g/h", "{'enforceRole':true}").status())
                .isEqualTo(422);
    }
}
