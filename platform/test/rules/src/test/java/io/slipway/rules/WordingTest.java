package io.slipway.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Wording may change in any release, so programs decide by codes. */
class WordingTest {
    private static final String SEARCH = "\\.(?:contains|startsWith|endsWith|indexOf|matches)\\(\\s*";
    private static final String WORDS = "\"[^\"\\n]*[A-Za-z] [A-Za-z]";

    /** A search for several words, or for a literal or a constant in a message. */
    private static final Pattern READS_WORDS = Pattern.compile(SEARCH + WORDS
            + "|Pattern\\.compile\\(\\s*\"[^\"\\n]*[a-z] [a-z]"
            + "|\\b(?:getMessage|message|reason|cause|why|warning|fault|note)(?:\\(\\))?\\)?\\s*" + SEARCH
            + "(?:\"[^\"\\n]*[A-Za-z]{3}|(?:\\w+\\.)?[A-Z][A-Z_]+\\b)");

    /** They read what the JDK, the system, libraries and other programs say, files of users, or fixed texts of Mesos and Marathon. */
    private static final String OF_OTHERS = """
            AppRules Archives ArtifactException Bucket CassandraAccess Catalogue Certificate ComposeDeployment Connection ConnectorCall Definition Devices
            DiskFull EtcdServer FailoverTransport FastFailover HaProxy HostSteps HttpServer Images InfluxApi JsonRows Lego LogContract
            MavenRepositories NetworkTransport NftPath OneShots OtlpReceiver Probe QueueReason RegistryProblems Restic
            HaproxyLocation JsonSyntaxError PackageImage ResticShell SecretCertificates Sops Switchover Upgrade
            UrlTransport""";

    /** They choose which lines of a log, or which part of a line of progress, to show. */
    private static final String OF_LOGS = "FailureReason LaterBuild ServiceProgress";

    /** What the guides call otherwise, and advice to put something on the cluster without deploy or apply. */
    private static final Pattern NOT_OF_THE_GUIDES = Pattern.compile(
            "(?i)front door|\\bno healthChecks" + "|'slipway (app|pod|group|job) add\\b|slipway deploy [A-Z]{4}\\b");

    @Test
    void messagesUseTheWordsOfTheGuides() throws IOException {
        Set<String> others = new TreeSet<>();
        for (String ending : List.of(".java", ".js", ".txt")) {
            for (Path file : SourceTree.files(ending)) {
                if (file.toString().contains("/src/main/") && !file.toString().contains("platform/test/")) {
                    String texts = Files.readString(file)
                            .replaceAll("(?m)^\\s*(/?\\*|#).*|(^|\\s)// .*", "")
                            .replaceAll("\"\\s*\\+ \"", "");
                    NOT_OF_THE_GUIDES
                            .matcher(texts)
                            .results()
                            .forEach(found -> others.add(file.getFileName() + ": " + found.group()));
                }
            }
        }

        assertThat(others)
                .as("say API port, health, and 'slipway deploy -f FILE'")
                .isEmpty();
    }

    /** Only the number of such lines does not depend on the terminal. */
    @Test
    void commandsFitTheirTablesToTheTerminal() throws IOException {
        Pattern fullWidth = Pattern.compile("(?s)new Table\\(.*\\b(table|queue)\\.lines\\(\\)(?!\\.size)");
        for (Path file : SourceTree.files(".java")) {
            if (file.toString().contains("/src/main/") && Files.readString(file).contains("cli.terminal.Table;")) {
                assertThat(fullWidth.matcher(Files.readString(file)).find())
                        .as("%s has to call print, or lines with Terminal.tableWidth()", file)
                        .isFalse();
            }
        }
    }

    @Test
    void onlyFixedWordingReadsOurOwnSentences() throws IOException {
        Set<String> readers = new TreeSet<>();
        for (Path file : SourceTree.files(".java")) {
            String path = file.toString();
            if (path.contains("/src/main/java/io/slipway/")
                    && !path.contains("platform/test/")
                    && !path.endsWith("/FixedWording.java")
                    && READS_WORDS.matcher(Files.readString(file)).find()) {
                readers.add(file.getFileName().toString().replace(".java", ""));
            }
        }

        assertThat(readers)
                .as("the classes that search in sentences; use a code of io.slipway.runtime.codes instead")
                .containsExactlyInAnyOrder(String.join(" ", OF_OTHERS, OF_LOGS).split("\\s+", -1));
    }
}
