package io.slipway.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalFilesTest {
    @TempDir
    Path folder;

    private String include(String json) {
        return new LocalFiles(LocalFiles.beside(folder.resolve("app.json")), at -> at)
                .include(Json.parse(json.replace('\'', '"')), "")
                .toString()
                .replace('"', '\'');
    }

    @Test
    void includesFoldersBinaryFilesAndTemplates() throws IOException {
        Files.write(Files.createDirectories(folder.resolve("www/img")).resolve("a"), new byte[] {0, -1});
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("www/run"), "${x}"), PosixFilePermissions.fromString("rwx------"));
        assertThat(include("{'run':{'files':[{'path':'/w/','from':'www'},{'path':'t','templateFrom':'www/run'}]}}"))
                .isEqualTo("{'run':{'files':[{'path':'/w/img/a','base64':'AP8='},"
                        + "{'path':'t','template':'${x}','mode':'0700'},"
                        + "{'path':'/w/run','content':'${x}','mode':'0755'}]}}");
    }

    @Test
    void namesThePlaceOfAMissingFile() {
        assertThatThrownBy(() -> include("{'apps':[{'files':[{'path':'a','from':'none'}]}]}"))
                .hasMessageContainingAll("/apps(0)/files(0)/from", "there is no file " + folder.resolve("none"));
    }
}
