package io.slipway.testing;

import java.nio.file.Path;

/** The Java for servers that do not run on that of the tests: Cassandra 5.0, KairosDB and Hudson. */
public final class Java17 {
    private static final String FIND = """
        for home in /usr/lib/jvm/* /opt/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
          if grep -qs '^JAVA_VERSION="17[."]' "$home/release"; then echo "$home"; exit; fi
        done
        echo 'this test needs Java 17 (apt-get install openjdk-17-jre-headless)' >&2
        exit 1
        """;

    private Java17() {}

    /** Returns its folder, or fails. */
    public static Path home() {
        return Path.of(Commands.run("sh", "-c", FIND).strip());
    }
}
