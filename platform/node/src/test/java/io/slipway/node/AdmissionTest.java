package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.certificates.CertificateRequest;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.http.tls.CertificateNames;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.node.agent.AgentNode;
import io.slipway.node.process.NodeException;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.pem.Pem;
import io.slipway.testing.SlowTest;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** How certificates of agents are issued, renewed and revoked. */
@SlowTest
class AdmissionTest extends TlsCluster {
    @Test
    void deletesTheTokenAfterAdmission() {
        assertThat(tokenFile).doesNotExist();
        assertThat(tls("a1").resolve("node.csr")).doesNotExist();
        assertThat(node("a1").self()).isEqualTo(new Peer("prod", Peer.Role.AGENT, "127.0.0.1"));
        assertThat(node("a1").root()).isEqualTo(node("m1").root());
    }

    private static HttpResponse.Full join(URI door, String token, CertificateRequest request) {
        String body = JSON.createObjectNode()
                .put("token", token)
                .put("csr", request.pem())
                .toString();
        return ask(door, user, HttpRequest.json("POST", "/system/v1/join", body));
    }

    private static CertificateRequest request(String name) {
        return CertificateRequest.create("prod", name, List.of(name)).request();
    }

    @Test
    void aTokenAdmitsOneAgentOnAllMasters() throws Exception {
        String token = token("1h", Optional.empty());
        CertificateRequest first = request("a7");

        assertThat(join(doors.get(0), token, first).status()).isEqualTo(200);
        for (URI door : doors) {
            assertThat(join(door, token, request("a8")).text()).contains("was used already, by 'a7'");
        }
        URI leader = leader();
        HttpResponse.Full left = ask(leader, user, HttpRequest.of("DELETE", "/v2/leader", Headers.NONE, new byte[0]));
        assertThat(left.status()).as(left.text()).isEqualTo(200);
        await(() -> {
            HttpResponse.Full answer = join(leader, token, request("a8"));
            assertThat(answer.status()).isIn(401, 503);
            return answer.status() == 401 && !leader().equals(leader);
        });
        assertThat(join(doors.get(1), token, first).status())
                .as("whose answer got lost asks again with the same key")
                .isEqualTo(200);
    }

    @Test
    void aMachineHasTheAttributesOfItsTokenAndThoseThatItDetects() throws Exception {
        HttpRequest create = HttpRequest.json("POST", "/system/v1/reusable-join-tokens", "{\"pool\":\"ci\"}");
        String token = json(ask(doors.get(0), user, create)).path("token").asText();
        ObjectNode detected = (ObjectNode) agents().get(0).path("attributes");

        try (AgentNode machine = agent(
                "a12",
                tokenFile("a12", token),
                ca.fingerprint(),
                "hostname",
                "localhost",
                "attributes",
                "pool:bank;secure:yes")) {
            await(() -> agents().stream()
                    .anyMatch(one -> one.path("hostname").asText().equals("localhost")));
            assertThat(agents())
                    .as(machine.url())
                    .filteredOn(one -> one.path("hostname").asText().equals("localhost"))
                    .singleElement()
                    .extracting(one -> one.path("attributes"))
                    .isEqualTo(detected.put("pool", "ci"));
        }
    }

    @Test
    void refusesExpiredTokensAndTokensForAnotherName() throws Exception {
        String brief = token("1s", Optional.empty());
        String named = token("1h", Optional.of("a6"));

        assertThat(join(doors.get(2), named, request("a5")).text()).contains("is valid for 'a6' only");
        assertThat(join(doors.get(2), token("1h", Optional.empty()), request("127.0.0.1"))
                        .text())
                .contains("an agent called '127.0.0.1' was admitted before");
        await(() -> join(doors.get(2), brief, request("a5")).text().contains("expired at"));
        assertThat(join(doors.get(2), "nonsense", request("a5")).status()).isEqualTo(401);
        assertThat(ask(doors.get(0), user, HttpRequest.json("POST", "/system/v1/join", "{}"))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void issuesNoCertificatesForMasters() {
        String token = token("1h", Optional.empty());
        String csr = request("m1").pem();
        HttpResponse.Full answer = join(doors.get(0), token, CertificateRequest.read(csr));

        // Whatever the request wishes, what is issued is an agent's.
        assertThat(json(answer).path("certificate").asText())
                .satisfies(chain -> assertThat(
                                CertificateNames.peer(Pem.certificates(chain).get(0)))
                        .contains(new Peer("prod", Peer.Role.AGENT, "m1")));
        assertThat(join(doors.get(0), token, otherCluster()).text()).contains("expected one slipway://prod/agent/");
    }

    private static CertificateRequest otherCluster() {
        return CertificateRequest.create("test", "a5", List.of("a5")).request();
    }

    @Test
    void onlyTheAgentItselfRenewsItsCertificate() {
        CertificateRequest renewal = CertificateRequest.renewal(tls("a1"), "prod", "127.0.0.1", List.of("127.0.0.1"));
        HttpRequest renew = HttpRequest.json(
                "POST",
                "/system/v1/renew",
                JSON.createObjectNode().put("csr", renewal.pem()).toString());

        for (URI door : doors) {
            assertThat(ask(door, node("a1").context(MASTERS), renew).status()).isEqualTo(200);
        }
        assertThat(ask(doors.get(0), user, renew).status()).isEqualTo(401);
        assertThat(ask(doors.get(0), node("m1").context(MASTERS), renew).status())
                .isEqualTo(403);
        assertThat(ask(doors.get(0), node("a2").context(MASTERS), renew).text())
                .contains("agent 'a2.example' cannot get the certificate of agent '127.0.0.1'");
    }

    @Test
    void allMastersRefuseTheCertificateOfARemovedAgent() throws Exception {
        CertificateRequest.WithKey asked = CertificateRequest.create("prod", "a11", List.of("a11"));
        String chain = json(join(doors.get(0), token("1h", Optional.empty()), asked.request()))
                .path("certificate")
                .asText();
        Files.createDirectories(tls("a11"));
        for (String file : List.of("ca.pem", "masters-ca.pem", "agents-ca.pem")) {
            Files.copy(tls("m1").resolve(file), tls("a11").resolve(file));
        }
        asked.keyFile().write(tls("a11"));
        Files.writeString(tls("a11").resolve("node.pem"), chain);
        SSLContext thief = node("a11").context(MASTERS);
        HttpRequest leads = HttpRequest.get("/mesos/api/v1/agent");
        assertThat(send(leader(), thief, leads).status()).isEqualTo(204);

        HttpRequest revoke = HttpRequest.json("POST", "/system/v1/revoked-agents", "{\"name\":\"a11\"}");
        assertThat(send(doors.get(0), thief, revoke).status()).isEqualTo(403);
        assertThat(ask(doors.get(1), user, revoke).text()).contains("\"admitted\":true");

        for (URI door : doors) {
            await(() -> send(door, thief, leads).status() == 403);
            assertThat(send(door, thief, HttpRequest.json("POST", "/system/v1/renew", "{}"))
                            .text())
                    .contains("the certificate of agent 'a11' was revoked");
        }
        assertThat(send(leader(), node("a2").context(MASTERS), leads).status()).isEqualTo(204);
        assertThat(ask(doors.get(2), user, HttpRequest.get("/system/v1/revoked-agents"))
                        .text())
                .contains("\"name\":\"a11\"");
    }

    @Test
    void doesNotSendTheTokenToAMasterOfAnotherCluster() throws Exception {
        Path file = tokenFile("a9", token("1h", Optional.empty()));

        assertThatThrownBy(() -> agent("a9", file, "0".repeat(64)))
                .isInstanceOfSatisfying(
                        NodeException.class, e -> assertThat(e.exitCode()).isEqualTo(4))
                .hasMessageContaining("The token was not sent");
        assertThat(file).exists();
    }

    @Test
    void anAgentWithAnInvalidTokenExitsWithTheReason() throws Exception {
        Path file = tokenFile("a10", "0123.4567");

        assertThatThrownBy(() -> agent("a10", file, ca.fingerprint()))
                .isInstanceOfSatisfying(
                        NodeException.class, e -> assertThat(e.exitCode()).isEqualTo(4))
                .hasMessageContaining("there is no such join token");
    }

    @Test
    void onlyAgentsCanRegister() {
        String register = "{\"type\":\"REGISTER\",\"register\":{}}";
        HttpRequest get = HttpRequest.get("/mesos/api/v1/agent");
        HttpRequest post = HttpRequest.json("POST", "/mesos/api/v1/agent", register);
        URI leader = leader();

        assertThat(ask(leader, user, post).status()).isEqualTo(401);
        assertThat(ask(leader, user, get).status()).isEqualTo(401);
        HttpResponse.Full master = ask(leader, node("m2").context(MASTERS), post);
        assertThat(master.status()).isEqualTo(403);
        assertThat(master.text()).contains("this is the certificate of master 'm2', which is not an agent");
        assertThat(ask(leader, node("a2").context(MASTERS), get).status()).isEqualTo(204);
    }

    @Test
    void anAgentCannotRegisterAsAnother() {
        FromAgent.Register register = new FromAgent.Register(
                new AgentInfo(null, "127.0.0.1", 5051, Resources.parse("cpus:1"), Attributes.NONE, "1"),
                List.of(),
                List.of());

        HttpResponse.Full answer = ask(
                leader(),
                node("a2").context(MASTERS),
                HttpRequest.json(
                        "POST",
                        "/mesos/api/v1/agent",
                        MesosJson.fromAgent(register).toString()));

        assertThat(answer.text())
                .contains("the certificate of agent 'a2.example' is not valid for the host name '127.0.0.1'");
        assertThat(answer.status()).isEqualTo(403);
    }
}
