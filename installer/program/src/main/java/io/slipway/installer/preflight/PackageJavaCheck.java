package io.slipway.installer.preflight;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.Result;
import io.slipway.installer.host.Shell;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.runtime.jdk.JavaAdvice;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.settings.AgentKeys;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Checks whether agents that only have a newer Java can fetch the one that Cassandra and KairosDB need. */
record PackageJavaCheck(Fleet fleet, Inventory inventory, Map<HostSpec, Facts> facts) {
    private static final int MAJOR = 17;
    private static final String CHECK = "java for packages";
    private static final String EXPECTED = "Java " + MAJOR + " for Cassandra, or a source of it";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Fails with the reason unless the list at {@code index} has a name that matches {@code archive}. */
    private static final String LOOK_UP = """
        if [ "${index#/}" != "$index" ]; then list=$(cat "$index")
        elif command -v curl >/dev/null; then list=$(curl -fsSL --max-time 8 "$index")
        elif command -v wget >/dev/null; then list=$(wget -nv -T 8 -t 1 -O - "$index")
        else echo 'not checked, because there is neither curl nor wget' >&2; false
        fi || exit 1
        echo "$list" | grep -Eq "$archive" || { echo 'it lists no such archive' >&2; exit 1; }
        """;

    List<Finding> findings() {
        List<HostSpec> lacking = facts.keySet().stream()
                .filter(spec -> spec.runsTasks() && !of(spec).javaHomes().isEmpty())
                .filter(spec -> of(spec).all("java").stream().noneMatch(java -> java.startsWith(MAJOR + " ")))
                .toList();
        List<Finding> findings = new ArrayList<>();
        fleet.onAll(lacking, this::check).forEach((spec, outcome) -> {
            outcome.value().ifPresent(findings::add);
            outcome.failure().ifPresent(failure -> findings.add(warning(spec, "not checked: " + failure.found())));
        });
        return findings;
    }

    private Finding check(HostSpec spec, Host host) {
        Optional<JavaSource> source = JavaSource.parse(
                inventory.agentSettings().getOrDefault(AgentKeys.JAVA_SOURCE.key(), JavaSource.DEFAULT));
        if (source.isEmpty()) {
            return warning(spec, "no Java " + MAJOR + ", and java-source is none");
        }
        JavaBuild build = new JavaBuild(MAJOR, "linux", of(spec).one("arch").orElse("unknown"));
        Result result = host.run(program(source.get().index(build), build), TIMEOUT);
        return result.ok()
                ? new Finding(spec.address(), CHECK, Severity.OK, build + " at " + source.get(), EXPECTED, "")
                : warning(spec, "no " + build + " from " + source.get() + ": " + result.text());
    }

    private String program(URI index, JavaBuild build) {

        return "index=" + ShellQuote.always(index.getScheme().equals("file") ? index.getPath() : index.toString())
                + "\narchive=" + ShellQuote.always(build.filePattern())
                + "\nunset http_proxy https_proxy\n" + Shell.exports(inventory.proxyVariables(List.of())) + LOOK_UP;
    }

    private Finding warning(HostSpec spec, String found) {
        String remedy = new JavaAdvice(of(spec).one("os").orElse("")).install(List.of(MAJOR))
                + ", set java-source under agent-settings to a mirror, or import the package as a bundle";
        return new Finding(spec.address(), CHECK, Severity.WARNING, found, EXPECTED, remedy);
    }

    private Facts of(HostSpec spec) {
        return Objects.requireNonNull(facts.get(spec));
    }
}
