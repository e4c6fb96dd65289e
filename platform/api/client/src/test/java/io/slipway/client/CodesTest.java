package io.slipway.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.runtime.codes.RefusedField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodesTest {
    private static Json json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            503 | no                        | {'code':'not-leading'}                         | not-leading
            404 | no                        | {'code':'ERR_UNKNOWN_SECRET'}                  | ERR_UNKNOWN_SECRET
            404 | no                        | {'code':404}                                   | not-found
            409 | no                        | {'deployments':[]}                             | locked
            409 | no                        | {'data':{'marathonError':{'deployments':[]}}}  | locked
            422 | no                        | {'details':[]}                                 | invalid-definition
            403 | no                        | {'refused':[]}                                 | policy-refused
            418 | no                        | {}                                             | bad-request
            507 | no                        | {}                                             | internal
            """)
    void everyRefusalHasACode(int status, String message, String body, String code) {
        assertThat(ClientException.refused(status, message, json(body)).errorCode())
                .isEqualTo(code);
    }

    @Test
    void aMissingResponseHasACode() {
        assertThat(ClientException.unanswered(ClientException.Code.UNREACHABLE, "no", null)
                        .errorCode())
                .isEqualTo("unreachable");
    }

    @Test
    void refusedFieldsComeFromTheBody() {
        Json body = json("{'refused':[{'id':'/a','field':'user','wish':'root'}]}");

        assertThat(ClientException.refused(403, "reworded", body).refusedFields())
                .containsExactly(new RefusedField("/a", "user", "root"));
    }

    @Test
    void reasonsAndWarningsHaveCodes() {
        assertThat(new QueueEntry(json("{'reasonsInWords':['a'],'waitReasons':[{'code':'cpus','message':'a'}]}"))
                        .waitReasons())
                .containsExactly(new Wait("cpus", "a"));

        assertThat(
                        json("{'runsJobs':true,'codedWarnings':[{'code':'edge-missing','message':'any','app':'','subject':''}]}")
                                .as(ReleasePlan.class)
                                .codedWarnings())
                .extracting(ReleasePlan.CodedWarning::code)
                .containsExactly("edge-missing");
    }
}
