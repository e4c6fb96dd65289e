package io.slipway.installer.ssh;

import io.slipway.installer.inventory.SshSettings;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.sshd.client.config.hosts.KnownHostEntry;
import org.apache.sshd.client.keyverifier.KnownHostsServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.kex.KexProposalOption;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/**
 * Checks host keys with a file in OpenSSH's {@code known_hosts} format. An unknown key is refused, or accepted and
 * saved if requested; a changed key is always refused. As a session listener it prefers key types that the file has for
 * a host, because a host has several keys and only presents one. Thread-safe.
 */
final class HostKeys extends KnownHostsServerKeyVerifier implements SessionListener {
    /** The target machine of a connection, which may go through a tunnel. */
    static final AttributeRepository.AttributeKey<SshdSocketAddress> MACHINE = new AttributeRepository.AttributeKey<>();

    private final Map<SocketAddress, Refusal> refusals;

    /**
     * Why a key was refused.
     *
     * @param remedy how to fix it
     */
    record Refusal(String found, String remedy) {}

    /**
     * @param acceptNew whether to accept and save unknown keys
     * @param log gets a message for each new key
     */
    HostKeys(Path file, boolean acceptNew, Consumer<String> log) {
        this(file, acceptNew, log, new ConcurrentHashMap<>());
    }

    private HostKeys(Path file, boolean acceptNew, Consumer<String> log, Map<SocketAddress, Refusal> refusals) {
        super((session, address, key) -> unknown(file, acceptNew, log, refusals, session, key), file);
        this.refusals = refusals;
    }

    private static boolean unknown(
            Path file,
            boolean acceptNew,
            Consumer<String> log,
            Map<SocketAddress, Refusal> refusals,
            ClientSession session,
            PublicKey key) {
        String print = KeyUtils.getFingerPrint(key);
        if (acceptNew) {
            String obstacle = folderOf(file);
            if (!obstacle.isEmpty()) {
                refusals.put(
                        session.getConnectAddress(),
                        new Refusal(obstacle, "create this folder, or set ssh-known-hosts to another file"));
                return false;
            }
            log.accept("accepted the new key " + print + " of " + machine(session) + " and saved it in " + file);
            return true;
        }
        refusals.put(
                session.getConnectAddress(),
                new Refusal(
                        "the key " + print + " of " + machine(session) + " is not in " + file,
                        "compare the fingerprint, then run the command again with --accept-new-host-keys"));
        return false;
    }

    /**
     * Creates the folder, because the library only saves keys in an existing one. Returns the error; empty if there is
     * none.
     */
    private static String folderOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        try {
            if (folder != null && !Files.isDirectory(folder)) {
                Files.createDirectories(folder);
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            }
            return "";
        } catch (IOException e) {
            return "cannot save its key: cannot create the folder " + folder + ": " + e.getMessage();
        }
    }

    /**
     * Synchronized, because the library checks outside of its lock whether the file exists: of several keys that arrive
     * at the same time, only the last one would be saved.
     */
    @Override
    protected KnownHostEntry updateKnownHostsFile(
            ClientSession session, SocketAddress address, PublicKey key, Path file, Collection<HostEntryPair> known)
            throws Exception {
        synchronized (updateLock) {
            return super.updateKnownHostsFile(session, address, key, file, known);
        }
    }

    @Override
    public boolean acceptModifiedServerKey(
            ClientSession session,
            SocketAddress remoteAddress,
            KnownHostEntry entry,
            PublicKey expected,
            PublicKey actual) {
        refusals.put(
                session.getConnectAddress(),
                new Refusal(
                        "the key " + KeyUtils.getFingerPrint(actual) + " of " + machine(session)
                                + " differs from the one in " + getPath() + " (" + KeyUtils.getFingerPrint(expected)
                                + ")",
                        "find out why it changed; if the machine was replaced: ssh-keygen -f "
                                + ShellQuote.always(
                                        getPath().toAbsolutePath().normalize().toString()) + " -R "
                                + entryOf(machine(session))));
        return false;
    }

    /** The name of a machine in known_hosts files and for ssh-keygen. */
    private static String entryOf(SshdSocketAddress machine) {
        return machine.getPort() == SshSettings.DEFAULTS.port()
                ? machine.getHostName()
                : ShellQuote.always("[" + machine.getHostName() + "]:" + machine.getPort());
    }

    private static SshdSocketAddress machine(ClientSession session) {
        return Objects.requireNonNull(session.getConnectionContext().getAttribute(MACHINE));
    }

    @Override
    protected Collection<SshdSocketAddress> resolveHostNetworkIdentities(ClientSession session, SocketAddress address) {
        return List.of(machine(session));
    }

    @Override
    public void sessionNegotiationOptionsCreated(Session session, Map<KexProposalOption, String> options) {
        if (session instanceof ClientSession client) {
            Set<String> known = knownTypes(client);
            options.computeIfPresent(KexProposalOption.SERVERKEYS, (option, types) -> knownFirst(types, known));
        }
    }

    private Set<String> knownTypes(ClientSession session) {
        Collection<HostEntryPair> all = getKnownHostSupplier(session, getPath()).get();
        return findKnownHostEntries(session, session.getConnectAddress(), all).stream()
                .map(HostEntryPair::getHostEntry)
                .filter(entry -> entry.getMarker() == null || entry.getMarker().isEmpty())
                .map(entry -> entry.getKeyEntry().getKeyType())
                .collect(Collectors.toSet());
    }

    /**
     * Moves the signature algorithms of known key types to the front.
     *
     * @param signatures separated by commas
     */
    static String knownFirst(String signatures, Set<String> known) {
        return Arrays.stream(signatures.split(","))
                .sorted(Comparator.comparing(one -> !known.contains(KeyUtils.getCanonicalKeyType(one))))
                .collect(Collectors.joining(","));
    }

    /** Why the key of this address was refused; empty if it was not. */
    Optional<Refusal> refusal(SocketAddress address) {
        return Optional.ofNullable(refusals.get(address));
    }
}
