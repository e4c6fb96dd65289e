package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code slipway config check} with files as users write them. */
class ConfigCommandTest {
    private static final String AGENT = "masters = http://10.0.0.1:7070\njoin-token = 0123456789abcdef\n";

    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();

    private int check(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("daemon.conf"), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        CommandLine line = new CommandLine(new ConfigCommand(Map.of()));
        line.setOut(new PrintWriter(said));
        line.setErr(new PrintWriter(said));
        return line.execute("check", file.toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host = \"127.0.0.1\"",
                "host = 127.0.0.1 # me",
                "host = 192.0.2.77",
                "port = '7000'",
                "home = '/x'"
            })
    void refusesInvalidAgentSettings(String line) throws IOException {
        assertThat(check("role = agent\n" + AGENT + line + "\n"))
                .as(said.toString())
                .isEqualTo(2);
        assertThat(said.toString()).contains(line.substring(0, line.indexOf(' ')));
    }

    @Test
    void acceptsAFileWithByteOrderMarkAndWindowsLineEnds() throws IOException {
        assertThat(check("\uFEFFrole = agent\r\n" + AGENT.replace("\n", "\r\n")))
                .as(said.toString())
                .isZero();
    }

    @Test
    void warnsAboutQuotesInValues() throws IOException {
        String text = "role = master\njoin-token = 0123456789abcdef\ncluster-name = \"plant\"\n";

        assertThat(check(text)).isZero();
        assertThat(said.toString()).contains("daemon.conf:3: cluster-name: quotes are part of the value");
    }

    @Test
    void refusesAnAddressOfAnotherMachine() throws IOException {
        String text = "role = master\njoin-token = 0123456789abcdef\nmember-id = a\nmembers = a@192.0.2.77:7071\n";

        assertThat(check(text)).isEqualTo(2);
        assertThat(said.toString())
                .contains("members: address of this master, 'a': '192.0.2.77' is not an address of this machine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp"})
    void warnsThatUdpLosesLines(String scheme) throws IOException {
        assertThat(check("role = agent\n" + AGENT + "log-syslog = " + scheme + "://127.0.0.1:514\n"))
                .isZero();
        assertThat(said.toString().contains("daemon.conf:4: log-syslog: UDP loses lines"))
                .isEqualTo(scheme.equals("udp"));
    }
}
