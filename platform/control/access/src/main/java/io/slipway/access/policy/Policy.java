package io.slipway.access.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is set for one path. It holds for all below it, unless a nearer path says otherwise.
 *
 * @param rules the newest first, which is the order in which they count
 * @param confined whether its workloads are confined although it belongs to no team
 * @param storageMb the budget for definitions and secrets; 0 to inherit it
 */
public record Policy(List<Rule> rules, boolean confined, int storageMb) {
    /** Nothing is set. */
    public static final Policy NONE = new Policy(List.of(), false, 0);

    public Policy {
        rules = List.copyOf(rules);
    }

    /** A copy in which {@code rule} counts first. */
    public Policy with(Rule rule) {
        return new Policy(
                Stream.concat(Stream.of(rule), rules.stream().filter(earlier -> !rule.replaces(earlier)))
                        .toList(),
                confined,
                storageMb);
    }

    public Policy withStorage(int megabytes) {
        return new Policy(rules, confined, megabytes);
    }

    public Policy asConfined() {
        return new Policy(rules, true, storageMb);
    }

    /** Without what admins have set. It stays confined, or the workloads of developers would restart as root. */
    public Policy cleared() {
        return new Policy(List.of(), confined, 0);
    }

    Optional<Boolean> decide(Permit wanted) {
        for (Rule rule : rules) {
            Optional<Boolean> decided = rule.decide(wanted);
            if (decided.isPresent()) {
                return decided;
            }
        }
        return Optional.empty();
    }
}
