package io.slipway.packages.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.packages.options.Merging;
import io.slipway.packages.render.Rendering;
import io.slipway.packages.render.TracedText;
import io.slipway.runtime.text.JsonSource;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders the template of a package with its default options, and again with every other value of each option that has
 * a choice. Checks each result as the scheduler would.
 */
final class TemplateCheck {
    /** The most values that are tried. */
    private static final int VARIANTS_MAX = 500;

    private static final Pattern LINE = Pattern.compile("\\[[^\\[\\]]*:([0-9]+)]");
    private static final String SOURCE = "file:///";

    private final PackageDefinition definition;
    private final Path template;
    private final JsonFile config;
    private final ObjectNode given;
    private final List<Finding> findings;

    /** @param given options of the user; they replace defaults */
    TemplateCheck(
            PackageDefinition definition, Path template, JsonFile config, ObjectNode given, List<Finding> findings) {
        this.definition = definition;
        this.template = template;
        this.config = config;
        this.given = given;
        this.findings = findings;
    }

    void run(List<OptionSchema> options) {
        List<Finding> found = new ArrayList<>();
        check(given, found);
        findings.addAll(found);
        if (found.stream().anyMatch(finding -> finding.severity() == Finding.Severity.ERROR)) {
            return; // each further value would only duplicate it
        }
        int tried = 0;
        for (OptionSchema option : options) {
            for (JsonNode value : option.otherValues()) {
                if (tried++ == VARIANTS_MAX) {
                    return;
                }
                List<Finding> more = new ArrayList<>();
                check(Merging.deep(given, single(option.name(), value)), more);
                more.stream()
                        .filter(one -> found.stream()
                                .noneMatch(known -> known.line() == one.line()
                                        && known.message().equals(one.message())))
                        .map(one -> with(one, option.name() + "=" + value))
                        .forEach(findings::add);
            }
        }
    }

    private static Finding with(Finding finding, String option) {
        return new Finding(
                finding.severity(),
                finding.file(),
                finding.line(),
                "with " + option + ": " + finding.message(),
                finding.fix());
    }

    private static ObjectNode single(String name, JsonNode value) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ObjectNode at = root;
        String[] parts = name.split("\\.");
        for (int i = 0; i < parts.length - 1; i++) {
            at = at.putObject(parts[i]);
        }
        at.set(parts[parts.length - 1], value);
        return root;
    }

    private void check(ObjectNode options, List<Finding> found) {
        Rendering.Order order = new Rendering.Order(definition, SOURCE, options, null);
        TracedText traced;
        try {
            traced = Rendering.trace(order);
        } catch (CosmosException e) {
            refused(e, !options.equals(given), found);
            return;
        }
        JsonSource parsed;
        try {
            parsed = JsonSource.parse(new SourceText(template.toString(), traced.text()));
        } catch (TextException e) {
            found.add(Finding.error(
                    template,
                    traced.origin(e.line()),
                    "the rendered app is not valid JSON: " + e.withoutPlace(),
                    "correct the template; quotes belong around text, not around numbers"));
            return;
        }
        parsed.duplicates()
                .forEach(duplicate -> found.add(Finding.warning(
                        template,
                        traced.origin(duplicate.line()),
                        "the rendered app has the field " + duplicate.path() + " twice; the last one counts",
                        "remove one of the two")));
        accepted(order, path -> traced.origin(parsed.line(path)), found);
    }

    @FunctionalInterface
    private interface Lines {
        int of(String path);
    }

    private void accepted(Rendering.Order order, Lines lines, List<Finding> found) {
        AppRequests requests = new AppRequests();
        try {
            ObjectNode rendered = Rendering.render(order);
            if (Rendering.isGroup(rendered)) {
                Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
                GroupSpecs.apply(requests.group(rendered, null), root, Instant.EPOCH, version -> Optional.empty());
            } else {
                AppSpecs.apply(requests.app(rendered, null, AppRequests.Kind.WHOLE), null, false);
            }
        } catch (ValidationFailure e) {
            e.violations()
                    .forEach(violation -> found.add(Finding.error(
                            template,
                            lines.of(violation.path()),
                            "the scheduler refuses the app: " + violation.path() + " "
                                    + (violation.hint().isEmpty() ? violation.message() : violation.hint()),
                            "correct the template or the defaults in config.json")));
        } catch (ApiError | CosmosException e) {
            found.add(Finding.error(template, 0, String.valueOf(e.getMessage()), "correct the template"));
        }
        requests.unknown()
                .forEach(field -> found.add(
                        Finding.warning(template, lines.of(field.path()), field.inWords(), "correct the name")));
    }

    /** The options do not match their schema, or the template cannot be rendered. */
    private void refused(CosmosException failure, boolean isVariant, List<Finding> found) {
        JsonNode errors = failure.error().data().path("errors");
        errors.forEach(error -> {
            String pointer = error.at("/instance/pointer").asText();
            if (isVariant && pointer.isEmpty() && error.path("keyword").asText().equals("not")) {
                return; // the schema says that this value needs another option
            }
            String schema = pointer.replaceAll("/(?=[^/])", "/properties/");
            found.add(Finding.error(
                    config.path(),
                    config.line(schema),
                    error.path("message").asText(),
                    error.path("keyword").asText().equals("required")
                            ? "add a default, or check the package with --set NAME=VALUE"
                            : "correct the default or the schema"));
        });
        if (errors.isEmpty()) {
            boolean schema = failure.error().type().equals("JsonSchemaMismatch");
            Matcher line = LINE.matcher(failure.error().message());
            found.add(Finding.error(
                    schema ? config.path() : template,
                    !schema && line.find() ? Integer.parseInt(line.group(1)) : 0,
                    failure.error().message(),
                    schema ? "correct the schema" : "correct the template"));
        }
    }
}
