package io.slipway.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.PackageMatchers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The table of modules in docs/architecture.md, as a build step. */
@SlowTest
class DependencyRulesTest {
    private static final String API = "json mesosapi marathonapi cosmosapi";
    private static final String SERVICE_SDK = "universe.discovery client http runtime";
    private static final String FRAMEWORK_SDK =
            "client universe.framework framework placement http runtime resources " + API;

    /** {@code runtime}, and the programs that run without it on their class path. */
    private static final String WITH_OWN_TIME =
            "io\\.slipway\\.(runtime|pipeline.*cassandra|universe\\.sparkmanager)\\..*"
                    + "|io\\.slipway\\.(installer\\..*\\.(Probe|DatagramProbe|FileTransfer)|universe\\.jenkins\\..*BuildGuard)";

    /**
     * Module to the modules it may import. A module that is missing here may import nothing and be imported by none.
     */
    private static final Map<String, Set<String>> MODULES = new TreeMap<>(Map.ofEntries(
            may("resources", ""),
            may("runtime", ""),
            may("certificates", "runtime"),
            may("http", "runtime"),
            may("settings", "http runtime resources"),
            may("replication", "runtime"),
            may("artifacts", "runtime"),
            may("json", ""),
            may("yaml", "runtime"),
            may("compose", "definitions yaml client marathonapi runtime"),
            may("mesosapi", "json resources"),
            may("marathonapi", "json runtime resources"),
            may("cosmosapi", "resources"),
            may("endpoints", "marathonapi runtime"),
            may("placement", "resources mesosapi marathonapi"),
            may("framework", "http json runtime mesosapi"),
            may("mesoswire", "json http"),
            may("events", "json http runtime"),
            may("membership", "client json http replication runtime"),
            may("admission", "client json membership certificates http replication runtime"),
            may("jobs", "placement framework replication http runtime resources json mesosapi marathonapi"),
            may("allocator", "resources"),
            may("master", "mesoswire allocator replication http runtime resources " + API),
            may("definitions", "client marathonapi yaml runtime"),
            may("validation", "definitions client scheduler jobs marathonapi http json runtime"),
            may("deploy", "definitions validation client compose backups marathonapi yaml http runtime"),
            may(
                    "scheduler",
                    "definitions client endpoints placement framework replication http runtime resources " + API),
            may("agent", "client mesoswire artifacts http runtime resources " + API),
            may("packages", "compose client artifacts replication http runtime resources " + API),
            may("access", "client events mesoswire replication http runtime resources " + API),
            may("routing", "client endpoints http runtime " + API),
            may("dns", "http runtime json"),
            may("vips", "client endpoints http runtime json marathonapi"),
            may("services", "client endpoints membership replication http runtime " + API),
            may("autoscale", "client endpoints membership replication http runtime json marathonapi"),
            may("overview", "client master scheduler jobs placement events replication http runtime resources " + API),
            may(
                    "volumes",
                    "client access allocator master scheduler placement replication http runtime resources " + API),
            may(
                    "topology",
                    "client dns vips routing master scheduler membership endpoints replication mesosapi marathonapi resources json http runtime"),
            may("output", "client master agent mesosapi mesoswire replication json http runtime"),
            may("probes", "frontdoor scheduler endpoints mesosapi json http runtime"),
            may(
                    "frontdoor",
                    "client output master access routing ui membership replication mesosapi marathonapi json http runtime"),
            may(
                    "problems",
                    "client json http runtime replication overview master scheduler jobs endpoints mesosapi marathonapi resources"),
            may("alerts", "client json http runtime replication membership"),
            may("folders", "client access master scheduler jobs membership replication http runtime resources " + API),
            may("history", "client json http runtime master scheduler endpoints mesosapi marathonapi resources"),
            may("backups", "client json http runtime replication membership jobs"),
            may("ui", "http runtime"),
            may("manual", "http runtime"),
            may("universe.discovery", "client http runtime"),
            may("universe.framework", "framework placement http runtime resources " + API),
            may("universe.kafka", SERVICE_SDK),
            may("universe.kafkaconnect", SERVICE_SDK),
            may("universe.cassandra", SERVICE_SDK),
            may("universe.edge", SERVICE_SDK),
            may("universe.registry", SERVICE_SDK),
            may("universe.postgresql", SERVICE_SDK),
            may("universe.controller", SERVICE_SDK),
            may("universe.jenkins", FRAMEWORK_SDK),
            may("universe.spark", FRAMEWORK_SDK),
            may("universe.sparkmanager", ""),
            may("pipeline.timeseries", "universe.discovery client runtime"),
            may("pipeline.batch", "pipeline.timeseries runtime"),
            may("client", "http runtime resources " + API),
            may("testcontainers", "client http runtime"),
            may("installer", "cli deploy definitions client backups certificates settings yaml http json runtime"),
            may(
                    "cli",
                    "deploy definitions validation compose yaml client backups packages artifacts http runtime resources "
                            + API),
            may(
                    "node",
                    "cli client master scheduler jobs agent packages access routing dns vips services admission"
                            + " autoscale overview topology output probes frontdoor ui membership events mesoswire"
                            + " endpoints placement allocator artifacts replication certificates settings http runtime"
                            + " validation problems alerts folders history backups volumes resources "
                            + API)));

    /** Packages that hold decisions only: no sockets, files, threads or clocks. */
    private static final List<String> PURE = List.of(
            "io.slipway.agent.lending..",
            "io.slipway.folders.ledger..",
            "io.slipway.json..",
            "io.slipway.definitions.translation..",
            "io.slipway.resources..",
            "io.slipway.allocator..",
            "io.slipway.runtime.collections..",
            "io.slipway.runtime.codes..",
            "io.slipway.runtime.format..",
            "io.slipway.mesosapi..",
            "io.slipway.marathonapi..",
            "io.slipway.cosmosapi..",
            "io.slipway.scheduler.app..",
            "io.slipway.scheduler.group..",
            "io.slipway.scheduler.deployment..",
            "io.slipway.scheduler.instance..",
            "io.slipway.scheduler.release..",
            "io.slipway.placement..",
            "io.slipway.endpoints..",
            "io.slipway.dns.names..",
            "io.slipway.vips.table..",
            "io.slipway.topology.network.plan..",
            "io.slipway.services.plan..",
            "io.slipway.autoscale.rule..",
            "io.slipway.scheduler.health..",
            "io.slipway.overview.list..",
            "io.slipway.jobs.schedule..",
            "io.slipway.jobs.definition..",
            "io.slipway.access.permissions..",
            "io.slipway.installer.inventory..");

    /** Pure classes in other packages. */
    private static final String PURE_CLASSES =
            "io\\.slipway\\.volumes\\.(TransferCore|TransferRun|Creation|Effect)(\\$.*)?";

    /** Classes in a pure package through which threads of several components meet. */
    private static final String SHARED =
            "io\\.slipway\\.endpoints\\.(Proxies|Prometheus|SchedulerView)|io\\.slipway\\.marathonapi\\.JobRunner|io\\.slipway\\.placement\\.VolumeGuests"
                    + "|io\\.slipway\\.mesosapi\\.agent\\.TaskNetworks";

    /** The folders of {@code platform/}. Each may use only those before it. */
    private static final List<String> FOLDERS =
            List.of("base", "api", "network", "agent", "control", "clients", "node");

    private static JavaClasses classes;

    /** For each package, the packages that it uses, with one place that does. */
    private static Map<String, Map<String, Dependency>> uses;

    @BeforeAll
    static void read() throws IOException {
        List<Path> folders = Pattern.compile("<module>(?!platform/test/)([^<]+)")
                .matcher(Files.readString(Checkout.path("pom.xml")))
                .results()
                .map(module -> Checkout.path(module.group(1) + "/target/classes/io/slipway"))
                .filter(Files::isDirectory)
                .toList();
        // The rules need only the names of other classes.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
        classes = new ClassFileImporter().importPaths(folders);
        uses = new TreeMap<>();
        for (JavaClass origin : classes) {
            Map<String, Dependency> used = uses.computeIfAbsent(origin.getPackageName(), any -> new TreeMap<>());
            origin.getDirectDependenciesFromSelf()
                    .forEach(use -> used.putIfAbsent(use.getTargetClass().getPackageName(), use));
        }
    }

    /** Describes where packages use others. ArchUnit's own rules would match patterns against each single use. */
    private static List<String> uses(Predicate<String> origins, Predicate<String> targets) {
        assertThat(uses.keySet()).as("the packages that a rule is for").anyMatch(origins);
        return uses.keySet().stream()
                .filter(origins)
                .flatMap(origin -> uses.get(origin).entrySet().stream())
                .filter(use -> targets.test(use.getKey()))
                .map(use -> use.getValue().getDescription())
                .toList();
    }

    private static Predicate<String> in(String... patterns) {
        return PackageMatchers.of(patterns);
    }

    @Test
    void everyModuleImportsOnlyWhatTheTableAllows() {
        MODULES.forEach((module, allowed) -> {
            String[] permitted = Stream.concat(Stream.of(module), allowed.stream())
                    .map(name -> "io.slipway." + name + "..")
                    .toArray(String[]::new);
            assertThat(uses(in(permitted[0]), in("io.slipway..").and(not(in(permitted)))))
                    .as("%s may import only %s", module, allowed)
                    .isEmpty();
        });
    }

    @Test
    void theFoldersOfThePlatformDependInOneDirection() throws IOException {
        Map<String, String> folders = new TreeMap<>();
        Pattern.compile("<module>platform/(?!test/)([^<]+)")
                .matcher(Files.readString(Checkout.path("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .forEach(path -> folders.put(path.replaceAll(".*/|-", ""), path.replaceFirst("/.*", "")));

        assertThat(folders.values()).hasSameElementsAs(FOLDERS);
        folders.forEach((module, folder) -> assertThat(MODULES.get(module))
                .allSatisfy(used -> assertThat(folders.get(used))
                        .as("the folder of %s, which %s/%s may import", used, folder, module)
                        .isIn(FOLDERS.subList(0, FOLDERS.indexOf(folder) + 1))));
    }

    @Test
    void everyClassLivesInAModuleOfTheTable() {
        noClasses()
                .that(new DescribedPredicate<JavaClass>("lie outside the modules of the table") {
                    @Override
                    public boolean test(JavaClass javaClass) {
                        return MODULES.keySet().stream()
                                .noneMatch(module ->
                                        (javaClass.getPackageName() + ".").startsWith("io.slipway." + module + "."));
                    }
                })
                .should()
                .resideInAPackage("io.slipway..")
                .allowEmptyShould(true)
                .check(classes);
    }

    @Test
    void packagesInsideAModuleHaveNoCycles() {
        for (String module : MODULES.keySet()) {
            String prefix = "io.slipway." + module + ".";
            slices().matching(prefix + "(*)..")
                    .should()
                    .beFreeOfCycles()
                    .allowEmptyShould(true)
                    .check(classes.that(DescribedPredicate.describe(
                            "are in " + module, one -> one.getName().startsWith(prefix))));
        }
    }

    /** The installer shares how commands work, not the commands: it runs without most of what those need. */
    @Test
    void theInstallerUsesOnlyTheCommandFrameworkOfTheCommandLine() {
        String[] framework = {"io.slipway.cli.command..", "io.slipway.cli.terminal.."};
        Predicate<String> commands = in("io.slipway.cli..").and(not(in(framework)));
        assertThat(uses(in("io.slipway.installer..").or(in(framework)), commands))
                .isEmpty();
    }

    @Test
    void purePackagesTouchNeitherSocketsNorFilesNorThreadsNorClocks() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE.toArray(String[]::new))
                .and()
                .haveNameNotMatching(SHARED)
                .or()
                .haveNameMatching(PURE_CLASSES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.net.http..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "java.util.concurrent..",
                        "org.slf4j..",
                        "io.slipway.runtime.[config|events|health|id|lifecycle|loop|metrics|time]..",
                        "io.slipway.replication..")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.lang.Thread")
                .check(classes);
    }

    @Test
    void onlyRuntimeReadsClocksSleepsAndDrawsRandomness() {
        noClasses()
                .that()
                .haveNameNotMatching(WITH_OWN_TIME)
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callConstructor(Random.class)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class)
                .orShould()
                .callMethod(TimeUnit.class, "sleep", long.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(LockSupport.class)
                .because("Clock, Ids and Pause of the module runtime do that")
                .check(classes);
    }

    /** Only {@code Caller.ofProcess} knows the environment of the process. */
    @Test
    void theLibraryForDeploymentsReportsOnlyEvents() {
        noClasses()
                .that()
                .resideInAnyPackage("io.slipway.deploy..", "io.slipway.definitions..")
                .and()
                .haveNameNotMatching(".*\\.Caller")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "the process",
                        access -> access.getTarget()
                                .getFullName()
                                .matches("java.lang.System.(in|out|err|console|getenv|exit)\\b.*")))
                .check(classes);
    }

    @Test
    void theSchedulerDoesNotDependOnItsRoutes() {
        Predicate<String> routes = in("io.slipway.scheduler.http..");
        assertThat(uses(in("io.slipway.scheduler..").and(not(routes)), routes)).isEmpty();
    }

    @Test
    void httpClientsComeFromWebClient() {
        // UrlTransport makes commands start faster; the others run without runtime on their class path.
        onlyFrom(
                "java.net.http.HttpClient.new.*|java.net.URL.open.*",
                "WebClient|UrlTransport|BuildGuard|sparkmanager.ServiceClient");
    }

    @Test
    void filesAreReplacedByWholeFile() {
        // The others replace nothing: they set data aside, or hand a download to a sandbox on any file system.
        onlyFrom(
                "java.nio.file.Files.move.*|java.io.File.renameTo.*",
                "WholeFile|FileTree|Checkpoints|ForeignFiles|StagedVolume|DataMarkers|SingleFile");
        onlyFrom("java.nio.file.StandardCopyOption.ATOMIC_MOVE", "WholeFile");
    }

    @Test
    void programsThatEndAreRunBySubprocess() {
        String supervisors = "Supervisor|ContainerCommand|ProcessContainerizer|ProcessExec|PseudoTerminal"
                + "|SecretVariables|Systemd|DelegatedScope|EnginePause|StopSignals";
        String daemons = "HaProxy|Keepalived|postgresql.Programs|registry.Distribution|ClusterProcess|ClientTrainingRun"
                + "|LaterBuild|WebBrowser";
        // These two copy volumes and artefacts, and report progress or take input while the program runs.
        String copiers = "OwnTools|UserCopy";
        onlyFrom(
                "java.lang.ProcessBuilder.(<init>|start).*|java.lang.Runtime.exec.*",
                String.join("|", "Subprocess", supervisors, daemons, copiers));
    }

    private static void onlyFrom(String members, String callers) {
        Predicate<String> isMember = Pattern.compile(members).asMatchPredicate();
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(" + callers + ")(\\$.*)?")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        members, access -> isMember.test(access.getTarget().getFullName())))
                .because("docs/develop/changes.md names the shared mechanism")
                .check(classes);
    }

    @Test
    void nothingWaitsInTheCommonPool() {
        noClasses()
                .should()
                .callMethod(CompletableFuture.class, "runAsync", Runnable.class)
                .orShould()
                .callMethod(CompletableFuture.class, "supplyAsync", Supplier.class)
                .orShould()
                .callMethod(ForkJoinPool.class, "commonPool")
                .because("it may have only one thread; use Blocking.THREADS")
                .check(classes);
    }

    @Test
    void everyLibraryIsUsedInItsOwnPackages() {
        onlyIn("org.apache.ratis..", "io.slipway.replication.raft..");
        onlyIn("org.apache.mesos..", "io.slipway.mesoswire..");
        onlyIn(
                "com.google.protobuf..",
                "io.slipway.agent.logs.forward..",
                "io.slipway.mesoswire..",
                "io.slipway.pipeline.timeseries..");
        onlyIn("org.commonmark..", "io.slipway.manual..");
        onlyIn("org.tartarus..", "io.slipway.manual..");
        onlyIn("org.xbill..", "io.slipway.dns.server..");
        onlyIn("org.bouncycastle..", "io.slipway.certificates..", "io.slipway.universe.edge..");
        onlyIn("org.apache.sshd..", "io.slipway.installer.ssh..");
        onlyIn(
                "org.eclipse.jetty..",
                "io.slipway.http.jetty..",
                "io.slipway.universe.controller..",
                "io.slipway.pipeline.timeseries.http..");
        onlyIn("com.google.re2j..", "io.slipway.agent.logs.search..", "io.slipway.pipeline.timeseries.query.promql..");
        onlyIn("org.roaringbitmap..", "io.slipway.pipeline.timeseries.storage..");
        onlyIn("io.opentelemetry..", "io.slipway.pipeline.timeseries.ingest.otlp..", "io.slipway.agent.logs.forward..");
        onlyIn("com.github.dockerjava..", "io.slipway.agent.container.docker..", "io.slipway.testcontainers..");
        onlyIn("org.testcontainers..", "io.slipway.testcontainers..");
        onlyIn("com.sun.jna..", "io.slipway.agent.container.gateway..");
        onlyIn("picocli..", "io.slipway.cli..", "io.slipway.node.command..", "io.slipway.installer.cli..");
        onlyIn("com.github.mustachejava..", "io.slipway.packages.render..");
        onlyIn("org.yaml..", "io.slipway.yaml..");
        onlyIn("org.apache.commons.io..", "io.slipway.runtime.text..");
        onlyIn("com.networknt..", "io.slipway.packages.options..");
        onlyIn("org.eclipse.aether..", "io.slipway.artifacts..");
        onlyIn("org.apache.maven..", "io.slipway.artifacts..");
        onlyIn("org.apache.commons.compress..", "io.slipway.artifacts..");
        onlyIn("com.nimbusds..", "io.slipway.access.tokens..", "io.slipway.access.sso..");
        onlyIn("at.favre.lib..", "io.slipway.access.passwords..", "io.slipway.universe.registry..");
        onlyIn("org.shredzone..", "io.slipway.universe.edge..");
        onlyIn("com.github.difflib..", "io.slipway.definitions.comparison..");
        onlyIn("software.amazon..", "io.slipway.http.s3..");
        onlyIn("com.google.crypto..", "io.slipway.backups.file..");
        onlyIn(
                "org.apache.kafka..",
                "io.slipway.universe.kafka..",
                "io.slipway.universe.kafkaconnect..",
                "io.slipway.pipeline.timeseries..");
        onlyIn("org.apache.spark..", "io.slipway.universe.sparkmanager..", "io.slipway.pipeline.batch..");
        onlyIn("com.datastax..", "io.slipway.universe.cassandra.shell..", "io.slipway.pipeline.timeseries..");
        onlyIn("org.apache.cassandra..", "io.slipway.universe.cassandra.login..");
        onlyIn("org.flywaydb..", "io.slipway.pipeline.timeseries..");
        onlyIn("io.micrometer..", "io.slipway.runtime.metrics..");
        onlyIn("io.prometheus..", "io.slipway.runtime.metrics..");
    }

    private static void onlyIn(String library, String... homes) {
        assertThat(uses(not(in(homes)), in(library)))
                .as("%s lives in %s", library, String.join(", ", homes))
                .isEmpty();
    }

    private static Map.Entry<String, Set<String>> may(String module, String allowed) {
        return Map.entry(module, allowed.isEmpty() ? Set.of() : Set.of(allowed.split(" ")));
    }
}
