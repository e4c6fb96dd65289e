package io.slipway.master.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.json.MaintenanceJson;
import java.util.List;

/** {@link Maintenance} in the JSON of Mesos, which the log has too. */
public final class ScheduleJson {
    private ScheduleJson() {}

    /** A {@code Schedule}. */
    public static ObjectNode schedule(List<Maintenance.Window> windows) {
        return Json.object().set("windows", Json.array(windows, window -> {
            ObjectNode json = Json.object();
            json.set("machine_ids", Json.array(window.machines(), ScheduleJson::machine));
            return json.set("unavailability", MaintenanceJson.write(window.unavailability()));
        }));
    }

    /** Reads a {@code Schedule}. */
    public static List<Maintenance.Window> readSchedule(JsonPart schedule) {
        return schedule.list(
                "windows",
                window -> new Maintenance.Window(
                        machines(window.get("machine_ids")), MaintenanceJson.read(window.get("unavailability"))));
    }

    /** A {@code MachineID}. */
    public static ObjectNode machine(Maintenance.Machine machine) {
        ObjectNode json = Json.object();
        if (!machine.hostname().isEmpty()) {
            json.put("hostname", machine.hostname());
        }
        return machine.ip().isEmpty() ? json : json.put("ip", machine.ip());
    }

    /** Reads a list of at least one {@code MachineID}. */
    public static List<Maintenance.Machine> machines(JsonPart list) {
        List<Maintenance.Machine> machines = list.elements(ScheduleJson::readMachine);
        if (machines.isEmpty()) {
            throw list.wrong("has no machines");
        }
        return machines;
    }

    private static Maintenance.Machine readMachine(JsonPart part) {
        Maintenance.Machine machine =
                new Maintenance.Machine(part.get("hostname", JsonPart::text, ""), part.get("ip", JsonPart::text, ""));
        if (machine.toString().isEmpty()) {
            throw part.wrong("needs a 'hostname' or an 'ip'");
        }
        return machine;
    }

    static ObjectNode stored(Maintenance maintenance) {
        return schedule(maintenance.windows()).set("down", Json.array(maintenance.down(), ScheduleJson::machine));
    }

    /** Snapshots of earlier versions have none. */
    static Maintenance readStored(JsonNode json) {
        JsonPart part = JsonPart.root(json);
        return json.isMissingNode()
                ? Maintenance.NONE
                : new Maintenance(readSchedule(part), part.list("down", ScheduleJson::readMachine));
    }
}
