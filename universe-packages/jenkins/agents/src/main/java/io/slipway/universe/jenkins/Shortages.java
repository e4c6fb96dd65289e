package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.universe.framework.Capacity;
import io.slipway.universe.framework.Machine;
import io.slipway.universe.jenkins.pool.Template;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Why the cluster cannot run agents of some templates. */
final class Shortages {
    private Shortages() {}

    /** By template: why no machine is large enough for it, even when idle. */
    static Map<String, String> oversized(Collection<Template> templates, Capacity capacity) {
        return problems(templates, template -> oversized(template, capacity.machines()));
    }

    /** By template: which quota of the role does not allow another agent. */
    static Map<String, String> limited(Collection<Template> templates, Capacity capacity) {
        return problems(
                templates,
                template -> template.sharing().revocable()
                        ? "no agent lends " + template.size() + " at present"
                        : limit(template, capacity.role(), capacity.quota()));
    }

    private static Map<String, String> problems(Collection<Template> templates, Function<Template, String> check) {
        Map<String, String> problems = new HashMap<>();
        for (Template template : templates) {
            String problem = check.apply(template);
            if (!problem.isEmpty()) {
                problems.put(template.name(), problem);
            }
        }
        return problems;
    }

    static String limit(Template template, String role, JsonNode quota) {
        JsonNode limit = quota.path("limit");
        JsonNode used = quota.path("consumed");
        Template.Size size = template.size();
        String message = "the quota of role '" + role + "' does not allow " + size + " more: ";
        double cpus = used.path("cpus").asDouble();
        if (limit.has("cpus") && cpus + size.cpus() > limit.path("cpus").asDouble()) {
            return message + cpus + " of " + limit.path("cpus").asDouble() + " CPUs are in use";
        }
        long memory = used.path("mem").asLong();
        if (limit.has("mem") && memory + size.memMb() > limit.path("mem").asLong()) {
            return message + Template.Size.memory(memory) + " of "
                    + Template.Size.memory(limit.path("mem").asLong()) + " are in use";
        }
        return "";
    }

    static String oversized(Template template, List<Machine> all) {
        Template.Setup setup = template.setup();
        if (all.isEmpty()) {
            return "";
        }
        List<Machine> suitable = all.stream()
                .filter(machine -> setup.matches(name -> machine.attributes().getOrDefault(name, "")))
                .toList();
        if (suitable.isEmpty()) {
            return "needs an agent with the attributes "
                    + setup.required().entrySet().stream()
                            .map(attribute -> attribute.getKey() + ":" + attribute.getValue())
                            .collect(Collectors.joining(";"))
                    + "; there is none";
        }
        List<Machine> machines = suitable.stream().filter(setup::hasJava).toList();
        return machines.isEmpty()
                ? "needs an agent with Java " + setup.jdk() + "; there is none"
                : tooLarge(template.size(), template.size().diskMb() + setup.cacheMb(), machines);
    }

    private static String tooLarge(Template.Size size, long diskMb, List<Machine> machines) {
        double cpus = 0;
        long memory = 0;
        long disk = 0;
        for (Machine machine : machines) {
            cpus = Math.max(cpus, machine.total().cpus());
            memory = Math.max(memory, machine.total().memoryMb());
            disk = Math.max(disk, machine.total().diskMb());
            if (machine.total().cpus() >= size.cpus()
                    && machine.total().memoryMb() >= size.memMb()
                    && machine.total().diskMb() >= diskMb) {
                return "";
            }
        }
        if (size.memMb() > memory) {
            return "needs " + Template.Size.memory(size.memMb()) + "; the largest agent has "
                    + Template.Size.memory(memory);
        }
        if (size.cpus() > cpus) {
            return "needs " + size.cpus() + " CPUs; the largest agent has " + cpus;
        }
        return diskMb > disk
                ? "needs " + Template.Size.memory(diskMb) + " of disk; the largest agent has "
                        + Template.Size.memory(disk)
                : "needs " + size + "; no single agent has all of it";
    }
}
