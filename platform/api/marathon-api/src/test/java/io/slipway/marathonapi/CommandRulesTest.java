package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CommandRulesTest {
    private static List<Violation> violations(AppBuilder app) {
        List<Violation> violations = new ArrayList<>();
        CommandRules.check(app.build(), Layout.APP, violations);
        return violations;
    }

    private static AppBuilder app() {
        return AppDefinition.of(PathId.absolute("/a"));
    }

    private static AppBuilder withVariable(String name, int length) {
        return app().env(Map.of(name, new EnvValue.Text("x".repeat(length))));
    }

    @Test
    void takesWhatLinuxTakes() {
        assertThat(violations(app().cmd("x".repeat(131_071)))).isEmpty();
        assertThat(violations(app().args(List.of("x", "x".repeat(131_071))))).isEmpty();
        assertThat(violations(withVariable("VAR", 131_067))).isEmpty();
    }

    @Test
    void refusesArgumentsAndVariablesThatLinuxRefuses() {
        assertThat(violations(app().cmd("é".repeat(65_536))))
                .containsExactly(new Violation(
                        "/cmd",
                        "has 131,072 bytes; Linux limits one argument or variable to 131,071. Fetch it as a"
                                + " file instead"));
        assertThat(violations(app().args(List.of("x", "x".repeat(200_000)))))
                .containsExactly(new Violation(
                        "/args(1)",
                        "has 200,000 bytes; Linux limits one argument or variable to 131,071. Fetch it as a"
                                + " file instead"));
        assertThat(violations(withVariable("VAR", 131_068)))
                .containsExactly(new Violation(
                        "/env/VAR",
                        "has 131,072 bytes; Linux limits one argument or variable to 131,071. Fetch it as a"
                                + " file instead"));
    }

    @Test
    void containersOfPodsHaveTheSameLimits() {
        String large = "x".repeat(130_000);
        String body = "{'id':'/a','environment':{'A':'" + large + "x'},'containers':[{'name':'c',"
                + "'resources':{'cpus':1,'mem':32},'exec':{'command':{'shell':'" + large + "'}},'environment':{'A':'a'";

        assertThat(PodRules.check(pod(body + "}}]}"))).isEmpty();
        assertThat(PodRules.check(pod(body.replace("'shell':'" + large, "'shell':'" + "x".repeat(131_072)) + "}}]}")))
                .extracting(Violation::path)
                .containsExactly("/containers(0)/exec/command/shell");
        assertThat(PodRules.check(pod(body + ",'B':'" + large + "xxxx'}}]}"))).isEmpty();

        StringBuilder many = new StringBuilder(body);
        for (int i = 0; i < 16; i++) {
            many.append(",'V").append(i).append("':'").append(large).append("'");
        }
        assertThat(PodRules.check(pod(many + "}}]}")))
                .extracting(Violation::path)
                .containsExactly("/containers(0)");
    }

    private static PodDefinition pod(String body) {
        return PodJson.read(AppSpecsTest.json(body));
    }

    @Test
    void refusesMoreLabelNamesThanOneVariableHolds() {
        Map<String, String> labels = new TreeMap<>();
        for (int i = 10_000; i < 20_000; i++) {
            labels.put("label" + i, "x");
        }
        assertThat(violations(app().labels(labels))).isEmpty();

        for (int i = 20_000; i < 22_000; i++) {
            labels.put("label" + i, "x");
        }
        assertThat(violations(app().labels(labels)))
                .containsExactly(new Violation(
                        "/labels",
                        "have names of 132,019 bytes in total; the limit is 131,071, because tasks get them in"
                                + " MARATHON_APP_LABELS"));
    }

    @Test
    void refusesTooMuchInTotal() {
        Map<String, EnvValue> variables = new TreeMap<>();
        for (int i = 10; i < 26; i++) {
            variables.put("V" + i, new EnvValue.Text("x".repeat(130_000)));
        }
        assertThat(violations(app().env(variables))).isEmpty();

        variables.put("V26", new EnvValue.Text("x".repeat(130_000)));
        assertThat(violations(app().env(variables)))
                .containsExactly(new Violation(
                        "/",
                        "cmd, args, env and short labels have 2,210,240 bytes in total; Linux limits the arguments and"
                                + " environment of a program to 2,080,768. Fetch large values as files instead"));
    }
}
