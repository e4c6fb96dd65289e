package io.slipway.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.DefinitionWarnings;
import io.slipway.definitions.file.JobSpecification;
import io.slipway.definitions.file.LocalFiles;
import io.slipway.definitions.file.ReleaseField;
import io.slipway.definitions.file.Specification;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.file.Submitter;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.http.paths.Tree;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads the text of a file as {@code slipway deploy} does. It opens no file, and asks no cluster. Used once. */
final class FileReading implements Submitter {
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private final DefinitionFile file;
    private final String name;
    private final Map<String, App> running = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> needs = new LinkedHashSet<>();

    /**
     * @param name without its ending, the first line tells YAML from JSON
     * @param variables YAML always has its variables replaced; JSON only if there are any
     * @param files in Base64, by what their {@code from} says
     * @param running the present definitions, whose numbers of instances are kept
     * @param strict whether warnings count as errors
     * @param refused the details of a refusal of the release, which become findings with lines
     */
    record DefinitionFile(
            String text,
            Optional<String> name,
            Map<String, String> variables,
            Map<String, String> files,
            @Tree("[object]") Optional<JsonNode> running,
            Optional<Boolean> strict,
            List<RefusedField> refused) {}

    record RefusedField(String path, String text) {}

    /**
     * @param kind app, pod, group or job; empty if it cannot be read
     * @param definition the long form
     * @param release the body of a release, with the {@code parameters} of its query
     * @param needs the local files that it names, up to the first that is missing
     */
    record Reading(
            boolean valid,
            String kind,
            @Tree("object") Optional<JsonNode> definition,
            @Tree("object") Optional<JsonNode> release,
            Map<String, String> parameters,
            List<FileFinding> findings,
            List<String> needs) {}

    /** @param line 0 for the whole file */
    record FileFinding(int line, String severity, String code, String path, String message) {}

    FileReading(DefinitionFile file) {
        this.file = file;
        this.name = file.name.orElse("the text");
        for (Json one : Trees.value(file.running).items()) {
            App app = new App(one);
            running.put(app.id(), app.isPod() ? new App(one.with("instances", one.at("scaling", "instances"))) : app);
        }
    }

    Reading read() {
        try {
            return read(definition().withFiles(this::attached));
        } catch (DeployException e) {
            findings.addAll(e.findings().isEmpty() ? List.of(Finding.parse(name, true, e.getMessage())) : e.findings());
        } catch (TextException e) {
            findings.add(Finding.parse(name, true, String.valueOf(e.getMessage())));
        }
        return result("", Json.MISSING, Json.MISSING, Map.of());
    }

    private Definition definition() {
        SourceText text =
                new TextReader().read(name, new ByteArrayInputStream(file.text.getBytes(StandardCharsets.UTF_8)));
        return Definition.isYaml(text) || !file.variables.isEmpty()
                ? Definition.filled(this, text, name, file.variables)
                : Definition.of(text);
    }

    private List<LocalFiles.Found> attached(String from) {
        needs.add(from);
        String content = file.files.get(from);
        if (content == null) {
            throw new IllegalArgumentException("attach this file; only 'slipway deploy' can include a folder");
        }
        return List.of(new LocalFiles.Found(from, "", Base64.getDecoder().decode(content), false));
    }

    private Reading read(Definition written) {
        TranslatedDefinition translated = SubmissionCheck.releasing(written);
        Definition sent = written.as(translated);
        if (running.isEmpty()) { // what runs may have rights of its age
            new DefinitionCheck(written)
                    .run(Optional.empty()).stream()
                            .filter(one -> List.of(
                                            Finding.Code.REFUSED, Finding.Code.WRONG_TYPE, Finding.Code.MISSING_FIELD)
                                    .contains(one.code()))
                            .forEach(findings::add);
        }
        List<ClientException.Detail> refused = file.refused.stream()
                .map(one -> new ClientException.Detail(one.path, List.of(one.text)))
                .toList();
        if (translated.kind() == Kind.JOB) {
            findings.addAll(sent.findings(refused, UnaryOperator.identity()));
            return result("job", sent.json(), Json.MISSING, Map.of());
        }
        ReleaseField policy = SubmissionCheck.policy(written, translated);
        Specification desired = Specification.of(sent.json()).keepingInstances(running);
        List<Json> jobs = JobSpecification.of(sent.json(), desired, null);
        findings.addAll(sent.findings(refused, desired::written));
        desired.apps()
                .forEach(app -> DefinitionWarnings.on(app, SETTLE_TIME)
                        .forEach(text -> warn(app.get("id").text("") + ": " + text)));
        Map<String, String> parameters = new TreeMap<>();
        Optional.ofNullable(policy.onNewCommit()).ifPresent(choice -> parameters.put("onNewCommit", choice));
        Json release = policy.policy()
                .with(
                        "maxFailures",
                        Objects.requireNonNullElseGet(
                                policy.maxFailures(), () -> Integer.valueOf(ReleaseField.usual("maxFailures"))))
                .with(
                        "autoRollback",
                        Optional.ofNullable(policy.autoRollback()).map(Json::of).orElse(Json.MISSING))
                .with("jobs", jobs.isEmpty() ? Json.MISSING : Json.array(jobs))
                .with("apps", Json.array(desired.apps()));
        return result(translated.kind().noun(), sent.json(), release, parameters);
    }

    private Reading result(String kind, Json definition, Json release, Map<String, String> parameters) {
        boolean valid = findings.stream().noneMatch(Finding::error);
        return new Reading(
                valid,
                kind,
                Trees.tree(definition),
                Trees.tree(valid ? release : Json.MISSING),
                parameters,
                findings.stream()
                        .distinct()
                        .sorted(Comparator.comparingInt(Finding::line))
                        .map(one -> new FileFinding(
                                one.line(),
                                one.error() ? "error" : "warning",
                                one.code().text(),
                                one.path(),
                                one.message()))
                        .toList(),
                List.copyOf(needs));
    }

    @Override
    public InputStream in() {
        return InputStream.nullInputStream();
    }

    @Override
    public void warn(String text) {
        findings.add(Finding.parse(name, file.strict.orElse(false), text));
    }
}
