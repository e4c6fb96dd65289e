package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The editor with the files of the getting-started guide. Part of {@link UiSystemTest}. */
abstract class UiShortForm extends UiPart {
    private static final String TEXT = "JSON or YAML";

    UiShortForm(UiSystemTest all) {
        super(all);
    }

    private static String ofGuide(String name) throws IOException {
        Matcher file = Pattern.compile("(?ms)^cat > " + name + " <<'(\\w+)'\n(.*?)^\\1$")
                .matcher(Files.readString(Checkout.path("docs/getting-started.md")));
        assertThat(file.find()).as(name).isTrue();
        return file.group(2);
    }

    private void paste(String yaml, Path program) {
        ui.fill(TEXT, yaml);
        ui.field("The file Hello.java").setInputFiles(program);
    }

    @Test
    void theFileOfTheGuideIsReleasedComparedAndRolledBack(@TempDir Path folder) throws IOException {
        String yaml = ofGuide("hello.yaml");
        Path program = Files.writeString(folder.resolve("Hello.java"), ofGuide("Hello.java"));
        ui.open("/ui/create");
        paste(yaml.replace("256Mi", "lots"), program);
        PlaywrightAssertions.assertThat(ui.page().locator(".findings"))
                .containsText(Pattern.compile("Line 5.*error: /mem"));
        ui.inspect("yaml-findings");
        ui.click("Line 5");
        assertThat(ui.field(TEXT).evaluate("area => area.value.slice(area.selectionStart, area.selectionEnd)"))
                .isEqualTo("mem: lots");
        ui.fill(TEXT, yaml);
        ui.sees("/hello is new");
        ui.click("Deploy");
        ui.sees("2 of 2 instances are ready");
        awaitLive(1);
        assertThat(releases().get(0).path("autoRollback").asBoolean()).isTrue();

        String changed = yaml.replace("256Mi", "300Mi");
        Files.writeString(program, Files.readString(program).replace("Hello from", "Welcome to"));
        ui.click("Edit");
        paste(changed.replace("mem:", "memory:"), program);
        PlaywrightAssertions.assertThat(ui.page().locator(".findings"))
                .containsText(Pattern.compile("Line 5.*did you mean 'mem'"));
        ui.fill(TEXT, changed);
        ui.sees("It is valid");
        ui.inspect("yaml-changes");
        TypedCommands shell = slipway.shell(folder);
        shell.environment().put("SLIPWAY_TOKEN", slipway.logIn("admin", AuthSystemTest.passwordIn(slipway)));
        Files.writeString(Files.createDirectories(folder.resolve("work")).resolve("hello.yaml"), changed);
        Files.copy(program, folder.resolve("work/Hello.java"));
        assertThat(ui.page().locator(".summary, .lines pre").allTextContents())
                .hasSizeGreaterThan(5)
                .isEqualTo(shell.run("slipway deploy -f hello.yaml --dry-run")
                        .lines()
                        .takeWhile(line -> !line.startsWith("step 1"))
                        .toList());
        ui.click("Deploy");
        awaitLive(2);

        ui.open("/ui/service/hello/-/configuration");
        ui.ask("Roll back to this version");
        ui.confirm("Roll back");
        awaitLive(3);
        assertThat(app("/hello").path("mem").asInt()).isEqualTo(256);
        send("DELETE", "/v2/apps/hello", "");
    }

    private List<JsonNode> releases() {
        return slipway.json("/slipway/v1/releases")
                .path("releases")
                .valueStream()
                .filter(one -> one.at("/apps/0/id").asText().equals("/hello"))
                .toList();
    }

    private void awaitLive(int count) {
        Slipway.await(
                count + " live releases",
                SOON,
                () -> releases().stream()
                                        .filter(one ->
                                                one.path("state").asText().equals("live"))
                                        .count()
                                == count
                        ? true
                        : null);
    }
}
