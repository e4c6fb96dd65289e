package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.slipway.marathonapi.AppRequests.Kind;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AppRequestsTest {
    private static String refusal(byte[] body) {
        ApiError error = catchThrowableOfType(ApiError.class, () -> AppRequests.parse(body));
        assertThat(error.status()).isEqualTo(400);
        return error.body().get("details").asText();
    }

    @Test
    void reportsThePositionOfASyntaxError() {
        assertThat(refusal("{\"id\": \"/a\",\n \"mem\": 32,}".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("line 2, column 11: a comma before '}'; remove it");
        assertThat(refusal("{\"cmd\": \"é\"}".getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo("line 1, column 10: the byte 0xE9 is not UTF-8; save the file as UTF-8");
        assertThat(refusal("[".repeat(2000).getBytes(StandardCharsets.UTF_8))).contains("more than 1,000 deep");
        assertThat(refusal(new byte[0])).startsWith("No content");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void acceptsAllEncodingsOfJson(String encoding) {
        byte[] body = "\uFEFF{\"id\": \"/é\"}".getBytes(Charset.forName(encoding));
        assertThat(AppRequests.parse(body).get("id").asText()).isEqualTo("/é");
    }

    @Test
    void acceptsDuplicateFieldsWithAWarning() {
        AppRequests requests = new AppRequests();
        String body = "{\"id\": \"/a\", \"mem\": 32,\n \"mem\": 64} {}";

        assertThat(requests.read(AppRequests.Parsed.of(
                                body.substring(0, body.length() - 3).getBytes(StandardCharsets.UTF_8)))
                        .get("mem")
                        .asInt())
                .isEqualTo(64);
        assertThat(requests.read(AppRequests.Parsed.of(body.getBytes(StandardCharsets.UTF_8)))
                        .has("id"))
                .isTrue();
        assertThat(requests.remarks()).hasSize(2);
        assertThat(requests.remarks().get(0).message())
                .isEqualTo("/mem is given in line 1 and in line 2; the last one counts");
        assertThat(requests.remarks().get(1).message()).startsWith("line 2, column 13: the JSON value ends");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = '|',
            value = {
                "'networks':[{'mode':'HOST'}] | /networks/0/mode | host",
                "'container':{'type':'mesos','volumes':[{'containerPath':'d','mode':'rw',"
                        + "'persistent':{'size':1,'type':'ROOT'}}]} | /container/volumes/0/persistent/type | root",
                "'killSelection':'oldest_first' | /killSelection | OLDEST_FIRST",
                "'healthChecks':[{'protocol':'http'}] | /healthChecks/0/protocol | HTTP",
                "'portDefinitions':[{'protocol':'TCP'}] | /portDefinitions/0/protocol | tcp"
            })
    void acceptsEnumValuesInAnyCase(String field, String pointer, String value) {
        AppUpdate update =
                new AppRequests().app(AppSpecsTest.json("{'id':'/a','cmd':'sleep 1'," + field + "}"), null, Kind.WHOLE);

        assertThat(update.fields().at(pointer).asText()).isEqualTo(value);
        assertThat(AppSpecs.apply(update, null, false).usesHostNetwork()).isTrue();
    }

    @Test
    void acceptsWholeNumbersWithAFraction() {
        AppUpdate update = new AppRequests()
                .app(
                        AppSpecsTest.json("{'id':'/a','cmd':'sleep 1','instances':2.0,'ports':[8080.0],"
                                + "'taskKillGracePeriodSeconds':5.0}"),
                        null,
                        Kind.WHOLE);
        AppDefinition app = AppSpecs.apply(update, null, false);
        assertThat(app.instances()).isEqualTo(2);
        assertThat(app.portDefinitions()).extracting(PortDefinition::port).containsExactly(8080);
    }

    @ParameterizedTest
    @CsvSource({
        "http://h/a.tar.gz?X-Amz-Signature=1, true",
        "http://h/a.ZIP#part, true",
        "http://h/a.tgz, true",
        "http://h/get?file=a.zip, false",
        "http://h/a.jar, false"
    })
    void extractsArchivesByTheirExtension(String uri, boolean extract) {
        AppDefinition app = AppSpecsTest.create("{'id':'/a','cmd':'sleep 1','uris':['" + uri + "']}");

        assertThat(app.fetch().get(0).extract()).isEqualTo(extract);
    }
}
