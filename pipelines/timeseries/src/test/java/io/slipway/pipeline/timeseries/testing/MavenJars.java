package io.slipway.pipeline.timeseries.testing;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.settings.Mirror;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.supplier.RepositorySystemSupplier;
import org.eclipse.aether.supplier.SessionBuilderSupplier;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;

/**
 * Resolves the class paths of servers like Maven, with the user's local repository. They are not dependencies of the
 * project, because their versions conflict.
 */
public final class MavenJars {
    private static final Map<List<String>, String> RESOLVED = new ConcurrentHashMap<>();

    private MavenJars() {}

    /** The class path of artifacts ({@code group:artifact:version}) and their runtime dependencies. */
    public static String classPath(String... coordinates) {
        return RESOLVED.computeIfAbsent(List.of(coordinates), MavenJars::resolve);
    }

    private static String resolve(List<String> coordinates) {
        RepositorySystem system = new RepositorySystemSupplier().get();
        SessionBuilder session = new SessionBuilderSupplier(system).get();
        Settings settings = settings();
        String folder = System.getProperty("maven.repo.local", settings.getLocalRepository());
        Path local = folder == null ? Path.of(System.getProperty("user.home"), ".m2", "repository") : Path.of(folder);
        session.withLocalRepositoryBaseDirectories(local);
        session.setConfigProperty("aether.remoteRepositoryFilter.prefixes", false);
        session.setIgnoreArtifactDescriptorRepositories(true);
        // Profiles of POMs use java.version: without it, the POM is invalid and its dependencies are silently ignored.
        session.setSystemProperties(System.getProperties());
        var mirrors = new DefaultMirrorSelector();
        for (Mirror mirror : settings.getMirrors()) {
            mirrors.add(
                    mirror.getId(),
                    mirror.getUrl(),
                    mirror.getLayout(),
                    false,
                    mirror.isBlocked(),
                    mirror.getMirrorOf(),
                    mirror.getMirrorOfLayouts());
        }
        session.setMirrorSelector(mirrors);
        var collect = new CollectRequest();
        coordinates.forEach(c -> collect.addDependency(new Dependency(new DefaultArtifact(c), "runtime")));
        var filter = DependencyFilterUtils.classpathFilter("runtime", "compile");
        try (CloseableSession built = session.build()) {
            collect.setRepositories(system.newResolutionRepositories(built, List.of(central())));
            return system
                    .resolveDependencies(built, new DependencyRequest(collect, filter))
                    .getArtifactResults()
                    .stream()
                    .map(ArtifactResult::getArtifact)
                    .map(artifact -> artifact.getPath().toString())
                    .collect(Collectors.joining(File.pathSeparator));
        } catch (DependencyResolutionException e) {
            throw new IllegalStateException("cannot resolve " + coordinates + ": " + e.getMessage(), e);
        }
    }

    /** Maven's default repository. */
    private static RemoteRepository central() {
        return new RemoteRepository.Builder("central", "default", "https://repo.maven.apache.org/maven2").build();
    }

    private static Settings settings() {
        var request = new DefaultSettingsBuildingRequest();
        var files = new ArrayList<Path>();
        Stream.of("MAVEN_HOME", "M2_HOME")
                .map(System::getenv)
                .filter(home -> home != null)
                .forEach(home -> files.add(Path.of(home, "conf", "settings.xml")));
        if (!files.isEmpty()) {
            request.setGlobalSettingsFile(files.get(0).toFile());
        }
        request.setUserSettingsFile(
                Path.of(System.getProperty("user.home"), ".m2", "settings.xml").toFile());
        request.setSystemProperties(System.getProperties());
        try {
            return new DefaultSettingsBuilderFactory()
                    .newInstance()
                    .build(request)
                    .getEffectiveSettings();
        } catch (SettingsBuildingException e) {
            throw new IllegalStateException("cannot read Maven's settings", e);
        }
    }
}
