package io.slipway.artifacts.maven;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.maven.settings.Mirror;
import org.apache.maven.settings.Profile;
import org.apache.maven.settings.Proxy;
import org.apache.maven.settings.Repository;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.crypto.DefaultSettingsDecrypter;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.repository.Authentication;
import org.eclipse.aether.repository.ProxySelector;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.eclipse.aether.util.repository.DefaultAuthenticationSelector;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;
import org.eclipse.aether.util.repository.DefaultProxySelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;
import org.sonatype.plexus.components.sec.dispatcher.DefaultSecDispatcher;

/** Applies the mirrors, proxies, credentials and repositories in Maven's settings files to the resolver's session. */
final class MavenSettings {
    private static final Logger LOG = LoggerFactory.getLogger(MavenSettings.class);

    private final Settings settings;
    private final List<Server> servers;
    private final List<Proxy> proxies;

    private MavenSettings(Settings settings, SettingsDecryptionResult decrypted) {
        this.settings = settings;
        this.servers = decrypted.getServers();
        this.proxies = decrypted.getProxies();
    }

    /** Reads the existing files. @throws ArtifactException BAD_URI if a file is invalid */
    static MavenSettings read(MavenConfig config) {
        DefaultSettingsBuildingRequest request = new DefaultSettingsBuildingRequest();
        Path user = MavenConfig.present(config.userSettings());
        Path global = MavenConfig.present(config.globalSettings());
        request.setUserSettingsFile(user == null ? null : user.toFile());
        request.setGlobalSettingsFile(global == null ? null : global.toFile());
        request.setSystemProperties(systemProperties());
        try {
            Settings settings = new DefaultSettingsBuilderFactory()
                    .newInstance()
                    .build(request)
                    .getEffectiveSettings();
            return new MavenSettings(settings, decrypt(settings, config));
        } catch (SettingsBuildingException e) {
            throw new ArtifactException(
                    Code.UNRESOLVED,
                    "cannot read Maven's settings (" + user + ", " + global + "): " + e.getMessage(),
                    e);
        }
    }

    private static java.util.Properties systemProperties() {
        java.util.Properties properties = new java.util.Properties();
        System.getenv().forEach((name, value) -> properties.setProperty("env." + name, value));
        properties.putAll(System.getProperties());
        return properties;
    }

    private static SettingsDecryptionResult decrypt(Settings settings, MavenConfig config) {
        Path security = config.securitySettings();
        DefaultSecDispatcher dispatcher = new DefaultSecDispatcher(
                new DefaultPlexusCipher(), Map.of(), security == null ? "" : security.toString());
        SettingsDecryptionResult result =
                new DefaultSettingsDecrypter(dispatcher).decrypt(new DefaultSettingsDecryptionRequest(settings));
        result.getProblems().forEach(problem -> LOG.warn("Maven settings: {}", problem.getMessage()));
        return result;
    }

    /** Configures mirrors, proxies (or {@code otherProxies} if there are none) and credentials. */
    void configure(SessionBuilder session, ProxySelector otherProxies) {
        DefaultMirrorSelector mirrors = new DefaultMirrorSelector();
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
        DefaultAuthenticationSelector authentications = new DefaultAuthenticationSelector();
        servers.forEach(server -> authentications.add(server.getId(), authentication(server)));
        session.setAuthenticationSelector(authentications);
        List<Proxy> active = proxies.stream().filter(Proxy::isActive).toList();
        session.setProxySelector(active.isEmpty() ? otherProxies : selector(active));
    }

    private static Authentication authentication(Server server) {
        return new AuthenticationBuilder()
                .addUsername(server.getUsername())
                .addPassword(server.getPassword())
                .addPrivateKey(server.getPrivateKey(), server.getPassphrase())
                .build();
    }

    private static ProxySelector selector(List<Proxy> active) {
        DefaultProxySelector selector = new DefaultProxySelector();
        for (Proxy proxy : active) {
            Authentication authentication = new AuthenticationBuilder()
                    .addUsername(proxy.getUsername())
                    .addPassword(proxy.getPassword())
                    .build();
            selector.add(
                    new org.eclipse.aether.repository.Proxy(
                            proxy.getProtocol(), proxy.getHost(), proxy.getPort(), authentication),
                    proxy.getNonProxyHosts());
        }
        return selector;
    }

    /**
     * The resolver's options for single servers: header fields, such as the token for GitLab's registry, and time-outs.
     */
    Map<String, Object> connections() {
        Map<String, Object> options = new LinkedHashMap<>();
        for (Server server : servers) {
            if (server.getConfiguration() instanceof Xpp3Dom configuration) {
                Map<String, String> headers = headers(configuration.getChild("httpHeaders"));
                if (!headers.isEmpty()) {
                    options.put(ConfigurationProperties.HTTP_HEADERS + "." + server.getId(), headers);
                }
                for (String name : List.of("connectTimeout", "requestTimeout")) {
                    Xpp3Dom limit = configuration.getChild(name);
                    if (limit != null && limit.getValue().strip().matches("[0-9]{1,9}")) {
                        options.put(
                                "aether.transport.http." + name + "." + server.getId(),
                                Integer.valueOf(limit.getValue().strip()));
                    }
                }
            }
        }
        return options;
    }

    private static Map<String, String> headers(@Nullable Xpp3Dom fields) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Xpp3Dom property : fields == null ? new Xpp3Dom[0] : fields.getChildren("property")) {
            Xpp3Dom name = property.getChild("name");
            Xpp3Dom value = property.getChild("value");
            if (name != null && value != null) {
                headers.put(name.getValue(), value.getValue());
            }
        }
        return headers;
    }

    /** The repositories of the active profiles. */
    List<RemoteRepository> repositories() {
        List<RemoteRepository> found = new ArrayList<>();
        for (Profile profile : new ActiveProfiles(settings, systemProperties()).list()) {
            profile.getRepositories().forEach(repository -> found.add(remote(repository)));
        }
        return found;
    }

    private static RemoteRepository remote(Repository repository) {
        return new RemoteRepository.Builder(repository.getId(), "default", repository.getUrl())
                .setReleasePolicy(policy(repository.getReleases()))
                .setSnapshotPolicy(policy(repository.getSnapshots()))
                .build();
    }

    /** Checksums are required unless the settings say otherwise. */
    private static RepositoryPolicy policy(org.apache.maven.settings.@Nullable RepositoryPolicy said) {
        String checksums = said == null ? null : said.getChecksumPolicy();
        return new RepositoryPolicy(
                said == null || said.isEnabled(),
                RepositoryPolicy.UPDATE_POLICY_DAILY,
                checksums == null ? RepositoryPolicy.CHECKSUM_POLICY_FAIL : checksums);
    }

    /** Whether the settings disable network access. */
    boolean offline() {
        return settings.isOffline();
    }
}
