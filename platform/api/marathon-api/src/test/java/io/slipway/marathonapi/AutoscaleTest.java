package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.json.Json;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscaleTest {
    private static final PathId ID = PathId.absolute("/g/a");
    private static final String POLICY = "'autoscale':{'min':2,'max':20,'cpu':70}";

    private static AppUpdate update(String fields) {
        return new AppRequests().app(Json.parse(("{" + fields + "}").replace('\'', '"')), ID, AppRequests.Kind.PARTIAL);
    }

    private static AppDefinition create(String fields) {
        return AppSpecs.apply(update("'cmd':'one'," + fields), null, false);
    }

    private static Group root(AppDefinition app) {
        return Group.empty(PathId.ROOT, Instant.EPOCH).withApp(app, Instant.EPOCH);
    }

    @Test
    void isStoredAndRemovedWithoutAChangeOfTheConfiguration() {
        AppDefinition app = create(
                "'labels':{'HAPROXY_GROUP':'x'},'autoscale':{'min':0,'max':9,'cpu':70.5,'mem':80,'requestsPerInstance':5,"
                        + "'kafka':{'topic':'t','group':'g','lagPerInstance':7},'prometheus':{'query':'q','target':0.2},'warmUpSeconds':3,'cooldownSeconds':4,"
                        + "'schedule':[{'from':'08:00','to':'09:30','min':3}],'up':{'instances':1},'down':{'select':'min'}}");
        assertThat(AppJson.read(AppJson.stored(app))).isEqualTo(app);
        assertThat(app.autoscale().up()).isEqualTo(new Autoscale.Pace(0, 1, 0, 15, Autoscale.Select.MAX));
        assertThat(AppSpecs.apply(update("'mem':64"), app, true).autoscale()).isEqualTo(app.autoscale());

        AppDefinition without = AppSpecs.apply(update("'autoscale':{}"), app, true);
        assertThat(AppJson.write(without).has("autoscale")).isFalse();
        assertThat(without.hasSameConfigAs(app)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "9 | 'cmd':'one','instances':3,%s   | false | 9 | only the start value",
                "9 | 'cmd':'two',%s                 | false | 9 |",
                "9 | 'mem':64,'instances':3       | true  | 9 | it keeps its 9",
                "9 | 'instances':3                | true  | 3 | may not last",
                "9 | 'instances':0                | true  | 0 | scale it up to resume",
                "9 | 'cmd':'one','instances':3      | false | 3 |",
                "9 | 'instances':3,'autoscale':{} | true  | 3 |",
                "0 | 'mem':64                     | true  | 0 |",
                "0 | 'cmd':'one','instances':99,%s  | false | 20 |"
            })
    void onlyARequestWithoutOtherFieldsScales(
            int present, String fields, boolean partial, int expected, String warning) {
        AppDefinition app = create(POLICY).withInstances(present);
        AppUpdate update = update(fields.formatted(POLICY));

        assertThat(AppSpecs.apply(update, app, partial).instances()).isEqualTo(expected);
        assertThat(AutoscaledInstances.warning(update, root(app), partial).orElse("none"))
                .contains(warning == null ? "none" : warning);
    }

    @Test
    void anAppAtZeroIsStartedByAHigherMinimum() {
        AppDefinition idle =
                create("'instances':0,'autoscale':{'min':0,'max':5,'prometheus':{'query':'q','perInstance':1}}");
        assertThat(AppSpecs.apply(update("'instances':4,'mem':64"), idle, true).instances())
                .isZero();
        assertThat(AppSpecs.apply(update(POLICY), idle, true).instances()).isEqualTo(2);
    }

    @Test
    void anEarlierVersionOfAGroupKeepsThePresentInstances() {
        AppDefinition first = create(POLICY);
        assertThat(first.instances()).as("the start value is within the bounds").isEqualTo(2);
        GroupUpdate back = new GroupUpdate(PathId.ROOT, null, null, null, null, Instant.EPOCH, null);

        Group restored = GroupSpecs.apply(
                back,
                root(first.with().cmd("b").instances(9).build()),
                Instant.EPOCH,
                version -> Optional.of(root(first)));

        assertThat(restored.app(ID)).hasValue(first.withInstances(9));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'cpu':70                                     | /autoscale/max | error.path.missing",
                "'max':2                                      | /autoscale | nothing to follow",
                "'min':3,'max':2,'cpu':70                     | /autoscale/min | at most max, which is 2",
                "'min':0,'max':2,'cpu':70                     | /autoscale/min | never start again",
                "'max':2,'cpu':0                              | /autoscale/cpu | above 0",
                "'max':2,'mem':1e999                          | /autoscale/mem | above 0",
                "'max':2,'requestsPerInstance':5              | /autoscale/requestsPerInstance | DCOS_SERVICE_NAME",
                "'max':2,'prometheus':{'query':'q'}           | /autoscale/prometheus | neither",
                "'max':2,'cpu':1,'down':{'windowSeconds':9999} | /autoscale/down/windowSeconds | at most 3600",
                "'max':2,'cpu':1,'up':{'percent':0}           | /autoscale/up | disabled",
                "'max':2,'kafka':{'topic':'a&b','group':'g','lagPerInstance':1} | /autoscale/kafka/topic | got 'a&b'",
                "'max':2,'kafka':{'service':'host:9092','topic':'t','group':'g','lagPerInstance':1} | /autoscale/kafka/service | ",
                "'max':2,'schedule':[{'from':'8','to':'09:00','min':1}] | /autoscale/schedule(0)/from | 00:00 to 23:59",
                "'max':2,'schedule':[{'days':'mo','from':'08:00','to':'09:00','min':1}] | /autoscale/schedule(0)/days | mon-fri",
                "'max':2,'schedule':[{'timezone':'Mars','from':'08:00','to':'09:00','min':1}] | /autoscale/schedule(0)/timezone | Europe/Berlin",
                "'max':2,'schedule':[{'from':'08:00','to':'09:00','min':3}] | /autoscale/schedule(0)/min | at most max"
            })
    void refusesWhatCannotWork(String fields, String path, String message) {
        assertThatThrownBy(() -> create("'autoscale':{" + fields + "}"))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations())
                                .singleElement()
                                .satisfies(violation -> {
                                    assertThat(violation.path()).isEqualTo(path);
                                    assertThat(violation.message()).contains(message == null ? "" : message);
                                }));
    }
}
