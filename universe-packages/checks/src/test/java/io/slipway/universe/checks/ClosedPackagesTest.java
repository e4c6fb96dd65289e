package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.packages.options.Safeguards;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** No package is open by accident: each has a generated password, or is listed here with what protects it. */
class ClosedPackagesTest {
    private static final Map<String, String> OTHERWISE = Map.of(
            "hudson", "has its own users, with a generated password for the first",
            "jenkins", "has its own users, with a generated password for the first",
            "jenkins-agents", "only answers the masters, which prove themselves with its account",
            "kafka-connect", "only answers the masters",
            "postgresql", "always asks for the passwords that it generates");

    @Test
    void eachNewInstallationOnAClusterWithLoginsHasOne() throws IOException {
        ObjectNode features = JsonNodeFactory.instance.objectNode().put("auth", true);
        Map<String, Boolean> hasPassword = new TreeMap<>();
        for (PackageSource release : PackageSource.all()) {
            PackageSource newest = PackageSource.named(release.name());
            ObjectNode options =
                    new Safeguards(newest.read("config.json")).forNew(JsonNodeFactory.instance.objectNode(), features);
            ObjectNode rendered = newest.render(options.toString());
            hasPassword.put(
                    newest.name(),
                    rendered.findValue("SLIPWAY_SERVICE_PASSWORD") != null
                            && rendered.findValue("SLIPWAY_SERVICE_PASSWORD_OPTIONAL") == null);
        }
        hasPassword.values().removeIf(closed -> closed);

        assertThat(hasPassword.keySet())
                .as("give a new package a flag with \"onWith\": \"auth\", or say here why it needs none")
                .containsExactlyInAnyOrderElementsOf(OTHERWISE.keySet());
    }
}
