package io.slipway.installer.web;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RoutedHandler;
import io.slipway.http.Router;
import io.slipway.installer.inventory.ClusterYamlTemplate;
import io.slipway.installer.inventory.Form;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.Problem;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.setup.FirstFolder;
import io.slipway.installer.state.StateException;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.text.TextException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON API of the page. All requests except the exchange of the token need a browser that was admitted. */
final class Api {
    private static final int LOG_MAX_BYTES = 64 * 1024;

    private final BrowserAccess access;
    private final ClusterYamlFile file;
    private final WebInstaller.Setting setting;
    private final CommandRunner work;
    private final RunController controller;
    private final RunProgress progress;
    private final WebPrompts prompts;
    private final IdleTimeout timeout;
    private final Runnable end;

    /** @param end called when the user ends the installer */
    Api(
            BrowserAccess access,
            ClusterYamlFile file,
            WebInstaller.Setting setting,
            CommandRunner work,
            RunController controller,
            RunProgress progress,
            WebPrompts prompts,
            IdleTimeout timeout,
            Runnable end) {
        this.access = access;
        this.file = file;
        this.setting = setting;
        this.work = work;
        this.controller = controller;
        this.progress = progress;
        this.prompts = prompts;
        this.timeout = timeout;
        this.end = end;
    }

    Router on(Router router) {
        return router.on("POST", "/api/session", sameOrigin(this::session))
                .on("GET", "/api/file", reading(request -> fileResponse(file.read(), List.of())))
                .on("GET", "/api/state", reading(this::state))
                .on("GET", "/api/log", reading(this::log))
                .on("POST", "/api/look", sameOrigin(authenticated(this::look)))
                .on("POST", "/api/form", sameOrigin(authenticated(this::form)))
                .on("POST", "/api/file", sameOrigin(authenticated(this::save)))
                .on("POST", "/api/run", sameOrigin(authenticated(this::run)))
                .on("POST", "/api/cancel", sameOrigin(authenticated(body -> controller.cancel() ? done() : idle())))
                .on("POST", "/api/answer", sameOrigin(authenticated(this::answer)))
                .on("POST", "/api/end", sameOrigin(authenticated(body -> ended())));
    }

    // ---- access
    // -----------------------------------------------------------------------------------------------------

    private RoutedHandler reading(Function<HttpRequest, HttpResponse> handler) {
        return (request, parameters) -> {
            String refusal = access.refusal(request);
            return CompletableFuture.completedStage(
                    refusal == null ? handle(handler, request) : HttpResponse.message(401, refusal));
        };
    }

    private static RoutedHandler sameOrigin(Function<HttpRequest, HttpResponse> handler) {
        return (request, parameters) -> {
            String foreign = BrowserAccess.foreign(request);
            return CompletableFuture.completedStage(
                    foreign == null ? handle(handler, request) : HttpResponse.message(403, foreign));
        };
    }

    /** Errors in the encoding of cluster.yaml are reported to the user. */
    private static HttpResponse handle(Function<HttpRequest, HttpResponse> handler, HttpRequest request) {
        try {
            return handler.apply(request);
        } catch (TextException | StateException e) {
            return HttpResponse.message(422, String.valueOf(e.getMessage()));
        }
    }

    private Function<HttpRequest, HttpResponse> authenticated(Function<Json, HttpResponse> handler) {
        return request -> {
            String refusal = access.refusal(request);
            if (refusal != null) {
                return HttpResponse.message(401, refusal);
            }
            timeout.touch();
            return parsed(request).map(handler).orElseGet(Api::invalidJson);
        };
    }

    private static Optional<Json> parsed(HttpRequest request) {
        try {
            return Optional.of(Json.parse(request.body()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static HttpResponse invalidJson() {
        return HttpResponse.message(400, "the body is not JSON");
    }

    private HttpResponse session(HttpRequest request) {
        Optional<String> token =
                parsed(request).flatMap(json -> json.get("token").text());
        if (token.isEmpty()) {
            return invalidJson();
        }
        boolean used = access.used();
        return access.exchange(token.get())
                .<HttpResponse>map(pass -> {
                    timeout.touch();
                    HttpResponse.Full answer = json(Json.object().with("key", pass.key()));
                    return new HttpResponse.Full(
                            200, answer.headers().with("Set-Cookie", pass.setCookie()), answer.body());
                })
                .orElseGet(() -> HttpResponse.message(
                        403,
                        used
                                ? "this link was already used: continue in the browser that opened it, or"
                                        + " restart the installer"
                                : "this link belongs to an earlier run of the installer; open the link that"
                                        + " was printed last"));
    }

    // ---- the file
    // ----------------------------------------------------------------------------------------------------

    private HttpResponse fileResponse(ClusterYamlFile.Content content, List<String> advice) {
        return json(reading(content.text())
                .with("advice", Json.texts(advice))
                .with("path", file.file().toString())
                .with("fixed", file.isFixed())
                .with("acceptNewHostKeys", setting.defaults().acceptNewHostKeys())
                .with("askSudoPassword", setting.defaults().askSudoPassword())
                .with("there", content.there())
                .with("text", content.text())
                .with("version", content.version()));
    }

    private Json reading(String text) {
        InventoryReader.Reading reading = InventoryReader.read(text);
        Json json = Json.object()
                .with("folder", reading.inventory().flatMap(Inventory::folder).orElse(""))
                .with("problems", problems(work.problems(reading)))
                .with("notes", problems(reading.notes()));
        return Form.of(text).map(form -> json.with("form", formJson(form))).orElse(json);
    }

    private static Json problems(List<Problem> problems) {
        return Json.array(problems.stream()
                .map(problem -> Json.object().with("line", problem.line()).with("message", problem.message()))
                .toList());
    }

    private static Json formJson(Form form) {
        return Json.object()
                .with("clusterName", form.clusterName())
                .with("sshUser", form.sshUser())
                .with("sshPort", form.sshPort())
                .with("sshKey", form.sshKey())
                .with(
                        "hosts",
                        Json.array(form.hosts().stream()
                                .map(host -> Json.object()
                                        .with("address", host.address())
                                        .with(
                                                "roles",
                                                Json.texts(host.roles().stream()
                                                        .sorted()
                                                        .map(Role::toString)
                                                        .toList())))
                                .toList()));
    }

    private HttpResponse look(Json body) {
        return json(reading(body.get("text").text("")));
    }

    /** The text of the file with the values of the form. */
    private HttpResponse form(Json body) {
        Json given = body.get("form");
        Form form = new Form(
                given.get("clusterName").text(""),
                given.get("hosts").items().stream()
                        .map(host -> new Form.Host(
                                host.get("address").text(""),
                                Form.roles(host.get("roles").texts())))
                        .toList(),
                given.get("sshUser").text(""),
                (int) given.get("sshPort").number(0),
                given.get("sshKey").text(""));
        return form.into(body.get("text").text(""))
                .<HttpResponse>map(text -> json(reading(text).with("text", text)))
                .orElseGet(() -> HttpResponse.message(
                        409,
                        "these values cannot be written to the file: a value is not valid, or the format of"
                                + " the file does not allow it. Check it under 'File'"));
    }

    private HttpResponse save(Json body) {
        if (controller.busy()) {
            return busy();
        }
        String given = body.get("text").text("");
        Optional<FirstFolder> first = firstFolder(body.get("folder"));
        Path folder = file.file().resolveSibling(FirstFolder.nameFor(file.file()));
        String text = first.isEmpty() ? given : ClusterYamlTemplate.withFolder(given, FirstFolder.nameFor(file.file()));
        Optional<Inventory> inventory = InventoryReader.read(text).inventory();
        List<String> problems = first.map(one -> inventory
                        .map(hosts -> one.problems(hosts, folder))
                        .orElse(List.of("the first folder needs a cluster.yaml without errors")))
                .orElse(List.of());
        if (!problems.isEmpty()) {
            return HttpResponse.message(422, String.join(". ", problems));
        }
        if (!file.write(text, body.get("version").text(""))) {
            return HttpResponse.message(
                    409, file.file() + " was changed by someone else; reload the page to see the current version");
        }
        progress.forget();
        return fileResponse(
                file.read(),
                first.map(one -> one.write(inventory.orElseThrow(), folder)).orElse(List.of()));
    }

    private static Optional<FirstFolder> firstFolder(Json answers) {
        Function<String, String> text = name -> answers.get(name).text("").strip();
        Map<String, String> s3 = Stream.of("s3Endpoint", "s3Credentials")
                .filter(name -> !text.apply(name).isEmpty())
                .collect(Collectors.toMap(name -> name, text));
        return Optional.of(answers)
                .filter(Json::isObject)
                .map(any -> new FirstFolder(
                        text.apply("domain"),
                        text.apply("team"),
                        text.apply("backups"),
                        s3,
                        text.apply("alerts"),
                        "",
                        text.apply("heartbeat")));
    }

    // ---- runs
    // --------------------------------------------------------------------------------------------------------

    private HttpResponse state(HttpRequest request) {
        Json state = progress.json(number(request, "line"), number(request, "seen"))
                .with("run", controller.json())
                .with("secondsLeft", timeout.remaining().toSeconds());
        return json(prompts.open()
                .map(open -> state.with(
                        "question", Json.object().with("id", open.id()).with("text", open.text())))
                .orElse(state));
    }

    private static long number(HttpRequest request, String name) {
        return request.query()
                .first(name)
                .filter(text -> text.matches("[0-9]{1,12}"))
                .map(Long::parseLong)
                .orElse(-1L);
    }

    private HttpResponse run(Json body) {
        Optional<Operation> operation = body.get("order").text().flatMap(Operation::named);
        if (operation.isEmpty()) {
            return HttpResponse.message(400, "order: expected preflight, plan, install or postflight");
        }
        List<String> options = new ArrayList<>();
        if (body.get("acceptNewHostKeys").flag(false)) {
            options.add("--accept-new-host-keys");
        }
        if (body.get("askSudoPassword").flag(false)) {
            options.add("--ask-sudo-password");
        }
        if (body.get("askAdminPassword").flag(false)) {
            options.add("--ask-admin-password");
        }
        return controller.start(operation.get(), options) ? done() : busy();
    }

    private HttpResponse answer(Json body) {
        boolean waited =
                prompts.answer(body.get("id").number(0), body.get("text").text());
        return waited ? done() : HttpResponse.message(409, "this question is no longer open");
    }

    private HttpResponse ended() {
        if (controller.busy()) {
            return busy();
        }
        end.run();
        return done();
    }

    private HttpResponse log(HttpRequest request) {
        String host = request.query().first("host").orElse("");
        Optional<Form> form = Form.of(file.read().text());
        boolean known = form.stream()
                .flatMap(one -> one.hosts().stream())
                .anyMatch(one -> one.address().equals(host));
        if (!known) {
            return HttpResponse.message(404, "cluster.yaml has no host '" + host + "'");
        }
        Path log = StateFolder.of(file.file(), form.orElseThrow().clusterName(), setting.clock())
                .logOf(host);
        return json(Json.object().with("path", log.toString()).with("text", tail(log)));
    }

    private static String tail(Path log) {
        if (!Files.exists(log)) {
            return "";
        }
        try (RandomAccessFile in = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(0, in.length() - LOG_MAX_BYTES);
            byte[] bytes = new byte[(int) (in.length() - from)];
            in.seek(from);
            in.readFully(bytes);
            String text = new String(bytes, StandardCharsets.UTF_8);
            return from == 0 ? text : text.substring(text.indexOf('\n') + 1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + log, e);
        }
    }

    private static HttpResponse.Full json(Json json) {
        return HttpResponse.json(200, json.toString());
    }

    private static HttpResponse done() {
        return json(Json.object());
    }

    private static HttpResponse busy() {
        return HttpResponse.message(409, "a run is in progress; wait until it has finished, or cancel it");
    }

    private static HttpResponse idle() {
        return HttpResponse.message(409, "there is no run to cancel");
    }
}
