package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileRulesTest {
    private static AppDefinition app(String files) {
        String json = "{'cmd':'true','secrets':{'db':{'source':'a/db'}},'env':{'DB':{'secret':'db'}},"
                + "'container':{'type':'MESOS','volumes':[{'containerPath':'keys/db','secret':'db'}]},'files':[" + files
                + "]}";
        return AppSpecs.apply(
                new AppUpdate(PathId.absolute("/a"), (ObjectNode)
                        Json.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8))),
                null,
                false);
    }

    @Test
    void filesAreStoredAndPartOfTheConfiguration() {
        AppDefinition app =
                app("{'path':'a','template':'{{ secret.db }} {{ .Other }}'},{'path':'b','content':'{{secret.x}}'},"
                        + "{'path':'c','base64':'AP8=','mode':'750'}");
        assertThat(AppJson.read(AppJson.stored(app))).isEqualTo(app);
        assertThat(app.files()).extracting(ConfigFile::permissions).containsExactly(0600, 0644, 0750);
        assertThat(app.hasSameConfigAs(app(""))).isFalse();
        assertThat(AppJson.stored(app("")).has("files")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'path':'a'} | exactly one
            {'path':'a','content':'','secret':'db'} | exactly one
            {'path':'a','from':'a.conf'} | local file
            {'path':'a/../../b','content':''} | not the path of a file
            {'path':'a/','content':''} | not the path of a file
            {'path':'/etc/a','content':''} | needs an image
            {'path':'stdout','content':''} | written by the agent
            {'path':'keys','content':''} | collides with the volume
            {'path':'a','content':''},{'path':'a/b','content':''} | collides with the file
            {'path':'a','content':'','mode':644} | in quotes
            {'path':'a','content':'','mode':'4755'} | to 0777
            {'path':'a','content':'','owner':'root'} | belong to the task's user
            {'path':'a','base64':'!'} | not base64
            {'path':'a','secret':'bank/key'} | undefined secret
            {'path':'a','template':'{{secret.bank/key}}'} | undefined secret
            {'path':'a','template':'{{env.DB}}'} | write {{secret.db}}
            {'path':'a','content':'HALF'},{'path':'b','content':'HALF.'} | 1048577 bytes
            """)
    void refuses(String files, String message) {
        assertThatThrownBy(() -> app(files.replace("HALF", "x".repeat(ConfigFile.MAX_BYTES / 2))))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations().toString()).contains(message));
    }
}
