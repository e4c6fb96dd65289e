package io.slipway.node.settings;

import io.slipway.http.Peer;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.TlsFolder;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.config.Values;
import io.slipway.runtime.time.Clock;
import io.slipway.settings.AgentKeys;
import io.slipway.settings.CommonKeys;
import io.slipway.settings.MasterKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;

/**
 * The files with which a process uses TLS.
 *
 * @param folder the folder with its certificates
 * @param wanted what the folder must contain
 * @param given a second certificate for the front door
 */
public record TlsSettings(Path folder, TlsFolder.Wanted wanted, Optional<NodeTls.Given> given) {
    /** Reads the files. @throws io.slipway.runtime.config.ConfigException with everything that is wrong with them */
    public NodeTls open(Clock clock) {
        return NodeTls.open(folder, wanted, given, clock);
    }

    /** Those of a master; adds everything that is wrong to {@code problems}. */
    static Optional<TlsSettings> ofMaster(
            Values values, ListenSettings listen, MembershipSettings log, Problems problems) {
        Optional<Path> certificate = values.get(MasterKeys.TLS_CERTIFICATE);
        Optional<Path> key = values.get(MasterKeys.TLS_KEY);
        Optional<Path> folder = values.get(CommonKeys.TLS_FOLDER);
        problems.check(
                certificate.isPresent() == key.isPresent(),
                "tls-certificate and tls-key: one of them is set without the other; set both");
        problems.check(
                folder.isPresent() || certificate.isEmpty(),
                "tls-certificate: has an effect only with tls-folder, which masters need to connect to each other; set"
                        + " that too");
        Optional<NodeTls.Given> given = certificate.isPresent() && key.isPresent()
                ? Optional.of(new NodeTls.Given(certificate.get(), key.get()))
                : Optional.empty();
        List<String> hosts =
                log.host().map(host -> List.of(listen.hostname(), host)).orElseGet(() -> List.of(listen.hostname()));
        return folder.map(path -> checked(
                new TlsSettings(
                        path, new TlsFolder.Wanted(Peer.Role.MASTER, false, Optional.of(log.cluster()), hosts), given),
                problems));
    }

    /** What is wrong with the certificate for users, including its expiry, with which a master still starts. */
    public static List<String> givenProblems(Values values) {
        return values.get(MasterKeys.TLS_CERTIFICATE)
                .flatMap(certificate -> values.get(MasterKeys.TLS_KEY).map(key -> new NodeTls.Given(certificate, key)))
                .map(given -> NodeTls.problems(given, Clock.system()))
                .orElse(List.of());
    }

    /** Those of an agent; adds everything that is wrong to {@code problems}. */
    static Optional<TlsSettings> ofAgent(Values values, ListenSettings listen, List<URI> masters, Problems problems) {
        Optional<Path> folder = values.get(CommonKeys.TLS_FOLDER);
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        for (URI master : masters) {
            problems.check(
                    "https".equals(master.getScheme()),
                    "masters = " + master + ": expected https://, since tls-folder is set");
        }
        boolean joins = values.get(AgentKeys.JOIN_TOKEN_FILE).isPresent();
        TlsSettings settings = new TlsSettings(
                folder.get(),
                new TlsFolder.Wanted(Peer.Role.AGENT, joins, Optional.empty(), List.of(listen.hostname())),
                Optional.empty());
        boolean joined = Files.exists(folder.get().resolve(TlsFolder.NODE));
        if (joins && !joined) {
            checkToken(values.get(AgentKeys.JOIN_TOKEN_FILE).get(), problems);
        }
        boolean fetches = joins && !joined && !Files.exists(folder.get().resolve(TlsFolder.CA));
        if (!fetches) {
            return Optional.of(checked(settings, problems));
        }
        problems.check(
                values.get(AgentKeys.CA_FINGERPRINT).isPresent(),
                "ca-fingerprint is missing: " + folder.get().resolve(TlsFolder.CA)
                        + " does not exist, so the agent cannot verify the masters; set it to the fingerprint that"
                        + " `slipway node token create` printed");
        return Optional.of(settings);
    }

    private static void checkToken(Path file, Problems problems) {
        try {
            boolean open = Files.getPosixFilePermissions(file).stream()
                    .map(PosixFilePermission::name)
                    .anyMatch(permission -> !permission.startsWith("OWNER_"));
            problems.check(!open, "join-token-file = " + file + ": not only its owner can read it; chmod 600 " + file);
        } catch (IOException | UnsupportedOperationException e) {
            problems.add("join-token-file = " + file + ": cannot be read (" + e
                    + "), and this agent has no certificate yet; `slipway node token create` prints a token for it");
        }
    }

    private static TlsSettings checked(TlsSettings settings, Problems problems) {
        NodeTls.problems(settings.folder, settings.wanted, settings.given, Clock.system())
                .forEach(problems::add);
        return settings;
    }
}
