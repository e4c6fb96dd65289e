package io.slipway.cli.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class AutoscaleOptionsTest {
    private static Json json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private static Json changed(String present, String... arguments) {
        Json policy =
                CommandLine.populateCommand(new AutoscaleOptions(), arguments).applyTo(json(present));
        AutoscaleOptions.checkComplete(policy);
        return policy;
    }

    @Test
    void changeOnlyWhatTheyName() {
        assertThat(changed(
                        "{'max':5,'cpu':70,'down':{'percent':10},'prometheus':{'query':'q','target':1}}",
                        "--without",
                        "cpu",
                        "--down-window",
                        "2m",
                        "--per-instance",
                        "30",
                        "--schedule",
                        "mon-fri 08:00-18:00 Europe/Berlin=4",
                        "--schedule",
                        "22:00-02:00=2"))
                .isEqualTo(json(
                        "{'max':5,'down':{'percent':10,'windowSeconds':120},'prometheus':{'query':'q','perInstance':30},'schedule':["
                                + "{'days':'mon-fri','from':'08:00','to':'18:00','timezone':'Europe/Berlin','min':4},"
                                + "{'days':'mon-sun','from':'22:00','to':'02:00','timezone':'UTC','min':2}]}"));
    }

    @Test
    void mistakesNameTheOption() {
        assertThatThrownBy(() -> changed("{}", "--cpu", "70")).hasMessageContaining("--max is needed");
        assertThatThrownBy(() -> changed("{'max':5}", "--lag", "70")).hasMessageContaining("--topic and --group");
        assertThatThrownBy(() -> changed("{'max':5}", "--query", "q"))
                .hasMessageContaining("--per-instance or --target");
        assertThatThrownBy(() -> changed("{'max':5}", "--without", "disk")).hasMessageContaining("--without 'disk'");
        assertThatThrownBy(() -> changed("{'max':5}", "--schedule", "8-18")).hasMessageContaining("--schedule '8-18'");
    }
}
