package io.slipway.installer.preflight;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.host.Shell;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.BundledJava;
import io.slipway.runtime.jdk.JavaAdvice;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Information about a host.
 *
 * @param values the output of {@code facts.sh}, by key
 * @param skew how far its clock is ahead of the installer's
 */
public record Facts(Map<String, List<String>> values, Duration skew) {
    private static final int JAVA = 25;
    static final String NEEDED_JAVA = "Java " + JAVA + " or newer";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** What to do if {@code ip-detect} prints no address. */
    static final String FIX_DETECT = "correct the script under ip-detect; test it with 'sh' on that host";

    /** The folders for the installation. */
    private static final String FOLDERS = "/opt/slipway /var/lib/slipway /etc/slipway";

    /** Makes a defensive copy. */
    public Facts {
        values = Map.copyOf(values);
    }

    /** Queries a host without changing it. */
    public static Facts of(Host host, Inventory inventory, Clock clock) {
        String program = program(inventory);
        long before = clock.now().toEpochMilli();
        Result result = host.run(program, TIMEOUT);
        long after = clock.now().toEpochMilli();
        Facts facts = parse(result.out(), before, after);
        if (!result.ok() || facts.one("done").isEmpty()) {
            throw new HostException(
                    HostException.Kind.BROKEN,
                    "the script that checks the machine failed: " + result.text(),
                    "run it manually with 'sh -s' there, or report it");
        }
        return facts;
    }

    private static String program(Inventory inventory) {
        String others = inventory.hosts().stream().map(HostSpec::address).collect(Collectors.joining(" "));
        return "others=" + ShellQuote.always(others) + "\nfolders=" + ShellQuote.always(FOLDERS) + "\ndetect="
                + ShellQuote.always(inventory.ipDetect().orElse("")) + "\njava_home="
                + ShellQuote.always(inventory.javaHome().orElse("")) + "\nengine="
                + (inventory.docker().isPresent() ? "yes" : "") + "\nproxy="
                + ShellQuote.always(Shell.exports(inventory.proxyVariables(List.of()))) + "\nprograms="
                + ShellQuote.always(ProgramChecks.names()) + "\n"
                + Shell.script(Facts.class, "facts.sh");
    }

    /**
     * Parses the output.
     *
     * @param beforeMs the installer's clock before the query
     * @param afterMs the installer's clock after it
     */
    public static Facts parse(String lines, long beforeMs, long afterMs) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        lines.lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.computeIfAbsent(line.substring(0, equals), key -> new ArrayList<>())
                        .add(line.substring(equals + 1).strip());
            }
        });
        Facts facts = new Facts(values, Duration.ZERO);
        return new Facts(
                values,
                facts.clockMs().map(clock -> skew(clock, beforeMs, afterMs)).orElse(Duration.ZERO));
    }

    /** The host read its clock between the two times, so differences within them are not measurable. */
    private static Duration skew(long clock, long before, long after) {
        if (clock < before) {
            return Duration.ofMillis(clock - before);
        }
        return Duration.ofMillis(Math.max(0, clock - after));
    }

    private Optional<Long> clockMs() {
        return one("clock")
                .filter(text -> text.matches("[0-9]{6,12}\\.[0-9]{9}"))
                .map(text -> Long.parseLong(text.substring(0, text.length() - 10)) * 1000
                        + Long.parseLong(text.substring(text.length() - 9, text.length() - 6)));
    }

    /** The first value that is not empty. */
    public Optional<String> one(String key) {
        return all(key).stream().filter(text -> !text.isEmpty()).findFirst();
    }

    /** All values with this key. */
    public List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }

    /** A number; -1 if there is none. */
    public long number(String key) {
        return one(key).filter(text -> text.matches("[0-9]{1,15}"))
                .map(Long::parseLong)
                .orElse(-1L);
    }

    /** The homes of the Java that Slipway runs on, oldest version first, because that is the best tested one. */
    public List<String> javaHomes() {
        return all("java").stream()
                .filter(text -> text.matches("[0-9]+ /.*"))
                .filter(text -> version(text) >= JAVA)
                .sorted((a, b) -> Integer.compare(version(a), version(b)))
                .map(text -> text.substring(text.indexOf(' ') + 1))
                .distinct()
                .toList();
    }

    /**
     * The Java for the daemons; empty for that of the release.
     *
     * @throws HostException if there is none that runs here
     */
    public String javaHome(Inventory inventory, Optional<BundledJava> bundled) {
        if (bundled.filter(java -> !java.runsOn(machine())).isPresent()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "the Java in the archive is for " + bundled.get().text() + ", but the machine is "
                            + machine().text(),
                    BundledJava.REMEDY);
        }
        if (inventory.javaHome().isPresent()) {
            String wanted = inventory.javaHome().get();
            if (!javaHomes().contains(wanted)) {
                throw new HostException(
                        HostException.Kind.FAILED,
                        "no " + NEEDED_JAVA + " in " + wanted,
                        "install it there, or change java-home");
            }
            return wanted;
        }
        return bundled.map(_ -> "")
                .or(() -> javaHomes().stream().findFirst())
                .orElseThrow(() -> new HostException(HostException.Kind.FAILED, "no " + NEEDED_JAVA, javaRemedy()));
    }

    String javaRemedy() {
        return new JavaAdvice(one("os").orElse("")).install(List.of(JAVA)) + ", or use an archive with a JRE";
    }

    private static int version(String java) {
        return Integer.parseInt(java.substring(0, java.indexOf(' ')));
    }

    /** The id of the installed cluster; empty if there is none. */
    public Optional<String> installed() {
        return one("installed");
    }

    /** The platform, to compare with a runtime. */
    public BundledJava machine() {
        String kernel = one("kernel").orElse("");
        return new BundledJava(kernel.replaceFirst(" .*", ""), one("arch").orElse(""));
    }

    /**
     * The address by which other hosts reach this one.
     *
     * @throws HostException if {@code ip-detect} printed none
     */
    public String address(HostSpec spec) {
        if (all("detected").isEmpty()) {
            return spec.address();
        }
        return detected()
                .orElseThrow(() -> new HostException(
                        HostException.Kind.BROKEN,
                        "ip-detect printed "
                                + one("detected").map(text -> "'" + text + "'").orElse("nothing")
                                + "; expected one IPv4 address",
                        FIX_DETECT));
    }

    /** The IPv4 address of each host of the cluster as this one resolves it, unless it is a loopback address. */
    public Map<String, String> numbers() {
        return all("resolved").stream()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 2 && !words[1].startsWith("127."))
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (one, other) -> one));
    }

    /** The output of {@code ip-detect}, if it is an address. */
    Optional<String> detected() {
        return one("detected").filter(text -> text.matches("[0-9]+(\\.[0-9]+){3}"));
    }
}
