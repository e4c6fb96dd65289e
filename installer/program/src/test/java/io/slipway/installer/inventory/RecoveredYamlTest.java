package io.slipway.installer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveredYamlTest {
    @Test
    void aNewAgentGetsTheSettingsOfTheOneThatLeaves() {
        String text = "masters: [m]\nagents: [a, {address: b, attributes: {rack: r2}}]\n";
        assertThat(new RecoveredYaml(text)
                        .withAgents(Role.AGENT, List.of("c", "a"))
                        .text())
                .isEqualTo("masters: [m]\nagents:\n  - {address: c, attributes: {rack: r2}}\n  - a\n");
    }

    @Test
    void filesOfAnotherMachineAreReplacedOrLeftOut() {
        RecoveredYaml theirs = new RecoveredYaml("ssh-key: /ann/key\narchive: old.tar.gz\ntls-key: /ann/tls\n");
        assertThat(theirs.withoutMissing("copies/tls-key"::equals, "copies").text())
                .isEqualTo("tls-key: copies/tls-key\n");
        assertThat(theirs.withPersonalOf("ssh-key: mine\n").text()).isEqualTo("ssh-key: mine\ntls-key: /ann/tls\n");
    }
}
