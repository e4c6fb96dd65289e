package io.slipway.deploy;

import io.slipway.client.ClientException;
import io.slipway.client.Refusal;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.apply.Export;
import io.slipway.deploy.apply.FolderRun;
import io.slipway.deploy.release.FileRelease;
import io.slipway.deploy.release.ReleaseTerms;
import io.slipway.deploy.release.Releaser;
import io.slipway.deploy.release.Rollback;
import io.slipway.deploy.watch.Assumptions;
import io.slipway.deploy.watch.ClusterWarnings;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Does what {@code slipway deploy}, {@code apply}, {@code export} and the rollbacks do. Each operation blocks until it
 * has ended. It throws {@link DeployException} if a file is wrong or a release fails, and {@link ClientException} if a
 * request does. A release goes on in the cluster if this process ends, or is rolled back if it has asked for that.
 * Thread-safe if its caller is.
 */
public final class Deployer {
    private final HttpTransport transport;
    private final String url;
    private final Caller caller;
    private final boolean patient;

    /**
     * @param transport to the front door, with the login
     * @param url of the cluster, for links and messages
     * @param patient whether requests are repeated while no master answers, for as long as a release may take
     */
    public Deployer(HttpTransport transport, String url, Caller caller, boolean patient) {
        this.transport = transport;
        this.url = url;
        this.caller = caller;
        this.patient = patient;
    }

    /**
     * For a cluster whose certificate Java trusts.
     *
     * @param token null or empty for a cluster without logins
     */
    public static Deployer connect(String url, @Nullable String token, Consumer<Event> listener) {
        HttpTransport network = new NetworkTransport(URI.create(url));
        return new Deployer(
                token == null || token.isEmpty() ? network : new AuthorizedTransport(network, "token=" + token),
                url,
                Caller.ofProcess(listener),
                true);
    }

    /** A release that has not begun. Each call reads the files and the cluster anew. */
    public final class Pending {
        private final DeployOptions options;
        private final Function<Releaser, Event.Result> work;

        private Pending(DeployOptions options, Function<Releaser, Event.Result> work) {
            this.options = options;
            this.work = work;
        }

        /** Has the cluster check it, and changes nothing. */
        public ReleasePreview preview() {
            return (ReleasePreview) work.apply(releaser(options, true));
        }

        /** Returns when it is live. */
        public ReleaseResult release() {
            return (ReleaseResult) work.apply(releaser(options, false));
        }
    }

    /** Releases the file of an app, pod, group or job, or a Compose file or its folder. Returns when it is live. */
    public ReleaseResult deploy(Path file, DeployOptions options) {
        return files(List.of(file.toString()), options).release();
    }

    /** The release of one such file, or of a Compose file and those that override it. */
    public Pending files(List<String> files, DeployOptions options) {
        if (files.isEmpty()) {
            throw DeployException.invalid("expected at least one file.");
        }
        return new Pending(options, releaser -> new FileRelease(releaser, options.forFiles()).run(files));
    }

    /** What a definition that was read already would change. */
    public ReleasePreview compare(Definition definition) {
        DeployOptions none = new DeployOptions().force(true); // a running release is no obstacle to a comparison
        return (ReleasePreview)
                new FileRelease(releaser(none, true, Refusal.NOTHING), none.forFiles()).compare(definition);
    }

    /**
     * The release of an earlier version of an app, a pod or a group.
     *
     * @param to the version, or its beginning; empty for the one before the present
     */
    public Pending rollback(Kind kind, String id, String to, DeployOptions options) {
        return new Pending(options, releaser -> new Rollback(releaser, to, options.allowsLessData()).run(kind, id));
    }

    /** Compares a folder with the cluster, and changes nothing. */
    public FolderPlan plan(Path folder, DeployOptions options) {
        return new FolderRun(releaser(options, true, Refusal.HARMFUL), options.forFolder()).run(folder);
    }

    /** Makes the cluster match a folder, and returns the plan for that. After a failure, call it again. */
    public FolderPlan apply(Path folder, DeployOptions options) {
        return new FolderRun(releaser(options, false, Refusal.HARMFUL), options.forFolder()).run(folder);
    }

    /**
     * Writes what the cluster has as a folder.
     *
     * @param folder empty, or not there yet
     * @param path only what is at or below it
     * @param name of the folder; by default that of the only one applied at the path, else {@code main}
     * @param recipients public keys of age. With any, the values of secrets are written, encrypted by sops
     */
    public ExportedFolder export(Path folder, String path, Optional<String> name, List<String> recipients) {
        return Export.write(releaser(new DeployOptions(), false), folder, path, name, recipients);
    }

    private Releaser releaser(DeployOptions options, boolean dryRun) {
        return releaser(options, dryRun, options.forRelease().strict() ? Refusal.ALL : Refusal.HARMFUL);
    }

    private Releaser releaser(DeployOptions options, boolean dryRun, Refusal refusal) {
        ClusterWarnings warnings = new ClusterWarnings(caller);
        Assumptions assumptions = new Assumptions(transport);
        SlipwayClient client = new SlipwayClient(
                        assumptions, SlipwayClient.DEFAULT_TIMEOUT, warnings, caller.pause()::pause)
                .refusing(refusal);
        return new Releaser(
                caller, client, url, new ReleaseTerms(options.forRelease(), dryRun, patient), warnings, assumptions);
    }
}
