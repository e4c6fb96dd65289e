package io.slipway.artifacts.maven;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.runtime.web.Proxies;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositoryCache;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.spi.connector.filter.RemoteRepositoryFilterSource;
import org.eclipse.aether.supplier.RepositorySystemSupplier;
import org.eclipse.aether.supplier.SessionBuilderSupplier;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;
import org.eclipse.aether.util.repository.SimpleResolutionErrorPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Accesses Maven repositories through Maven's own resolver, with the mirrors, proxies and credentials of the user's
 * settings files. Checksums are required, and repositories in POMs of dependencies are ignored. Initialised on first
 * use. Thread-safe.
 */
public final class MavenRepositories implements AutoCloseable {
    private static final String RUNTIME = "runtime";

    private final MavenConfig config;
    private final Proxies proxies;
    private final BundledArtifacts bundled;
    private @Nullable Connected connected;

    private record Connected(RepositorySystem system, CloseableSession session, List<RemoteRepository> repositories) {}

    /** @param proxies used if the settings have none */
    public MavenRepositories(MavenConfig config, Proxies proxies) {
        this.config = config;
        this.proxies = proxies;
        this.bundled = new BundledArtifacts(config.bundled());
    }

    /** The distribution's repository; null if there is none. */
    public @Nullable Path bundledFolder() {
        return config.bundled();
    }

    /** A file of the distribution. A checkout builds it first, if it has not yet. */
    public Optional<Path> bundled(Coordinate coordinate, TransferMeter meter, Cancellation cancellation) {
        return bundled.find(coordinate, meter, cancellation);
    }

    /**
     * Resolves the run-time class path of a request, in order.
     *
     * @throws ArtifactException UNRESOLVED, CANCELLED
     */
    public List<Coordinate> closure(MavenUri request, TransferMeter meter, Cancellation cancellation) {
        Connected to = connected();
        CollectRequest collect = new CollectRequest();
        collect.setRepositories(to.repositories());
        List<Exclusion> exclusions =
                request.exclusions().stream().map(MavenRepositories::exclusion).toList();
        for (Coordinate root : request.roots()) {
            collect.addDependency(new Dependency(ResolverCoordinates.of(root), RUNTIME, false, exclusions));
        }
        try {
            DependencyNode tree = to.system()
                    .collectDependencies(session(to, meter, false, cancellation), collect)
                    .getRoot();
            return to
                    .system()
                    .flattenDependencyNodes(to.session(), tree, DependencyFilterUtils.classpathFilter(RUNTIME))
                    .stream()
                    .filter(node -> node.getDependency() != null)
                    .map(node -> ResolverCoordinates.of(node.getArtifact()))
                    .filter(coordinate -> !coordinate.extension().equals("pom"))
                    .map(request::inRequestedVersion)
                    .toList();
        } catch (DependencyCollectionException e) {
            cancellation.check();
            throw unresolved("cannot resolve " + request, e);
        }
    }

    private static Exclusion exclusion(String text) {
        int colon = text.indexOf(':');
        return new Exclusion(text.substring(0, colon), text.substring(colon + 1), "*", "*");
    }

    /**
     * Downloads one file into the resolver's folder, and verifies the repository's checksum.
     *
     * @param sizeKnown whether the meter already includes its size
     * @return its path, below {@link MavenConfig#localRepository}
     * @throws ArtifactException NOT_FOUND, CHECKSUM_MISMATCH, UNREACHABLE, CANCELLED
     */
    public Path download(Coordinate coordinate, TransferMeter meter, boolean sizeKnown, Cancellation cancellation) {
        Connected to = connected();
        ArtifactRequest request = new ArtifactRequest(ResolverCoordinates.of(coordinate), to.repositories(), null);
        try {
            return to.system()
                    .resolveArtifact(session(to, meter, sizeKnown, cancellation), request)
                    .getArtifact()
                    .getPath();
        } catch (ArtifactResolutionException e) {
            cancellation.check();
            throw explain(coordinate, e);
        }
    }

    private static ArtifactException explain(Coordinate coordinate, ArtifactResolutionException e) {
        for (Throwable each = e; each != null; each = each.getCause()) {
            if (each instanceof ChecksumFailureException
                    && String.valueOf(each.getMessage()).contains("no checksums available")) {
                return new ArtifactException(
                        Code.CHECKSUM_MISMATCH,
                        "the repository has no checksum file (.sha1) for " + coordinate + ", so it is impossible"
                                + " to verify the file; publish it with 'mvn deploy', or set <checksumPolicy>warn"
                                + "</checksumPolicy> for this repository in Maven's settings.xml",
                        e);
            }
            if (each instanceof ChecksumFailureException) {
                return new ArtifactException(
                        Code.CHECKSUM_MISMATCH,
                        "the repository's checksum does not match " + coordinate + ": " + each.getMessage()
                                + "; the file was damaged in the repository or during the download",
                        e);
            }
            if (each instanceof ArtifactNotFoundException) {
                return new ArtifactException(Code.NOT_FOUND, "cannot download " + coordinate + ": " + message(each), e);
            }
        }
        return new ArtifactException(Code.UNREACHABLE, "cannot download " + coordinate + ": " + message(e), e);
    }

    private static ArtifactException unresolved(String what, Exception e) {
        return new ArtifactException(
                Code.UNRESOLVED, what + ": " + message(e) + "; check the coordinates and Maven's settings", e);
    }

    /** The root cause usually has the clearest message. That of a failed lookup may be only the name of the host. */
    static String message(Throwable failure) {
        Throwable inner = failure;
        while (inner.getCause() != null) {
            inner = inner.getCause();
        }
        String outer = String.valueOf(failure.getMessage());
        String cause = String.valueOf(inner.getMessage());
        String both = outer.contains(cause) ? outer : outer + " (" + cause + ")";
        return inner instanceof UnknownHostException
                ? both + "; the host name cannot be resolved: check the network and DNS of this machine, or use"
                        + " 'slipway bundle' for a cluster without internet access"
                : both;
    }

    private DefaultRepositorySystemSession session(
            Connected to, TransferMeter meter, boolean sizeKnown, Cancellation cancellation) {
        DefaultRepositorySystemSession session = new DefaultRepositorySystemSession(to.session());
        session.setTransferListener(new MeterListener(meter, sizeKnown, cancellation));
        session.setWorkspaceReader(bundled.reader(meter, cancellation));
        return session;
    }

    private synchronized Connected connected() {
        Connected known = connected;
        if (known == null) {
            known = connect();
            connected = known;
        }
        return known;
    }

    private Connected connect() {
        RepositorySystem system = new FilteringSupplier(bundled).get();
        MavenSettings settings = MavenSettings.read(config);
        SessionBuilder session = new SessionBuilderSupplier(system).get();
        session.withLocalRepositoryBaseDirectories(config.localRepository());
        session.setCache(new DefaultRepositoryCache());
        session.setIgnoreArtifactDescriptorRepositories(true);
        // POMs have profiles for the Java version and the operating system; without these properties a POM would be
        // invalid, and its dependencies silently missing.
        session.setSystemProperties(System.getProperties());
        session.setArtifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false));
        session.setResolutionErrorPolicy(new SimpleResolutionErrorPolicy(false, false));
        session.setOffline(settings.offline());
        Map<String, Object> options = new LinkedHashMap<>();
        options.put(
                ConfigurationProperties.CONNECT_TIMEOUT,
                Math.toIntExact(config.connect().toMillis()));
        options.put(
                ConfigurationProperties.REQUEST_TIMEOUT,
                Math.toIntExact(config.stall().toMillis()));
        options.put("aether.connector.basic.threads", 8);
        // The order of locks. It decides which of two jars with the same name is renamed.
        options.put(
                ConfigurationProperties.REPOSITORY_SYSTEM_DEPENDENCY_VISITOR,
                ConfigurationProperties.REPOSITORY_SYSTEM_DEPENDENCY_VISITOR_PREORDER);
        options.putAll(settings.connections());
        session.setConfigProperties(options);
        settings.configure(session, new EnvironmentProxies(proxies));
        List<RemoteRepository> raw = new ArrayList<>(settings.repositories());
        raw.add(central());
        CloseableSession built = session.build();
        return new Connected(system, built, system.newResolutionRepositories(built, raw));
    }

    /** The default repository of every Maven build. */
    private static RemoteRepository central() {
        return new RemoteRepository.Builder("central", "default", "https://repo.maven.apache.org/maven2")
                .setReleasePolicy(new RepositoryPolicy(
                        true, RepositoryPolicy.UPDATE_POLICY_DAILY, RepositoryPolicy.CHECKSUM_POLICY_FAIL))
                .setSnapshotPolicy(new RepositoryPolicy(false, null, null))
                .build();
    }

    @Override
    public synchronized void close() {
        if (connected != null) {
            connected.session().close();
            connected.system().close();
            connected = null;
        }
    }

    /** Maven's resolver with our filter for the own group, and without those that ask repositories for their lists. */
    private static final class FilteringSupplier extends RepositorySystemSupplier {
        private final BundledArtifacts bundled;

        FilteringSupplier(BundledArtifacts bundled) {
            this.bundled = bundled;
        }

        @Override
        protected Map<String, RemoteRepositoryFilterSource> createRemoteRepositoryFilterSources() {
            return Map.of("bundled", _ -> bundled);
        }
    }
}
