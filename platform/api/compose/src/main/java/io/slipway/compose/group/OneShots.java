package io.slipway.compose.group;

import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the services that run to their end. A job runs in each release, which waits for it. Any other is an app that
 * may end, and works as a service for as long as it does not.
 */
final class OneShots {
    private static final Pattern NAME =
            Pattern.compile("(.*-)?(init(db|iali[sz]er)?|setup|migrat(e|or|ions?)|seed(er)?|create-?(bucket|topic)s?)"
                    + "|(init|setup|migrate|seed|create)-.*");
    private static final Pattern IMAGE = Pattern.compile("mc|flyway|liquibase|migrate|dbmate|hello-world");
    private static final Pattern ENDLESS = Pattern.compile("tail -[fF]|sleep inf|while (true|:)|watch|worker|cron");

    /** Only these have to be done before the new code starts. */
    private static final Pattern MIGRATION =
            Pattern.compile("(.*-)?migrat(e|or|ions?)|migrate-.*|flyway|liquibase|dbmate");

    private OneShots() {}

    /** Whether the file says that a service stays ended, or is silent about one that looks like a set-up step. */
    static boolean staysEnded(Service service) {
        String restart = service.get("deploy", "restart_policy", "condition")
                .text(service.get("restart").text());
        return restart.isEmpty() ? isSetUpStep(service) : restart.matches("no|none|false|on-failure.*");
    }

    static boolean isSetUpStep(Service service) {
        return service.get(Service.EXTENSION, "job").isNull()
                && isNamedSo(service.name(), service.yaml())
                && mayEnd(service.yaml());
    }

    private static boolean isMigration(String name, Yaml service) {
        return Stream.of(Ids.of(name), ImageFacts.shortName(service.get("image").text()))
                .anyMatch(MIGRATION.asMatchPredicate());
    }

    /** The names of the jobs. Each one that the file does not declare gets a note. */
    static Set<String> of(Project project, Target target, Notes notes) {
        Set<String> jobs = new HashSet<>();
        Set<String> likely = new HashSet<>();
        project.services().forEach((name, service) -> {
            Yaml said = service.get(Service.EXTENSION, "job");
            if (Quantities.flag(said)
                    || Service.isAwaited(project, name, Service.COMPLETED)
                    || service.get("deploy", "mode").text().equals("replicated-job")) {
                jobs.add(name);
            } else if (said.isNull()
                    && (isMigration(name, service) || target.needsJob(Service.id(target, name, service)))
                    && isNamedSo(name, service)
                    && mayEnd(service)
                    && !Service.isAwaited(project, name, Service.HEALTHY)) {
                likely.add(name);
            }
        });
        if (jobs.size() == project.services().size()) {
            throw project.model()
                    .get("services")
                    .wrong("all services run to their end, but a group needs one that stays; deploy a job instead");
        }
        if (jobs.size() + likely.size() < project.services().size()) {
            jobs.addAll(likely);
            likely.forEach(name -> notes.add(
                    project.model().get("services", name),
                    "'" + name + "' looks like a service that ends, so it runs once in each release and has to"
                            + " succeed; 'x-slipway: {job: false}' keeps it running, and true confirms it"));
        }
        return jobs;
    }

    private static boolean isNamedSo(String name, Yaml service) {
        String image = service.get("image").text();
        boolean isServer = !service.has("command")
                && !service.has("entrypoint")
                && !ImageFacts.byName(image).ports().isEmpty();
        return (!isServer && NAME.matcher(Ids.of(name)).matches())
                || IMAGE.matcher(ImageFacts.shortName(image)).matches();
    }

    private static boolean mayEnd(Yaml service) {
        return Stream.of("ports", "expose", "healthcheck", "scale").noneMatch(service::has)
                && service.get("deploy", "replicas").text("1").equals("1")
                && service.get("restart").text().matches("|no|false|on-failure.*")
                && !service.get("deploy", "restart_policy", "condition").text().equals("any")
                && !ENDLESS.matcher(Service.commandLine(service)).find();
    }
}
