package io.slipway.master.journal;

import io.slipway.mesosapi.Unavailability;
import io.slipway.mesosapi.agent.AgentInfo;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The maintenance that operators have planned.
 *
 * @param windows a machine is in at most one
 * @param down the machines whose maintenance has started
 * @see <a href="https://mesos.apache.org/documentation/latest/maintenance/">Mesos: maintenance</a>
 */
public record Maintenance(List<Window> windows, List<Machine> down) {
    /** None is planned. */
    public static final Maintenance NONE = new Maintenance(List.of(), List.of());

    /** Copies the lists. */
    public Maintenance {
        windows = List.copyOf(windows);
        down = List.copyOf(down);
    }

    /** Machines that will be down at the same time. */
    public record Window(List<Machine> machines, Unavailability unavailability) {
        /** Copies the list. */
        public Window {
            machines = List.copyOf(machines);
        }
    }

    /** A machine by its name, its address or both; the other one is empty. */
    public record Machine(String hostname, String ip) {
        /** Host names are compared in lower case. */
        public Machine {
            hostname = hostname.toLowerCase(Locale.ROOT);
        }

        /** An agent has only one of the two. */
        public boolean runs(AgentInfo agent) {
            return agent.hostname().equalsIgnoreCase(hostname)
                    || agent.hostname().equals(ip);
        }

        @Override
        public String toString() {
            return hostname.isEmpty() ? ip : ip.isEmpty() ? hostname : hostname + " (" + ip + ")";
        }
    }

    /** All machines in the schedule. */
    public List<Machine> scheduled() {
        return windows.stream().flatMap(window -> window.machines().stream()).toList();
    }

    /** When an agent will be down; null if that is not planned. */
    public @Nullable Unavailability of(AgentInfo agent) {
        for (Window window : windows) {
            if (window.machines().stream().anyMatch(machine -> machine.runs(agent))) {
                return window.unavailability();
            }
        }
        return null;
    }

    /** Whether the maintenance of an agent's machine has started. */
    public boolean isDown(AgentInfo agent) {
        return !down.isEmpty() && down.stream().anyMatch(machine -> machine.runs(agent));
    }

    /** A copy in which these machines are neither planned nor down. */
    public Maintenance without(List<Machine> done) {
        return new Maintenance(
                windows.stream()
                        .map(window -> new Window(
                                window.machines().stream()
                                        .filter(one -> !done.contains(one))
                                        .toList(),
                                window.unavailability()))
                        .filter(window -> !window.machines().isEmpty())
                        .toList(),
                down.stream().filter(one -> !done.contains(one)).toList());
    }
}
