package io.slipway.compose.template;

import io.slipway.client.json.Json;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps secrets out of the apps of a template. The translation gets a placeholder for each, and this makes references
 * of them, which the agent fills in. Pure.
 *
 * @param paths those of the secrets, by the names of their variables
 */
record SecretReferences(Map<String, String> paths) {
    /** With {@code true}, the agent replaces the placeholders in the variables and arguments of a container. */
    private static final String LABEL = "SLIPWAY_FILL_SECRETS";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{secret\\.(\\w+)}}");

    static String placeholder(String variable) {
        return "{{secret." + variable + "}}";
    }

    /** The path of the secret for which a whole text stands. */
    Optional<String> pathOf(String text) {
        return whole(text).map(paths::get);
    }

    private Optional<String> whole(String text) {
        return names(text).filter(name -> placeholder(name).equals(text)).findFirst();
    }

    private Stream<String> names(String text) {
        return PLACEHOLDER.matcher(text).results().map(found -> found.group(1)).filter(paths::containsKey);
    }

    /** @param at the service, for an error */
    Json in(Json app, Yaml at) {
        Json rest = app.with("env", Json.MISSING)
                .with("args", Json.MISSING)
                .with("healthChecks", Json.MISSING)
                .with("files", Json.MISSING);
        names(rest.toString()).findFirst().ifPresent(name -> {
            throw at.wrong(name + " is a secret, which can only be in variables, commands, checks and configs");
        });
        Map<String, Json> env = new LinkedHashMap<>(app.get("env").fields());
        env.replaceAll((name, value) -> whole(value.text(""))
                .filter(_ -> name.matches("[A-Za-z_]\\w*"))
                .map(SecretReferences::reference)
                .orElse(value));
        List<String> filled =
                names(Json.object(env).toString() + app.get("args")).toList();
        Stream.concat(filled.stream(), names(app.get("healthChecks").toString()))
                .forEach(name -> env.put(name, reference(name)));
        Map<String, Json> secrets = new TreeMap<>(app.get("secrets").fields());
        names(app.toString())
                .forEach(name -> secrets.put(name, Json.object().with("source", paths.getOrDefault(name, ""))));
        if (secrets.isEmpty()) {
            return app;
        }
        Json result = app.with("env", Json.object(env))
                .with("secrets", Json.object(secrets))
                .with(
                        "labels",
                        filled.isEmpty() ? app.get("labels") : app.get("labels").with(LABEL, "true"));
        return changeItems(changeItems(result, "healthChecks", this::check), "files", this::file);
    }

    private static Json reference(String name) {
        return Json.object().with("secret", name);
    }

    private static Json changeItems(Json app, String field, UnaryOperator<Json> change) {
        return app.get(field).isArray()
                ? app.with(
                        field,
                        Json.array(app.get(field).items().stream().map(change).toList()))
                : app;
    }

    /** The shell puts the command together from its variables, whatever quotes the command has. */
    private Json check(Json check) {
        String command = check.at("command", "value").text("");
        if (names(command).findAny().isEmpty()) {
            return check;
        }
        String joined = PLACEHOLDER.matcher(ShellQuote.always(command)).replaceAll("'\"\\$$1\"'");
        return check.with("command", Json.object().with("value", "eval " + joined));
    }

    private Json file(Json file) {
        return names(file.get("content").text("")).findAny().isEmpty()
                ? file
                : file.with("template", file.get("content")).with("content", Json.MISSING);
    }
}
