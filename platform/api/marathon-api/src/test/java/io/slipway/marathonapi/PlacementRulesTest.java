package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'everyNode':true,'instances':3                                   | /instances                 | 0 to suspend
            'everyNode':true,'autoscale':{'min':1,'max':3,'cpu':50}          | /everyNode                 | autoscale
            'everyNode':true,'constraints':[['hostname','UNIQUE']]           | /everyNode                 | IS, LIKE
            'everyNode':true,'preferences':[{'constraint':['a','UNIQUE']}]   | /everyNode                 | preferences
            'everyNode':true,'labels':{'MARATHON_SINGLE_INSTANCE_APP':'true'}| /everyNode                 | the label
            'preferences':[{'constraint':['a','UNIQUE'],'weight':-5}]        | /preferences(0)/weight     | 1 to 100
            'preferences':[{'constraint':['a','LIKE','(']}]                  | /preferences(0)/constraint | regular
            'preferences':[{'constraint':['a','NEAR']}]                      | /preferences(0)/constraint | operator
            'preferences':[{'weight':5}]                                     | /preferences(0)/constraint | is missing
            """)
    void refuses(String fields, String path, String words) {
        assertThatThrownBy(() -> app(fields))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations())
                                .anyMatch(one ->
                                        one.path().equals(path) && one.message().contains(words)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'everyNode':true", "'preferences':[{'constraint':['rack','group_by']}]"})
    void whatWasReadChangesNothing(String fields) {
        AppDefinition app = app(fields);
        ObjectNode shown = AppJson.write(app).set(NodeCoverage.FIELD, new NodeCoverage(7, List.of()).json());
        AppRequests requests = new AppRequests();

        assertThat(app.scheduling()).isNotEqualTo(Scheduling.DEFAULT);
        assertThat(AppSpecs.apply(requests.app(shown, null, AppRequests.Kind.WHOLE), app, false))
                .isEqualTo(app);
        assertThat(requests.unknown()).isEmpty();
    }

    private static AppDefinition app(String fields) {
        JsonNode json = Json.parse(
                ("{'id':'/logs','cmd':'run'," + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        return AppSpecs.apply(new AppRequests().app(json, null, AppRequests.Kind.WHOLE), null, false);
    }
}
