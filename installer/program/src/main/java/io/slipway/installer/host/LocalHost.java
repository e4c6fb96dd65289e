package io.slipway.installer.host;

import io.slipway.runtime.process.Subprocess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The machine that the installer runs on. */
public final class LocalHost implements Host {
    private final String name;
    private final List<String> root;
    private final Map<String, String> environment;

    /**
     * @param root the command before {@code sh} to get root access; empty for root
     * @param environment additional environment variables for programs
     */
    public LocalHost(String name, List<String> root, Map<String, String> environment) {
        this.name = name;
        this.root = List.copyOf(root);
        this.environment = Map.copyOf(environment);
    }

    /** @throws HostException unless this process is root or can use {@code sudo} without a password */
    public static LocalHost open(String name) {
        LocalHost plain = new LocalHost(name, List.of(), Map.of());
        Duration timeout = Duration.ofSeconds(20);
        if (plain.run("[ \"$(id -u)\" = 0 ]", timeout).ok()) {
            return plain;
        }
        LocalHost sudo = new LocalHost(name, List.of("sudo", "-n"), Map.of());
        if (plain.run("command -v sudo >/dev/null && sudo -n true", timeout).ok()) {
            return sudo;
        }
        throw new HostException(
                HostException.Kind.SUDO,
                "this user is not root, and sudo without a password is not allowed",
                "run as root, or run 'sudo -v' first");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Result run(String program, Duration timeout) {
        return execute(
                List.of("sh", "-s"), new ByteArrayInputStream(program.getBytes(StandardCharsets.UTF_8)), timeout);
    }

    @Override
    public Result send(String program, InputStream content, Duration timeout) {
        return execute(List.of("sh", "-c", program), content, timeout);
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public InetSocketAddress tunnel(String address, int port) {
        return new InetSocketAddress(address, port);
    }

    @Override
    public void close() {
        // nothing to close
    }

    private Result execute(List<String> words, InputStream in, Duration timeout) {
        List<String> command = new ArrayList<>(root);
        command.addAll(words);
        try {
            Subprocess.Result result = Subprocess.of(command)
                    .environment(variables -> variables.putAll(environment))
                    .input(in)
                    .timeout(timeout)
                    .run();
            return new Result(result.exitCode(), result.output(), result.errors());
        } catch (Subprocess.TimedOutException e) {
            throw new HostException(
                    HostException.Kind.TIMED_OUT,
                    "a program took longer than " + timeout.toSeconds() + " s",
                    "increase command-timeout, or check what keeps the machine busy");
        } catch (InterruptedIOException e) {
            throw new HostException(HostException.Kind.BROKEN, "interrupted", "run the command again");
        } catch (IOException e) {
            throw new HostException(
                    HostException.Kind.BROKEN, "cannot run sh: " + e.getMessage(), "check that sh is installed");
        }
    }
}
