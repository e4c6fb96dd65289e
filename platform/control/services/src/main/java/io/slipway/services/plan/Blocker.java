package io.slipway.services.plan;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Why an instance does not fit on an agent.
 *
 * @param agent the host name of the agent
 * @param what what is missing, such as {@code mem}
 * @param have what the agent offers
 * @param want what the instance needs
 */
public record Blocker(String agent, String what, String have, String want) {
    private static final String NUMBER = "[0-9]{1,15}([.][0-9]{1,3})?";

    private record Need(String what, String want) {}

    /** A sentence for each need that is not met: {@code 3 agents: mem 2048 wanted, best 1500}. */
    public static List<String> summary(List<Blocker> all) {
        Map<Need, List<Blocker>> needs = new LinkedHashMap<>();
        all.forEach(each -> needs.computeIfAbsent(new Need(each.what, each.want), need -> new ArrayList<>())
                .add(each));
        List<String> lines = new ArrayList<>();
        needs.forEach((need, blockers) -> {
            Set<String> agents = new LinkedHashSet<>();
            blockers.forEach(each -> agents.add(each.agent));
            lines.add((agents.size() == 1 ? agents.iterator().next() : agents.size() + " agents") + ": " + need.what
                    + " " + need.want + " wanted, " + offered(blockers));
        });
        return lines;
    }

    private static String offered(List<Blocker> blockers) {
        List<String> values =
                blockers.stream().map(Blocker::have).distinct().sorted().toList();
        if (values.stream().allMatch(value -> value.matches(NUMBER))) {
            return "best "
                    + values.stream()
                            .map(BigDecimal::new)
                            .reduce(BigDecimal.ZERO, BigDecimal::max)
                            .toPlainString();
        }
        String found = String.join(
                ", ", values.stream().filter(value -> !value.isEmpty()).toList());
        return found.isEmpty() ? "none offered" : "found " + found;
    }
}
