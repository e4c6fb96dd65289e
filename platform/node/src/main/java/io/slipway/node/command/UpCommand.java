package io.slipway.node.command;

import io.slipway.node.cluster.LocalCluster;
import io.slipway.node.process.Daemon;
import io.slipway.node.process.Logging;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.SystemdNotifier;
import io.slipway.node.settings.AgentAddresses;
import io.slipway.node.settings.UpSettings;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.files.UserHome;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.time.Clock;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code slipway up}: runs a whole cluster in this process. */
@Command(
        name = "up",
        description = "Starts a cluster on this machine: master, scheduler, packages and agents in one process.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  slipway up                                 on http://127.0.0.1:7070, state in ~/.slipway",
            "  slipway up --agents 3                      three agents, the last one is public",
            "  slipway up --home /tmp/try --port 8080     a second cluster on the same machine",
            "  slipway up --auth                          users log in with names and passwords",
            "  slipway up --no-login --home /tmp/test     a throw-away cluster that needs no token",
            "  slipway up --resources 'cpus:4;mem:8192'   set the agent's resources",
            "",
            "The cluster needs a login. Your commands find its token by themselves, 'slipway open' logs a"
                    + " browser in, and 'slipway auth token' prints the token for curl.",
            "Ctrl-C stops the cluster and leaves tasks running. The next 'slipway up' with the same home takes"
                    + " them over.",
            "Exit codes: 0 stopped, 1 could not start or failed, 2 wrong options."
        })
final class UpCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            defaultValue = "${env:SLIPWAY_HOME}",
            description = "Folder for all data. Default: $SLIPWAY_HOME, else ~/.slipway.")
    private @Nullable Path home;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "${env:SLIPWAY_PORT:-7070}",
            description = "Port of the API and web pages. 0 selects a free port. Default: $SLIPWAY_PORT, else 7070.")
    private int port;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description = "Address to listen on. Default: ${DEFAULT-VALUE}, this machine only.")
    private String host = "127.0.0.1";

    @Option(
            names = "--agents",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Number of agents. If there are several, the last one is public. Default:" + " ${DEFAULT-VALUE}.")
    private int agents;

    @Option(
            names = "--resources",
            paramLabel = "TEXT",
            description = "Resources of each agent, such as 'cpus:4;mem:8192;disk:20000;ports:[31000-32000]'."
                    + " What is missing is a share of this machine.")
    private @Nullable String resources;

    @Option(
            names = "--allow-host",
            paramLabel = "NAME",
            split = ",",
            description = "Additional host name that requests may use for this address.")
    private List<String> allowedHosts = List.of();

    @Option(
            names = "--allow-origin",
            paramLabel = "SITE",
            split = ",",
            description = "Other site whose pages may use the APIs (CORS), such as http://localhost:3000.")
    private List<String> allowedOrigins = List.of();

    @Option(
            names = "--prometheus-url",
            paramLabel = "URL",
            description =
                    "Prometheus for the queries of autoscaling and release checks, such as http://127.0.0.1:9090.")
    private @Nullable String prometheusUrl;

    @Option(
            names = "--extra-ports",
            paramLabel = "PORT",
            split = ",",
            description = "More API ports: 8080,5050 are those of Marathon and Mesos in DC/OS.")
    private List<Integer> extraPorts = List.of();

    @Option(
            names = "--java-source",
            paramLabel = "SOURCE",
            defaultValue = "${env:SLIPWAY_JAVA_SOURCE:-" + JavaSource.DEFAULT + "}",
            description = "Where a version of Java comes from that a task needs and this machine lacks: "
                    + JavaSource.EXPECTED + ". Default: $SLIPWAY_JAVA_SOURCE, else adoptium.")
    private String javaSource = JavaSource.DEFAULT;

    @Option(
            names = "--auth",
            description = "Let everybody log in with a name and a password, also you. The first such start"
                    + " shows the password of the user admin once.")
    private boolean auth;

    @Option(
            names = "--no-login",
            description = "Need no login, so that every user of this machine can run programs as you."
                    + " A home that has users refuses this.")
    private boolean noLogin;

    @Option(names = "--stop-tasks", description = "Stop the tasks, too, when the cluster stops.")
    private boolean stopTasks;

    @Override
    public Integer call() {
        CommandSpec command = java.util.Objects.requireNonNull(spec);
        PrintWriter out = command.commandLine().getOut();
        PrintWriter err = command.commandLine().getErr();
        try {
            UpSettings settings = UpSettings.of(
                            home(err), host, port, agents, Optional.ofNullable(resources), allowedHosts, stopTasks)
                    .withLogins(logins())
                    .withExtraPorts(extraPorts)
                    .withJavaSource(javaSource)
                    .withPrometheus(Optional.ofNullable(prometheusUrl))
                    .withOrigins(allowedOrigins);
            AgentAddresses.warning(agents).ifPresent(warning -> err.println("slipway up: warning: " + warning));
            err.flush();
            return run(settings, out, err);
        } catch (ConfigException e) {
            e.problems().forEach(problem -> err.println("slipway up: " + problem));
            err.println("See slipway up --help.");
            return 2;
        } catch (NodeException e) {
            err.println("slipway up: " + e.getMessage());
            return 1;
        }
    }

    private UpSettings.Logins logins() {
        if (auth && noLogin) {
            throw new ConfigException(List.of("--auth and --no-login contradict each other; give one of them"));
        }
        if (noLogin) {
            return UpSettings.Logins.NONE;
        }
        return auth ? UpSettings.Logins.USERS : UpSettings.Logins.OWNER;
    }

    private Path home(PrintWriter err) {
        if (home != null) {
            return home;
        }
        UserHome user = UserHome.of(System.getenv());
        user.otherCluster().ifPresent(note -> err.println("slipway up: " + note));
        return user.cluster();
    }

    private static int run(UpSettings settings, PrintWriter out, PrintWriter err) {
        Logging.toFile(settings.home());
        Clock clock = Clock.system();
        long begin = clock.nanoTime();
        return Daemon.run(
                "slipway up",
                err,
                SystemdNotifier.ofProcess(),
                onFailure -> {
                    LocalCluster cluster = LocalCluster.start(
                            settings, clock, reason -> onFailure.accept(Daemon.Failure.broken(reason)));
                    Duration took = Duration.ofNanos(clock.nanoTime() - begin);
                    cluster.describe(settings, took).forEach(out::println);
                    out.flush();
                    return cluster.withNotices(notice -> {
                        err.println(notice);
                        err.flush();
                    });
                },
                () -> {
                    out.println();
                    out.println(
                            settings.stopTasks()
                                    ? "Stopping the cluster and its tasks."
                                    : "Stopping; tasks keep running.");
                    out.flush();
                });
    }
}
