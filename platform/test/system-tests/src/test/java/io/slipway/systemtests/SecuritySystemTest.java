package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a cluster with TLS shows to those who have no credentials. */
@SystemTest
class SecuritySystemTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private TlsCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void noPortAnswersWithoutCredentialsAndNoSecretLeaks() throws Exception {
        cluster = new TlsCluster(folder);
        String joinToken = cluster.start("60s", "cpus:2;mem:512;disk:500;" + Ports.forTasks());
        Path environment = folder.resolve("environment");
        cluster.ask(HttpRequest.json(
                "POST",
                "/v2/apps",
                "{\"id\":\"/t\",\"cmd\":\"env > " + environment + ".new; mv " + environment + ".new " + environment
                        + "; exec tail -f /dev/null\",\"cpus\":0.1,\"mem\":16}"));
        Slipway.await("the task to run", SOON, () -> Files.exists(environment) ? true : null);
        String taskToken = Files.readString(environment)
                .lines()
                .filter(line -> line.startsWith("SLIPWAY_TOKEN="))
                .findFirst()
                .orElseThrow()
                .substring("SLIPWAY_TOKEN=".length());
        Files.delete(environment);

        Set<Integer> ports = new TreeSet<>();
        cluster.processes().forEach(process -> ports.addAll(listening(process.pid())));
        assertThat(ports)
                .containsExactlyInAnyOrder(cluster.doorPort, cluster.logPort, cluster.agentPort, cluster.taskPort);
        for (int port : ports) {
            assertThat(plain(port)).as("plain HTTP at %d", port).matches(answer -> isRefusal(answer, port));
            assertThat(overTls(port))
                    .as("TLS without a certificate at %d", port)
                    // Users reach the front door without one, and have to log in.
                    .matches(answer -> port == cluster.doorPort ? answer.startsWith("HTTP/1.1 401") : answer.isEmpty());
        }

        renewed();
        assertThat(cluster.processes().get(0).output())
                .as("the log, which is searched next")
                .contains("master ready at https://");
        assertThat(cluster.processes().get(1).output()).contains("agent ready at https://");
        assertThat(folder.resolve("join-token")).doesNotExist();
        String joinSecret = joinToken.substring(joinToken.indexOf('.') + 1);
        assertThat(open(joinSecret)).isEmpty();
        assertThat(open(taskToken)).isEmpty();
        assertThat(open(cluster.login())).isEmpty();
        assertThat(open(TlsCluster.ADMIN_PASSWORD)).isEmpty();
        assertThat(open("PRIVATE KEY")).isEmpty();
        assertThat(commandLines()).noneMatch(line -> line.contains(joinSecret) || line.contains(taskToken));
    }

    /** A certificate of a minute is renewed while both processes run, 22 s before it expires for good. */
    private void renewed() {
        Object before = cluster.node("agent").certificate().getSerialNumber();
        Slipway.await(
                "the agent's certificate to be renewed",
                SOON,
                () -> cluster.node("agent").certificate().getSerialNumber().equals(before) ? null : true);
    }

    /** The files below the folder that contain a text and that others than their owner can read. */
    private List<Path> open(String text) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !isPrivate(file) || file.toString().matches(".*\\.(log|out|err)"))
                    .filter(file -> holds(file, text))
                    .toList();
        }
    }

    private boolean isPrivate(Path file) {
        try {
            for (Path part = file; part.startsWith(folder) && !part.equals(folder); part = part.getParent()) {
                if (PosixFilePermissions.toString(Files.getPosixFilePermissions(part))
                        .endsWith("------")) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false; // it is gone
        }
    }

    private static boolean holds(Path file, String text) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException e) {
            return false; // it is gone
        }
    }

    private static List<String> commandLines() {
        return ProcessHandle.allProcesses()
                .map(process -> {
                    try {
                        return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
                    } catch (IOException | UncheckedIOException e) {
                        return "";
                    }
                })
                .toList();
    }

    /** The ports that a process listens on, from {@code /proc}. */
    private static Set<Integer> listening(long pid) {
        Set<String> sockets = new TreeSet<>();
        Set<Integer> ports = new TreeSet<>();
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            open.forEach(file -> {
                try {
                    String target = Files.readSymbolicLink(file).toString();
                    if (target.startsWith("socket:[")) {
                        sockets.add(target.substring(8, target.length() - 1));
                    }
                } catch (IOException e) {
                    return; // closed meanwhile
                }
            });
            for (String table : List.of("tcp", "tcp6")) {
                for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/net/" + table))) {
                    String[] fields = line.strip().split("\\s+");
                    if (fields.length > 9 && fields[3].equals("0A") && sockets.contains(fields[9])) {
                        ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ports;
    }

    private boolean isRefusal(String answer, int port) {
        if (port == cluster.taskPort) {
            return answer.startsWith("HTTP/1.1 401");
        }
        return port == cluster.logPort
                ? !answer.contains("HTTP/1.1")
                : answer.startsWith("HTTP/1.1 400") && answer.contains("requires HTTPS");
    }

    private static String plain(int port) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(20_000);
            return exchange(socket);
        }
    }

    private static String exchange(Socket socket) throws IOException {
        socket.getOutputStream()
                .write("GET /state HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    /** The response to a client that trusts the cluster but has no certificate; empty if the connection is refused. */
    private String overTls(int port) throws IOException {
        SSLContext context = io.slipway.http.tls.TlsContexts.unverified();
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(20_000);
            socket.startHandshake();
            return exchange(socket);
        } catch (SSLException | java.net.SocketException e) {
            return "";
        }
    }
}
