package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.config.Problems;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.framework.FrameworkTask;
import io.slipway.universe.jenkins.controller.ControllerType;
import io.slipway.universe.jenkins.pool.Template;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pool's settings, from its environment.
 *
 * @param task its task; the pool recognises its nodes by the app
 * @param cluster distinguishes pools with the same id in different clusters: {@code MESOS_FRAMEWORK_ID}
 * @param data the folder for the pool's state
 * @param role of the framework: {@code JENKINS_ROLE}
 */
record PoolSettings(
        FrameworkTask task,
        String cluster,
        Path data,
        String role,
        List<ControllerSettings> controllers,
        List<Template> templates) {
    /**
     * Reads the environment.
     *
     * @throws io.slipway.runtime.config.ConfigException with all problems
     */
    static PoolSettings of(Environment environment) {
        Problems problems = new Problems();
        FrameworkTask task = FrameworkTask.of(environment, "/jenkins-agents", problems);
        List<ControllerSettings> controllers = controllers(environment, problems);
        List<Template> templates =
                new TemplateReader(problems, task.sharing()).read(list(environment, "JENKINS_TEMPLATES", problems));
        problems.throwIfAny();
        return new PoolSettings(
                task,
                environment.text("MESOS_FRAMEWORK_ID", ""),
                Path.of(environment.text("JENKINS_DATA", "data")),
                environment.text("JENKINS_ROLE", task.role("jenkins")),
                controllers,
                environment.text("JENKINS_PULL_REQUESTS", "").equals("true")
                        ? Stream.concat(templates.stream(), templates.stream().map(Template::forPullRequests))
                                .toList()
                        : templates);
    }

    private static List<ControllerSettings> controllers(Environment environment, Problems problems) {
        List<ControllerSettings> controllers = new ArrayList<>();
        for (JsonNode json : list(environment, "JENKINS_CONTROLLERS", problems)) {
            String name = json.path("name").asText("");
            String where = "JENKINS_CONTROLLERS: controller '" + name + "': ";
            problems.check(name.matches("[A-Za-z0-9_-]+"), where + "expected a name of letters, digits, - and _");
            problems.check(
                    controllers.stream().noneMatch(other -> other.name().equals(name)),
                    where + "this name is used twice");
            String app = json.path("app").asText("");
            String url = json.path("url").asText("");
            problems.check(app.isEmpty() != url.isEmpty(), where + "expected either an app or an url");
            problems.check(
                    url.isEmpty() || url.matches("https?://[^/?#\\s]+(/[^?#\\s]*)?"),
                    where + "url is '" + url + "', expected an address such as http://ci.example.com/jenkins");
            controllers.add(new ControllerSettings(
                    name,
                    app.isEmpty() ? null : app,
                    url.isEmpty() || !url.matches("https?://[^\\s]+") ? null : URI.create(url),
                    dialect(json.path("dialect").asText("auto"), where, problems),
                    json.path("user").asText("admin"),
                    token(environment, name),
                    webSocket(json.path("connection").asText("websocket"), where, problems)));
        }
        problems.check(!controllers.isEmpty(), "JENKINS_CONTROLLERS has no controller; at least one is required");
        return controllers;
    }

    /**
     * The value of {@code JENKINS_TOKEN_<name>}. The name may be in upper or lower case, because templates of packages
     * cannot convert it.
     */
    private static String token(Environment environment, String controller) {
        String variable = tokenVariable(controller);
        return environment.text(variable.toUpperCase(Locale.ROOT), environment.text(variable, ""));
    }

    static String tokenVariable(String controller) {
        return "JENKINS_TOKEN_" + controller.replace('-', '_');
    }

    private static @Nullable ControllerType dialect(String text, String where, Problems problems) {
        return switch (text) {
            case "jenkins" -> ControllerType.JENKINS;
            case "hudson" -> ControllerType.HUDSON;
            case "auto" -> null;
            default -> {
                problems.add(where + "dialect is '" + text + "', expected jenkins, hudson or auto");
                yield null;
            }
        };
    }

    private static boolean webSocket(String text, String where, Problems problems) {
        problems.check(
                text.equals("websocket") || text.equals("tcp"),
                where + "connection is '" + text + "', expected websocket or tcp");
        return !text.equals("tcp");
    }

    private static JsonNode list(Environment environment, String name, Problems problems) {
        String text = environment.text(name, "[]");
        try {
            JsonNode json = Json.parse(text);
            if (json.isArray()) {
                return json;
            }
            problems.add(name + " is not a JSON list: it begins with '" + abbreviated(text) + "'");
        } catch (JsonException e) {
            problems.add(name + ": " + e.getMessage());
        }
        return Json.array();
    }

    private static String abbreviated(String text) {
        return text.substring(0, Math.min(40, text.length()));
    }

    /** Contains no secrets. */
    @Override
    public String toString() {
        return "pool " + task.app() + " of role " + role + " for " + controllers + " with templates "
                + templates.stream().map(Template::name).toList();
    }
}
