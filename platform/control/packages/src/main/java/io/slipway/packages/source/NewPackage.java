package io.slipway.packages.source;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The files of a new package, to be changed by its author. Pure.
 *
 * @param name the name of the package
 * @param address the program, as an address for {@code fetch}; empty for an example that needs none
 * @param command starts the program in the sandbox, where its files are in the folder {@code program}
 */
public record NewPackage(String name, String address, String command) {
    private static final ObjectMapper MAPPER = JsonMapper.builder().build();

    /** Runs on every agent, without any file. */
    private static final String EXAMPLE = "while true; do echo \"$MESSAGE\"; sleep 5; done";

    /** The files by name. */
    public Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put("package.json", pretty(description()));
        files.put("config.json", pretty(options()));
        files.put(SourceNames.TEMPLATE, template());
        files.put("resource.json", pretty(resource()));
        return files;
    }

    private boolean isExample() {
        return address.isEmpty();
    }

    private ObjectNode description() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("packagingVersion", "4.0")
                .put("name", name)
                .put("version", "0.1.0")
                .put("maintainer", "you@example.com")
                .put(
                        "description",
                        isExample() ? "Writes a message to its log every 5 seconds." : "Runs " + name + ".");
        json.putArray("tags").add(isExample() ? "example" : name);
        if (isExample()) {
            json.put("postInstallNotes", "Show the messages with: slipway app log " + name);
        }
        return json;
    }

    private ObjectNode options() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("$schema", "http://json-schema.org/draft-04/schema#")
                .put("type", "object");
        ObjectNode groups = json.putObject("properties");
        ObjectNode service = group(groups, "service");
        option(service, "name", "string", "The id of the app.").put("default", name);
        option(service, "instances", "integer", "The number of instances.")
                .put("default", 1)
                .put("minimum", 0);
        ObjectNode node = group(groups, "node");
        option(node, "cpus", "number", "CPU share of each instance.")
                .put("default", 0.1)
                .put("minimum", 0.01);
        option(node, "mem", "integer", "Memory of each instance in MiB.")
                .put("default", isExample() ? 32 : 256)
                .put("minimum", 32);
        if (isExample()) {
            option(service, "message", "string", "The text of the messages.").put("default", "Hello from " + name);
        }
        return json;
    }

    private static ObjectNode group(ObjectNode groups, String name) {
        return groups.putObject(name).put("type", "object").putObject("properties");
    }

    private static ObjectNode option(ObjectNode group, String name, String type, String description) {
        return group.putObject(name).put("type", type).put("description", description);
    }

    private ObjectNode resource() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ObjectNode uris = json.putObject("assets").putObject("uris");
        if (!isExample()) {
            uris.put("program", address);
        }
        return json;
    }

    /** Numbers are written without quotes, so the template itself is not JSON. */
    private String template() {
        ObjectNode app = JsonNodeFactory.instance.objectNode();
        app.put("id", "{{service.name}}");
        app.put("instances", "<{{service.instances}}>");
        app.put("cpus", "<{{node.cpus}}>");
        app.put("mem", "<{{node.mem}}>");
        if (isExample()) {
            app.put("cmd", EXAMPLE);
            app.putObject("env").put("MESSAGE", "{{service.message}}");
        } else {
            app.put("cmd", command);
            app.putArray("fetch")
                    .addObject()
                    .put("uri", "{{resource.assets.uris.program}}")
                    .put("destPath", isMaven() ? "program" : "program/" + fileName());
        }
        if (command.contains("$PORT0")) {
            addPort(app);
        }
        if (isMaven()) {
            app.putObject("labels").put("SLIPWAY_JDK", "17-");
        }
        return pretty(app).replaceAll("\"<(\\{\\{[a-z.]+}})>\"", "$1");
    }

    private void addPort(ObjectNode app) {
        app.putArray("portDefinitions")
                .addObject()
                .put("port", 0)
                .put("protocol", "tcp")
                .put("name", "http");
        app.putArray("healthChecks")
                .addObject()
                .put("protocol", "MESOS_TCP")
                .put("portIndex", 0)
                .put("gracePeriodSeconds", 120)
                .put("intervalSeconds", 5);
    }

    private boolean isMaven() {
        return address.startsWith("mvn:");
    }

    private String fileName() {
        String path = address.replaceFirst("[?#].*", "");
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static String pretty(ObjectNode json) {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(
                Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER));
        printer.indentObjectsWith(indenter);
        printer.indentArraysWith(indenter);
        try {
            return MAPPER.writer(printer).writeValueAsString(json) + "\n";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
