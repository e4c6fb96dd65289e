package io.slipway.installer.preflight;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Role;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks the programs that single features start. A cluster runs without them, so none is an error. Pure. */
record ProgramChecks(Inventory inventory, HostSpec host, Facts facts) {
    /** A program, with its packages for the two families of systems. */
    private record Program(String name, String apt, String dnf) {
        Program(String name, String both) {
            this(name, both, both);
        }
    }

    /** @param wanted whether the host is meant for it; on other agents what it lacks is only noted */
    private record Feature(String name, Predicate<ProgramChecks> wanted, List<Program> programs) {}

    private static final Predicate<ProgramChecks> AGENTS = checks -> checks.host.runsTasks();

    private static final List<Feature> FEATURES = List.of(
            feature(
                    "the installer",
                    checks -> true,
                    new Program("cmp", "diffutils"),
                    new Program("timeout", "coreutils"),
                    new Program("bash", "bash"),
                    new Program("systemd-notify", "systemd")),
            feature("virtual IPs", AGENTS, new Program("nft", "nftables")),
            feature("failover of virtual IPs", AGENTS, new Program("conntrack", "conntrack", "conntrack-tools")),
            feature(
                    "isolation of teams",
                    AGENTS,
                    new Program("unshare", "util-linux"),
                    new Program("nsenter", "util-linux"),
                    new Program("mount", "mount", "util-linux")),
            feature(
                    "terminals in tasks",
                    AGENTS,
                    new Program("script", "bsdutils", "/usr/bin/script"),
                    new Program("stty", "coreutils")),
            feature("volumes", AGENTS, new Program("du", "coreutils"), new Program("chown", "coreutils")),
            feature(
                    "edge",
                    checks -> checks.host.is(Role.PUBLIC_AGENT) && !checks.inventory.haproxy(),
                    new Program("haproxy", "haproxy")),
            feature(
                    "postgresql",
                    AGENTS.and(checks -> checks.has("patroni") && !checks.inventory.postgresql()),
                    new Program("postgres", "postgresql", "postgresql-server"),
                    new Program("patroni", "patroni python3-etcd python3-idna", "patroni patroni-etcd"),
                    new Program("etcd", "etcd-server", "etcd"),
                    new Program("pgbackrest", "pgbackrest"),
                    new Program("openssl", "openssl")));

    private static Feature feature(String name, Predicate<ProgramChecks> wanted, Program... programs) {
        return new Feature(name, wanted, List.of(programs));
    }

    /** The programs to look for, separated by spaces. */
    static String names() {
        return words(
                FEATURES.stream()
                        .flatMap(feature -> feature.programs().stream())
                        .toList(),
                Program::name,
                " ");
    }

    static List<Finding> of(Inventory inventory, HostSpec host, Facts facts) {
        ProgramChecks checks = new ProgramChecks(inventory, host, facts);
        return FEATURES.stream()
                .filter(feature -> host.runsTasks() || feature.wanted().test(checks))
                .map(checks::finding)
                .toList();
    }

    private boolean has(String program) {
        return !facts.all("lacks").contains(program) || facts.all("elsewhere").contains(program);
    }

    private Finding finding(Feature feature) {
        String check = "programs for " + feature.name();
        String expected = words(feature.programs(), Program::name, ", ");
        List<Program> missing =
                feature.programs().stream().filter(one -> !has(one.name())).toList();
        if (missing.isEmpty()) {
            return new Finding(host.address(), check, Severity.OK, "all", expected, "");
        }
        return new Finding(
                host.address(),
                check,
                feature.wanted().test(this) ? Severity.WARNING : Severity.OK,
                "no " + words(missing, Program::name, ", "),
                expected,
                advice(facts, words(missing, Program::apt, " "), words(missing, Program::dnf, " ")));
    }

    /** How to install packages on a host. */
    static String advice(Facts facts, String apt, String dnf) {
        return switch (facts.one("package-manager").orElse("")) {
            case "apt-get" -> "run 'apt-get install " + apt + "'";
            case "dnf" -> "run 'dnf install " + dnf + "'";
            default -> "install this system's packages for " + apt;
        };
    }

    private static String words(List<Program> programs, Function<Program, String> word, String between) {
        return programs.stream().map(word).distinct().collect(Collectors.joining(between));
    }
}
