package io.slipway.deploy.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonValues;
import io.slipway.definitions.comparison.Difference;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Template;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.apply.source.SourceFile;
import io.slipway.runtime.text.SourceText;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlJson;
import io.slipway.yaml.YamlReader;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The parts of planning that need no cluster. */
class PlanningTest {
    private static Json json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private static Declared object(String key, String file) {
        String[] parts = key.split(" ");
        return new Declared(
                ObjectType.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                parts[1],
                Json.object(),
                new SourceFile(Path.of(file), file, new Definition(Json.object(), at -> file), Json.MISSING),
                "");
    }

    private static Order.Node node(String key, int rank, List<String> after, String... mentions) {
        return new Order.Node(object(key, key), rank, after, List.of(mentions));
    }

    private static String waves(Order.Node... nodes) {
        return Order.waves(List.of(nodes)).stream()
                .map(wave -> wave.stream().map(Declared::id).toList())
                .toList()
                .toString();
    }

    @Test
    void objectsWaitForWhatTheyNeedWhateverTheirKinds() {
        assertThat(waves(
                        node("app /web", 9, List.of("/base")),
                        node("app /base/a", 9, List.of()),
                        node("package /pool", 5, List.of(), "/base/a"),
                        node("package /sink", 5, List.of(), "kafka/users/sink", "text"),
                        node("user /kafka/sink", 6, List.of("/kafka")),
                        node("package /kafka", 5, List.of(), "kafka/password"),
                        node("secret token", 0, List.of("shop")),
                        node("team shop", 2, List.of("/missing"))))
                .isEqualTo("[[shop], [token], [/kafka], [/sink], [/kafka/sink], [/base/a], [/pool], [/web]]");
    }

    @Test
    void onlyACycleThatWasWrittenIsRefused() {
        assertThat(waves(node("package /a", 5, List.of(), "/b"), node("package /b", 5, List.of(), "/a")))
                .isEqualTo("[[/a, /b]]");
        assertThatThrownBy(() -> waves(node("app /a", 9, List.of("/b")), node("app /b", 9, List.of("/a"))))
                .hasMessageContaining("app /a, app /b");
    }

    @Test
    void theAppsOfAFileStayTogether() {
        assertThat(waves(
                        new Order.Node(object("app /g/a", "g"), 9, List.of(), List.of()),
                        new Order.Node(object("app /g/b", "g"), 9, List.of("/g/a", "/other"), List.of()),
                        node("app /other", 9, List.of())))
                .isEqualTo("[[/other], [/g/a, /g/b]]");
    }

    @Test
    void differencesHaveValuesExceptThoseThatMayBePasswords() {
        Json before = json("{'cpus':1.0,'labels':{},'env':{'A':'old','S':{'secret':'a'}},'checks':[{'path':'/'}]}");
        Json after = json(
                "{'cpus':1,'env':{'A':'new','S':{'secret':'b'}},'checks':[],'containers':[{'environment':{'B':'new'}}],"
                        + "'config':{'db.password':'new'}}");

        assertThat(Difference.between(before, after).stream()
                        .map(one -> one.shown(false).inWords(false).replace("\"", "")))
                .containsExactly(
                        "checks[0].path: / -> none",
                        "config.db.password: none -> (hidden)",
                        "containers[0].environment.B: none -> (hidden)",
                        "env.A: (hidden) -> (hidden)",
                        "env.S.secret: a -> b");
    }

    private static ReviewedPlan reviewed(String cluster, Step... steps) {
        Source source = new Source(json("{'name':'store'}"), List.of(), Map.of());
        return ReviewedPlan.of(
                new Plan(source, List.of(steps), List.of(), List.of(), Optional.empty()), cluster, false);
    }

    private static Step change(String key, String before, String after, boolean compared) {
        return new Step(
                object(key, "file"), Step.Action.UPDATE, json(before), json(after), List.of(), List.of(), compared);
    }

    @Test
    void aReviewedPlanHoldsOnlyForTheSameChanges() {
        Step web = change("app /web", "{'mem':1,'instances':2}", "{'mem':2,'instances':2}", true);
        ReviewedPlan plan = reviewed("one", web, change("secret key", "{}", "{}", false));
        Step scaled = change("app /web", "{'mem':1,'instances':5}", "{'mem':2,'instances':5}", true);

        Step moved = new Step(
                web.object(), web.action(), web.before(), web.after(), List.of(), List.of("a tag has moved"), true);

        assertThat(plan.objections(reviewed("one", scaled))).isEmpty();
        assertThat(plan.objections(reviewed("one", moved))).containsExactly("app /web would change in another way");
        assertThat(plan.objections(reviewed("one", web, change("secret key", "{}", "{}", true))))
                .isEmpty();
        assertThat(plan.objections(reviewed("two", web))).containsExactly("it is for another cluster: one");
        assertThat(plan.objections(reviewed("one"))).containsExactly("app /web would no longer change");
        assertThat(plan.objections(reviewed(
                        "one",
                        change("app /web", "{'mem':3}", "{'mem':2}", true),
                        change("job j", "{}", "{'a':1}", true))))
                .containsExactly("app /web would change in another way", "job j would change, which was not reviewed");
    }

    @Test
    void anExportedFileIsReadAsWhatItWas() {
        Json values = Json.texts(List.of(
                "${a}",
                "$${a}",
                "$$${PORT0}",
                "1.10",
                "true",
                "null",
                "",
                "~",
                " a ",
                "a: b #c",
                "two\nlines\n\n",
                " x\n\ty",
                "\u0007\u0085\u2028",
                "0755",
                "1e3",
                "\uD83D\uDE00",
                "\u201Cquoted\u201D",
                "a\r\nb",
                "<<"));
        Json all = Json.object().with("texts", values).with("${name}", json("[0.1, 1000, 0.0000001, false, [], {}]"));
        Set<String> missing = new HashSet<>();

        Yaml read =
                Template.fill(YamlReader.read(new SourceText("x.yaml", Export.yaml(all))), Map.of("a", "no"), missing);

        assertThat(Difference.between(all, JsonValues.of(YamlJson.value(read, Set.of()))))
                .isEmpty();
        assertThat(missing).isEmpty();
    }

    @Test
    void aPreviewCountsTheMostThatItsWorkloadsCanBook() {
        PreviewTerms terms = new PreviewTerms(json("{'cpus':2,'mem':1024}"));
        Json autoscaled = json("{'id':'/a','cpus':0.5,'mem':100,'autoscale':{'max':3}}");
        Json pod = json("{'id':'/p','scaling':{'instances':2},'containers':[{'resources':{'cpus':0.25,'mem':10}}]}");

        assertThat(terms.objections(List.of(autoscaled, pod))).isEmpty();
        assertThat(terms.objections(List.of(autoscaled, json("{'id':'/usual'}"))))
                .singleElement()
                .asString()
                .contains("2.5");
    }
}
