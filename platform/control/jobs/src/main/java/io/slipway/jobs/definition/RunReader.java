package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.mesosapi.CommandSecrets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reads the object {@code run} of a job, with the defaults of Metronome. Refuses what would change what runs and is not
 * supported.
 */
final class RunReader {
    private static final List<String> KEPT = List.of("env", "secrets", "artifacts", "networks", "volumes");

    private final Fields fields;
    private final ObjectNode run = Json.object();

    private RunReader(Fields fields) {
        this.fields = fields;
    }

    /** Problems are added to {@code findings}. */
    static RunTemplate read(JsonNode json, Fields.Findings findings) {
        RunReader reader = new RunReader(new Fields("Run", json, "/run", findings));
        reader.image();
        reader.program();
        reader.resources();
        reader.surroundings();
        reader.limits();
        reader.scheduling();
        reader.fields.done();
        return new RunTemplate(reader.run);
    }

    /** The two forms of Metronome: {@code docker} and {@code ucr} become containers of the types DOCKER and MESOS. */
    private void image() {
        JsonNode docker = fields.get("docker");
        JsonNode ucr = fields.get("ucr");
        if (docker != null && ucr != null) {
            fields.wrong("ucr", "cannot be used together with docker; remove one of them");
        } else if (docker != null) {
            Fields given = fields.inner("docker", docker);
            run.putObject("docker")
                    .put("image", given.required("image", "busybox:1.37"))
                    .put("forcePullImage", given.flag("forcePullImage"))
                    .put("privileged", given.flag("privileged"))
                    .set("parameters", Json.array(given.list("parameters"), parameter -> parameter));
            given.done();
        } else if (ucr != null) {
            Fields given = fields.inner("ucr", ucr);
            Fields image = given.inner("image", Objects.requireNonNullElse(given.get("image"), Json.object()));
            if (!image.text("kind", "docker").equalsIgnoreCase("docker")) {
                image.wrong("kind", "expected docker: other kinds of images are not supported");
            }
            run.putObject("ucr")
                    .put("privileged", given.flag("privileged"))
                    .putObject("image")
                    .put("id", image.required("id", "busybox:1.37"))
                    .put("kind", "docker")
                    .put("forcePull", image.flag("forcePull"));
            image.done();
            given.done();
        }
    }

    private boolean hasImage() {
        return fields.get("docker") != null || fields.get("ucr") != null;
    }

    private void program() {
        String cmd = fields.text("cmd", "");
        List<JsonNode> args = fields.list("args");
        if (cmd.isBlank() == args.isEmpty() && !(cmd.isBlank() && hasImage())) {
            fields.wrong(
                    "cmd",
                    cmd.isBlank()
                            ? "is missing; expected a shell command such as \"echo hello\", or args with a program"
                            : "cannot be used together with args; remove one of them");
        }
        if (cmd.length() == 1) {
            fields.wrong("cmd", "'" + cmd + "' has one letter; expected 2 or more, as in commands of apps");
        }
        if (!cmd.isBlank()) {
            run.put("cmd", cmd);
        }
        if (!args.isEmpty()) {
            run.set("args", Json.array(args, arg -> arg));
        }
        String user = fields.text("user", "");
        if (!user.isEmpty()) {
            run.put("user", user);
        }
    }

    private void resources() {
        run.set("cpus", number(fields.number("cpus", 0.01)));
        run.set("mem", number(fields.number("mem", 32)));
        run.set("disk", number(fields.number("disk", 0)));
        run.put("gpus", fields.whole("gpus", 0));
    }

    /** Without a fraction where there is none: the command line of DC/OS only reads {@code 32}, not {@code 32.0}. */
    private static JsonNode number(double value) {
        return value == Math.rint(value) && value <= Integer.MAX_VALUE
                ? IntNode.valueOf((int) value)
                : DoubleNode.valueOf(value);
    }

    private void surroundings() {
        for (String name : KEPT) {
            JsonNode value = fields.get(name);
            boolean object = name.equals("env") || name.equals("secrets");
            run.set(name, value != null ? value : object ? Json.object() : Json.array());
        }
        if (run.path("networks").size() > 1) {
            fields.wrong("networks", "a task can join one network; keep one of them");
        }
        run.path("env").properties().forEach(variable -> {
            if (variable.getValue().hasNonNull("secret") && !CommandSecrets.isVariable(variable.getKey())) {
                fields.wrong(
                        "env/" + variable.getKey(),
                        "the name of a variable with a secret must consist of letters, digits and _");
            }
        });
        additions("TaskAdditions");
        volumes();
        run.set("placement", placement());
    }

    private void volumes() {
        int i = 0;
        for (JsonNode volume : run.path("volumes")) {
            String at = "volumes(" + i++ + ")";
            String path = volume.path("containerPath").asText();
            if (volume.hasNonNull("secret")) {
                if (!CommandSecrets.isFile(hasImage() ? path.replaceFirst("^/", "") : path)) {
                    fields.wrong(at + "/containerPath", "expected a path in the sandbox, such as keys/token");
                }
            } else if (!hasImage() && !volume.hasNonNull("named")) {
                fields.wrong(at, "tasks without an image see the files of their agent; use the path in the command");
            } else if (!volume.hasNonNull("hostPath") && !volume.hasNonNull("named")) {
                fields.wrong(at, "expected a hostPath or a secret, or a named volume: jobs have no other volumes");
            }
        }
    }

    private ObjectNode placement() {
        JsonNode given = fields.get("placement");
        ArrayNode constraints = Json.array();
        if (given != null) {
            if (given.has("preferences")) {
                fields.wrong("placement/preferences", "belongs in run, beside placement");
            }
            for (JsonNode constraint : given.path("constraints")) {
                ObjectNode one = Json.object()
                        .put("attribute", constraint.path("attribute").asText());
                String operator = constraint.path("operator").asText();
                one.put("operator", operator.equals("EQ") ? "IS" : operator);
                if (!List.of("IS", "LIKE", "UNLIKE")
                        .contains(one.path("operator").asText())) {
                    fields.wrong(
                            "placement/constraints(" + constraints.size() + ")/operator",
                            "expected IS, LIKE or UNLIKE, got '" + operator + "'");
                }
                if (constraint.hasNonNull("value")) {
                    one.put("value", constraint.path("value").asText());
                }
                constraints.add(one);
            }
        }
        return Json.object().set("constraints", constraints);
    }

    private void scheduling() {
        additions("Scheduling");
        Stream.of("everyNode", "disruptionPercent")
                .filter(run::has)
                .forEach(name -> fields.wrong(name, "is for apps and pods: a run of a job has one task"));
    }

    /** Copies the fields of a part that jobs share with apps, if they are set. {@link JobApp} checks the values. */
    private void additions(String part) {
        for (Field field : Catalogue.entry(part).own()) {
            String name = field.name();
            JsonNode value = fields.get(name);
            boolean unset = value == null
                    || (field.usual().equals("false") && !fields.flag(name))
                    || (field.shape() instanceof Shape.ListOf
                            && fields.list(name).isEmpty());
            if (!unset) {
                run.set(name, value);
            }
        }
    }

    private void limits() {
        run.put("maxLaunchDelay", fields.whole("maxLaunchDelay", 1));
        if (fields.get("taskKillGracePeriodSeconds") != null) {
            run.put("taskKillGracePeriodSeconds", fields.whole("taskKillGracePeriodSeconds", 0));
        }
        int timeout = fields.whole("timeoutSeconds", 0);
        if (timeout > 0) {
            run.put("timeoutSeconds", timeout);
        }
        ObjectNode restart = run.putObject("restart");
        JsonNode given = fields.get("restart");
        Fields inner = fields.inner("restart", given == null ? Json.object() : given);
        restart.put("policy", inner.choice("policy", RunTemplate.Restart.class).name());
        if (inner.get("activeDeadlineSeconds") != null) {
            restart.put("activeDeadlineSeconds", inner.whole("activeDeadlineSeconds", 1));
        }
        inner.done();
    }
}
