package io.slipway.installer.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.JoinToken;
import io.slipway.client.Machine;
import io.slipway.client.json.Json;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.testing.Responses;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinedMachinesTest {
    private final JoinedMachines joined = new JoinedMachines(
            List.of(
                    read(
                            "{'name':'a','state':'active','version':'0.3.0','terms':{'release':'0.3.0-aa'}}",
                            Machine.class),
                    read("{'name':'by-hand','state':'unreachable','version':'0.3.0'}", Machine.class)),
            List.of(read("{'id':'t1','reusable':{'terms':{'release':'0.3.0-aa'}}}", JoinToken.class)));

    private static <T extends Record> T read(String text, Class<T> type) {
        return Json.parse(Responses.complete(text.replace('\'', '"'), type)).as(type);
    }

    @Test
    void namesMachinesAndFilesWithAnotherRelease() {
        assertThat(joined.behind("0.3.0-aa")).isEmpty();
        assertThat(joined.behind("0.3.0-bb"))
                .satisfiesExactly(
                        machines -> assertThat(machines).contains("1 joined machine (a) is not on release 0.3.0-bb"),
                        file -> assertThat(file).contains("slipway node token revoke t1"));
        assertThat(joined.behind("0.4.0-cc").get(0)).contains("(a, by-hand) are not");
    }

    @Test
    void namesTheFilesWithEarlierMasters() {
        assertThat(joined.afterNewMasters()).singleElement().asString().contains("join token t1");
    }

    @Test
    void aMachineIsNoErrorOfPostflight() {
        List<Finding> findings = joined.with(List.of(
                new Finding("installed", "tunnel", Severity.ERROR, "", "", ""),
                new Finding("by-hand", "tunnel", Severity.ERROR, "", "", "")));

        assertThat(findings)
                .extracting(one -> one.host() + " " + one.severity())
                .containsExactly("installed ERROR", "by-hand WARNING", "a OK", "by-hand WARNING");
    }
}
