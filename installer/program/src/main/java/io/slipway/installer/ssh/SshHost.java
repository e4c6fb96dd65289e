package io.slipway.installer.ssh;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.SshSettings;
import io.slipway.runtime.text.ShellQuote;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/** A machine that is reached over SSH. */
final class SshHost implements Host {
    /** If no name server responds, sudo waits for a timeout when it looks up the machine's own name. */
    private static final Duration BECOME_ROOT = Duration.ofSeconds(60);

    private final String name;
    private final ClientSession session;
    private final SshSettings settings;
    private String root = "";
    private Optional<String> password = Optional.empty();
    private final Map<SshdSocketAddress, InetSocketAddress> tunnels = new HashMap<>();

    SshHost(String name, ClientSession session, SshSettings settings) {
        this.name = name;
        this.session = session;
        this.settings = settings;
    }

    /** @throws HostException if the user is not root and cannot use sudo */
    void becomeRoot(Supplier<Optional<String>> ask) {
        Duration timeout = BECOME_ROOT;
        Result who = run(
                "if [ \"$(id -u)\" = 0 ]; then echo root; "
                        + "elif ! command -v sudo >/dev/null 2>&1; then echo none; "
                        + "elif sudo -n true 2>/dev/null; then echo sudo; else echo password; fi",
                timeout);
        switch (who.out().strip()) {
            case "root" -> root = "";
            case "sudo" -> root = "sudo -n ";
            case "password" -> withPassword(ask.get(), timeout);
            default ->
                throw new HostException(
                        HostException.Kind.SUDO,
                        "the user is not root, and sudo is not installed" + (who.ok() ? "" : ": " + who.text()),
                        "log in as root (ssh-user), or install sudo and allow the user to use it");
        }
    }

    private void withPassword(Optional<String> given, Duration timeout) {
        if (given.isEmpty()) {
            throw new HostException(
                    HostException.Kind.SUDO,
                    "sudo requires a password",
                    "allow sudo without a password (user ALL=(ALL) NOPASSWD: ALL in /etc/sudoers.d), or use"
                            + " --ask-sudo-password");
        }
        password = given;
        root = "sudo -k -S -p '' ";
        if (!run("true", timeout).ok()) {
            throw new HostException(
                    HostException.Kind.SUDO, "sudo rejected the password", "enter the password of the SSH user");
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Result run(String program, Duration timeout) {
        return execute(root + "sh -s", bytes(program), timeout);
    }

    @Override
    public Result send(String program, InputStream content, Duration timeout) {
        return execute(root + "sh -c " + ShellQuote.always(program), content, timeout);
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private Result execute(String command, InputStream content, Duration timeout) {
        InputStream in =
                password.isPresent() ? new SequenceInputStream(bytes(password.get() + "\n"), content) : content;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (ChannelExec channel = session.createExecChannel(command)) {
            channel.setIn(in);
            channel.setOut(out);
            channel.setErr(err);
            channel.setAgentForwarding(settings.forwardAgent());
            channel.open().verify(settings.commandTimeout().toMillis());
            Set<ClientChannelEvent> events = channel.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), timeout.toMillis());
            if (events.contains(ClientChannelEvent.TIMEOUT)) {
                throw new HostException(
                        HostException.Kind.TIMED_OUT,
                        "a program took longer than " + timeout.toSeconds() + " s",
                        "check what keeps the machine busy, such as a name server that does not respond (sudo looks up"
                                + " the machine's own name), or increase command-timeout");
            }
            Integer status = channel.getExitStatus();
            if (status == null) {
                throw broken("the connection was lost while a program was running");
            }
            return new Result(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } catch (IOException | IllegalStateException e) { // thrown if the session has already ended
            throw broken(SshHosts.message(e));
        }
    }

    private static HostException broken(String why) {
        return new HostException(
                HostException.Kind.BROKEN, why, "check that the machine is still running, then run the command again");
    }

    @Override
    public boolean isOpen() {
        return session.isOpen();
    }

    @Override
    public InetSocketAddress tunnel(String address, int port) {
        SshdSocketAddress there = new SshdSocketAddress(address, port);
        InetSocketAddress known = tunnels.get(there);
        if (known != null) {
            return known;
        }
        try {
            SshdSocketAddress here = session.startLocalPortForwarding(new SshdSocketAddress("127.0.0.1", 0), there);
            InetSocketAddress fresh = new InetSocketAddress(InetAddress.getLoopbackAddress(), here.getPort());
            tunnels.put(there, fresh);
            return fresh;
        } catch (IOException | IllegalStateException e) {
            throw broken("cannot open a tunnel to port " + port + ": " + SshHosts.message(e));
        }
    }

    @Override
    public void close() {
        session.close(true);
    }
}
