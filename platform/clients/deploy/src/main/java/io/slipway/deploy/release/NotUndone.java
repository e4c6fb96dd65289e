package io.slipway.deploy.release;

import io.slipway.client.ClientException;
import io.slipway.client.Release;
import io.slipway.client.Secret;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What a rollback leaves as it is: the work of the jobs of releases, and the values of secrets. */
record NotUndone(SlipwayClient client) {
    /** A sentence for each job of a release that has begun. One that has failed may have done a part. */
    static Stream<String> jobs(Release release) {
        return release.jobs().stream()
                .filter(job -> job.state().matches("running|succeeded|failed"))
                .map(job -> "the job " + job.id() + " has run, and no rollback undoes it;"
                        + " the earlier version has to work with what it has changed");
    }

    /**
     * The warnings for going back.
     *
     * @param earlier the definitions to restore, each with its field {@code version}
     */
    List<String> before(List<Json> earlier) {
        try {
            List<Release> releases = client.releases().list();
            return earlier.stream()
                    .flatMap(app -> app.get("version").text().map(Instant::parse).stream()
                            .flatMap(time -> Stream.concat(jobs(releases, app, time), secrets(app, time))))
                    .distinct()
                    .toList();
        } catch (ClientException e) {
            return List.of("cannot check which jobs have run and which secrets have changed: " + e.getMessage());
        }
    }

    private static Stream<String> jobs(List<Release> releases, Json app, Instant time) {
        String id = app.get("id").text("");
        return releases.stream()
                .filter(one -> one.newVersion(id)
                        .map(Instant::parse)
                        .filter(time::isBefore)
                        .isPresent())
                .flatMap(NotUndone::jobs);
    }

    private Stream<String> secrets(Json app, Instant time) {
        return app.get("secrets").fields().values().stream()
                .flatMap(
                        secret -> client.secrets().describe(secret.get("source").text("")).stream())
                .flatMap(secret -> changed(secret, time));
    }

    private static Stream<String> changed(Secret secret, Instant time) {
        Secret.Version now = secret.versions().get(0);
        return secret.versions().stream()
                .filter(one ->
                        one.created().isEmpty() || !Instant.parse(one.created()).isAfter(time))
                .findFirst()
                .map(then -> Stream.of(then)
                        .filter(one -> origin(one) != origin(now))
                        .map(one -> "; 'slipway secret rollback " + secret.path() + " --to " + one.number()
                                + " --restart' restores the earlier one"))
                .orElse(Stream.of(""))
                .map(remedy -> "the secret " + secret.path() + " has got another value since that version, and keeps it"
                        + remedy);
    }

    private static int origin(Secret.Version version) {
        return version.restores() == 0 ? version.number() : version.restores();
    }
}
