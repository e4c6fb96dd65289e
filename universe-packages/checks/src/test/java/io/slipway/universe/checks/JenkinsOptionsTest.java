package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.json.Json;
import io.slipway.packages.options.Merging;
import io.slipway.packages.options.OptionRules;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options with which a controller or a pool could not start are refused beforehand. */
class JenkinsOptionsTest {
    private static String refusal(String name, String options) throws IOException {
        PackageSource source = PackageSource.named(name);
        ObjectNode schema = source.read("config.json");
        ObjectNode given = (ObjectNode) Json.parse(options.replace('\'', '"'));
        try {
            source.render(options);
            ObjectNode defaults = Merging.defaults(schema);
            List<String> warnings = OptionRules.warnings(schema, defaults, Merging.deep(defaults, given), given);
            return warnings.isEmpty() ? "accepted" : "warning: " + String.join("; ", warnings);
        } catch (CosmosException e) {
            return e.error().toJson().toString();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '%', textBlock = """
    {'plugins':{'list':'git'}} | expected name:version
    {'plugins':{'list':'git:5 junit:'}} | expected name:version
    {'plugins':{'list':' git:5.7.0, a-b:1.v_2 '}} | accepted
    {'plugins':{'source':'ftp://mirror'}} | 'plugins.source'
    {'controller':{'jvm-options':'Xmx1g'}} | 'controller.jvm-options'
    {'controller':{'casc':'jenkins: {}'}} | expected the plugin configuration-as-code
    {'controller':{'casc':'jenkins: {}'},'plugins':{'list':'configuration-as-code:2'}} | accepted
    {'controller':{'war':'file:/srv/jenkins.war'}} | warning: option 'controller.sha256' is still
            {'controller':{'casc':'jenkins: {}'},'plugins':{'list':'needs-it:2'}} | warning: expected the plugin
            {'controller':{'jvm-options':'@/etc/jvm.options'}} | accepted
    {'controller':{'war':'file:/srv/jenkins.war','sha256':''}} | accepted
    """)
    void checksOptionsOfTheController(String options, String result) throws IOException {
        assertThat(refusal("jenkins", options)).contains(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '%', textBlock = """
    [{'name':'a','labels':'b c','env':{'A':1},'one_shot':true},{'name':'b','executors':2,'jdk':21}] | accepted
    [{'name':'a',] | 'templates' is not JSON
    [] | at least 1 items
    [{'name':'a','label':['b']}] | did you mean 'labels'
    [{'name':'a','mem':1}] | 'templates.0.mem' is 1, expected at least 64
    [{'name':'a','minimum':11}] | at most 'maximum', 10
    [{'name':'a'},{'name':'a'}] | twice
    [{'name':'a','one_shot':true,'executors':2}] | one executor
    """)
    void checksTemplatesOfThePool(String templates, String result) throws IOException {
        assertThat(refusal("jenkins-agents", "{'templates':'" + templates.replace("'", "\\'") + "'}"))
                .contains(result);
    }

    @Test
    void defaultInstallAsksForThePinnedPlugins() throws IOException {
        assertThat(PackageSource.named("jenkins")
                        .render(null)
                        .at("/env/JENKINS_PINNED_PLUGINS")
                        .asText())
                .isEqualTo("auto");
    }
}
