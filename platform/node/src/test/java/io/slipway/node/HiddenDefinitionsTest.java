package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.node.master.Components;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Two teams with a marker in all that they define. Shop's developer and task read every path that any role can. */
@SlowTest
class HiddenDefinitionsTest extends TlsCluster {
    private static final String APP = """
            {'id':'/TEAM/%s','cmd':'echo $SLIPWAY_TOKEN of-TEAM; exec sleep 3600','cpus':0.01,'mem':32,
             'env':{'A':'of-TEAM'},'portDefinitions':[{'name':'http',
              'labels':{'DCOS_METRICS_FORMAT':'prometheus','DCOS_METRICS_ENDPOINT':'/of-TEAM'}}],
             'healthChecks':[{'protocol':'COMMAND','command':{'value':'true of-TEAM'},'intervalSeconds':30}],
             'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'of-TEAM.localhost','DCOS_PACKAGE_NAME':'of-TEAM',
              'DCOS_PACKAGE_VERSION':'1'}%s}""";

    private static final String FOLDER = """
            {'commit':'of-TEAM','buildUrl':'https://ci.example.com/of-TEAM','objects':[
             {'kind':'app','id':'/TEAM/web','file':'of-TEAM.yaml','digest':'of-TEAM','notes':{'a':'of-TEAM'}},
             {'kind':'receiver','id':'TEAM-chat','file':'of-TEAM.yaml','digest':'of-TEAM'}]}""";
    /** They show a marker. After a colon: the type of a call. */
    private static final String WITH_DEFINITIONS = """
            /v2/apps /v2/apps?cmd=of-TEAM /v2/apps/TEAM/web /v2/apps/TEAM/* /v2/apps/TEAM/web/versions/VERSION
            /marathon/v2/apps /v2/groups /v2/groups/TEAM /v2/groups/TEAM/apps /v2/groups/versions/VERSION /v2/pods
            /v2/pods/TEAM/pod /v2/pods/::status /v2/pods/TEAM/pod::status /v2/queue /v2/deployments /v2/events
            /slipway/v1/releases /slipway/v1/autoscale /slipway/v1/autoscale/TEAM/of-TEAM /v1/jobs /v1/jobs/TEAM.job
            /service/metronome/v1/jobs/TEAM.job /package/list /cosmos/service/describe /net/v1/endpoints
            /cosmos/service/plan /cosmos/service/removal
            /services/TEAM/web/v1/configurations/target /secrets/v1/secret/default?list=true
            /slipway/v1/alerts /slipway/v1/discovery/tasks /slipway/v1/folders /slipway/v1/folders?path=/TEAM/web
            /system/events?limit=1000 /slipway/v1/overview /slipway/v1/overview/services?flat=true
            /slipway/v1/overview/services/TEAM/web /slipway/v1/overview/search?q=TEAM /slipway/v1/overview/jobs
            /slipway/v1/overview/releases /slipway/v1/overview/events /slipway/v1/overview/routes
            /slipway/v1/history/cluster /slipway/v1/groups/TEAM/history /slipway/v1/history/services/TEAM/of-TEAM
            /slipway/v1/workloads/TEAM/web/rollback?to=VERSION
            /slipway/v1/overview/secrets /mesos/state /master/state.json /mesos/frameworks /mesos/tasks
            /mesos/api/v1:GET_STATE /mesos/master/api/v1:GET_TASKS /mesos/api/v1:SUBSCRIBE /agent/AGENT/state
            /agent/AGENT/api/v1:GET_STATE /agent/AGENT/slave(1)/api/v1:GET_TASKS /system/v1/logs/v2/task/TASK""";

    /** Besides one for each route without parameters. */
    private static final String WITHOUT_DEFINITIONS = """
            /v2/info /v2/tasks /mesos/slaves /mesos/roles /mesos/state-summary /mesos/quota /mesos/allocation
            /agent/AGENT/containers /agent/AGENT/monitor/statistics /agent/AGENT/api/v1:GET_CONTAINERS
            /services/bank/web/v1/endpoints/http /slipway/v1/overview/nodes /slipway/v1/overview/tasks?node=AGENT
            /slipway/v1/discovery/nodes /slipway/v1/discovery/masters/m1/metrics
            /mesos_dns/v1/enumerate /net/v1/hosts/leader.mesos /net/v1/services/_leader._tcp.mesos""";

    private final Map<String, JsonNode> tasks = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();

    private record Reader(String name, HttpTransport door, String token) {
        static Reader at(String name, URI door, String token) {
            Duration limit = Duration.ofSeconds(60);
            return new Reader(name, new NetworkTransport(door, limit, limit, Optional.of(user)), token);
        }

        HttpRequest signed(HttpRequest request) {
            return request.withHeaders(request.headers().with("Authorization", "token=" + token));
        }

        HttpResponse.Full send(String method, String path, String json) {
            HttpResponse.Full answer = door.send(signed(HttpRequest.json(method, path, json.replace('\'', '"'))))
                    .join();
            assertThat(answer.status()).as(path + ": " + answer.text()).isLessThan(300);
            return answer;
        }
    }

    @Test
    void aTeamSeesNothingOfAnotherButHowToReachIt() throws Exception {
        Reader admin = Reader.at("admin", leader(), login);
        Reader bank = define(admin, "bank");
        Reader shop = define(admin, "shop");
        Await.until(
                "a round of the history",
                () -> read(admin, "/slipway/v1/history/cluster", "shop").contains("of-shop"));
        String output = read(admin, "/system/v1/logs/v2/task/TASK", "shop");
        Reader task = Reader.at("task", URI.create("http://127.0.0.1:" + taskPort), output.split(" ")[1]);

        assertThat(read(shop, "/v2/apps", "bank")).as("on a new cluster").doesNotContain("of-bank");
        admin.send("POST", "/system/v1/policies", "{'hideDefinitions':false}");
        walk(task);
        assertThat(read(shop, "/v2/apps", "bank")).contains("of-bank");
        Received open = new Received();
        HttpTransport.StreamHandle unused = shop.door.stream(shop.signed(request("/v2/events", "shop")), open);
        Await.until("the stream", () -> open.text.indexOf("of-bank") >= 0);
        admin.send("POST", "/system/v1/policies", "{'hideDefinitions':true}");
        Await.get(open.ended);
        walk(shop);
        plansAndRecords(shop);
        plansAndRecords(member(admin, "vera", "viewer", "shop"));
        expectStatus(
                shop,
                409,
                "PATCH",
                "/slipway/v1/folders/x?path=/shop",
                "{'objects':[{'kind':'receiver','id':'bank-chat','file':'a.yaml'}]}");
        for (String path : WITH_DEFINITIONS.split("\\s+")) {
            expect(bank, path, "bank", text -> text.contains("of-bank"));
        }
        URI follower = doors.stream()
                .filter(door -> !door.equals(leader()))
                .findFirst()
                .orElseThrow();
        expect(
                Reader.at("through a follower", follower, shop.token),
                "/mesos/state",
                "shop",
                text -> text.contains("of-shop") && !text.contains("of-bank"));

        assertThat(wrong).isEmpty();
        App found = new SlipwayClient(new AuthorizedTransport(task.door, "token=" + task.token))
                .apps()
                .find("/bank/web")
                .orElseThrow();
        assertThat(found.hasHealthChecks()).isTrue();
        assertThat(found.json().get("portDefinitions").toString()).contains("http");
        assertThat(found.tasks())
                .singleElement()
                .matches(one -> one.running() && one.ports().size() == 1);
        assertThat(read(developer(admin, "edge"), "/net/v1/endpoints", "bank")).contains("of-bank");
    }

    private static Reader developer(Reader admin, String team) {
        return member(admin, team, "developer", team);
    }

    private static Reader member(Reader admin, String name, String role, String team) {
        admin.send("PUT", "/acs/api/v1/users/" + name, "{'password':'" + PASSWORD + "'}");
        admin.send("PUT", "/acs/api/v1/users/" + name + "/grants", "{'role':'" + role + "','path':'/" + team + "'}");
        return new Reader(
                name,
                admin.door,
                json(admin.send("POST", "/acs/api/v1/tokens", "{'name':'t','uid':'" + name + "'}"))
                        .path("token")
                        .asText());
    }

    private Reader define(Reader admin, String team) {
        Reader owner = developer(admin, team);
        BiConsumer<String, String> post = (path, json) -> owner.send("POST", path, json.replace("TEAM", team));
        post.accept("/v2/apps", APP.formatted("web", ""));
        String waits = ",'constraints':[['hostname','IS','none']],'autoscale':{'min':1,'max':2,'cpu':50}"
                + ",'dependencies':['/TEAM/web']";
        post.accept(
                "/slipway/v1/releases",
                "{'apps':[" + APP.formatted("of-TEAM", waits).replace("of-TEAM.localhost", "waiting.of-TEAM.localhost")
                        + "]}");
        post.accept("/v2/pods", """
                {'id':'/TEAM/pod','scaling':{'instances':0},'containers':[
                 {'name':'a','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'true of-TEAM'}}}]}""");
        post.accept(
                "/v1/jobs",
                "{'id':'TEAM.job','description':'of-TEAM','run':{'cmd':'true','cpus':0.1,'mem':32,'disk':0}}");
        owner.send("PUT", "/secrets/v1/secret/default/" + team + "/of-" + team, "{'value':'v'}");
        owner.send("PUT", "/slipway/v1/alerts/silences/of-" + team, "{'path':'/" + team + "','seconds':3600}");
        owner.send("PATCH", "/slipway/v1/folders/of-" + team + "?path=/" + team, FOLDER.replace("TEAM", team));
        Await.until("the output of a task of " + team, () -> {
            tasks.put(
                    team,
                    json(owner.send("GET", "/v2/apps/" + team + "/web", "")).at("/app/tasks/0"));
            return tasks.get(team).path("state").asText().equals("TASK_RUNNING")
                    && read(owner, "/system/v1/logs/v2/task/TASK", team).contains("of-" + team);
        });
        return owner;
    }

    /** A plan tells what differs, and the refusal of a record names the folder that has the object. */
    private void plansAndRecords(Reader reader) {
        String plan = "/slipway/v1/releases/plan";
        String folder = "/slipway/v1/folders/";
        expectStatus(reader, 200, "POST", plan, "{'apps':[{'id':'/shop/web','cmd':'true'}]}");
        expectStatus(reader, 403, "POST", plan, "{'apps':[{'id':'/bank/web','cmd':'true'}]}");
        expectStatus(reader, 403, "PATCH", folder + "x?path=/bank", "{}");
        expectStatus(reader, 403, "DELETE", folder + "of-bank?path=/bank", "");
        expectStatus(reader, 403, "DELETE", folder + "of-bank/preview?path=/bank", "");
    }

    private void expectStatus(Reader reader, int status, String method, String path, String json) {
        HttpResponse.Full answer = reader.door
                .send(reader.signed(HttpRequest.json(method, path, json.replace('\'', '"'))))
                .join();
        if (answer.status() != status
                || answer.text().replace(path.split("\\?")[0], "").contains("of-bank")) {
            wrong.add(reader.name + ", " + method + " " + path + " " + json + ": " + answer.status() + " "
                    + answer.text());
        }
    }

    private void walk(Reader reader) {
        for (String path : WITH_DEFINITIONS.split("\\s+")) {
            expect(
                    reader,
                    path,
                    "bank",
                    text -> !text.replaceAll("/bank/of-bank (with the field|is hidden)", "")
                            .contains("of-bank"));
            // An agent redirects streams.
            expect(reader, path, "shop", text -> text.contains("of-shop") || text.startsWith("30"));
        }
        // A part of this list would let a registry delete what other teams need.
        expect(reader, "/slipway/v1/images", "shop", text -> text.startsWith("403"));
        expect(reader, "/slipway/v1/images/removed-teams", "shop", text -> text.startsWith("403"));
        // A node counts the connections to the virtual IPs of all teams.
        expect(reader, "/net/v1/vips/node", "shop", text -> text.startsWith("403"));
        expect(reader, "/agent/AGENT/net/v1/vips/node", "shop", text -> text.startsWith("403"));
        List<String> others = new ArrayList<>(List.of(WITHOUT_DEFINITIONS.split("\\s+")));
        for (Component component : Components.PATHS.components()) {
            for (Route route : component.base().isEmpty() ? component.routes() : List.<Route>of()) {
                String path =
                        route.template().text().replace("{agent}", "AGENT").replaceAll("\\|[^/]+", "");
                // The others are listed above, or need more than a role.
                if (route.need() == Need.VIEW
                        && !path.matches(
                                ".*[{*].*|.*/overview/(stream|users|audit|tokens)|.*/v1/images.*|.*/vips/node")) {
                    others.add(route.methods().contains("GET") ? path : path + ":");
                }
            }
        }
        others.forEach(path -> expect(
                reader,
                path,
                "shop",
                text -> !text.startsWith("403")
                        && !text.replace("/bank/of-bank", "").contains("of-bank")));
    }

    private void expect(Reader reader, String path, String team, Predicate<String> right) {
        String text = read(reader, path, team);
        if (!right.test(text)) {
            int from = Math.max(0, text.indexOf("of-bank") - 150);
            wrong.add(reader.name + ", " + path + " of " + team + ": "
                    + text.substring(from, Math.min(text.length(), from + 200)));
        }
    }

    /** Status and body; of a stream, up to the last that was defined. */
    private String read(Reader reader, String path, String team) {
        HttpRequest request = reader.signed(request(path, team));
        if (!path.equals("/v2/events") && !path.endsWith("SUBSCRIBE")) {
            HttpResponse.Full answer = reader.door.send(request).join();
            return answer.status() + " " + answer.text();
        }
        Received stream = new Received();
        HttpTransport.StreamHandle open = reader.door.stream(request, stream);
        String last = path.equals("/v2/events") ? "/" + reader.name + "/pod" : "get_agents";
        Await.until(path, () -> stream.ended.isDone() || stream.text.indexOf(last) >= 0);
        open.close();
        return stream.text.toString();
    }

    private HttpRequest request(String template, String team) {
        JsonNode task = tasks.get(team);
        String[] call = template.split("(?<!:):(?!:)", -1);
        String path = call[0].replace("TEAM", team)
                .replace("AGENT", task.path("slaveId").asText())
                .replace("VERSION", task.path("version").asText())
                .replace("/TASK", "/" + task.path("id").asText());
        return switch (path) {
            case "/v2/events" ->
                HttpRequest.get(path).withHeaders(Headers.of("Accept", "text/event-stream", "Last-Event-ID", "none"));
            case "/package/list" -> cosmos(path, "package.list", "{}");
            case "/cosmos/service/describe" -> cosmos(path, "service.describe", "{\"appId\":\"/" + team + "/web\"}");
            case "/cosmos/service/removal" -> cosmos(path, "service.removal", "{\"appId\":\"/" + team + "/web\"}");
            case "/cosmos/service/plan" ->
                cosmos(path, "service.plan", "{\"appId\":\"/" + team + "/web\",\"replace\":false}");
            default ->
                call.length == 1
                        ? HttpRequest.get(path)
                        : HttpRequest.json("POST", path, "{\"type\":\"" + call[1] + "\"}");
        };
    }

    private static HttpRequest cosmos(String path, String call, String body) {
        String type = "application/vnd.dcos." + call + "-%s+json;charset=utf-8;version=v1";
        return HttpRequest.json("POST", path, body)
                .withHeaders(
                        Headers.of("Content-Type", type.formatted("request"), "Accept", type.formatted("response")));
    }

    private static final class Received implements HttpTransport.StreamListener {
        final StringBuffer text = new StringBuffer();
        final CompletableFuture<String> ended = new CompletableFuture<>();

        @Override
        public void onHeaders(int status, Headers headers) {
            text.append(status).append(' ');
        }

        @Override
        public void onBytes(byte[] piece) {
            text.append(new String(piece, StandardCharsets.UTF_8));
        }

        @Override
        public void onEnd(String failure) {
            ended.complete(failure);
        }
    }
}
