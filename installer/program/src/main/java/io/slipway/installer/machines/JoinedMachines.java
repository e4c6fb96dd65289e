package io.slipway.installer.machines;

import io.slipway.client.JoinToken;
import io.slipway.client.Machine;
import io.slipway.client.SlipwayClient;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the installer's commands say about the machines that it does not reach by SSH. Pure, except {@link #of}.
 *
 * @param tokens the reusable ones that are still valid
 */
public record JoinedMachines(List<Machine> machines, List<JoinToken> tokens) {
    /** Of a cluster that has none. */
    public static final JoinedMachines NONE = new JoinedMachines(List.of(), List.of());

    private static final int NAMED_MAX = 10;
    private static final String CHECK = "joined machine";
    private static final String REPLACE = "replace it, or add it to cluster.yaml and run 'slipway install add-node'";

    /** Asks the masters. */
    public static JoinedMachines of(SlipwayClient client) {
        return new JoinedMachines(
                client.joinTokens().machines(),
                client.joinTokens().list().stream()
                        .filter(token -> token.isReusable() && token.state().equals("valid"))
                        .toList());
    }

    /** Whether a machine has this address. */
    public boolean has(String address) {
        return machines.stream().anyMatch(machine -> machine.name().equals(address));
    }

    /** A sentence that ends with {@code what} holds for the machines, such as "not patched"; empty without any. */
    public Optional<String> sentence(String what) {
        return sentence(what, any -> true);
    }

    private Optional<String> sentence(String what, Predicate<Machine> which) {
        List<String> names = machines.stream().filter(which).map(Machine::name).toList();
        String more = names.size() > NAMED_MAX ? ", and more" : "";
        return Optional.of(Format.count(names.size(), "joined machine") + " ("
                        + String.join(", ", names.subList(0, Math.min(names.size(), NAMED_MAX))) + more + ") "
                        + (names.size() == 1 ? "is " : "are ") + what)
                .filter(any -> !names.isEmpty());
    }

    /** A warning for the machines, and one for each cloud-init file, with another release than the cluster's. */
    public List<String> behind(String release) {
        return Stream.concat(
                        sentence(
                                "not on release " + release + ". For each: " + REPLACE + ".",
                                machine -> isBehind(machine, release))
                                .stream(),
                        tokens.stream()
                                .flatMap(token -> token.release().filter(other -> !other.equals(release)).stream()
                                        .map(other -> "the cloud-init file of join token " + token.id()
                                                + " installs release " + other + ". " + rewrite(token))))
                .map(text -> "warning: " + text)
                .toList();
    }

    /** A warning for each cloud-init file, after the masters have got other addresses. */
    public List<String> afterNewMasters() {
        return tokens.stream()
                .filter(token -> token.release().isPresent())
                .map(token -> "warning: the cloud-init file of join token " + token.id()
                        + " names the earlier masters. " + rewrite(token))
                .toList();
    }

    private static String rewrite(JoinToken token) {
        return "Write a new one with 'slipway install cloud-init', then run 'slipway node token revoke " + token.id()
                + "'.";
    }

    private static boolean isBehind(Machine machine, String release) {
        return machine.release()
                .map(own -> !own.equals(release))
                .or(() -> machine.version()
                        .map(version -> release.matches("\\d.*") && !(release + "-").startsWith(version + "-")))
                .orElse(false);
    }

    /** Adds a finding for each machine. None is an error, because machines come and go. */
    public List<Finding> with(List<Finding> others) {
        return Stream.concat(
                        others.stream()
                                .map(one -> one.severity() == Severity.ERROR && has(one.host())
                                        ? new Finding(
                                                one.host(),
                                                one.check(),
                                                Severity.WARNING,
                                                one.found(),
                                                one.expected(),
                                                one.remedy())
                                        : one),
                        machines.stream().map(JoinedMachines::finding))
                .toList();
    }

    private static Finding finding(Machine machine) {
        if (machine.state().equals("active")) {
            return new Finding(machine.name(), CHECK, Severity.OK, machine.state(), "active", "");
        }
        return new Finding(
                machine.name(),
                CHECK,
                Severity.WARNING,
                machine.state(),
                "active",
                machine.holdsData()
                        ? "it holds volumes: start it, or run 'slipway install remove-node --gone'"
                        : "the masters forget it if it stays away");
    }
}
