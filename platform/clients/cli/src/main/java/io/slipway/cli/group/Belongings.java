package io.slipway.cli.group;

import io.slipway.client.ClientException;
import io.slipway.client.Job;
import io.slipway.client.SlipwayClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What is at the path of a group besides its apps and pods. */
final class Belongings {
    private static final String RELEASE_LABEL = "SLIPWAY_RELEASE_JOB";

    private final SlipwayClient client;
    private final Group group;
    private final List<Job> jobs;
    private final List<String> secrets;

    Belongings(SlipwayClient client, Group group) {
        this.client = client;
        this.group = group;
        String folder = group.id().substring(1);
        jobs = client.jobs().list().stream()
                .filter(job -> job.id().replace('.', '/').startsWith(folder + "/"))
                .toList();
        secrets = client.secrets().list(folder).stream()
                .map(name -> folder + "/" + name)
                .toList();
    }

    /** What {@link #remove} would delete, in words. */
    List<String> removable(boolean withSecrets) {
        return Stream.concat(
                        jobs(true).stream().map(id -> "the job " + id),
                        secrets.stream().filter(any -> withSecrets).map(path -> "the secret " + path))
                .toList();
    }

    /** Deletes the jobs of its releases, and names all that stays. */
    void remove(boolean withSecrets, Consumer<String> out) {
        jobs(true)
                .forEach(id ->
                        out.accept(delete("the job " + id, () -> client.jobs().remove(id, true))));
        if (withSecrets) {
            secrets.forEach(path -> out.accept(
                    delete("the secret " + path, () -> client.secrets().remove(path))));
        } else {
            kept("secrets", secrets, "slipway secret remove").ifPresent(out);
        }
        kept("jobs", jobs(false), "slipway job remove").ifPresent(out);
        List<String> volumes = group.apps().stream()
                .flatMap(app -> app.json().at("container", "volumes").items().stream())
                .flatMap(volume -> volume.at("external", "name").text().stream())
                .distinct()
                .toList();
        kept("volumes of the nodes' engines", volumes, "docker volume rm").ifPresent(out);
    }

    private List<String> jobs(boolean ofReleases) {
        return jobs.stream()
                .filter(job -> job.json().at("labels", RELEASE_LABEL).isMissing() != ofReleases)
                .map(Job::id)
                .toList();
    }

    private static String delete(String what, Runnable request) {
        try {
            request.run();
            return "Deleted " + what + ".";
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 409) {
                return "Kept " + what + ": " + e.getMessage();
            }
            throw e;
        }
    }

    private static Optional<String> kept(String what, List<String> names, String command) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "These " + what + " stay: " + String.join(", ", names) + ". '" + command + "' deletes one.");
    }
}
