package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.InstalledPackage;
import io.slipway.client.Policies;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * What the demo of builds uses in the cluster: a controller, its agent pool, jobs, and the service that they release.
 * An existing Jenkins is used and left as it was; what the demo installs has a {@link DemoLabel}.
 */
final class CiResources {
    /** The service that is built and released. */
    static final String APP = "/demo/greeting";

    private static final String GROUP = "/demo";
    static final String AGENTS = "jenkins-agents";
    /** The secret with the token of the pool and its builds, on a cluster with logins. */
    static final String TOKEN = AGENTS + "/demo-account";

    /** Builds and the service use files in the demo's folder, so they have to run as the user who owns it. */
    private static final List<String> UNCONFINED = List.of("/" + AGENTS, APP);

    private static final List<String> CONTROLLERS = List.of("jenkins", "hudson");

    /** In installation order. */
    private static final List<String> PACKAGES = List.of("jenkins", "hudson", AGENTS);

    private static final int REACH_SECONDS = 20;

    private final Context context;
    private final SlipwayClient client;
    private final Path note;
    private final Duration limit;

    /** @param note file with the list of installed packages */
    CiResources(Context context, SlipwayClient client, Path note, Duration limit) {
        this.context = context;
        this.client = client;
        this.note = note;
        this.limit = limit;
    }

    /**
     * The requested controller; its package has the same name.
     *
     * @param war file to run as Jenkins; null to download it
     */
    record Wanted(
            CiDemoCommand.Controller controller, @Nullable Path war) {
        private Json controllerOptions() {
            if (controller == CiDemoCommand.Controller.hudson) {
                return Json.object().with("service", Json.object().with("name", JobServer.SERVICE));
            }
            return war == null
                    ? Json.object()
                    : Json.object()
                            .with(
                                    "controller",
                                    Json.object()
                                            .with(
                                                    "war",
                                                    war.toAbsolutePath().toUri().toString())
                                            .with("sha256", ""));
        }

        private Json agentOptions(boolean logins) {
            String connection = controller == CiDemoCommand.Controller.hudson ? "tcp" : "websocket";
            return Json.object()
                    .with(
                            "service",
                            logins ? Json.object().with("account-token", TOKEN).with("role", AGENTS) : Json.object())
                    .with("controller", Json.object().with("connection", connection))
                    .with(
                            "agents",
                            Json.object()
                                    .with("cpus", Json.of(new BigDecimal("0.5")))
                                    .with("idle-minutes", 1));
        }
    }

    /**
     * Checks what would make {@link #install} fail, instead of waiting for failed tasks.
     *
     * @param own whether the user has started the cluster
     */
    void check(Wanted wanted, boolean own) {
        if (!own && usersLogIn()) {
            throw new CommandException(
                    "the demo's builds would not be confined, and this cluster may have other users.\n"
                            + "Run it on a separate cluster: 'slipway demo ci --url http://127.0.0.1:7171 --home"
                            + " /tmp/demo'.");
        }
        String controller = wanted.controller().name();
        if (installed().contains(controller)) {
            return;
        }
        if (client.apps().find("/" + JobServer.SERVICE).isPresent()) {
            throw new CommandException(
                    "there is already an app /" + JobServer.SERVICE + " that does not belong to the package "
                            + controller
                            + ".\n"
                            + "Select its controller with --controller, or delete the app; 'slipway demo ci --stop'"
                            + " deletes one that a demo created.");
        }
        if (!readNote().contains(controller)
                && !client.secrets().list(JobServer.SERVICE).isEmpty()) {
            throw new CommandException(
                    "this cluster had a Jenkins before: its secrets still exist, and perhaps its home, which the"
                            + " clean-up of the demo would delete.\n"
                            + "'slipway package install jenkins' restores it, and the demo uses it; 'slipway secret"
                            + " delete' deletes the secrets.");
        }
        if (wanted.controller() == CiDemoCommand.Controller.jenkins && wanted.war() == null) {
            checkDownload();
        }
    }

    /** Installs what is missing and waits until it is ready. */
    void install(Wanted wanted) {
        String controller = wanted.controller().name();
        boolean logins = usersLogIn();
        if (logins && !installed().contains(AGENTS)) {
            UNCONFINED.forEach(path -> client.policies().allow(path, List.of("unconfined"), Policies.Existing.FORCE));
            account().create(UNCONFINED);
        }
        // One after the other: the pool needs the token that the controller creates when it starts.
        for (Map.Entry<String, Json> each : List.of(
                Map.entry(controller, wanted.controllerOptions()), Map.entry(AGENTS, wanted.agentOptions(logins)))) {
            if (!installed().contains(each.getKey())) {
                note(each.getKey());
            }
            new Installation(context, client, DemoLabel.CI, limit)
                    .with(each.getKey(), each.getValue())
                    .await();
        }
    }

    private DemoAccount account() {
        return new DemoAccount(client, "demo-ci", TOKEN);
    }

    private boolean usersLogIn() {
        try {
            return !client.accounts().whoami().uid().isEmpty();
        } catch (ClientException e) {
            if (e.status() == 404) {
                return false;
            }
            throw e;
        }
    }

    /** The installed packages with the ids that the demo uses. */
    private List<String> installed() {
        return client.packages().list().stream()
                .filter(one -> List.of("/" + JobServer.SERVICE, "/" + AGENTS).contains(one.appId()))
                .map(InstalledPackage::name)
                .toList();
    }

    private void checkDownload() {
        String war = client.packages()
                .describe("jenkins", "")
                .at("config", "properties", "controller", "properties", "war", "default")
                .text("");
        String problem;
        try {
            HttpResponse.Full answer = context.transports()
                    .to(URI.create(war).resolve("/"), Optional.empty())
                    .send(HttpRequest.of("HEAD", URI.create(war).getPath(), Headers.of("Accept", "*/*"), new byte[0]))
                    .get(REACH_SECONDS, TimeUnit.SECONDS);
            if (answer.status() < 400) {
                return;
            }
            problem = "status " + answer.status();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            problem = cause == null || cause.getMessage() == null ? e.toString() : cause.getMessage();
        } catch (TimeoutException e) {
            problem = "no response within " + REACH_SECONDS + " s";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = "interrupted";
        }
        throw new CommandException("cannot download Jenkins from " + war + ": " + problem
                + ".\n"
                + "Provide a copy with --war jenkins.war, or use --controller hudson, which comes from the"
                + " Maven repository.");
    }

    /** The packages that demos have installed from this folder: remaining secrets belong to them. */
    private List<String> readNote() {
        try {
            return Files.exists(note) ? Files.readAllLines(note) : List.of();
        } catch (IOException e) {
            throw new CommandException("cannot read " + note + ": " + e + ".");
        }
    }

    private void note(String name) {
        List<String> names = new ArrayList<>(readNote());
        names.remove(name);
        names.add(name);
        try {
            Files.createDirectories(note.toAbsolutePath().getParent());
            Files.write(note, names);
        } catch (IOException e) {
            throw new CommandException("cannot write " + note + ": " + e + ".");
        }
    }

    /**
     * Removes everything that the demo created, including data, and waits until it has stopped. In an existing
     * controller only the jobs are deleted.
     *
     * @return whether there was anything to remove
     */
    boolean remove(Consent consent) {
        CleanUp cleanUp = new CleanUp(context, client, DemoLabel.CI, PACKAGES, limit);
        List<DemoResource> resources = cleanUp.resources(this::contents);
        boolean own = resources.stream().anyMatch(resource -> CONTROLLERS.contains(resource.name()));
        List<String> jobs = own ? List.of() : jobs(true);
        boolean left = client.apps().find("/" + JobServer.SERVICE).isEmpty()
                && readNote().stream().anyMatch(CONTROLLERS::contains);
        List<String> secrets = own || left ? client.secrets().list(JobServer.SERVICE) : List.of();
        List<String> more = new ArrayList<>();
        if (!jobs.isEmpty()) {
            more.add("the jobs " + String.join(", ", jobs) + " of /" + JobServer.SERVICE
                    + "; the controller itself stays");
        }
        if (!secrets.isEmpty()) {
            more.add("the secrets below " + JobServer.SERVICE + ": " + String.join(", ", secrets));
        }
        boolean any = !resources.isEmpty() || !more.isEmpty();
        if (any) {
            cleanUp.confirm(resources, more, consent);
            jobs.forEach(job -> JobServer.of(context, client).remove(job));
            cleanUp.remove(resources);
            removeEmptyGroup();
            secrets.forEach(name -> client.secrets().remove(JobServer.SERVICE + "/" + name, true));
        }
        if (usersLogIn() && !installed().contains(AGENTS) && account().exists()) {
            account().remove();
            UNCONFINED.forEach(path -> client.policies().reset(path, Policies.Existing.FORCE));
        }
        cleanUp.listRemaining();
        return any;
    }

    private void removeEmptyGroup() {
        client.groups()
                .find(GROUP)
                .filter(group -> group.get("apps").items().isEmpty()
                        && group.get("groups").items().isEmpty())
                .ifPresent(empty -> client.groups().remove(GROUP, false, false));
    }

    /**
     * The jobs of the controller.
     *
     * @param made true for those that the demo created, false for the others
     */
    private List<String> jobs(boolean made) {
        return client.apps().find("/" + JobServer.SERVICE).filter(App::ready).stream()
                .flatMap(app -> JobServer.of(context, client).jobs().entrySet().stream())
                .filter(job -> job.getValue() == made)
                .map(Map.Entry::getKey)
                .toList();
    }

    private DemoResource.Contents contents(App app) {
        if (!CONTROLLERS.contains(app.labels().getOrDefault("DCOS_PACKAGE_NAME", ""))) {
            return DemoResource.Contents.NOTHING;
        }
        try {
            return app.ready()
                    ? new DemoResource.Contents("jobs", jobs(true), jobs(false), true)
                    : DemoResource.Contents.unknown("jobs");
        } catch (CommandException | DeployException e) {
            return DemoResource.Contents.unknown("jobs");
        }
    }
}
